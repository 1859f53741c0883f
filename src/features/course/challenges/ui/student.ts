/** Who plays: the name that was typed during this visit, or the one that a course site gives. */
import type { Challenge } from '../model/challenge.ts';
import type { HandIn } from '../model/hand-in.ts';
import { compareScores } from '../model/score.ts';
import { seedOfName } from '../model/seed.ts';
import { type SavedGame, type Solution, savedProgress } from './challenge-progress.ts';

export interface CourseSite {
  readonly student: string;
  /** @param isBest the game solves the challenge, and none of this visit was better */
  take(handIn: HandIn, isBest: boolean): void;
}

/** The name is never stored. */
export const player: { name: string; site: CourseSite | null } = { name: '', site: null };

export function handInTo(site: CourseSite): void {
  Object.assign(player, { name: site.student, site });
}

export function isChosenByName({ seed, seedOf }: Challenge): boolean {
  return seed === 'by name' || seedOf !== undefined;
}

/**
 * The seed that a hand-in with this name needs. Undefined if any will do. A game from before a correction
 * of the title keeps its seed.
 */
export function ownSeed(challenge: Challenge, name: string): number | undefined {
  if (challenge.seed !== 'by name') return challenge.seedOf?.(name);
  const own = keptGames(challenge).find(({ seed, title }) => title && seed === seedOfName(name, title));
  return own?.seed ?? seedOfName(name, challenge.title);
}

/** Whether a game with this seed can be handed in under this name. */
export function fitsName(challenge: Challenge, seed: number, name: string): boolean {
  return seed === (ownSeed(challenge, name) ?? seed);
}

/** The title that a game with this seed was made for. */
export function titleOfSeed(challenge: Challenge, seed: number): string {
  const game = challenge.seed === 'by name' ? keptGames(challenge).find((kept) => kept.seed === seed) : null;
  return game?.title || challenge.title;
}

/**
 * Several students may share a browser, so a solution belongs to the name under which it is first handed in.
 * Undefined where the seed or the course site already tells whose it is.
 */
export function ownerOf(challenge: Challenge, name: string): number | undefined {
  return isChosenByName(challenge) || player.site !== null ? undefined : seedOfName(name, '');
}

/** The best one that is known to belong to this name. */
export function bestSolution(challenge: Challenge, name: string): Solution | undefined {
  const seed = ownSeed(challenge, name);
  const owner = ownerOf(challenge, name);
  return rankedSolutions(challenge).find(
    (solution) => solution.seed === (seed ?? solution.seed) && solution.owner === (owner ?? solution.owner),
  );
}

export function rankedSolutions({ id }: Challenge): readonly Solution[] {
  return savedProgress(id)?.solutions?.toSorted((a, b) => compareScores(a.score, b.score)) ?? [];
}

function keptGames({ id }: Challenge): readonly SavedGame[] {
  const kept = savedProgress(id);
  return kept === undefined ? [] : [...(kept.solutions ?? []), kept.game];
}
