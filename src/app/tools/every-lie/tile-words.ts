/** What a tile says of its run, which may hand out letters that the picture does not have. */
import { optionLabels } from '../../../session/choices/text/options.ts';
import type { LieResult } from '../../../session/every-lie/model/groups.ts';
import type { Outcome } from '../../../session/frames/outcome.ts';
import { nameByPayer, withShownLetters } from '../../format/shown-letters.ts';

interface TileWinner {
  /** What the tile's own run calls it. */
  readonly name: string;
  /** Stands in for a letter that the picture does not show. */
  readonly byPayer?: string;
}

interface NamedTile {
  readonly outcome: Outcome;
  readonly winners: readonly TileWinner[];
}

export function nameTile({ outcome, winners }: LieResult, shown: readonly string[]): NamedTile {
  const nameWinner = (name: string): TileWinner => {
    const isLetter = outcome.did === null && name !== optionLabels.noOp;
    if (!isLetter || shown.includes(name)) return { name };
    const request = outcome.requests.find((candidate) => candidate.name === name);
    return { name, byPayer: request ? nameByPayer(request, outcome) : 'another value' };
  };
  return { outcome: withShownLetters(outcome, shown), winners: winners.map(nameWinner) };
}
