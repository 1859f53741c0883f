/** The captions of the scenarios of Tendermint. The engine loads this file when one of them is opened. */
import type { Commentaries } from '../../../core/scenario/captions.ts';
import { bugs } from './captions/bugs.ts';
import { runs } from './captions/runs.ts';

export const captions: Commentaries = { ...runs, ...bugs };
