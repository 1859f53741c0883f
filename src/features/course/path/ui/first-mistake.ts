/** Plays a teacher's file, and each own file of a course, so that no mistake waits for a class to find it. */
import type { EngineApi } from '../../../../engine/engine.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { toProblem } from '../../script/model/mistake.ts';
import { paddedText, readCourse } from '../model/course.ts';
import type { CustomKind } from '../model/custom-file.ts';
import { parseOutline } from '../model/path.ts';

export type Player = Pick<EngineApi, 'lessonStep' | 'playChallenge'>;

export async function firstMistake(engine: Player, kind: CustomKind, text: string): Promise<Problem | null> {
  try {
    if (kind !== 'course') {
      const played = await (kind === 'challenge'
        ? engine.playChallenge(text, undefined, [])
        : engine.lessonStep(text, {}, Math.max(1, parseOutline({ id: '', text }).steps.length)));
      return 'problem' in played ? played : null;
    }
    for (const item of readCourse(text).items) {
      const found = item.text && (await firstMistake(engine, item.kind, paddedText(item.text, item.line)));
      if (found) return found;
    }
    return null;
  } catch (error) {
    return toProblem(error);
  }
}
