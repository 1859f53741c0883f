/** The named lies that a lie's sentence offers: those of the protocol, and those that every protocol has. */
import { weakQuorum } from '../../core/kernel/cluster.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { LieParameter } from '../../core/kernel/lie.ts';
import { weightOf } from '../../core/kernel/members.ts';
import { listMessageStyles } from '../../core/kernel/present.ts';
import { sidesAgainst } from '../frames/fault-tools.ts';
import type { Frame, ReplicaFrame } from '../frames/frame.ts';
import { listBehaviours } from '../open/run-info-of.ts';
import type { PageRun } from '../run/page-run.ts';

export interface NamedLie {
  /** It follows the liar's name: "says nothing to anybody". */
  readonly title: string;
  /** Its parameters have their first values. */
  readonly command: { readonly do: 'behave'; readonly replica: ReplicaId; readonly as: string };
}

/** Files and links can use these. On the page, the Lie tool and the liar's choices do their work. */
const NOT_OFFERED: readonly string[] = ['equivocate', 'tell', 'puppet', 'bribed'];

export function isOffered(lie: string): boolean {
  return !NOT_OFFERED.includes(lie);
}

export function listNamedLies(run: PageRun, liar: ReplicaId): readonly NamedLie[] {
  return listBehaviours(run.assembly.manifest)
    .filter(({ id }) => isOffered(id))
    .map(({ id, title }) => ({
      title,
      command: { do: 'behave', replica: liar, as: id, ...chooseFirstValues(run, id, liar) },
    }));
}

/** The parameters of a lie that the page offers, with their keys. */
export function listParameters(run: PageRun, lie: string): readonly (readonly [string, LieParameter])[] {
  const { parameters = {} } = run.assembly.manifest.behaviours[lie] ?? {};
  return Object.entries(parameters).filter(([, { inFilesOnly, kind }]) => !inFilesOnly && kind !== 'lies');
}

export function listOthers(run: PageRun, liar: ReplicaId): readonly ReplicaId[] {
  return Array.from({ length: run.assembly.plan.replicas }, (_, id) => id).filter((id) => id !== liar);
}

/** What can be chosen for a parameter. Empty for a number. */
export function listValues(
  run: PageRun,
  parameter: LieParameter,
  liar: ReplicaId,
): readonly (string | number)[] {
  switch (parameter.kind) {
    case 'replicas':
    case 'side':
      return listOthers(run, liar);
    case 'types':
      return listMessageStyles(run.assembly.manifest).map(({ type }) => type);
    case 'client':
      return run.assembly.plan.clients.map((_, id) => `c${id}`);
    case 'choice':
      return parameter.choices;
    default:
      return [];
  }
}

/** The sides get halves of the other replicas. Any other required parameter gets its first value. */
function chooseFirstValues(run: PageRun, lie: string, liar: ReplicaId): Readonly<Record<string, unknown>> {
  const parameters = listParameters(run, lie);
  const sides = parameters.flatMap(([key, { kind }]) => (kind === 'side' ? key : []));
  const chooseFirst = (key: string, parameter: LieParameter): unknown => {
    if (parameter.optional && parameter.kind !== 'side') return undefined;
    const values = listValues(run, parameter, liar);
    switch (parameter.kind) {
      case 'side':
        return values.filter(
          (_, at) => Math.floor((at * sides.length) / values.length) === sides.indexOf(key),
        );
      case 'count':
        return parameter.least;
      case 'ms':
        return Math.min(
          parameter.most,
          Math.max(parameter.least, run.assembly.plan.network.delay.max / 1000),
        );
      case 'types':
      case 'replicas':
        return values.slice(0, 1);
      default:
        return values[0];
    }
  };
  const values = parameters.map(([key, parameter]) => [key, chooseFirst(key, parameter)]);
  return Object.fromEntries(values.filter(([, value]) => value !== undefined));
}

/**
 * The replicas with which a liar can break agreement. Those that already lie are chosen first, then the
 * leader. Empty if it needs none, or if too few replicas would stay honest.
 */
export function findFellows(liar: ReplicaId, frame: Frame): readonly ReplicaId[] {
  const leaders = frame.replicas[liar]?.glyph?.leaders ?? [];
  const rank = ({ id, behaviour }: ReplicaFrame): number =>
    behaviour === 'honest' ? Number(leaders.includes(id)) : 2;
  const others = frame.replicas
    .filter(({ id, status }) => id !== liar && status === 'up')
    .sort((a, b) => rank(b) - rank(a));
  const liars = enoughToFork([liar, ...others.map(({ id }) => id)], frame);
  return sidesAgainst(liars, frame).b.length === 0 ? [] : liars.slice(1);
}

/** The first of these replicas that are a quorum with either group; all of them if none are. */
export function enoughToFork(candidates: readonly ReplicaId[], frame: Frame): readonly ReplicaId[] {
  const { replicas, faulty, members } = frame;
  if (faulty.weights === undefined || members === undefined) {
    // If no fork can leave two replicas honest, f + 1 liars show how the run stalls instead.
    const canFork = faulty.agreement.liars + 3 <= replicas.length;
    const tolerated = canFork ? Math.max(faulty.agreement.liars, faulty.limit) : faulty.limit;
    // One more than the protocol tolerates, and another one if the rest has no equal halves.
    const few = weakQuorum(faulty.protocol === undefined ? tolerated : 0);
    return candidates.slice(0, few + ((replicas.length - few) % 2));
  }
  const forks = (liars: readonly ReplicaId[]) =>
    Object.values(sidesAgainst(liars, frame)).every(
      (side) => weightOf(faulty, [...liars, ...side]) >= members.now.quorum,
    );
  return candidates.map((_, i) => candidates.slice(0, i + 1)).find(forks) ?? candidates;
}
