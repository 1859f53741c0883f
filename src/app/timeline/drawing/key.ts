/** The key of the diagram, for the page and for the export. It lists only the marks that the run has. */

import { type ActionKind, actionKind } from '../../../session/frames/action-kind.ts';
import type { BoardValue } from '../../../session/frames/board.ts';
import { FATES } from '../scene/arrow-store.ts';
import { isShown, lastKnownCursor, type Scene } from '../scene/scene.ts';
import { iconPaths } from './draw-faults.ts';
import { isTimerShown } from './draw-marks.ts';
import { KEY_MARKS, type KeyEntry } from './key-marks.ts';

type KeyScene = Omit<Scene, 'view' | 'time' | 'playhead'>;

const MAX_VALUES = 3;
/** The key looks at this many of the latest marks of each sort. */
const MAX_MARKS = 500;

const FAULT_WORDS: Partial<Record<ActionKind, string>> = {
  drop: 'messages dropped',
  healing: 'network healed',
  cut: 'link cut',
  mending: 'link mended',
  lifting: 'rule lifted',
  honesty: 'honest again',
  timeout: 'forced timeout',
  copy: 'message copied',
  change: 'settings changed',
};

/** @param letters the values that the diagram shows */
export function listKey(scene: KeyScene, letters: readonly string[], isPrinted = false): readonly KeyEntry[] {
  const { arrows, marks, axis, story } = scene;
  const horizon = lastKnownCursor(scene);
  const kinds = new Set<string | undefined>(['message']);
  for (const list of [marks.reached, marks.clients, marks.faults, story])
    for (const mark of list.slice(-MAX_MARKS)) if (mark.cursor <= horizon) kinds.add(mark.kind);
  for (const row of arrows.failures.slice(-MAX_MARKS))
    if ((arrows.columns.cursor.at(row) ?? 0) <= horizon && isShown(scene, arrows, row))
      kinds.add(FATES[arrows.columns.fate.at(row) ?? 0] === 'refused' ? 'refused' : 'lost');
  if (kinds.has('executed') || kinds.has('accepted')) kinds.add('done');
  if (marks.timers.slice(-MAX_MARKS).some((timer) => isTimerShown(scene, timer))) kinds.add('timer');
  // On the page, the playhead explains the dashed arrows.
  if (isPrinted && (scene.live.count > 0 || arrows.endedBy(scene.cursor) < arrows.endedBy(horizon)))
    kinds.add('later');
  if (axis.folds.some(({ repeats }) => repeats === undefined)) kinds.add('wait');
  const entries = KEY_MARKS.filter(({ kind }) => kinds.has(kind));
  // A lesson has little room, and its caption tells of the payments and the faults.
  if (scene.figure !== undefined && scene.figure.whole === undefined) return entries;
  const hasBlocks = ['tree', 'graph'].includes(scene.values.board?.kind ?? '');
  const blocks = hasBlocks && scene.viewer === undefined ? [{ letter: '1', words: 'is about block 1' }] : [];
  return [...blocks, ...listValues(letters, scene.values.board?.key ?? []), ...entries, ...listFaults(scene)];
}

function listValues(letters: readonly string[], known: readonly BoardValue[]): readonly KeyEntry[] {
  const explained = known.filter(({ letter }) => letters.includes(letter));
  // Among many values, the example may have scrolled out of sight, so its payment would only puzzle.
  if (explained.length === letters.length && known.length <= MAX_VALUES)
    return explained.map(({ letter, words }) => ({ letter, words: `is sent (${words})` }));
  return letters.slice(0, 1).map((letter) => ({ letter, words: 'the value that is sent' }));
}

function listFaults(scene: KeyScene): readonly KeyEntry[] {
  const kinds = scene.marks.faults
    .slice(-MAX_MARKS)
    .filter(({ cursor }) => cursor <= lastKnownCursor(scene))
    .flatMap(({ command }) => (command && actionKind(command)) ?? []);
  return [...new Set(kinds)]
    .map((kind) => ({ words: FAULT_WORDS[kind] ?? kind, paths: iconPaths(kind) }))
    .filter(({ paths }) => paths.length > 0);
}
