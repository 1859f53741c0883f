/**
 * Prints the moves of a lesson's tasks with their answers. An argument is the id of a lesson, or ID/POSITION
 * for one step: `node scripts/run-ts.mjs test/bench/moves.ts one-liar twenty-minutes/7`. MOVES=10 takes
 * fewer.
 */
import { lessons, playLessonText } from '../support/course.ts';
import { MAX_MOVES, playMoves } from '../support/runs/task-moves.ts';

const limit = Number(process.env.MOVES ?? MAX_MOVES);
const counts = { tasks: 0, lesson: 0, narrator: 0, refused: 0 };

function describeAnswer({ isRight, isNarrated, shot, after }): string {
  const later =
    after === null ? ['THE LATER BEATS DO NOT HOLD ON THIS RUN'] : after?.map(({ caption }) => caption);
  const head = `${isRight ? 'right' : 'wrong'}, ${isNarrated ? 'NARRATOR' : 'lesson'}: ${shot.caption}`;
  return [head, ...(later ?? [])].join('\n    then: ');
}

async function printMoves(played, task): Promise<void> {
  const movesByText = new Map<string, string[]>();
  for await (const { did, problem, answers } of playMoves(played, task, limit)) {
    counts[problem ? 'refused' : answers[0]?.isNarrated ? 'narrator' : 'lesson']++;
    const text = problem ? `refused: ${problem}` : answers.map(describeAnswer).join('\n    or ');
    const earlier = movesByText.get(text);
    movesByText.set(
      text,
      earlier ? [...earlier, did] : [`${did} (${[answers[0]?.move, answers[0]?.added].join(' ').trim()})`],
    );
  }
  for (const [text, moves] of movesByText) console.log(`  ${moves.join('  ')}\n    ${text}`);
}

for (const argument of process.argv.slice(2)) {
  const [id, position] = argument.split('/');
  const lesson = lessons.find((other) => other.id === id);
  if (lesson === undefined) throw new Error(`expected the id of a lesson, found '${id}'`);
  const tasks = new Map();
  const steps = await playLessonText(lesson.text, {}, tasks).catch(({ message }) => {
    console.log(`\n${id}: ${message}`);
    process.exitCode = 1;
    return [];
  });
  for (const [index, played] of steps.entries()) {
    if (!tasks.has(played) || (position && Number(position) !== index + 1)) continue;
    counts.tasks++;
    console.log(`\n${id}/${index + 1}: ${played.question.text}`);
    await printMoves(played, tasks.get(played));
  }
}
console.log(counts);
