/** What the result of a task says first, in which order it tells the move, and what its picture shows. */
import { expect, it } from 'vitest';
import { lessons, playLessonText } from '../../../../../test/support/course.ts';
import { cueAfter } from '../../lessons/model/cues.ts';
import { runAttempt } from '../../lessons/service.ts';
import { describeResult } from '../../lessons/text/attempt.ts';

const STOP = `# Stop
## Stop the payment
scenario: first-light
say: Nothing has failed yet.
task: Stop the payment with two crashes.
tools: crash
- Crash R3.
  do: crash R3
  until: 200 ms pass
  explain: It went through.
- Crash R2 and R3.
  do: crash R2, R3
  until: 200 ms pass
  explain: It waits.
- Crash all followers.
  do: crash R1, R2, R3
  until: 200 ms pass
  explain: It waits, too.
right if: c0 waits and number of who is down = 2
`;

async function open(text: string) {
  const tasks = new Map();
  const steps = await playLessonText(text, {}, tasks);
  const move = async (position: number, did: string) => {
    const played = steps[position - 1];
    const { answers } = await runAttempt(played, tasks.get(played), did);
    return answers.find(({ preview }) => preview);
  };
  return { steps, move };
}

it('judges an attack apart from its task, also after a move that the file does not foresee', async () => {
  const { steps, move } = await open(`${STOP}attack works if: c0 waits`);
  expect(steps[0].answers).toMatchObject([
    { isRight: false, attackWorked: false },
    { isRight: true, attackWorked: true },
    { isRight: false, attackWorked: true },
  ]);
  expect(await move(1, 'crash:1,crash:2')).toMatchObject({ isNarrated: true, attackWorked: true });
  expect(await move(1, 'crash:1')).toMatchObject({ isNarrated: true, attackWorked: false });
});

it('credits the learner with a trick only after a move of their own', async () => {
  const { steps } = await open(`${STOP}attack works if: c0 waits`);
  const solution = steps[0].answers.find(({ isRight }) => isRight);
  const stopped = { ...solution, attackWorked: false };
  for (const answer of [solution, stopped]) {
    expect(describeResult(answer, true)).toMatch(/\byour\b/i);
    expect(describeResult(answer, false)).not.toMatch(/\byour?\b/i);
  }
});

it('goes on from a move that only the narrator tells to the written one, which makes the point', async () => {
  const tasks = new Map();
  const [played] = await playLessonText(STOP, {}, tasks);
  const next = async (did: string) => {
    const tried = await runAttempt(played, tasks.get(played), did);
    const choice = tried.answers.findIndex(({ preview }) => preview) + 1;
    expect(tried.answers[choice - 1].isRight).toBe(true);
    return cueAfter(tried, { step: 1, did, choice, ran: true }, 2);
  };
  expect(await next('crash:1,crash:2')).toEqual({ step: 1, ran: true });
  expect(await next('crash:2,crash:3')).toEqual({ step: 2 });
});

it('explains two slow followers with the lesson’s own answer', async () => {
  const { move } = await open(lessons.find(({ id }) => id === 'which-is-faster').text);
  const answer = await move(1, 'delay:1,delay:2');
  expect([answer.isRight, answer.isNarrated]).toEqual([true, undefined]);
});

it('draws both tallies if a lying leader of HotStuff gives B two honest votes', async () => {
  const { move } = await open(lessons.find(({ id }) => id === 'certificate-rides').text);
  const { shot } = await move(3, 'lie:abb');
  expect(shot.point.flatMap(({ groups }) => groups).map(({ members }) => members)).toEqual([
    [0, 1],
    [2, 3],
  ]);
});

it('calls no other task an attack', async () => {
  const { steps } = await open(STOP);
  expect(steps[0].answers.filter((answer) => 'attackWorked' in answer)).toEqual([]);
});

it('shows the reports that a new leader got, and tells of the timeouts before its lie', async () => {
  const { move } = await open(lessons.find(({ id }) => id === 'new-leader-proves').text);
  const hidden = await move(1, 'lie:1');
  expect(hidden.shot.point[0].reports.chosen).not.toBeNull();
  expect(hidden).toMatchObject({ isRight: true, attackWorked: false, added: expect.stringMatching(/timed/) });
  expect(await move(2, 'lie:bbb')).toMatchObject({ move: expect.stringMatching(/timed.*sent/), added: '' });
});
