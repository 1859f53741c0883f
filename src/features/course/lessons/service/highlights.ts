/**
 * Finds the events of a step that the learner should see: those that its caption names, those at which its
 * claims turn, and the one that decides an answer. A cursor stands just after its event.
 */
import type { TraceEvent } from '../../../../core/kernel/trace.ts';
import { receivedMessage } from '../../../../session/history/taken-in.ts';
import type { ScriptLine } from '../../script/model/lines.ts';
import { Mistake } from '../../script/model/mistake.ts';
import { fillForParsing } from '../../script/service/blanks.ts';
import { parseClaim } from '../../script/service/expressions.ts';
import { type ScriptState, stretchOf } from '../../script/service/script-state.ts';

/** With more, a run would be slow throughout. */
const MAX_HIGHLIGHTS = 6;
/** A claim that something has not happened. A list after `who` also says who is missing. */
const ABSENCE = /\b(not|nobody)\b|<|(^|and |or )who /;
const CLAIMS = ['until', 'check', 'right if'];

/** @param lines the lines that led to the scene. Their claims back the caption's words. */
export function findHighlights(
  scene: ScriptState,
  from: number,
  caption: string,
  lines: readonly ScriptLine[],
): number[] {
  if (scene.cursor <= from) return [];
  const claims = lines.filter(({ key }) => CLAIMS.includes(key)).map(({ text }) => text);
  const turns = claims
    .flatMap((text) => text.split(/ (?:and|or) /))
    .filter((claim) => !claim.endsWith(' ms pass'))
    .flatMap((claim) => findLastChange(claim, { ...scene, since: from }, from)?.cursor ?? []);
  const cursors = [...arrivalsNamed([caption, ...claims].join(' '), scene, from), ...turns];
  // One event stands for its instant.
  const { index } = scene.run.recording.log;
  const times = cursors.map((cursor) => index.timeOf(cursor - 1));
  return cursors
    .filter((cursor, at) => times.indexOf(index.timeOf(cursor - 1)) === at)
    .slice(0, MAX_HIGHLIGHTS)
    .sort((a, b) => a - b);
}

/** Where the claim of an answer turns. That something does not happen is known only at the end. */
export function decidedAt(scene: ScriptState, from: number, { text }: ScriptLine): number {
  const turn = findLastChange(text, scene, from);
  const canTurnBack = turn?.holds ? ABSENCE.test(text) : / or /.test(text);
  return turn === null || canTurnBack ? scene.cursor : turn.cursor;
}

/** For each type of message in the text, its first arrival. One that concerns a named replica goes first. */
function arrivalsNamed(text: string, { run, cursor }: ScriptState, from: number): readonly number[] {
  const words = new Set(text.toUpperCase().match(/[\p{L}\d-]+/gu));
  const events = run.recording.slice(from, cursor);
  const isNamed = (event: TraceEvent) => {
    const taken = receivedMessage(event);
    return taken !== null && [taken.from, taken.to].some((end) => words.has(`R${end}`));
  };
  const types = run.assembly.manifest.messages
    .map(({ type }) => type)
    .filter((type) => words.has(type.toUpperCase()) || words.has(`${type.toUpperCase()}S`));
  return types.flatMap((type) => {
    const arrivals = events.filter((event) => receivedMessage(event)?.message.type === type);
    const first = arrivals.find(isNamed) ?? arrivals[0];
    return first === undefined ? [] : [first.index + 1];
  });
}

/** A binary search for the cursor at which a claim gets its last value. Null if it begins with that value. */
function findLastChange(
  text: string,
  scene: ScriptState,
  from: number,
): { cursor: number; holds: boolean } | null {
  const end = stretchOf(scene);
  try {
    const claim = parseClaim(fillForParsing(text, scene, end), scene);
    const holds = claim(end);
    if (claim({ ...end, to: from }) === holds) return null;
    let [before, after] = [from, scene.cursor];
    while (after - before > 1) {
      const middle = Math.floor((before + after) / 2);
      if (claim({ ...end, to: middle }) === holds) after = middle;
      else before = middle;
    }
    return { cursor: after, holds };
  } catch (error) {
    // A part of a line need not be a claim, and a claim may mean nothing at an earlier moment.
    if (error instanceof Mistake) return null;
    throw error;
  }
}
