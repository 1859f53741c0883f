/** Keeps the sentences about a learner's move to the words that the step has used. */

import type { ScriptState } from '../../../script/service/script-state.ts';
import type { LessonStep } from '../../model/lesson.ts';
import type { Task } from '../picture-task.ts';

/** Where the learner began to act, and the words that were on the screen. */
export interface Setting {
  readonly scene: ScriptState;
  readonly words: string;
}

const PLAIN_NAMES: Readonly<Record<string, string>> = { proposal: 'proposal', vote1: 'vote' };

export function settingOf({ scene, step }: Task): Setting {
  return { scene, words: shownWords(step) };
}

function shownWords({ before, say, note, question, answers }: LessonStep): string {
  const earlier = before.flatMap((beat) => [beat.say, beat.note]);
  const offered = answers.flatMap(({ label, explain }) => [label, explain]);
  return [...earlier, say, note, question, ...offered]
    .map((line) => line?.text.replace(/\{[^{}]*\}/g, ''))
    .join(' ');
}

/** A lesson that gives the accounts names is for beginners, who may not know the types of message yet. */
export function nameMessage(type: string, { scene, words }: Setting): string {
  if (scene.owners === undefined || words.includes(type)) return type;
  const style = scene.run.assembly.manifest.messages.find((other) => other.type === type);
  return PLAIN_NAMES[style?.hue ?? ''] ?? type;
}
