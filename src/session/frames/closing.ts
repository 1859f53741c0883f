/** What has come of a run, up to a moment at which it may be resting. */
import type { Aspect } from '../outcome/model/aspects.ts';
import type { NextRequest } from './outcome.ts';

/** Each text is a sentence with marked values. */
export interface Closing {
  /** Which requests are answered, or who has decided what. Empty if no request is answered. */
  readonly result: string;
  /** The number of answered requests. */
  readonly answers: number;
  /** What has failed, if a verdict is violated. */
  readonly violation: string | null;
  /** The most important comes first. */
  readonly consequences: readonly { readonly aspect: Aspect; readonly text: string }[];
  readonly next: NextRequest['kind'];
}
