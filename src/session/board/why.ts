/** Why a cell is as it is: the last event that changed it, its rule, and the votes behind it. */

import type { BoardEntry, BoardVariable } from '../../core/kernel/board.ts';
import type { Digest } from '../../core/kernel/ids.ts';
import { inMs } from '../../core/kernel/time-text.ts';
import { renumberAfter } from '../../core/text/display-names.ts';
import { fill } from '../../core/text/fill.ts';
import { endpointNames } from '../../core/text/names.ts';
import type { BoardColumn, BoardWhy } from '../frames/board.ts';
import { NO_OP } from '../frames/letters.ts';
import { explainEvent } from '../frames/text/explain.ts';
import { blockNameIn, valueNameAt } from '../history/block-names.ts';
import type { LoggedExecution } from '../history/work-log.ts';
import { stateOnDisk } from '../run/on-disk.ts';
import { buildLine, entryAt, valueName } from './cells.ts';
import { withInputs } from './inputs.ts';
import { buildKey, letterOf, letterOfDecision } from './key.ts';
import { rowVariables } from './plain-table.ts';
import { readEntries } from './reading.ts';
import { listIfTelling, listInBlock } from './requests/in-block.ts';
import type { BoardSource, Holder } from './source.ts';
import { decisionsIn, findStanding } from './whole-log.ts';

/** Each look goes back by this share of the distance so far, so that a long run needs few looks. */
const STRIDE = 1 / 4;
const MAX_SENTENCES = 2;
const SAVED = 'The slot is part of a saved state, so the log no longer has it.';

export function whyCell(source: BoardSource, holder: Holder, column: BoardColumn): BoardWhy {
  const { id, held } = holder;
  const line = buildLine(source, holder, rowVariables);
  const entry = column.slot === undefined ? undefined : entryAt(line, column.slot);
  const variable = line.variables.find(({ name }) => name === column.name);
  const values = variable?.values ?? (entry ? [entry.value ?? NO_OP] : []);
  // A local view hands out its small letters in the order of the log.
  for (const logEntry of line.entries) valueName(source, logEntry);
  const list = values.length === 1 ? listRequestsIn(source, holder, values[0]) : {};
  const pays = buildKey(source, list.requests ? [] : values).map(
    ({ letter, words }) => `${letter}: ${words}.`,
  );
  const decisions = column.slot === undefined || entry ? [] : decisionsIn(source, column.slot);
  const decision = findStanding(decisions, line);
  if (decision !== undefined) return whyExecuted(source, holder, decision);
  const isSaved = column.slot !== undefined && entry === undefined && column.slot <= line.executed;
  const isNext = column.slot === line.executed + 1 && entry?.stage !== 'final';
  const votes = (entry ?? variable)?.votes ?? null;
  const waits = isNext || (variable !== undefined && votes === null);
  return {
    title: `R${id}, ${column.name}: ${held ? stateWords(source, entry, variable, isSaved) : 'no disk'}`,
    meaning: [variable?.meaning, isSaved && SAVED, ...pays].filter(Boolean).join(' '),
    ...list,
    ...findEventAndRule(
      source,
      lastChange(source, (cursor) => contentAt(source, holder, column, cursor)),
      entry?.phase,
    ),
    votes,
    waiting: waits ? (source.frame.replicas[id]?.waiting ?? null) : null,
  };
}

/** The requests of a value, as this replica has them. It knows none if it has only the digest. */
function listRequestsIn(
  source: BoardSource,
  holder: Holder,
  value: Digest | null | undefined,
): Pick<BoardWhy, 'requests'> {
  if (!value || holder.held?.glyph.slots.some(({ digest, unread }) => unread && digest === value)) return {};
  const { run, frame } = source;
  const requests = run.recording.log.values.names.findOwn(value, frame.cursor)?.requests ?? [];
  return listIfTelling(listInBlock(source, value, requests, [holder]));
}

/** A slot that the replica has executed, and that is not in its log. */
function whyExecuted(
  source: BoardSource,
  holder: Holder,
  { replica, slot, view, digest, cursor }: LoggedExecution,
): BoardWhy {
  const { manifest } = source.run.assembly;
  const event = source.run.recording.event(cursor - 1);
  const proof = (event?.kind === 'replica' ? event.effects : []).flatMap((effect) =>
    effect.kind === 'commit' && effect.slot === slot ? effect.certificate : [],
  );
  const signers = new Set(proof.flatMap((message) => manifest.votes(message)).map(({ signer }) => signer));
  const name = digest ? (letterOfDecision(source, digest) ?? 'an empty block') : 'no-op';
  const list = listRequestsIn(source, holder, digest);
  const pays = buildKey(source, digest && !list.requests ? [digest] : []).map(
    ({ words }) => `${name}: ${words}.`,
  );
  const voters = endpointNames([...signers].sort((a, b) => a - b));
  const isSaved = manifest.board?.kind === 'logs';
  return {
    title: `R${replica}, slot ${slot}: ${name} is executed (${manifest.viewWord ?? 'view'} ${view})`,
    meaning: [isSaved && SAVED, ...pays, signers.size > 0 && `The decision rests on votes from ${voters}.`]
      .filter(Boolean)
      .join(' '),
    ...list,
    ...findEventAndRule(source, cursor - 1, undefined),
    votes: null,
    waiting: null,
  };
}

function stateWords(
  source: BoardSource,
  entry: BoardEntry | undefined,
  variable: BoardVariable | undefined,
  isSaved: boolean,
): string {
  if (entry !== undefined) {
    const { viewWord = 'view' } = source.run.assembly.manifest;
    const view = entry.view === undefined ? '' : ` (${viewWord} ${entry.view})`;
    return `${valueName(source, entry)} is ${entry.phase}${view}`;
  }
  const letters = (variable?.values ?? []).map((digest) => letterOf(source, digest));
  const text = variable && renumberAfter(variable.name, variable.text, source.run.session.scenario.names);
  return [...letters, text].filter(Boolean).join(', ') || (isSaved ? 'executed' : 'empty');
}

/** The index of the event that gave the cell its present content; null if it has had it from the start. */
export function lastChange(source: BoardSource, at: (cursor: number) => string): number | null {
  const { cursor } = source.frame;
  const now = at(cursor);
  let [differs, equal] = [cursor, cursor];
  do {
    if (differs === 0) return null;
    equal = differs;
    differs = Math.max(0, equal - Math.max(1, Math.floor((cursor - equal) * STRIDE)));
  } while (at(differs) === now);
  while (equal - differs > 1) {
    const middle = (equal + differs) >> 1;
    if (at(middle) === now) equal = middle;
    else differs = middle;
  }
  return differs;
}

function contentAt(source: BoardSource, { id, ctx }: Holder, column: BoardColumn, cursor: number): string {
  const { run } = source;
  const { manifest } = run.assembly;
  const state = (run.recording.stateAt(id, cursor) ?? stateOnDisk(run, id, cursor))?.protocol;
  if (state === undefined) return 'no disk';
  if (column.slot === undefined) {
    const variables = withInputs(source, id, rowVariables(source, { id, ctx }, state, cursor), cursor);
    const { text, values } = variables.find(({ name }) => name === column.name) ?? {};
    return JSON.stringify([text, values]);
  }
  const { value, phase, view } = entryAt({ entries: readEntries(manifest, state, ctx) }, column.slot) ?? {};
  const isSaved = phase === undefined && column.slot <= manifest.glyph(state, ctx).executedSlot;
  return JSON.stringify([value, phase, view, isSaved]);
}

/**
 * Of several rules in one step, the one that led to the cell's phase names the source.
 * @param round only the rules about this round count
 */
export function findEventAndRule(
  source: BoardSource,
  index: number | null,
  phase: string | undefined,
  round?: number,
): Pick<BoardWhy, 'event' | 'rule'> {
  const { run, frame } = source;
  const { recording, wording } = run;
  const event = index === null ? undefined : recording.event(index);
  if (event === undefined) return { event: null, rule: null };
  const fired = (event.kind === 'replica' ? event.effects : []).flatMap((effect) => {
    const rule = effect.kind === 'cite' ? wording.manifest.rules[effect.rule] : undefined;
    if (effect.kind !== 'cite' || rule === undefined) return [];
    return round === undefined || effect.because['round'] === round
      ? [{ ...rule, because: effect.because }]
      : [];
  });
  const own = fired.findIndex(({ state, title }) => (state ?? title) === phase);
  const told = own < 0 ? fired : fired.slice(0, own + 1);
  const nameOf = (digest: Digest): string | undefined =>
    (frame.viewer === undefined
      ? valueNameAt(run, digest, frame.cursor)
      : (blockNameIn(run, frame, digest) ?? letterOf(source, digest))) ?? undefined;
  const sentences = told
    .slice(-MAX_SENTENCES)
    .map(({ sentence, because }) => fill(sentence, because, nameOf));
  const rule = told.at(-1);
  const words = sentences.join(' ') || explainEvent(event, wording).sentence;
  // A liar's state follows the rules, whatever it sends.
  const liar = event.kind === 'replica' && source.frame.replicas[event.replica];
  const lies = liar && liar.behaviour !== 'honest' && fired.length > 0;
  return {
    event: {
      index: event.index,
      at: inMs(event.at),
      words: lies
        ? `R${liar.id} lies, so its messages may differ from this. If it were honest: ${words}`
        : words,
    },
    rule: rule === undefined ? null : { title: rule.title, source: rule.source },
  };
}
