/** The table in which the user sets up a situation of PBFT, and its examples. */
import { LEADS, ROLE } from '../../model/leaders.ts';
import type { SituationForm } from '../../model/situation.ts';
import { BELOW, MIN_VIEWS, PHASES } from './table.ts';

export const form: SituationForm = {
  title: 'Set up one slot',
  help: 'Say how far each replica got in each view, and leave the rest unknown.',
  notation:
    'Unknown views at the end have not begun. An empty cell is unknown before a replica’s last entry, and ' +
    'otherwise means “nothing”.',
  assumptions: [
    'The replicas lead in turn. The first leads view 0, unless the table or the answer names a leader.',
    'A quorum is 2f + 1 of 3f + 1 replicas, and more than (n + f) / 2 in general.',
    'The slot was not used before the table’s first view.',
    'The last view is over, nothing is in flight, and no disk is lost.',
    'A replica that is down is honest, and stays down.',
    'Apart from the question about further liars, nobody lies unless the table says so.',
    'A value is safe only if no later view can commit another one.',
  ],
  minReplicas: 4,
  maxReplicas: 10,
  hasViews: true,
  columns: [
    { title: 'liar', choices: ['lies'] },
    ...Array.from({ length: MIN_VIEWS }, (_, view) => ({
      title: `view ${view}`,
      choices: [...PHASES, ...BELOW],
      plainChoices: BELOW,
      input: 'name' as const,
      unknown: 'unknown',
      decision: 'committed ',
    })),
  ],
  details: [
    { id: LEADS, title: 'leads view' },
    { id: ROLE, title: 'role', choices: ['backup'] },
  ],
  hasLiars: true,
  examples: [
    {
      id: 'two-certificates',
      title: 'Two values are prepared in different views',
      text: `R0: prepared A in view 0
R1: pre-prepared A in view 0, pre-prepared B in view 1
R2: pre-prepared A in view 0, pre-prepared B in view 1
R3: nothing in view 0, prepared B in view 1`,
    },
    {
      id: 'lying-leader',
      title: 'A lying leader proposes two values',
      text: `R0: lies
R1: pre-prepared A in view 0
R2: prepared A in view 0
R3: pre-prepared B in view 0`,
    },
    {
      id: 'one-commit',
      title: 'Only one replica has committed',
      text: `R0: committed A in view 0
R1: lies
R2: prepared A in view 0
R3:`,
    },
    {
      id: 'unnamed-liar',
      title: 'Two replicas are prepared, but one of them may lie',
      text: `R0: prepared A in view 0
R1: prepared A in view 0
R2: pre-prepared A in view 0
R3: nothing in view 0`,
    },
    {
      id: 'leader-down',
      title: 'The leader is down, and only one replica is prepared',
      text: `R0: down
R1: prepared A in view 0
R2: pre-prepared A in view 0
R3: pre-prepared A in view 0`,
    },
    {
      id: 'two-liars',
      title: 'Two liars split four replicas',
      text: `R0: lies
R1: lies
R2: committed A in view 0
R3: committed B in view 0`,
    },
    {
      id: 'commit-replaced',
      title: 'A new view replaces a committed value',
      text: `R0: committed A in view 0
R1: lies
R2: prepared B in view 1
R3: prepared B in view 1`,
    },
  ],
};
