/** Finds out whether a student could win a challenge with a single click, and without thinking. */
import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { sentenceCase } from '../../../../core/text/names.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { beginGame } from '../../../course/challenges/service/begin.ts';
import { runRehearsal } from '../../../course/challenges/service/play-solution.ts';
import { listToolOffers } from '../../../course/challenges/service/tools.ts';
import { afterTurn } from '../../../course/challenges/service/turns.ts';
import { limits } from '../../../course/script/model/limits.ts';
import { nullIfImpossible } from '../../../course/script/model/mistake.ts';
import type { FirstMoves } from '../model/challenge-draft.ts';

/** Plays each first click, and then waits to the end. The clicks on replicas come first. */
export async function tryFirstMoves(text: string, isCancelled: () => boolean): Promise<FirstMoves> {
  const begun = await beginGame(readChallenge({ id: '', text }));
  const offers = listToolOffers(begun).filter(({ refused }) => refused === null);
  const winners: string[] = [];
  let tried = 0;
  let events = 0;
  for (const { turn } of offers) {
    if (isCancelled() || events > limits.tryEvents) break;
    const moved = await nullIfImpossible(afterTurn(begun, turn));
    const end = moved && (await nullIfImpossible(runRehearsal(moved)));
    if (end?.outcome === 'solved') winners.push(turn);
    tried += 1;
    events += end?.events ?? 0;
    // The engine can then take the form's next question.
    await new Promise((resolve) => setTimeout(resolve));
  }
  const sureTools = [...groupBy(offers, ({ gesture }) => gesture?.tool)].flatMap(([tool, same]) =>
    tool !== undefined && same.every(({ turn }) => winners.includes(turn)) ? sentenceCase(tool) : [],
  );
  return { possible: offers.length, tried, winners, sureTools };
}
