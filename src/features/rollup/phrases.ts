/** What lessons and challenges can say of a rollup. README.md lists the phrases. */
import type { LabPhrases } from '../../session/run/lab-phrases.ts';
import { acts } from './phrases/acts.ts';
import { claims, parts, values } from './phrases/readings.ts';

export const phrases: LabPhrases = { claims, values, acts, parts };
