/** The named lies that the editor offers: those of the protocol, and those that every protocol has. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { type Fault, sidesAgainst, whyNotTarget } from '../../../session/frames/fault-tools.ts';
import type { Frame, ReplicaFrame } from '../../../session/frames/frame.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { endpointNames } from '../../format/names.ts';
import { enoughToFork } from '../faults/collusion.ts';
import type { Parameters, ParameterValues } from './parameters.ts';

export interface NamedLie {
  /** The name of its behaviour, or `conspiracy`, or `say` for a message that the user makes up. */
  readonly id: string;
  /** It follows the liar's name: "says nothing to anybody". */
  readonly title: string;
  readonly parameters: Parameters;
  /** Takes the place of a `behave` command if the engine must plan the commands. */
  readonly fault?: Fault;
}

/** Files and links can use these. On the page, the Lie tool and the liar's choices do their work. */
const NOT_OFFERED = ['equivocate', 'tell', 'puppet', 'bribed'];

export function listNamedLies(frame: Frame, info: RunInfo, liar: ReplicaId): readonly NamedLie[] {
  const behaviours = info.protocol.behaviours
    .filter(({ id }) => !NOT_OFFERED.includes(id))
    .map(({ id, title, parameters = {} }) => {
      const offered = Object.entries(parameters).filter(([, { inFilesOnly }]) => !inFilesOnly);
      return { id, title, parameters: Object.fromEntries(offered) };
    });
  const say = info.task?.sayable.length ? [{ id: 'say', title: 'makes up a message', parameters: {} }] : [];
  const conspiracy = behaviours.some(({ id }) => id === 'collude') ? planConspiracy(frame, liar) : null;
  return [...say, ...behaviours, ...(conspiracy ? [conspiracy] : [])];
}

/** A new lie would end the user's control of the liar, so the control is taken again. */
export function planNamedLie(lie: NamedLie, liar: ReplicaFrame, values: ParameterValues): Fault {
  const { id: replica, isControlled } = liar;
  if (lie.fault !== undefined) return lie.fault;
  const behave = { do: 'behave', replica, as: lie.id, ...values };
  return { commands: isControlled && !values.also ? [behave, { do: 'control', replica }] : [behave] };
}

/**
 * A group of liars that can break agreement. Replicas that already lie are chosen first, then the leader.
 * Null if too few replicas would stay honest.
 */
function planConspiracy(frame: Frame, liar: ReplicaId): NamedLie | null {
  const leaders = frame.replicas[liar]?.glyph?.leaders ?? [];
  const rank = ({ id, behaviour }: ReplicaFrame): number =>
    behaviour === 'honest' ? Number(leaders.includes(id)) : 2;
  const others = frame.replicas
    .filter(({ id, status }) => id !== liar && status === 'up')
    .sort((a, b) => rank(b) - rank(a));
  const liars = enoughToFork([liar, ...others.map(({ id }) => id)], frame);
  const target = { kind: 'replica', replica: liar } as const;
  if (sidesAgainst(liars, frame).b.length === 0 || whyNotTarget('lie', target, frame) !== null) return null;
  const fellows = liars.slice(1);
  const together = fellows.length === 0 ? '' : `, together with ${endpointNames(fellows)}`;
  const title = `tells two halves different things${together}`;
  // All liars get a new lie, which would end the user's control of them.
  const byHand = frame.replicas.some(({ isControlled }) => isControlled);
  const fault = { tool: 'lie', target, fellows, ...(byHand && { byHand }) } as const;
  return { id: 'conspiracy', title, parameters: {}, fault };
}
