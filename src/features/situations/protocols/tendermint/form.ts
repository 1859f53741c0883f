/** The table in which the user sets up a situation of Tendermint, and its examples. */
import { LEADS } from '../../model/leaders.ts';
import { type SituationForm, UNKNOWN } from '../../model/situation.ts';
import { CURRENT_ROUND, DECISION_ROUND } from './table.ts';

export const form: SituationForm = {
  title: 'Set up the locks',
  help: 'Say who lies, and what each honest replica holds.',
  notation: 'Write “-” for nil, and “?” for unknown.',
  assumptions: [
    'The rows lead in turn. The first leads round 0, unless the table or the answer names a leader.',
    'A quorum is more than two thirds of the replicas.',
    'The table’s rounds are over, but their votes may still arrive. No later round has begun.',
    'The round of a decision is that of its PRECOMMITs.',
    'A replica that is down stays down, and one that has decided no longer votes.',
    'Only the named liars lie, except in the question about further liars.',
  ],
  minReplicas: 4,
  maxReplicas: 10,
  details: [
    { id: DECISION_ROUND, title: 'decision round' },
    { id: CURRENT_ROUND, title: 'current round' },
    { id: LEADS, title: 'leads round' },
  ],
  hasLiars: true,
  columns: [
    { title: 'liar', choices: ['lies'] },
    { title: 'locked value', input: 'name', unknown: UNKNOWN },
    { title: 'locked round', input: 'number', unknown: UNKNOWN },
    { title: 'valid value', input: 'name', unknown: UNKNOWN },
    { title: 'valid round', input: 'number', unknown: UNKNOWN },
    { title: 'decision', input: 'name', unknown: UNKNOWN, decision: '' },
  ],
  examples: [
    {
      id: 'two-locks',
      title: 'Replicas are locked on different values',
      text: `R0: locked X in round 0
R1: locked Y in round 1
R2: locked Y in round 1
R3: lies`,
    },
    {
      id: 'lock-opens',
      title: 'A later polka opens a lock',
      text: `R0: locked X in round 0
R1: no lock
R2: locked Y in round 1
R3: no lock`,
    },
    {
      id: 'one-decision',
      title: 'Only one replica has decided',
      text: `R0: locked X in round 0, decided X
R1: lies
R2: locked X in round 0
R3: no lock`,
    },
    {
      id: 'unnamed-liar',
      title: 'Two locks hold, unless one of them is a lie',
      text: `R0: locked X in round 0
R1: locked X in round 0
R2: no lock
R3: no lock`,
    },
    {
      id: 'blocked-polka',
      title: 'A second value is locked against two locks',
      text: `R0: locked X in round 0
R1: lies
R2: locked X in round 0
R3: locked Y in round 1`,
    },
  ],
};
