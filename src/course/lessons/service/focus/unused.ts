/**
 * Finds what a beat does not need, so that the picture can leave it out: details, columns and other slots.
 */
import type { Slot } from '../../../../core/kernel/ids.ts';
import type { MessageStyle } from '../../../../core/kernel/present.ts';
import type { GridBoard } from '../../../../session/frames/board.ts';
import { viewWordOf } from '../../../../session/frames/focus.ts';
import type { Frame } from '../../../../session/frames/frame.ts';
import { KEY, markKey, STATE } from '../../../../session/frames/step-focus.ts';
import { findNames } from './names.ts';

/** A detail is used if the beat's words or lines match. */
export const DETAILS: Readonly<Record<string, RegExp>> = {
  timers: /\btime(rs?|[sd]? ?outs?)\b|\barcs?\b|\bheartbeat|\bpatien/i,
  votes:
    /vot(e|ing)|quorum|majorit|\bcount|\bseat|certifi|polka|prepared|promis|\b(PREPARE|COMMIT|ECHO|READY)/i,
  views: /\b(view|term|ballot|epoch)s?\b/i,
  clients: /client|customer|\bc\d|\brequests?\b(?!-)|(?<![\w-])repl(y|ie)|receipt|answer|\breads?\b|stuck/i,
  heartbeats: /heartbeat|\belection timer|\bhear(s|d|ing)?\b|\b(catch\w*|caught) up/i,
  balances: /balance|\bledgers\b|\b(its|their|own) ledger|\bcop(y|ies) of the ledger/i,
  hashes: /hash|\bstates?\b(?! machine)|fingerprint/i,
};

/** Smaller details, which follow from the words alone. */
const TOPICS: Readonly<Record<string, RegExp>> = {
  locks: /\b(un)?lock/i,
  weights: /weigh|heav(y|ie)|boost|fork choice/i,
  heads: /\bheads?\b/i,
  checkpoints: /checkpoint/i,
  gaps: /\b(gaps?|miss(es|ed)?|skip\w*|consecutive|in a row|(without a|no) block)\b/i,
  snapshots: /snapshot/i,
  resending: /again|\bre(sen[dt]|tr[yia]|peat)/i,
  acceptance: /\baccept(s|ed)?\b|refus|reject|\bcheck(s|ed)?\b|\bvalid\b|believ/i,
};

/** A ring with accounts is for beginners, so it shows these details only if the beat calls them by name. */
const TERMS: Readonly<Record<string, RegExp>> = {
  clients: /client|\bc\d|\brepl(y|ie)/i,
  replies: /\brepl(y|ie)/i,
  heartbeats: /heartbeat|\b(catch\w*|caught) up/i,
  views: /\b(view|term|ballot|epoch)s?\b/i,
};

const STATE_WORDS = /ledger|balance|hash|\bstate|account|USD|money|execut|\bpa(id|ys?)\b/i;
/** These words speak of values or slots without naming them. */
const OTHER_SLOTS =
  /\b(payments|slots|entries|(next|second|new|later|another|other) (payment|slot|entry))\b/i;
/**
 * "decide" and "lock" speak of the columns "decided" and "locked", because they begin with the same letters.
 */
const STEM_LENGTH = 4;

/**
 * @param firstView the view in which the run began
 * @param idleTypes the types of message that the protocol also sends when it has nothing to do
 */
export function findUnused(
  frame: Frame,
  text: string,
  firstView: number,
  idleTypes: readonly string[],
): string[] {
  const { board, replicas, inFlight } = frame;
  const endsWith = (kind: string): boolean =>
    replicas.some(({ trigger }) => trigger?.kind === kind && trigger.at === frame.at);
  // A tree shows its fork by itself.
  const hasFork = board?.kind === 'tree' && board.blocks.some(({ isBroken }) => isBroken);
  const differs = !hasFork && board?.rows.some(({ end }) => end !== null && end.differs !== 'no') === true;
  const view = viewWordOf(frame);
  const work = inFlight.filter(({ idle }) => !idle);
  const isNeeded: Readonly<Record<string, boolean>> = {
    timers: endsWith('timeout'),
    votes: endsWith('quorum'),
    views:
      text.toLowerCase().includes(view) ||
      replicas.some(({ glyph }) => glyph && (glyph.view !== firstView || glyph.change !== null)),
    clients:
      /\b(go|goes|went) through/.test(text) ||
      (/\bpay/i.test(text) && work.length > 0 && work.every(({ from }) => typeof from !== 'number')),
    heartbeats: idleTypes.some((type) => text.includes(type)),
    hashes: differs,
  };
  const details = Object.keys(DETAILS).filter((detail) => !isNeeded[detail] && !DETAILS[detail]?.test(text));
  const columns = board && 'columns' in board ? unusedColumns(board, text) : [];
  return [
    ...details,
    ...Object.keys(TOPICS).filter((topic) => !TOPICS[topic]?.test(text)),
    ...(differs || STATE_WORDS.test(text) ? [] : [STATE]),
    ...(details.includes('views') ? [view] : []),
    ...columns.filter((name) => name !== view),
  ];
}

/** What a ring with accounts leaves out. The balances stay, and the votes yield only to replies. */
export function withUntold(
  unused: readonly string[],
  text: string,
  messages: readonly MessageStyle[],
): string[] {
  const untold = Object.keys(TERMS).filter((detail) => !TERMS[detail]?.test(text));
  if (!messages.some(({ type }) => text.includes(type))) untold.push('types');
  const chores = messages.filter(({ hue, type }) => hue === 'neutral' && !text.toUpperCase().includes(type));
  if (untold.includes('heartbeats')) untold.push(...chores.map(({ type }) => markKey.type(type)));
  // The picture has a key of its own.
  untold.push(KEY);
  if (!untold.includes('replies') && !DETAILS.votes?.test(text)) untold.push('votes');
  return [...new Set([...unused.filter((detail) => detail !== 'votes' && detail !== STATE), ...untold])];
}

/** The empty columns, the minor ones, and the counters beside a log, unless the text speaks of them. */
function unusedColumns({ columns, rows, lastSlot, brackets }: GridBoard, text: string): string[] {
  const unused = columns.filter(({ name, slot, isMinor }, index) => {
    const isEmpty = rows.every(({ cells }) => cells[index]?.form === 'empty');
    if (slot !== undefined)
      return (
        isEmpty &&
        slot > Math.max(1, lastSlot) &&
        !new RegExp(`\\b(slot ${slot}|next slot)\\b`, 'i').test(text)
      );
    const isCounter = rows.every(({ cells }) => cells[index]?.letter === undefined);
    const isAside = isCounter && (isMinor || lastSlot > 0) && brackets[0]?.column !== name;
    return (isEmpty || isAside) && !text.toLowerCase().includes(name.toLowerCase().slice(0, STEM_LENGTH));
  });
  return unused.map(({ name }) => name);
}

/**
 * The slots of a log that the text names, by their number or by a value. Empty if it speaks of others too.
 */
export function namedSlots({ board, inFlight, letters }: Frame, text: string): Slot[] {
  if (board?.kind !== 'logs' || OTHER_SLOTS.test(text)) return [];
  const names = findNames(text, [], []).map(({ name }) => name);
  const isNamed = (name = ''): boolean => names.includes(name);
  const held = board.columns.filter(
    ({ name }, index) => isNamed(name) || board.rows.some(({ cells }) => isNamed(cells[index]?.letter)),
  );
  const sent = inFlight
    .map(({ summary }) => summary)
    .filter(({ digest }) => isNamed(letters?.[digest ?? '']));
  return [...new Set([...held, ...sent].flatMap(({ slot }) => slot ?? []))];
}
