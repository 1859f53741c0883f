/** The account of a run that no answer of a task explains: who has paid or decided, who waits, and why. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { endpointNames, formatCount, joinWithAnd, plural } from '../../../../core/text/names.ts';
import type { MissingCause, MissingMessage } from '../../../../session/frames/reason.ts';
import { joinClauses } from './moves.ts';

/** What one replica has done, in words that also fit several: "decided A". */
export interface ReplicaAction {
  readonly replica: ReplicaId;
  readonly words: string;
}

export interface Shortfall {
  readonly replica: ReplicaId;
  /** "votes for A", or "proposal" if one message is needed. */
  readonly what: string;
  readonly count: number;
  readonly needed: number;
  readonly missing: readonly MissingMessage[];
}

/** More groups of waiting replicas than this would not be read. Those with the most votes come first. */
const MAX_WAITS = 2;

const CAUSES: Readonly<Record<MissingCause, (names: string, count: number) => string>> = {
  crashed: (names, count) => `${names} ${plural(count, 'is', 'are')} down`,
  paused: (names, count) => `${names} ${plural(count, 'is', 'are')} paused`,
  cut: (names, count) => `the ${plural(count, 'link')} from ${names} ${plural(count, 'is', 'are')} cut`,
  dropped: (names) => `what ${names} sent was dropped`,
  lost: (names) => `what ${names} sent was lost`,
  delayed: (names) => `what ${names} sent is delayed`,
  'in-flight': (names) => `what ${names} sent is still on its way`,
  uncounted: (names) => `what ${names} sent did not count`,
  withheld: (names) => `none has come from the lying ${names}`,
  other: (names) => `${names} voted differently`,
  unsent: (names) => `none has come from ${names}`,
};

/** "R1 and R2 decided A", for each kind of action. */
export function describeActions(actions: readonly ReplicaAction[]): readonly string[] {
  return [...groupBy(actions, ({ words }) => words)].map(([words, group]) => {
    const replicas = [...new Set(group.map(({ replica }) => replica))].sort((a, b) => a - b);
    return `${endpointNames(replicas)} ${words}`;
  });
}

/** "R3 has only 2 of the 3 votes for B that it needs, because R1 and R2 voted differently" */
export function describeShortfalls(shortfalls: readonly Shortfall[]): readonly string[] {
  return [...groupBy(shortfalls, (one) => describeShortfall(one, 1)).values()]
    .sort((a, b) => (b[0]?.count ?? 0) - (a[0]?.count ?? 0))
    .slice(0, MAX_WAITS)
    .flatMap((group) => {
      const names = endpointNames(group.map(({ replica }) => replica));
      return group[0] ? `${names} ${describeShortfall(group[0], group.length)}` : [];
    });
}

function describeShortfall({ what, count, needed, missing }: Shortfall, replicas: number): string {
  const has = plural(replicas, 'has', 'have');
  const share = `${count === 0 ? 'none' : `only ${count}`} of the ${needed} ${what}`;
  const lack =
    needed === 1 ? `${has} no ${what}` : `${has} ${share} that ${plural(replicas, 'it needs', 'they need')}`;
  const causes = [...groupBy(missing, ({ cause }) => cause)].flatMap(([cause, group]) =>
    cause ? CAUSES[cause](endpointNames(group.map(({ from }) => from)), group.length) : [],
  );
  if (needed === 1 && missing[0]?.cause === 'unsent') return `${lack} from R${missing[0].from}`;
  return causes.length === 0 ? lack : `${lack}, because ${joinClauses(causes)}`;
}

export function describeUnpaid(names: readonly string[]): string {
  return names.length === 0
    ? ''
    : `${joinWithAnd(names)} ${plural(names.length, 'has', 'have')} not been paid`;
}

export function describeClients(waiting: number, all: number): string {
  if (all === 0) return '';
  if (waiting === 0) return all === 1 ? 'The client got its answer' : 'The clients got their answers';
  const who = waiting === all ? `The ${plural(all, 'client')}` : formatCount(waiting, 'client');
  return `${who} ${plural(waiting, 'is', 'are')} still waiting for an answer`;
}

/** The parts of a goal that can be put into words, with what is true if they do not hold. */
const UNMET: readonly (readonly [RegExp, string])[] = [
  [/^(R\d+) is up$/, 'In this task, $1 has to keep running'],
  [/^not (R\d+) lies$/, 'In this task, $1 has to stay honest'],
  [/^(R\d+) sends ([A-Z-]+)$/, '$1 sent no $2'],
  [/^not (R\d+) sends ([A-Z-]+)$/, '$1 still sent its $2'],
  [/^(R\d+) gets ([A-Z-]+(?: from R\d+)?)$/, '$1 got no $2'],
  [/^not (R\d+) gets ([A-Z-]+(?: from R\d+)?)$/, '$1 still got the $2'],
  [/^(R\d+) holds (.*)/, '$1 does not hold $2'],
  [/^(R\d+) leads$/, '$1 is not the leader'],
  [/^(R\d+) times out$/, '$1 did not time out'],
  [/^(R\d+) is convicted$/, 'Nobody has proof against $1'],
  [/^(R\d+) refuses ([A-Z-]+)$/, '$1 refused no $2'],
  [/^number of who leads = 2$/, 'The run does not end with two leaders'],
  [/^somebody times out$/, 'Nobody timed out'],
  [/^agreement is broken$/, 'No honest replica contradicts another'],
];

/** Empty if the claim has no such words. */
export function describeUnmet(claim: string): string {
  const [pattern, words = ''] = UNMET.find(([form]) => form.test(claim)) ?? [];
  return pattern ? claim.replace(pattern, words) : '';
}

export function describeFaultCount(found: number, wanted: number): string {
  const faulty = `${formatCount(found, 'replica')} ${plural(found, 'is', 'are')} faulty`;
  return found > wanted
    ? `But ${faulty}, and the task can be solved with ${wanted}`
    : `Only ${faulty}, and the task asks for ${wanted}`;
}
