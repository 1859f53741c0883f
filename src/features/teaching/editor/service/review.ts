/** Plays all of a lesson or a challenge, and says what is wrong with it. */
import { formatCount } from '../../../../core/text/names.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { compareScores, scoreWords } from '../../../course/challenges/model/score.ts';
import { SAME_FOR_ALL } from '../../../course/challenges/model/seed-trial.ts';
import { beginGame } from '../../../course/challenges/service/begin.ts';
import { playingShot } from '../../../course/challenges/service/explain/shots.ts';
import { runRehearsal } from '../../../course/challenges/service/play-solution.ts';
import { isSameForAll } from '../../../course/challenges/service/seeds.ts';
import { computeScore, type GameState } from '../../../course/challenges/service/state.ts';
import { describeDetails } from '../../../course/lessons/model/describe-details.ts';
import { readLesson } from '../../../course/lessons/model/lesson.ts';
import type { Shot } from '../../../course/lessons/model/played.ts';
import { playLesson } from '../../../course/lessons/service/play.ts';
import type { ItemKind } from '../../../course/path/model/custom-file.ts';
import { readDetails } from '../../../course/script/model/details.ts';
import { requireLine, type ScriptLine, singleLine } from '../../../course/script/model/lines.ts';
import { Mistake } from '../../../course/script/model/mistake.ts';
import { atLine } from '../../../course/script/service/at-line.ts';
import { createBudget, type Spend } from '../../../course/script/service/budget.ts';
import { type PictureNote, type Review, type ReviewFinding, toFinding } from '../model/review.ts';
import { NO_GOAL } from '../model/templates.ts';

const OTHER_SEEDS = [1, 2, 3, 4];

export function reviewText(kind: ItemKind, text: string): Promise<Review> {
  const review = kind === 'lesson' ? lessonReview(text) : challengeReview(text);
  return review.catch((error) => ({ findings: [toFinding('mistake', error)], says: '' }));
}

async function lessonReview(text: string): Promise<Review> {
  const lesson = readLesson(text);
  const captions = lesson.steps.flatMap((step) => [...step.before, step, ...step.after]);
  const shots: Shot[] = [];
  const explained: Shot[] = [];
  let steps = 0;
  let answers = 0;
  for await (const step of playLesson(text, {})) {
    shots.push(...step.before, step.shot, ...step.after);
    explained.push(...step.answers.map(({ shot }) => shot), ...(step.proof?.lines ?? []));
    steps += 1;
    answers += step.answers.length;
  }
  const pictures = captions.flatMap(({ say }, index) => notePicture(say, shots[index]));
  const played = answers === 0 ? '' : ` and ${formatCount(answers, 'answer')}`;
  const says = `No mistakes were found in ${formatCount(steps, 'step')}${played}.`;
  const sections = lesson.steps.map(({ section }) => section);
  return { findings: detailFindings(sections, [...shots, ...explained]), says, pictures };
}

/** A line `details:` lasts for a whole step, so a name is wrong only if none of its pictures has it. */
function detailFindings(lines: readonly ScriptLine[], shots: readonly Shot[]): readonly ReviewFinding[] {
  const chosen = shots.flatMap(({ focus }) => focus?.details ?? []);
  const isNeverKnown = (detail: string): boolean => {
    const listing = chosen.filter(({ kept }) => kept.includes(detail));
    return listing.length > 0 && listing.every(({ unknown }) => unknown?.includes(detail));
  };
  return lines.flatMap((line) => {
    if (line.key !== 'details') return detailFindings(line.lines, shots);
    return (readDetails(line) ?? []).filter(isNeverKnown).map((detail): ReviewFinding => {
      const name = /".*"/.exec(detail)?.[0];
      const missing = name ? `a column ${name}` : `a message ${detail}`;
      return {
        kind: 'detail',
        line: line.line,
        text: `None of its pictures has ${missing}. Check the spelling.`,
      };
    });
  });
}

function notePicture({ line }: ScriptLine, shot: Shot | undefined): readonly PictureNote[] {
  const text = describeDetails(shot?.focus ?? null);
  return text === null ? [] : [{ line, text }];
}

/** Students get no solution, so a mistake in it is only a warning. */
async function challengeReview(text: string): Promise<Review> {
  const challenge = readChallenge({ id: '', text });
  const { goal, par } = challenge;
  const begun = await beginGame(challenge);
  const placeholder = goal.find(({ label }) => label.text === NO_GOAL.label);
  if (placeholder !== undefined) {
    const text = 'The challenge has no goal yet. Press “Goal” to insert one, or write your own here.';
    return { findings: [{ kind: 'no goal', line: placeholder.label.line, text }], says: '' };
  }
  const findings: ReviewFinding[] = [];
  const { spend } = createBudget('check');
  const idle = await idleEnd(begun);
  if (idle?.isCutOff) return { findings: [limitFinding(idle)], says: '' };
  if (idle !== null) {
    const { seed } = idle.scene.run.session;
    const where = seed === begun.scene.run.session.seed ? '' : ` with seed ${seed}`;
    const said = `Doing nothing solves this challenge${where}. Change its goal, or its time in “end:”.`;
    findings.push({ kind: 'nothing solves', line: goal[0]?.claim.line ?? 1, text: said });
  } else
    findings.push(...(await solutionFindings(begun, spend).catch((error) => [toFinding('solution', error)])));
  findings.push(...(await misconceptionFindings(begun, spend)));
  const seeds = challenge.seed === 'fixed' ? '' : ` with the ${OTHER_SEEDS.length + 1} seeds that were tried`;
  const says = `The solution needs ${scoreWords(par)}, which matches the par. Doing nothing fails${seeds}.`;
  const shot = await playingShot(begun);
  findings.push(...detailFindings(challenge.head.lines, [shot]));
  const pictures = notePicture(requireLine(challenge.head, 'task'), shot);
  return { findings, says, pictures };
}

/** The first mistake in them ends the check. */
async function misconceptionFindings(begun: GameState, spend: Spend): Promise<readonly ReviewFinding[]> {
  const findings: ReviewFinding[] = [];
  try {
    for (const section of begun.challenge.misconceptions) {
      const game = await runRehearsal(begun, section);
      await atLine(section, () => spend(game.events));
      if (game.outcome === 'solved')
        findings.push({
          kind: 'misconception',
          line: section.line,
          text: 'This misconception reaches the goal.',
        });
    }
    return findings;
  } catch (error) {
    return [...findings, toFinding('misconception', error)];
  }
}

function limitFinding({ challenge: { head }, says }: GameState): ReviewFinding {
  return { kind: 'limit', line: (singleLine(head.lines, 'end') ?? head).line, text: says ?? '' };
}

/**
 * The first game that doing nothing solves, or takes to the limit on events. Where students get other seeds,
 * some of them are tried too.
 */
async function idleEnd(begun: GameState): Promise<GameState | null> {
  const { challenge } = begun;
  for (const seed of [null, ...(challenge.seed === 'fixed' ? [] : OTHER_SEEDS)]) {
    const game = seed === null ? begun : await beginGame(challenge, seed).catch(withSeed(seed));
    const end = await runRehearsal(game);
    if (end.outcome === 'solved' || end.isCutOff) return end;
  }
  return null;
}

function withSeed(seed: number): (error: unknown) => never {
  return (error) => {
    throw error instanceof Mistake ? new Mistake(`with seed ${seed}: ${error.message}`, error.line) : error;
  };
}

async function solutionFindings(begun: GameState, spend: Spend): Promise<readonly ReviewFinding[]> {
  const { head, solution, par } = begun.challenge;
  const { line } = requireLine(head, 'par');
  const advice = 'Solve the challenge in the preview, and keep your moves.';
  if (solution === undefined)
    return [{ kind: 'solution', line, text: `The par cannot be checked without a solution. ${advice}` }];
  const game = await runRehearsal(begun, solution);
  if (game.isCutOff) return [limitFinding(game)];
  await atLine(solution, () => spend(game.events));
  if (game.outcome !== 'solved')
    return [
      { kind: 'solution', line: solution.line, text: `The solution does not reach the goal. ${advice}` },
    ];
  if (compareScores(computeScore(game), par) === 0)
    return (await isSameForAll(game))
      ? [{ kind: 'seed', line: requireLine(head, 'seed').line, text: SAME_FOR_ALL }]
      : [];
  const score = scoreWords(computeScore(game));
  const text = `The par is ${scoreWords(par)}, but the solution needs ${score}.`;
  return [{ kind: 'par', line, text, mend: `par: ${score}` }];
}
