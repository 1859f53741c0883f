/** The focus of the pictures that are neither ring nor board: a space-time diagram, and a figure of a lab. */

import { letterOfNumber } from '../../../../../core/text/letters.ts';
import type { Frame } from '../../../../../session/frames/frame.ts';
import { type ChosenDetails, markKey, type StepFocus } from '../../../../../session/frames/step-focus.ts';
import { frameAt } from '../../../script/service/reading.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import { listMarks, type PictureMark, typeNames } from './marks.ts';
import { findNames, LETTERS } from './names.ts';
import { figurePartsOfLine, listFigureParts, marksOfLine } from './written.ts';

/** @param written the line `focus:` */
export function figureFocus(
  scene: ScriptState,
  places: readonly string[],
  written?: string,
): StepFocus | null {
  const named = written === undefined ? [] : figurePartsOfLine(written, scene);
  const parts = listFigureParts(scene).map((label) => ({ label, key: markKey.part(label) }));
  const chosen = parts.filter(({ label, key }) => named.includes(label) || places.includes(key));
  return chosen.length === 0 ? null : toFocus(scene, chosen, named.length > 0 ? parts : chosen);
}

/** The types of message, values and lanes that `focus:` names, or else the caption. */
export function diagramFocus(
  scene: ScriptState,
  caption: string,
  details: ChosenDetails,
  written?: string,
): StepFocus {
  const { run, cursor, viewer } = scene;
  const frame = frameAt(stretchOf(scene));
  const styles = run.assembly.manifest.messages;
  const sent = new Set([...run.recording.log.work.sentUpTo(cursor)].map(({ type }) => type));
  const types = styles.map(
    ({ type }): PictureMark => ({
      key: markKey.type(type),
      kind: 'message',
      owners: [],
      label: type,
      names: typeNames(type, styles),
    }),
  );
  // One replica does not know who lies, or what the others have sent.
  const lanes = listMarks(frame, viewer === null ? 'ring' : 'votes', styles).filter(
    ({ kind }) => kind === 'endpoint',
  );
  const values = viewer === null ? valueMarks(scene, frame) : [];
  const drawn = [...lanes, ...types.filter(({ label }) => viewer !== null || sent.has(label)), ...values];
  const names = findNames(
    caption,
    drawn,
    styles.map(({ type }) => type),
  ).map(({ at, text, name }) => ({
    at,
    text,
    marks: drawn.filter((mark) => mark.names.includes(name)).map(({ key }) => key),
  }));
  const targets = {
    frame,
    marks: drawn,
    rows: [],
    key: [],
    arrived: new Map(),
    refused: [],
    types: [...sent],
  };
  const keys = written
    ? marksOfLine(written, targets).map(({ key }) => key)
    : names.flatMap(({ marks }) => marks);
  const chosen = drawn.filter(({ key }) => keys.includes(key));
  // A mark is pale only beside one of its kind that is in focus.
  const compared = drawn.filter((mark) => chosen.some(({ kind }) => kind === mark.kind));
  const isTimed = details.kept.includes('pauses');
  return { ...toFocus(scene, chosen, compared), names, details, ...(isTimed && { linearUntil: frame.at }) };
}

type Labelled = Pick<PictureMark, 'key' | 'label'>;

function toFocus(
  { cursor, viewer }: ScriptState,
  chosen: readonly Labelled[],
  compared: readonly Labelled[],
): StepFocus {
  return {
    cursor,
    ...(viewer !== null && { viewer }),
    marks: Object.fromEntries(compared.map((mark) => [mark.key, chosen.includes(mark)])),
    names: [],
    words: chosen.length === 0 ? '' : `In focus: ${chosen.map(({ label }) => label).join(', ')}.`,
    arrived: [],
    requests: {},
    columns: [],
    part: null,
    unused: [],
  };
}

function valueMarks({ run, cursor }: ScriptState, { task }: Frame): PictureMark[] {
  return run.recording.log.values.names
    .first(LETTERS)
    .filter((value) => value.cursor <= cursor)
    .map(({ number }) => {
      const name = task?.values[number] ?? letterOfNumber(number);
      return { key: markKey.value(number), kind: 'block', owners: [], label: name, names: [name] };
    });
}
