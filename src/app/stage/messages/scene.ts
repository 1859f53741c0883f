/** What the messages on the stage are drawn from. */

import type { MessageStyle } from '../../../core/kernel/present.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { StepFocus } from '../../../session/frames/step-focus.ts';
import type { Letters } from '../../format/values.ts';
import type { Layout } from '../../widgets/geometry/geometry.ts';
import type { Singled } from './groups.ts';
import type { DisplayTime } from './message-path.ts';

export interface MessageScene extends Singled, DisplayTime {
  readonly frame: Frame;
  readonly layout: Layout;
  readonly styles: ReadonlyMap<string, MessageStyle>;
  /** By type: the plain word that a lesson uses for it. */
  readonly typeWords?: Readonly<Record<string, string>> | undefined;
  readonly letters: Letters;
  /** True if the message that arrives next stands in a box. */
  readonly boxesNext?: boolean | undefined;
  readonly stepFocus?: StepFocus | null;
}
