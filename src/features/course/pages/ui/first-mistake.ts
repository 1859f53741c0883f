/** Plays a teacher's file, and each own file of a course, so that no mistake waits for a class to find it. */
import type { FeatureCaller } from '../../../../engine/feature-calls.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { challengeCalls } from '../../challenges/ui/calls.ts';
import { lessonCalls } from '../../lessons/ui/calls.ts';
import { paddedText, readCourse } from '../../path/model/course.ts';
import type { CustomKind } from '../../path/model/custom-file.ts';
import { parseOutline } from '../../path/model/path.ts';
import { toProblem } from '../../script/model/mistake.ts';

export async function firstMistake(
  engine: FeatureCaller,
  kind: CustomKind,
  text: string,
): Promise<Problem | null> {
  try {
    if (kind !== 'course') {
      const played = await (kind === 'challenge'
        ? challengeCalls(engine).playChallenge(text, undefined, [])
        : lessonCalls(engine).lessonStep(text, {}, Math.max(1, parseOutline({ id: '', text }).steps.length)));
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
