/** What the page and the command line show of a game. */
import { sessionFile } from '../../../../session/run/session-data.ts';
import { nullIfImpossible } from '../../script/model/mistake.ts';
import { claimHolds, fillBlanks } from '../../script/service/script-state.ts';
import type { ChallengeState, ChecklistItem } from '../model/challenge-state.ts';
import { listOffers } from './offers.ts';
import { computeScore, type GameState, hidesLiar } from './state.ts';

export async function summariseGame(game: GameState): Promise<ChallengeState> {
  const { scene, outcome, says, counted, liars, asked, statements, words } = game;
  const language = says === game.englishSays ? undefined : game.challenge.language;
  return {
    session: sessionFile(scene.run.session),
    cursor: scene.cursor,
    seed: scene.run.session.seed,
    show: scene.show,
    ms: game.elapsed / 1000,
    checklist: await buildChecklist(game),
    offers: await listOffers(game),
    outcome,
    says,
    ...(language && { language }),
    comment: await findComment(game),
    score: computeScore(game),
    counted: { tries: counted.length, turns: counted.at(-1)?.turns ?? 0 },
    liars,
    evidence: hidesLiar(game) ? { asked, statements } : null,
    words,
  };
}

async function findComment({ challenge, scene }: GameState): Promise<string | null> {
  for (const { label, claim } of challenge.commentary.toReversed())
    if (await nullIfImpossible(claimHolds(scene, claim))) return nullIfImpossible(fillBlanks(scene, label));
  return null;
}

/** A blank that has no value yet shows as a question mark. */
export function buildChecklist({ challenge, scene, ticks }: GameState): Promise<readonly ChecklistItem[]> {
  return Promise.all(
    challenge.goal.map(async ({ label }, at) => ({
      text: (await nullIfImpossible(fillBlanks(scene, label))) ?? label.text.replace(/\{[^}]*\}/g, '?'),
      state: ticks[at] ?? 'open',
    })),
  );
}
