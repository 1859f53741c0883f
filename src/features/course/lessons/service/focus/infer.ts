/** Infers the details of a picture from English words, for a file that has no line `details:`. */
import type { Slot } from '../../../../../core/kernel/ids.ts';
import { viewWordOf } from '../../../../../session/frames/focus.ts';
import type { Frame } from '../../../../../session/frames/frame.ts';
import { columnDetail, type Details, type NamedDetail } from '../../../script/model/details.ts';
import { BLANK } from '../../../script/service/blanks.ts';
import type { ScriptState } from '../../../script/service/script-state.ts';
import { findNames } from './names.ts';

type Patterns = Readonly<Partial<Record<NamedDetail, RegExp>>>;

const WORDS: Patterns = {
  timers: /\btime(rs?|[sd]? ?outs?)\b|\barcs?\b|\bheartbeat|\bpatien/i,
  votes:
    /vot(e|ing)|quorum|majorit|\bcount|\bseat|certifi|polka|prepared|promis|\b(PREPARE|COMMIT|ECHO|READY)/i,
  views: /\b(view|term|ballot|epoch)s?\b/i,
  clients: /client|customer|\bc\d|\brequests?\b(?!-)|(?<![\w-])repl(y|ie)|receipt|answer|\breads?\b|stuck/i,
  heartbeats: /heartbeat|\belection timer|\bhear(s|d|ing)?\b|\b(catch\w*|caught) up/i,
  balances: /balance|\bledgers\b|\b(its|their|own) ledger|\bcop(y|ies) of the ledger/i,
  hashes: /hash|\bstates?\b(?! machine)|fingerprint/i,
  locks: /\b(un)?lock/i,
  weights: /weigh|heav(y|ie)|boost|fork choice/i,
  heads: /\bheads?\b/i,
  checkpoints: /checkpoint/i,
  gaps: /\b(gaps?|miss(es|ed)?|skip\w*|consecutive|in a row|(without a|no) block)\b/i,
  snapshots: /snapshot/i,
  resending: /again|\bre(sen[dt]|tr[yia]|peat)/i,
  acceptance: /\baccept(s|ed)?\b|refus|reject|\bcheck(s|ed)?\b|\bvalid\b|believ/i,
  ledgers: /ledger|balance|hash|\bstate|account|USD|money|execut|\bpa(id|ys?)\b/i,
};

/** A ring with accounts is for beginners, so it shows these details only if the beat calls them by name. */
const TERMS: Patterns = {
  clients: /client|\bc\d|\brepl(y|ie)/i,
  replies: /\brepl(y|ie)/i,
  heartbeats: /heartbeat|\b(catch\w*|caught) up/i,
  views: /\b(view|term|ballot|epoch)s?\b/i,
};

/** These details are the subject of a beat, so only its caption can ask for them. */
const SUBJECTS: Patterns = {
  power: /\bpower\b|\bof (all|the) work/i,
  refusals: /refus|reject|ignor/i,
};

const WAITING = /\b(wait|timer|timeout|time[sd]? out|ms\b|seconds\b)/i;

/** These words speak of values or slots without naming them. */
const OTHER_SLOTS =
  /\b(payments|slots|entries|(next|second|new|later|another|other) (payment|slot|entry))\b/i;
/**
 * "decide" and "lock" speak of the columns "decided" and "locked", because they begin with the same letters.
 */
const STEM_LENGTH = 4;

/** The details of the ring and the board of which a text speaks. */
export function inferDetails(text: string, frame: Frame, scene: ScriptState): Details {
  const { messages, idleTypes = [] } = scene.run.assembly.manifest;
  const said = [...matchAll(WORDS, text), ...inferColumns(text, frame)];
  if (scene.hasAccounts) {
    const words = text.replace(BLANK, '');
    const chores = messages.filter(
      ({ hue, type }) => hue === 'neutral' && words.toUpperCase().includes(type),
    );
    return [
      ...said.filter((detail) => !Object.hasOwn(TERMS, detail)),
      ...matchAll(TERMS, words),
      ...(messages.some(({ type }) => words.includes(type)) ? ['types'] : []),
      ...chores.map(({ type }) => type),
    ];
  }
  if (text.toLowerCase().includes(viewWordOf(frame))) said.push('views');
  if (idleTypes.some((type) => text.includes(type))) said.push('heartbeats');
  if (isAboutRequests(text, frame)) said.push('clients');
  return [...new Set(said)];
}

export function inferSubjects(caption: string): Details {
  return matchAll(SUBJECTS, caption);
}

export function inferDiagramDetails(text: string): Details {
  return WAITING.test(text) ? ['pauses'] : [];
}

function matchAll(patterns: Patterns, text: string): string[] {
  return Object.entries(patterns).flatMap(([detail, pattern]) => (pattern.test(text) ? detail : []));
}

function isAboutRequests(text: string, { inFlight }: Frame): boolean {
  const work = inFlight.filter(({ idle }) => !idle);
  const hasOnlyRequests = work.length > 0 && work.every(({ from }) => typeof from !== 'number');
  return /\b(go|goes|went) through/.test(text) || (/\bpay/i.test(text) && hasOnlyRequests);
}

function inferColumns(text: string, { board }: Frame): string[] {
  const columns = board && 'columns' in board ? board.columns : [];
  const named = columns.filter(({ name, slot }) =>
    slot === undefined
      ? text.toLowerCase().includes(name.toLowerCase().slice(0, STEM_LENGTH))
      : new RegExp(`\\b(slot ${slot}|next slot)\\b`, 'i').test(text),
  );
  return named.map(({ name }) => columnDetail(name));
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
