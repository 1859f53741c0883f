/** Decks are drafts, so the progress file takes them to another browser. */
import type { CourseFileLinks } from '../../../course/pages/ui/open-file.ts';
import { readDeck, toDeckFile } from '../../model/deck.ts';
import { decks, keepDeck } from '../decks.ts';

export const links: CourseFileLinks = {
  exportProgress() {
    const files = Object.values(decks.useEntries.getState()).map(toDeckFile);
    return files.length > 0 ? { decks: files } : {};
  },
  importProgress({ decks: files = [] }) {
    const problems: string[] = [];
    for (const [index, file] of files.entries()) {
      const read = readDeck(file);
      if (read.ok) keepDeck(read.value.deck);
      else problems.push(`Deck ${index + 1} was left out: ${read.problem}.`);
    }
    return problems;
  },
};
