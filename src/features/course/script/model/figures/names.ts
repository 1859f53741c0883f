/**
 * The figures to play with, and their parts for `focus:`. Every lesson loads this file, and only this one.
 */

export const FIGURE_PARTS = {
  quorums: [
    'first quorum',
    'second quorum',
    'overlap',
    'liars',
    'honest',
    'silent',
    'answering',
    'safety',
    'liveness',
    'bound',
  ],
  time: [
    'before GST',
    'after GST',
    'messages',
    'timeouts',
    'decisions',
    'safety',
    'liveness',
    'early message',
    'deadline',
  ],
  possible: ['synchrony', 'partial synchrony', 'asynchrony', 'crashes', 'liars', 'signatures'],
  work: [],
} as const;

export type FigureName = keyof typeof FIGURE_PARTS;
/** Work has no controls of its own, so only a lesson can show it. */
export type StandaloneFigure = Exclude<FigureName, 'work'>;
export type FigurePart = (typeof FIGURE_PARTS)[FigureName][number];

/** The figure of a text such as `quorums n = 6`. Null for any other picture. */
export function figureNameOf(text: string): FigureName | null {
  const [name = ''] = text.toLowerCase().split(' ');
  // Object.hasOwn does not narrow the key.
  return Object.hasOwn(FIGURE_PARTS, name) ? (name as FigureName) : null;
}

export function partsOfFigure(text: string): readonly string[] {
  const name = figureNameOf(text);
  return name === null ? [] : FIGURE_PARTS[name];
}

/** Gives a setting another value, if the text names it. */
export function withSetting(text: string, name: string, value: number): string {
  return text.replace(new RegExp(`\\b${name} = \\d+`), `${name} = ${value}`);
}
