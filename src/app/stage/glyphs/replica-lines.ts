/** The words beside a replica, the most important first: status, decision, weight, lock. */

import type { ReplicaGlyph } from '../../../core/kernel/present.ts';
import { plainRole } from '../../../core/kernel/spec.ts';
import { shareOfVotes } from '../../../core/text/member-changes.ts';
import { formatCount as inNumber } from '../../../core/text/names.ts';
import { slotGlyph } from '../../../session/frames/focus.ts';
import type { Frame, LastHeard, ReplicaFrame } from '../../../session/frames/frame.ts';
import { isOldLeader } from '../../../session/frames/old-leader.ts';
import { speaksOf } from '../../../session/frames/step-focus.ts';
import { viewName } from '../../../session/frames/text/glyphs.ts';
import { heardWords } from '../../../session/local-view/text/heard.ts';
import { letterOfRequest, valueKey } from '../../format/values.ts';
import { type LabelLine, lineBreakOptions } from './lines.ts';
import { actsAsLeader, describeRole, isLiar, listTroubles, UNKNOWN } from './roles.ts';
import { describeTimeLeft, hasTimedOut, notableTimer } from './timers.ts';
import type { VoteContext } from './votes.ts';

/** What the words of all replicas depend on. */
export interface LabelContext extends VoteContext {
  /** True if there is no board. The ring then says less, and shows a balance. */
  readonly isAlone?: boolean;
  /** True if the labels say how much of a timer is left, and whom a liar ignores. */
  readonly showsWaits?: boolean;
  /** True if the button "Recover" takes the place of a crashed replica's votes. */
  readonly offersRecovery?: boolean | undefined;
  readonly operators?: readonly { readonly name: string; readonly replicas: readonly number[] }[] | undefined;
}

export function replicaLines(replica: ReplicaFrame, telling: LabelContext): LabelLine[] {
  const { glyph, heard } = replica;
  const status = statusLine(replica, telling);
  const isObvious = status?.tone !== 'strong' && glyph !== null;
  const lock = glyph && lockLine(glyph, telling);
  const isAboutLock = lock && telling.replacesBoard && !isLiar(replica) && speaksOf('locks', telling.unused);
  const lines: (LabelLine | null)[] = [
    isAboutLock ? { ...lock, tone: 'strong' } : null,
    isObvious ? null : status,
    heard === undefined ? null : heardLine(heard, telling),
    decidedLine(replica, telling.frame) ??
      balanceLine(replica, telling) ??
      corruptionLine(replica, telling) ??
      (isLiar(replica) ? null : executedLine(replica, telling)),
    queueLine(replica, telling),
    ignoresLine(replica, telling),
    glyph && votedForLine(glyph),
    memberLine(replica, telling),
    isAboutLock ? null : lock,
    timerLine(replica, telling),
    isObvious ? status : null,
    wasLeader(replica, telling.frame) ? { forms: ['was leader'], tone: 'muted' } : null,
  ];
  return lines.filter((line) => line !== null);
}

/** "leader, lying", "timed out, wants view 1", "cut off". Null for an ordinary follower. */
export function statusLine(replica: ReplicaFrame, telling: LabelContext): LabelLine | null {
  const { frame, yours } = telling;
  const role = roleWord(replica, frame);
  // All that is known of such a replica is when it was last heard, and that has its own line.
  if (role === UNKNOWN) return null;
  // A fence already shows that a whole group is apart.
  const isFenced = frame.groups.some((group) => group.length > 1 && group.includes(replica.id));
  const isYours = yours?.includes(replica.id) === true;
  const news = [
    ...(isLiar(replica) ? [isYours ? 'lying (you)' : 'lying'] : isYours ? ['you'] : []),
    ...listTroubles(isFenced ? { ...replica, away: false } : replica, frame, telling.replacesBoard),
    // On a new leader, these words would read as if it had failed.
    ...(hasTimedOut(replica) && role !== 'leader' ? ['timed out'] : []),
  ];
  const view = viewWords(replica, role !== null, telling);
  // In a lesson, an alarm clock already shows the timeout.
  const brief =
    telling.replacesBoard && view && news.at(-1) === 'timed out' ? [news.at(-2) ?? role, view] : [];
  const forms = [[role, ...news, view], brief, [role, ...news], news, news.slice(-1)]
    .map((words) => words.filter(Boolean).join(', '))
    .filter((form) => form !== '');
  const [longest] = forms;
  if (longest === undefined) return null;
  // The crown already shows who leads, so that word gives way to all others.
  if (longest === 'leader') return { forms, tone: 'plain' };
  const isPlain = news.length === 0 && replica.glyph?.change === null && !actsAsLeader(replica);
  return { forms: [...forms, ...lineBreakOptions(longest)], tone: isPlain ? 'muted' : 'strong' };
}

/** Null for the role that most replicas have. */
function roleWord(replica: ReplicaFrame, frame: Frame): string | null {
  if (isOldLeader(replica, frame)) return 'old leader';
  const role = describeRole(replica);
  if (role === 'follower' || role === plainRole || (role === UNKNOWN && isLiar(replica))) return null;
  if (frame.task || replica.glyph?.change !== null || actsAsLeader(replica)) return role;
  return frame.replicas.some((other) => other !== replica && describeRole(other) === role) ? null : role;
}

/** The board shows each replica's view. The ring names it during a change, and where leaders compete. */
function viewWords(replica: ReplicaFrame, hasRole: boolean, telling: LabelContext): string | null {
  const { glyph } = replica;
  const { frame, unused, isAlone, replacesBoard } = telling;
  if (glyph === null || isAlone || unused?.includes('views') || viewName(glyph) === '') return null;
  // A replica that only asks whether it could change is still in its old view.
  if (glyph.change?.target === glyph.view) return `${hasRole ? '' : 'wants '}${viewName(glyph)}`;
  const hasRival = actsAsLeader(replica) && frame.replicas.filter(actsAsLeader).length > 1;
  const isNews =
    actsAsLeader(replica) || frame.replicas.some((other) => other.glyph && other.glyph.view !== glyph.view);
  return hasRival || (replacesBoard && isNews) || frame.viewer !== undefined ? viewName(glyph) : null;
}

/** "decided attack". What a liar has decided promises nothing. */
function decidedLine(replica: ReplicaFrame, { task }: Frame): LabelLine | null {
  const { decided } = replica;
  if (decided === undefined || isLiar(replica)) return null;
  return { forms: [`${task?.did} ${decided}`, `${task?.did}\n${decided}`, decided], tone: 'strong' };
}

/** "gets A, then B": the order in which named requests will arrive. A lesson says that in its own words. */
function queueLine({ id }: ReplicaFrame, { frame, unused }: LabelContext): LabelLine | null {
  if (frame.valueNames === undefined || frame.viewer !== undefined || unused?.length) return null;
  const requests = frame.inFlight.filter(({ to, resend }) => to === id && !resend);
  const letters = requests.flatMap((flight) => letterOfRequest(frame, flight) ?? []);
  if (letters.length === 0) return null;
  const order = letters.join(', then ');
  return { forms: [`gets ${order}`, order, letters.join(', ')], tone: 'strong' };
}

/** "ignores c0" */
function ignoresLine(replica: ReplicaFrame, { frame, showsWaits }: LabelContext): LabelLine | null {
  if (!showsWaits || !isLiar(replica)) return null;
  const clients = listClients(frame, replica, 'ignored');
  if (clients.length === 0) return null;
  const count = `ignores ${inNumber(clients.length, 'client')}`;
  return { forms: [`ignores ${clients.join(', ')}`, count], tone: 'strong' };
}

/** "200 ms left for c0’s request", "election timer, 80 ms left" */
function timerLine(replica: ReplicaFrame, { frame, showsWaits }: LabelContext): LabelLine | null {
  const timer = showsWaits && !isLiar(replica) ? notableTimer(replica, frame) : null;
  if (timer === null) return null;
  const left = describeTimeLeft(timer, frame.at);
  const [client, another] = timer.word === 'request' ? listClients(frame, replica, 'held') : [];
  const awaited = client && !another ? [`${left}\nfor ${client}’s request`] : [];
  return { forms: [...awaited, `${left}\n${timer.word} timer`, left], tone: 'plain', sign: 'timer' };
}

/** The clients whose unanswered requests are in this state at the replica. */
function listClients({ requests }: Frame, { id }: ReplicaFrame, kind: 'ignored' | 'held'): string[] {
  const rows = requests?.rows.filter(({ states, answer }) => !answer && states[id]?.kind === kind) ?? [];
  return [...new Set(rows.map(({ client }) => client))];
}

function heardLine(heard: LastHeard | null, { unused }: LabelContext): LabelLine | null {
  if (heard === null) return { forms: [heardWords(heard)], tone: 'strong' };
  // In a lesson, only silence is news, unless the beat is about waiting.
  if (!heard.silent && unused?.includes('timers')) return null;
  const short = lineBreakOptions(heardWords({ ...heard, view: null }));
  return { forms: [heardWords(heard), ...short, 'heard'], tone: 'muted' };
}

/**
 * In a ring alone, one honest follower shows its balance. In a beat about balances, all replicas do.
 */
function balanceLine({ id }: ReplicaFrame, telling: LabelContext): LabelLine | null {
  const {
    frame: { board, replicas, task },
    isAlone,
    replacesBoard,
    unused = [],
  } = telling;
  const isShown = isAlone
    ? replicas.find((replica) => replica.id > 0 && !isLiar(replica))?.id === id
    : replacesBoard && unused.length > 0 && !unused.includes('balances');
  if (!isShown || task) return null;
  const balance = board?.rows.find((row) => row.replicas.includes(id))?.end?.balance ?? null;
  if (balance === null) return null;
  return {
    forms: [`${board?.account}: ${balance}`, `${board?.account}:\n${balance}`, balance],
    // Unless the beat is about it, it gives way to the count of votes.
    tone: isAlone ? 'plain' : 'strong',
  };
}

/** "1,075 USD", "hash 3e1c". A lesson chooses for itself when it shows these. */
function corruptionLine({ id }: ReplicaFrame, telling: LabelContext): LabelLine | null {
  const { corruption } = telling.frame;
  const forms = corruption?.marks[id];
  if (!forms || telling.replacesBoard || telling.unused?.length) return null;
  return { forms, tone: corruption.moment === null ? 'plain' : 'strong' };
}

/** "executed A" */
function executedLine(
  { id, glyph }: ReplicaFrame,
  { frame: { board }, slot, replacesBoard }: LabelContext,
): LabelLine | null {
  if (!replacesBoard || board === undefined || !('columns' in board) || (glyph?.executedSlot ?? 0) < slot)
    return null;
  const cells = board.rows.find((row) => row.replicas.includes(id))?.cells ?? [];
  const { letter, text, isRefused } =
    (board.kind === 'logs'
      ? cells[board.columns.findIndex((column) => column.slot === slot)]
      : cells.find(({ form }) => form === 'final')) ?? {};
  const verb = isRefused ? text : board.kind === 'logs' ? 'executed' : 'decided';
  return letter && letter !== 'no-op'
    ? { forms: lineBreakOptions(`${verb} ${letter}`), tone: 'strong' }
    : null;
}

/** True for a replica that is down while a running one still follows it, or that led by its own disk. */
function wasLeader({ id, status, onDisk }: ReplicaFrame, { replicas }: Frame): boolean {
  const known = [onDisk, ...replicas.map(({ glyph }) => glyph)];
  return status === 'crashed' && known.some((glyph) => glyph?.change === null && glyph.leaders.includes(id));
}

export function lockLine(
  { lock, viewWord = 'view' }: ReplicaGlyph,
  { frame }: LabelContext,
): LabelLine | null {
  if (lock === undefined) return null;
  const value = frame.letters?.[lock.digest] ?? 'a value';
  // An empty block has no letter.
  const since = `${value && `${value}, `}${viewWord} ${lock.view}`;
  return { forms: [`locked on ${since}`, since, value || since], tone: 'plain', sign: 'lock' };
}

/** The letter of the value that the replica counts votes for; null while the slot has only one. */
export function votedLetter(
  glyph: ReplicaGlyph | null,
  { frame, slot, letters }: LabelContext,
): string | null {
  if (glyph?.change !== null) return null;
  const digest = slotGlyph(glyph, slot)?.digest ?? null;
  return (frame.task ? frame.letters?.[digest ?? ''] : letters.get(valueKey(slot, digest))) ?? null;
}

function votedForLine({ votedFor }: ReplicaGlyph): LabelLine | null {
  return votedFor === undefined
    ? null
    : { forms: [`voted for R${votedFor}`, `for R${votedFor}`], tone: 'plain' };
}

/** Longer names of operators are shortened. */
const MAX_NAME_LENGTH = 8;

/** Who runs the replica, and how many votes it believes it has. */
function memberLine({ id, glyph, onDisk }: ReplicaFrame, { operators }: LabelContext): LabelLine | null {
  const name = operators?.find(({ replicas }) => replicas.includes(id))?.name;
  const weights = (glyph ?? onDisk)?.weights;
  const parts = [name ?? [], weights === undefined ? [] : weightText(weights, id)].flat();
  const [first] = parts;
  if (first === undefined) return null;
  return {
    forms: [parts.join(', '), parts.join('\n'), first, [...first].slice(0, MAX_NAME_LENGTH).join('')],
    tone: 'muted',
    isTyped: true,
  };
}

/** "weight 3", "weight 8.8 %", or among equal members how many it counts: "5 members" */
function weightText(weights: readonly number[], id: number): string {
  const own = weights[id] ?? 0;
  if (own === 0) return 'no vote';
  if (weights.some((weight) => weight > 1)) return `weight ${shareOfVotes(own, { weights }) ?? own}`;
  return inNumber(weights.filter((weight) => weight > 0).length, 'member');
}
