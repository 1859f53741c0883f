/** A step of the guide: what it says, and one button. */
import type { GuideAct, GuideSaid } from '../model/moment.ts';
import type { Split } from './camps.ts';

export interface GuideStep {
  readonly said: GuideSaid;
  /** Null at the end of the guide. */
  readonly act: GuideAct | null;
  /** The votes for two payments, shown below the picture. */
  readonly split?: Split;
}
