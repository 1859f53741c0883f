/** Every built-in challenge is solved by its solution, at par, and by nothing cheaper or dishonest. */
import { beforeAll, describe, expect, it } from 'vitest';
import { challenges, gradeFile, handInOf, nameWithLiarOf } from '../../../../test/support/challenges.ts';
import { lessons } from '../../../../test/support/course.ts';
import { listMistakes } from '../../../../test/support/runs/own-mistakes.ts';
import { everyNth } from '../../../../test/support/suite.ts';
import { known } from '../../../assembly/known.ts';
import { createGuidedSearcher } from '../../../explore/attack/guided.ts';
import { readQuestion } from '../../../explore/attack/question.ts';
import { seedOfName } from '../challenges/model/seed.ts';
import { beginGame } from '../challenges/service/begin.ts';
import { listOffers } from '../challenges/service/offers.ts';
import { runRehearsal } from '../challenges/service/play-solution.ts';
import { beatPar } from '../challenges/service/search.ts';
import { computeScore, type GameState } from '../challenges/service/state.ts';
import { afterTurn } from '../challenges/service/turns.ts';

/** `TRIES=500` before the command searches longer, and plays every entry of the first menus. */
const TRIES = Number(process.env.TRIES ?? 0);

/** More presses of Wait and Deliver than this would bore a player. */
const MAX_PRESSES = 40;

function isAboutFork({ par, goal }: (typeof challenges)[number]): boolean {
  return par.liars > 0 && goal.some(({ claim }) => /(?<!not )agreement is broken/.test(claim.text));
}

it('every challenge has an id and a title of its own', () => {
  expect(new Set(challenges.map(({ id }) => id)).size).toBe(challenges.length);
  expect(new Set(challenges.map(({ title }) => title)).size).toBe(challenges.length);
});

describe.each(challenges)('$id', (challenge) => {
  const inSample = it.runIf(TRIES > 0 || everyNth(challenges, 4).includes(challenge));
  let begun: GameState;
  let solved: GameState;
  let name = 'Ada';
  beforeAll(async () => {
    begun = await beginGame(challenge);
    if (challenge.seed === 'by name') {
      name = nameWithLiarOf(begun);
      begun = await beginGame(challenge, seedOfName(name, challenge.title));
    }
    solved = await runRehearsal(begun, challenge.solution);
  });

  it('has all that its card and its screen show', () => {
    const { says, licence, protocol, lesson } = challenge;
    const { how, hints } = begun.words;
    expect([says, how, hints[0]].map(Boolean)).toEqual([true, true, true]);
    expect(licence).toBe('CC BY 4.0');
    expect(protocol in known.protocols).toBe(true);
    expect(['', ...lessons.map(({ id }) => id)]).toContain(lesson);
  });

  it('is solved at par, also when its hand-in is replayed', async () => {
    expect([solved.outcome, computeScore(solved)]).toEqual(['solved', challenge.par]);
    expect(solved.turns.length - challenge.par.moves).toBeLessThanOrEqual(MAX_PRESSES);
    expect(await gradeFile(handInOf(solved, { name }))).toMatchObject({ solved: true, score: challenge.par });
  });

  it('is solved without a mistake in Quorumscope', () => {
    expect(listMistakes(solved.scene.run)).toEqual([]);
  });

  it('is solved neither by doing nothing nor by a misconception', async () => {
    expect(challenge.misconceptions).not.toEqual([]);
    for (const section of [undefined, ...challenge.misconceptions])
      expect((await runRehearsal(begun, section)).outcome, section?.text).not.toBe('solved');
  });

  inSample(
    'is not solved by an entry of the first menus alone',
    async () => {
      const offers = (await listOffers(begun)).filter(({ refused }) => refused === null);
      // The first entry of an act is usually the leader's.
      const firsts = offers.filter((offer) => offer === offers.find(({ label }) => label === offer.label));
      for (const { turn } of TRIES > 0 ? offers : firsts)
        expect((await runRehearsal(await afterTurn(begun, turn))).outcome, turn).not.toBe('solved');
    },
    600_000,
  );

  // The first tries leave out one move of the solution each.
  inSample(
    'is not solved below par by a search among its own acts',
    async () => {
      expect((await beatPar(begun, TRIES || challenge.par.moves))?.turns).toBeUndefined();
    },
    600_000,
  );

  // The search for attacks has other moves than the menus, so only its number of liars can be compared.
  if (isAboutFork(challenge))
    it('has no fork with fewer liars that the search for attacks finds', async () => {
      const { id: protocol, replicas, bugs } = begun.scene.run.session.scenario.protocol;
      const asked = {
        protocol,
        replicas,
        bug: bugs.join() || 'none',
        liars: challenge.par.liars - 1,
        goal: 'fork',
      };
      const question = readQuestion({
        value: (name) => asked[name]?.toString() ?? null,
        place: String,
        memory: 0,
      });
      const search = await createGuidedSearcher(question.value, 2 ** 27);
      for (let run = 0; run < (TRIES || 3); run++) expect(await search.run()).toBeNull();
    }, 600_000);

  inSample('is not solved by an edited hand-in', async () => {
    const { turns } = solved;
    const gradeEdited = (changes: object) => gradeFile(handInOf(solved, { name, ...changes }));
    const edits = [
      { turns: ['R0: Win', ...turns] },
      { turns: [] },
      { challenge: challenges.find((other) => other !== challenge)?.id },
    ];
    for (const edit of edits)
      expect(await gradeEdited(edit), JSON.stringify(edit)).toMatchObject({ solved: false, score: null });
    const reseeded = await gradeEdited({ seed: begun.scene.run.session.seed + 1, turns: [] });
    expect(reseeded.because.startsWith('seed')).toBe(challenge.seed !== 'any');
    for (const edit of [{ score: { liars: 0, moves: 0 } }, { playedMs: 9_000 }, { hints: -1 }])
      expect(await gradeEdited(edit)).toHaveProperty('problem');
  });
});
