/** What has come of a run with faults, up to a moment at which it may be resting. */
import type { Aspect } from '../outcome/model/aspects.ts';
import type { NextRequest } from './outcome.ts';

export interface Closing {
  /** The most important comes first. Each text is a sentence with marked values. */
  readonly consequences: readonly { readonly aspect: Aspect; readonly text: string }[];
  readonly next: NextRequest['kind'];
}
