/** Finds the values of a point that its box does not show, and a box that displaces the run. */
import type { PlacedExplanation } from '../../../src/features/course/lessons/model/point.ts';
import { splitAtValues } from '../../../src/session/narration/text/values.ts';

/** The fields of a reason that are drawn as they are, and those that hold a value or replicas. */
const TEXTS = ['text', 'note', 'label'];
const VALUES = ['value', 'chosen'];
const SEATS = ['voters', 'members'];
/** More replicas than this may be drawn as a bar or a number. */
const MAX_SEATS = 5;

/** The words that must be read in the picture. They come from the point's data, and not from its drawing. */
export function wordsOfPoint(point: readonly PlacedExplanation[] = []): string[] {
  return point.flatMap(({ names, boxed }) => wordsIn(boxed, names));
}

function wordsIn(part: object, names: Record<string, string>): string[] {
  return Object.entries(part).flatMap(([field, content]) => {
    if (content === null) return [];
    if (VALUES.includes(field)) return names[content]?.split(' ').filter(Boolean) ?? [];
    if (TEXTS.includes(field)) return splitAtValues(content).join(' ').split(' ').filter(Boolean);
    if (SEATS.includes(field)) return content.length > MAX_SEATS ? [] : content.map(String);
    return typeof content === 'object' ? wordsIn(content, names) : [];
  });
}

/** Runs in the page. A word counts if its text lies inside the picture, and nothing covers it. */
export function pointFaults(words: readonly string[]): string[] {
  const room = document.querySelector('.course-picture').getBoundingClientRect();
  const isVisible = (text: Element): boolean => {
    const { left, top, right, bottom } = text.getBoundingClientRect();
    const isInside = left >= room.left && right <= room.right && top >= room.top && bottom <= room.bottom;
    return (
      isInside && document.elementFromPoint((left + right) / 2, (top + bottom) / 2)?.closest('.point') != null
    );
  };
  const shown = [...document.querySelectorAll('.point text')]
    .filter(isVisible)
    .flatMap(({ textContent }) => textContent.split(' '));
  const missing = words.filter((word) => !shown.includes(word));
  const faults = missing.map((word) => `the point does not show "${word}"`);
  const box = document.querySelector('.point > svg')?.getBoundingClientRect();
  const run = document.querySelector('.step-picture > :first-child')?.getBoundingClientRect();
  if (box && (box.top < run.bottom - 1 || run.height < room.height / 2))
    faults.push('the point displaces the run');
  return faults;
}
