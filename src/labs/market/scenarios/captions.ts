/** The captions of the scenarios of the market. The engine loads this file when one of them is opened. */
import type { Commentaries } from '../../../core/scenario/captions.ts';
import { ledgerBugs } from './captions/ledger-bugs.ts';
import { stories } from './captions/stories.ts';

export const captions: Commentaries = { ...stories, ...ledgerBugs };
