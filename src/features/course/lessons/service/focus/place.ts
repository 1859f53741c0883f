/** Reads the line `at:` of an answer: the one mark of the picture that the learner clicks to choose it. */
import { withBoard } from '../../../../../session/board/board-of.ts';
import { createBoardSource } from '../../../../../session/board/source.ts';
import { markKey, PICTURES } from '../../../../../session/frames/step-focus.ts';
import { buildCard } from '../../../../../session/inspection/card/card-of.ts';
import { rowWords } from '../../../../../session/inspection/text/card-rows.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import { expectedError, Mistake } from '../../../script/model/mistake.ts';
import { atLine } from '../../../script/service/at-line.ts';
import { fillForParsing } from '../../../script/service/blanks.ts';
import { frameAt, type ScriptValue } from '../../../script/service/reading.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import { describePicture } from './picture.ts';
import { asDrawn } from './source.ts';
import { figurePartsOfLine, marksOfLine } from './written.ts';

interface AnswerPlace {
  readonly key: string;
  /** What the lines of the answer know about the place. */
  readonly names: Readonly<Record<string, ScriptValue>>;
}

/** @param taken the keys of the earlier answers */
export function findPlace(
  line: ScriptLine,
  scene: ScriptState,
  taken: readonly (string | undefined)[],
): Promise<AnswerPlace> {
  return atLine(line, async () => {
    const text = fillForParsing(line.text, scene, stretchOf(scene));
    const keys = new Set(await findKeys(text, asDrawn(scene)));
    const [key] = keys;
    if (key === undefined || keys.size > 1)
      throw new Mistake(`expected one replica, cell, block or row of a card, found ${keys.size}`);
    if (taken.includes(key)) throw expectedError('a place that no other answer has', text);
    return { key, names: rowNames(key, scene) };
  });
}

/** In "slot 2 at R1", the replica only narrows the cell. A message moves, so it is no place. */
async function findKeys(text: string, scene: ScriptState): Promise<readonly string[]> {
  if (!PICTURES.includes(scene.show)) return figurePartsOfLine(text, scene).map(markKey.part);
  const marks = marksOfLine(text, await describePicture(scene, scene.cursor, {}));
  const narrowed = marks.filter(({ kind }) => kind !== 'endpoint');
  return (narrowed.length > 0 ? narrowed : marks).flatMap(({ kind, key }) =>
    kind === 'message' || kind === 'key' || key === markKey.card ? [] : key,
  );
}

/** Reads a row from the card with its verdict, which the learner does not see yet. */
function rowNames(key: string, scene: ScriptState): AnswerPlace['names'] {
  const { run, card: shown } = scene;
  const card =
    shown && buildCard(createBoardSource(run, withBoard(run, frameAt(stretchOf(scene)))), shown.id, false);
  if (!card || 'problem' in card) return {};
  const [row] = [...card.lines, ...card.compared].flatMap(({ label, rows }) =>
    rows.filter((candidate) => markKey.row(rowWords(label, candidate)) === key),
  );
  if (row === undefined) return {};
  const values = row.parts.filter((part) => part.kind === 'value');
  const named = row.parts.flatMap((part) => (part.kind === 'replicas' ? part.replicas : []));
  const isFalse = row.isFalse || [...row.signers, ...named, ...values].some(({ isForged }) => isForged);
  return { 'row-truth': String(!isFalse), 'row-value': values[0]?.letter ?? null };
}
