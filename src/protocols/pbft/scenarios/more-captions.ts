/** The captions of PBFT's gap, single lies and planted bugs. Most visits open none of them. */
import type { Commentaries } from '../../../core/scenario/captions.ts';
import { gap } from './captions/gap.ts';
import { lies } from './captions/lies.ts';
import { otherBugs } from './captions/other-bugs.ts';
import { viewChangeBugs } from './captions/view-change-bugs.ts';

export const captions: Commentaries = { ...gap, ...lies, ...viewChangeBugs, ...otherBugs };
