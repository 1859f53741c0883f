/** Tasks with `tools:`: which gestures make which answer, and what becomes of an unexpected action. */
import { describe, expect, it } from 'vitest';
import { formatGestures, gesturesOf } from '../../lessons/model/gestures.ts';
import { service } from '../../lessons/service.ts';
import { REFUSALS } from '../../lessons/text/attempt.ts';

const { full } = service().lessonStep;
const WAIT = 'until: 100 ms pass';
const PROPOSED = 'until: R0 sends PRE-PREPARE';

function lesson(tools, actions, { scene = PROPOSED, until = WAIT, goal = 'n = 4' } = {}) {
  const answers = [...actions, 'heal'].map((action, at) => `- Answer ${at}\n  do: ${action}\n  ${until}`);
  const head = `# Tools\n## Task\nscenario: first-light\n${scene}\nsay: Look.\ntask: Act.\ntools: ${tools}`;
  return [head, ...answers, `right if: ${goal}`, 'explain: Done.'].join('\n');
}

const attempt = (text, did) => full(text, {}, 1, did);
const fitting = ({ answers }) => answers.flatMap(({ preview }, at) => (preview ? at : []));
const commandsOf = (shot) => shot.session.session.commands;

it.each([
  ['crash R2, R3', 'crash:3,crash:2', 'crash:2'],
  ['isolate R3', 'partition:3', 'partition:3,partition:2'],
  ['isolate R3', 'partition:0-3.1-3,partition:2-3', 'partition:0-3'],
  ['split R0, R1 | R2, R3', 'partition:0,partition:1', 'partition:0,partition:2'],
  ['cut R1 from R0, c0', 'partition:0-1', 'partition:1'],
  ['make R0 equivocate {"a": [1], "b": [2, 3]}', 'lie:0', 'lie:1'],
  ['alter PRE-PREPARE from R0 {"view": "+1"}', 'lie:0', 'lie:0,lie:1'],
  ['{"do": "corrupt", "replica": 2}', 'corrupt:2', 'corrupt:1'],
  ['slow R0 to R1, R2 by 70 ms', 'delay:0', 'delay:1'],
  ['delay every COMMIT from R1 by 70 ms', 'delay:1', 'delay:0'],
  ['lose every PRE-PREPARE', 'drop:r0>1#1', 'drop:1'],
  ['drop PRE-PREPARE to R1', 'drop:r0>1#1', 'drop:r0>2#1,drop:0'],
])('"%s" is made by %s, but not by %s', async (action, did, other) => {
  const text = lesson(did.split(':')[0], [action]);
  expect(fitting(await attempt(text, did))).toEqual([0]);
  expect(fitting(await attempt(text, other))).toEqual([2]);
});

it('offers each answer that fits, with a picture of its action from which its run goes on', async () => {
  const step = await attempt(
    lesson('lie', ['make R1 silent', 'make R2 silent', 'make R1 equivocate']),
    'lie:1',
  );
  expect(fitting(step)).toEqual([0, 2]);
  const { preview, shot } = step.answers[2];
  expect(commandsOf(preview)).toMatchObject([{ replica: 1, as: 'equivocate' }]);
  expect([preview.to, shot.from]).toEqual([step.shot.to + 1, step.shot.to + 1]);
});

it('does not show the amount of a corruption before the learner has picked one', async () => {
  const actions = [5, 7].map((delta) => `{"do": "corrupt", "replica": 1, "delta": ${delta}}`);
  const step = await attempt(lesson('corrupt', actions), 'corrupt:1');
  expect(step.attempt.shot).toMatchObject({ session: step.shot.session, to: step.shot.to });
});

it('lets a liar tell another lie if an answer does', async () => {
  const step = await attempt(
    lesson('lie', ['make R1 equivocate'], { scene: 'do: make R1, R2 silent' }),
    'lie:1',
  );
  expect(step.tools).toEqual([{ tool: 'lie', replicas: [1] }]);
  expect(fitting(step)).toEqual([0]);
});

it('reads a stroke across links, and one around replicas', () => {
  const cuts = [
    { do: 'cut', from: 10, to: 2 },
    { do: 'cut', from: 2, to: 10 },
  ];
  expect(formatGestures(gesturesOf({ commands: cuts }))).toBe('partition:2-10');
  const loop = { do: 'partition', groups: [[1, 2], [0]] };
  expect(formatGestures(gesturesOf({ commands: [loop] }))).toBe('partition:1,partition:2');
});

describe('an unexpected action', () => {
  const text = lesson('crash, partition', ['crash R3'], {
    until: 'until: c0 is answered',
    goal: 'c0 is answered',
  });
  const own = async (file, did) => (await attempt(file, did)).answers[2];

  it('is right if its own run reaches the goal', async () => {
    const { isRight, text: label, shot } = await own(text, 'crash:1');
    expect(isRight).toBe(true);
    expect(commandsOf(shot)).toMatchObject([{ do: 'crash', replica: 1 }]);
    expect([label, shot.caption].map((words) => words.match(/R\d/g))).toEqual([['R1'], ['R0', 'R2', 'R3']]);
  });

  it.each(['crash:1,partition:2', 'crash:0,crash:1,crash:2,crash:3'])(
    'ends soon if what the answers wait for never happens: %s',
    async (did) => {
      const { isRight, shot } = await own(text, did);
      expect(isRight).toBe(false);
      expect(shot.to).toBeGreaterThan(shot.from);
      expect(shot.to).toBeLessThan(100);
    },
  );

  it.each([
    ['crash:2', ['1', '2']],
    ['crash:0,crash:1', ['R0']],
    ['crash:1,crash:2,crash:3', ['3', '2']],
  ])('ends with the part of the goal that it has missed: %s', async (did, named) => {
    const file = lesson('crash', ['crash R2, R3'], { goal: 'number of who is down = 2 and R0 is up' });
    expect((await own(file, did)).shot.caption.split('. ').at(-1).match(/R?\d/g)).toEqual(named);
  });

  it.each([
    ['make R1 silent', 'lie:2', { replica: 2, as: 'silent' }],
    ['slow R1 to R0 by 70 ms', 'delay:2', { from: [2], byMs: 70 }],
    ['{"do": "corrupt", "replica": 1, "delta": 5}', 'corrupt:2', { replica: 2, delta: 5 }],
    ['crash R1\n  do: pause R3', 'crash:2', { replica: 2 }],
  ])('takes the parameters of %j, but not its targets', async (action, did, command) => {
    expect(commandsOf((await own(lesson(did.split(':')[0], [action]), did)).shot)).toMatchObject([command]);
  });

  it.each([
    ['crash:1,crash:1', REFUSALS.repeated],
    ['lie:1', REFUSALS.impossible],
    ['partition:8-9', REFUSALS.cutsNothing],
    ['crash:1,'.repeat(31), REFUSALS.tooMany],
    ['partition:0-1.8-9', REFUSALS.cutsNothing],
    [`partition:${'1'.repeat(5000)}`, REFUSALS.tooMany],
    ['crash:9', 'R9'],
    ['crash:c0', 'client'],
  ])('is refused if it is not possible (%#)', async (did, reason) => {
    expect((await attempt(text, did)).problem).toContain(reason);
  });
});

it.each([
  ['hammer', lesson('crash, hammer', ['crash R1'])],
  ['drop', lesson('drop', ['crash R1'])],
  ['right answer', lesson('crash', ['crash R1'], { goal: 'R1 is up' })],
  ['board', lesson('crash', ['crash R1'], { scene: 'show: board' })],
])('a mistake names "%s" and the line of the tools', async (word, text) => {
  expect((await attempt(text)).problem).toMatch(new RegExp(`${word}.*, at line 7$`));
});
