/** A task in which the learner decides when a liar publishes its secret chain. */
import { expect, it } from 'vitest';
import { lessons } from '../../../../../test/support/course.ts';
import { everyNth } from '../../../../../test/support/suite.ts';
import { PageRun } from '../../../../session/run/page-run.ts';
import { readSession } from '../../../../session/run/page-session.ts';
import { service } from '../../lessons/service.ts';
import { REFUSALS } from '../../lessons/text/attempt.ts';

const { full } = service().lessonStep;

// A lesson leaves the course together with its protocol.
const lesson = lessons.find(({ id }) => id === 'longest-chain');
const withLesson = it.runIf(lesson);

const STEP = 7;
const MOMENTS = 8;
/** From this moment on, the payment is confirmed. */
const CONFIRMED = 6;
const AUDIENCES = ['aaa', 'aab', 'aba', 'baa', 'abb', 'bab', 'bba'];
const ANSWERS = { early: 0, late: 1, never: 2, none: -1 };

const keep = (moments) => Array(moments).fill('bbb');
const play = (decisions) => full(lesson.text, {}, STEP, decisions.map((one) => `lie:${one}`).join());
const resultOf = ({ answers }) => answers.findIndex(({ preview }) => preview);

async function eventsOf({ session, to }) {
  const run = await PageRun.begin(readSession({ kind: 'json', value: session }), null, null);
  await run.extend(() => run.length >= to);
  return run.recording.slice(0, to);
}

const listPublished = (events) =>
  events.flatMap(({ sent }) => sent).filter(({ from, message }) => from === 3 && message.type === 'BLOCK');
const isShopPaid = (events) => events.some(({ sent }) => sent.some(({ to }) => to === 'c0'));

withLesson('begins with a chain that is kept secret from every honest miner', async () => {
  const { race } = await play([]);
  expect(race.choice).toMatchObject({ liar: 3, kind: 'block', about: { type: 'BLOCK', slot: 3 } });
  expect(race.decisions).toEqual([['b', 'b', 'b']]);
});

withLesson('plays from each moment to the next, and publishes nothing by itself', async () => {
  let before = await play(keep(1));
  for (let moments = 2; moments <= MOMENTS; moments++) {
    const step = await play(keep(moments));
    expect(resultOf(before)).toBe(ANSWERS.none);
    const events = await eventsOf(step.shot);
    expect(events[step.shot.from - 1].at).toBe((await eventsOf(before.shot)).at(-1).at);
    expect(listPublished(events)).toEqual([]);
    before = step;
  }
  expect(resultOf(before)).toBe(ANSWERS.never);
  const events = await eventsOf(before.answers[ANSWERS.never].shot);
  expect([listPublished(events), isShopPaid(events)]).toEqual([[], true]);
});

withLesson.each(everyNth(AUDIENCES, 3))(
  'explains the publication %s at every moment by its own run',
  async (audience) => {
    for (let moment = 1; moment < MOMENTS; moment++) {
      const step = await play([...keep(moment), audience]);
      expect(resultOf(step), `${moment}`).toBe(moment < CONFIRMED ? ANSWERS.early : ANSWERS.late);
      const { isRight, shot } = step.answers[resultOf(step)];
      expect(isShopPaid(await eventsOf(shot)), `${moment}`).toBe(isRight);
    }
  },
);

withLesson.each(everyNth(AUDIENCES, 3))(
  'goes on after the publication %s of a chain that is too short',
  async (first) => {
    expect(resultOf(await play([first]))).toBe(ANSWERS.none);
    const receivers = listPublished(await eventsOf((await play([first, 'bbb'])).shot)).map(({ to }) => to);
    expect([0, 1, 2].map((id) => (receivers.includes(id) ? 'a' : 'b')).join('')).toBe(first);
    expect(resultOf(await play([first, 'aaa']))).toBe(ANSWERS.early);
    expect(resultOf(await play([first, ...keep(CONFIRMED - 1), 'aaa']))).toBe(ANSWERS.late);
    expect(resultOf(await play([first, ...keep(MOMENTS - 1)]))).toBe(ANSWERS.never);
  },
);

withLesson('drops the decisions that an address has after the end of the race', async () => {
  expect((await play(['bbb', 'aaa', 'bbb'])).race.decisions).toHaveLength(2);
});

withLesson.each(['ab', 'abs'])('refuses %s, which is no selection of this choice', async (selection) => {
  expect((await play([selection])).problem).toBe(REFUSALS.impossible);
});

withLesson('still opens an address that names the liar', async () => {
  const step = await play(['3']);
  expect([step.attempt, step.answers.map(({ isRight }) => isRight)]).toEqual([
    undefined,
    [false, true, false],
  ]);
});

it('names the line of a task that has no secret chain', async () => {
  const text = `# Race
## Task
scenario: first-light
say: Look.
task: Publish.
tools: publish
- Wait.
  until: c0 is answered
- Crash two.
  do: crash R0, R1
  until: 10 ms pass
right if: c0 is answered
explain: Done.`;
  expect((await full(text, {}, 1)).problem).toMatch(/secret chain.*line 6/);
});
