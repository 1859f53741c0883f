/** Tells an author which details a picture keeps, and which it leaves out. */
import { joinWithAnd } from '../../../../core/text/names.ts';
import type { StepFocus } from '../../../../session/frames/step-focus.ts';
import { MAIN_DETAILS } from '../../script/model/details.ts';

/** It begins with a line that the author can copy into the file. Null if there is nothing to choose. */
export function describeDetails(focus: StepFocus | null): string | null {
  if (focus?.details === undefined) return null;
  const { kept, isInferred, unknown } = focus.details;
  const unused = MAIN_DETAILS.filter((detail) => focus.unused.includes(detail));
  const remarks = [
    ...(isInferred ? ['inferred from the words'] : []),
    ...(unused.length > 0 ? [`leaves out ${joinWithAnd(unused)}`] : []),
    ...(unknown ? [`this picture has no ${joinWithAnd(unknown)}`] : []),
  ];
  const line = `details: ${kept.join(', ') || 'none'}`;
  return remarks.length === 0 ? line : `${line} (${remarks.join('; ')})`;
}
