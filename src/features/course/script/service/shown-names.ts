/**
 * What `show:` may name in a lesson or a challenge. src/features/course/picture/ui/shown.tsx draws each one.
 */
import { labs } from '../../../../registry/features.ts';

export const shownNames: readonly string[] = [
  'ring',
  'board',
  'both',
  'votes',
  'ring and votes',
  'diagram',
  'loop',
  'majorities',
  ...labs.flatMap(({ figures = [] }) => figures),
];
