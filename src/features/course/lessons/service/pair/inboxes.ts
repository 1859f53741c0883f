/** Compares what one replica has received in two runs, and summarises what really happened in each. */
import { fingerprint } from '../../../../../core/kernel/crypto/hash.ts';
import type { Digest, ReplicaId } from '../../../../../core/kernel/ids.ts';
import type { ReplicaEvent } from '../../../../../core/kernel/trace.ts';
import { focusSlot, slotGlyph } from '../../../../../session/frames/focus.ts';
import type { Frame, ReplicaFrame } from '../../../../../session/frames/frame.ts';
import { evenCursors } from '../../../../../session/frames/way.ts';
import { RING_ACCOUNTS } from '../../model/accounts.ts';
import type {
  InboxComparison,
  InboxRow,
  InboxVerdict,
  Pair,
  Received,
  ReplicaSummary,
  RunMoment,
} from '../../model/pair.ts';
import { readBalances } from '../accounts/accounts.ts';
import { explainLetters, type NamedRun, valueOfMessage } from './shared-names.ts';

/** The run that plays is shown at this many moments. */
const MOMENTS = 24;

interface Delivery extends Received {
  readonly index: number;
  readonly to: ReplicaId;
  /** Of the whole message. Null if it went to another replica than the viewer. */
  readonly digest: Digest | null;
}

interface History extends NamedRun {
  readonly deliveries: readonly Delivery[];
  readonly inbox: readonly Delivery[];
  readonly commits: readonly {
    readonly index: number;
    readonly replica: ReplicaId;
    readonly value: string;
  }[];
}

/** @param from the cursor from which the second run plays */
export function compareInboxes(runs: Pair<NamedRun>, viewer: ReplicaId, from: number): InboxComparison {
  const [other, own] = [readHistory(runs[0], viewer), readHistory(runs[1], viewer)];
  const still = momentAt(other, other.cursor, viewer);
  const cursors = new Set([from, ...evenCursors(from, own.cursor, MOMENTS), own.cursor]);
  const played = [...cursors].map((cursor) => momentAt(own, cursor, viewer));
  const drawn = [still, ...played].flatMap(({ replicas, told, inbox }) => [...replicas, ...told, ...inbox]);
  return {
    kind: 'inbox',
    viewer,
    runs: [[still], played],
    verdict: judge(other.inbox, own.inbox),
    key: explainLetters(runs, new Set(drawn.map(({ value }) => value))),
  };
}

function readHistory(named: NamedRun, viewer: ReplicaId): History {
  const events = named.run.recording
    .slice(0, named.cursor)
    .filter((event): event is ReplicaEvent => event.kind === 'replica');
  const deliveries = events.flatMap(({ index, at, replica: to, input }) => {
    if (input.kind !== 'message') return [];
    const { from, message } = input.envelope;
    const digest = to === viewer ? fingerprint(message).digest : null;
    return { index, at, from, to, digest, type: message.type, value: valueOfMessage(named, message) };
  });
  const commits = events.flatMap(({ index, replica, effects }) =>
    effects.flatMap((effect) => {
      const value = effect.kind === 'commit' && named.letters.get(effect.digest ?? '');
      return value ? { index, replica, value } : [];
    }),
  );
  return { ...named, deliveries, commits, inbox: deliveries.filter(({ to }) => to === viewer) };
}

function judge(a: readonly Delivery[], b: readonly Delivery[]): InboxVerdict {
  const longer = a.length > b.length ? a : b;
  const shared = longer.findIndex((_, at) => a[at]?.from !== b[at]?.from || a[at]?.digest !== b[at]?.digest);
  if (shared >= 0) return { kind: 'different', shared, first: [a[shared] ?? null, b[shared] ?? null] };
  return { kind: a.every(({ at }, index) => at === b[index]?.at) ? 'equal' : 'other times' };
}

function momentAt(
  { run, deliveries, inbox, commits, letters, owners }: History,
  cursor: number,
  viewer: ReplicaId,
): RunMoment {
  const frame = run.frame(cursor);
  const isPast = ({ index }: { readonly index: number }): boolean => index < cursor;
  const slow = slowLinks(frame, run.assembly.plan.network.delay.max);
  const cut = new Set(frame.cuts.map(String));
  const replicas = frame.replicas.map((replica): ReplicaSummary => {
    const { id } = replica;
    const fault = faultOf(
      replica,
      frame.replicas.every((to) => to.id === id || slow.has(`${id},${to.id}`)),
    );
    const last = commits.findLast((commit) => commit.replica === id && isPast(commit));
    if (fault === 'lying') return { id, fault, value: null };
    if (last || frame.task) return { id, fault, value: last?.value ?? null };
    const slot = slotGlyph(replica.glyph ?? replica.onDisk ?? null, focusSlot(frame, null));
    const held = letters.get((slot?.backs === undefined ? slot?.digest : slot.backs) ?? '');
    return held ? { id, fault, value: held, isUndecided: true } : { id, fault, value: null };
  });
  const links = replicas.flatMap(({ id: b }) =>
    replicas.slice(0, b).map(({ id: a }): RunMoment['links'][number] => {
      const isIn = (set: ReadonlySet<string>): boolean => set.has(`${a},${b}`) || set.has(`${b},${a}`);
      return { ends: [a, b], fault: isIn(cut) ? 'cut' : isIn(slow) ? 'slow' : null };
    }),
  );
  const told = new Map<string, RunMoment['told'][number]>();
  for (const { from, to, value } of deliveries.filter(isPast))
    if (
      typeof from === 'number' &&
      from !== to &&
      value &&
      (to === viewer || replicas[from]?.fault === 'lying')
    )
      told.set(`${from},${to}`, { from, to, value });
  const rows = summarise(inbox.filter(isPast), run.assembly.manifest.idleTypes);
  const moment = { cursor, replicas, links, told: [...told.values()], inbox: rows };
  if (!owners) return moment;
  return { ...moment, balances: readBalances(viewer, RING_ACCOUNTS, { run, from: 0, to: cursor }) };
}

/** The links that are slower than the network, or on which a message is held up, each as "from,to". */
function slowLinks({ links, inFlight }: Frame, usual: number): ReadonlySet<string> {
  const slow = [
    ...links.filter(({ delay }) => (delay?.max ?? 0) > usual),
    ...inFlight.filter(({ held, via, sentAt, dueAt }) => held || (!via && dueAt - sentAt > usual)),
  ];
  return new Set(slow.map(({ from, to }) => `${from},${to}`));
}

function faultOf({ status, behaviour }: ReplicaFrame, isSlow: boolean): ReplicaSummary['fault'] {
  if (status !== 'up') return status === 'crashed' ? 'down' : 'paused';
  if (behaviour !== 'honest') return 'lying';
  return isSlow ? 'slow' : null;
}

function summarise(inbox: readonly Received[], idleTypes: readonly string[]): readonly InboxRow[] {
  const rows = new Map<string, InboxRow>();
  for (const { at, from, type, value } of inbox) {
    const key = `${type} ${value}`;
    const row = rows.get(key) ?? { at, type, value, senders: [], count: 0 };
    rows.set(key, { ...row, senders: [...new Set([...row.senders, from])].sort(), count: row.count + 1 });
  }
  const rank = ({ type }: InboxRow): number => Number(idleTypes.includes(type));
  return [...rows.values()].sort((a, b) => rank(a) - rank(b));
}
