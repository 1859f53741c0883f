/** The outcome of a learner's move chooses its explanation, and the step goes on from its run. */
import { expect, it } from 'vitest';
import { cueAfter, cueBefore, shotAt } from '../../lessons/model/cues.ts';
import { service } from '../../lessons/service.ts';

const { full } = service().lessonStep;

const HEAD = `# Moves
## Task
scenario: bank
do: pay 100 USD from account 1 to account 2 by c0`;
const RIVAL = 'do: pay 100 USD from account 1 to account 3 by c1 with nonce 0';

const CRASHES = `${HEAD}
show: ring and accounts
until: R0 sends PRE-PREPARE
say: Look.
task: Stop it.
tools: crash, delay
- One.
  when: somebody decides
  do: crash R3
  until: c0 is answered
  explain: Paid without {who is down}.
- Two.
  when: number of who is down = 2
  do: crash R2, R3
  until: 100 ms pass
  explain: Stopped by {who is down}.
right if: nobody decides
until: 10 ms pass
say: {who is up} wait.`;

const play = (text, did?) => full(text, {}, 1, did);
const answerTo = async (text, did) => (await play(text, did)).answers.find(({ preview }) => preview);

it.each([
  ['crash:1', false, 'Paid without R1.'],
  ['crash:1,crash:2', true, 'Stopped by R1 and R2.'],
])('%s gets the answer whose condition it meets', async (did, isRight, caption) => {
  expect(await answerTo(CRASHES, did)).toMatchObject({ isRight, added: '', shot: { caption } });
});

it('narrates any other move with the names of the lesson', async () => {
  const { isNarrated, shot } = await answerTo(CRASHES, 'crash:1,crash:2,crash:3');
  expect(isNarrated).toBe(true);
  expect(shot.caption.match(/Tom|c0|\bms\b|PREPARE|R?\d/g).join(' ')).toBe('Tom R0 1 3 R1 R2 R3');
});

it('leads from the result to the next beat of the same run, and back', async () => {
  const result = { step: 1, did: 'crash:1,crash:2', choice: 3, ran: true };
  const step = await play(CRASHES, result.did);
  const next = cueAfter(step, result, 1);
  const { session, to } = shotAt(step, result);
  expect(shotAt(step, next)).toMatchObject({ session, from: to, caption: 'R0 and R3 wait.' });
  expect(cueBefore([step], next)).toEqual(result);
});

it.each([
  ['a check fails', CRASHES.replace('until: 10 ms pass', 'check: R3 is down')],
  ['an older file names a replica', CRASHES.replace(/ +when.*\n/g, '').replace('{who is up}', 'R0 and R1')],
])('does not tell a later beat of the learner’s run if %s', async (_, text) => {
  expect(await answerTo(text, 'crash:1,crash:2')).toMatchObject({ isRight: true, after: null });
});

it.each(['crash:2,crash:3', 'crash:1,crash:2'])('names the fault that an answer adds to %s', async (did) => {
  const text = CRASHES.replace('crash R2, R3', 'crash R2, R3\n  do: pause R0');
  expect((await answerTo(text, did)).added.match(/R\d/g)).toEqual(['R0']);
});

it('does not turn one delayed message into a rule for its sender', async () => {
  const text = CRASHES.replace('crash R3', 'delay every message from R0 by 30 ms');
  const { shot } = await answerTo(text, 'delay:r0>1#1');
  expect(shot.session.session.commands.map((command) => command.do)).toEqual(['submit', 'delay']);
});

it('drops all messages of a clicked sender, although each answer drops only some', async () => {
  const text = CRASHES.replace('crash, delay', 'drop')
    .replaceAll('do: crash', 'do: drop PRE-PREPARE to')
    .replace('c0 is answered', '100 ms pass')
    .replace('number of who is down = 2', 'nobody decides');
  expect(await answerTo(text, 'drop:0')).toMatchObject({ isRight: true });
});

it('does not narrow a delayed sender down to one of its messages', async () => {
  const text = CRASHES.replace('crash R3', 'delay PRE-PREPARE to R1 by 30 ms');
  const { shot } = await answerTo(text, 'delay:0');
  expect(shot.session.session.commands[1]).toMatchObject({ do: 'delay-all', from: [0] });
});

it('refuses a condition that is false of its own answer', async () => {
  expect((await play(CRASHES.replace('when: somebody', 'when: nobody'))).problem).toMatch(/line 11$/);
});

it('explains a mirrored lie, also if every lie completes the task', async () => {
  const text = `${HEAD}
${RIVAL}
say: Look.
task: Try it.
tools: lie
- Split.
  when: number of who sends PREPARE for A = 2
  do: make R0 collude {"a": [1, 2], "b": [3], "upTo": 1}
  until: 3 deliveries
- Silence.
  do: make R0 silent
explain: {who sends PREPARE for A}
right if: R0 lies`;
  expect((await answerTo(text, 'lie:aba')).shot.caption).toBe('R1 and R3');
});

it('narrates deliveries that fit no answer', async () => {
  const text = `${HEAD}
${RIVAL}
show: accounts Alice, Tom, Susan
say: Look.
task: Pay Tom.
tools: deliver
- Deliver.
- Deliver again.
do: deliver the payment of c0 to R0
until: everybody has executed slot 2
explain: Done.
right if: everybody has paid account 2`;
  const answer = await answerTo(text, 'B0');
  expect(answer).toMatchObject({ isNarrated: true, isRight: false });
  expect(answer.shot.caption).toMatch(/^R0, R1, R2 and R3 \w+ Susan/);
});
