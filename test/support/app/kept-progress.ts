/** Puts the progress of an earlier visit into the browser's storage. */
import { mergeChallengeProgress } from '../../../src/features/course/challenges/ui/challenge-progress.ts';
import { newStorage } from './storage.ts';

export function restoreProgress(entries) {
  // A test that played without storage has left its games in memory. They hide the stored ones until a save.
  newStorage();
  mergeChallengeProgress({ solved: [], games: [] });
  const stored = newStorage();
  for (const [key, text] of Object.entries(entries)) stored.set(key, text);
}
