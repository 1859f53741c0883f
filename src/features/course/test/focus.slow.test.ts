/** The focus of a step follows from its words, and tells nothing that the step conceals. */
import { describe, expect, it } from 'vitest';
import { playLessonText } from '../../../../test/support/course.ts';
import { STATE } from '../../../session/frames/step-focus.ts';
import type { Shot } from '../lessons/model/played.ts';

const PREPARED = 'scenario: first-light\nuntil: R1 sends PREPARE\ndo: deliver PREPARE to R2';
const FORGED = `scenario: first-light
do: make R0 tell {"lies": [{"type": "PRE-PREPARE", "versions": [{"to": [1, 2, 3], "edits": {"digest": "forged"}}]}]}
until: R0 sends PRE-PREPARE`;

const step = async (lines: string, head = '') =>
  (await playLessonText(`# A lesson\n${head}\n## A step\n${lines}`))[0];

/** The keys of the marks in focus. Those of messages are counted. */
function inFocus({ focus }: Shot) {
  const keys = Object.keys(focus.marks).filter((key) => focus.marks[key]);
  const others = keys.filter((key) => !key.startsWith('message'));
  return [...others, ...(keys.length > others.length ? [`${keys.length - others.length} messages`] : [])];
}

describe('a caption', () => {
  it.each([
    ['R2 holds A.', ['endpoint 2', 'cell 2 slot 1']],
    ['R2 has sent a COMMIT.', ['endpoint 2', '3 messages']],
    ['See the COMMIT from R2 to R3.', ['endpoint 2', 'endpoint 3', '1 messages']],
    ['R1 has voted. Its PREPAREs travel.', ['endpoint 1', '2 messages']],
    ['R2 holds 2 PREPAREs.', ['endpoint 2', '2 messages']],
    ['R2 goes ahead.', ['endpoint 2', 'cell 2 slot 1']],
    ['R1 goes ahead.', ['endpoint 1', 'cell 1 slot 1', '2 messages']],
    ['The leader has {balance of account 1 at R0} USD.', ['endpoint 0', 'state 0']],
    ['A client waits. In general, votes decide.', ['endpoint c0']],
    ['A quorum is needed.', ['endpoint 1', '2 messages']],
  ])('"%s" points at %o', async (say, marks) => {
    expect(inFocus((await step(`${PREPARED}\nsay: ${say}`)).shot)).toEqual(marks);
  });

  it('can call a message by a letter, but no replica', async () => {
    const { focus } = (await step(`${PREPARED}\nfocus: R0; COMMIT from R2 to R3 as m\nsay: See m.`)).shot;
    const messages = Object.keys(focus.marks).filter((key) => focus.marks[key] && key.startsWith('message'));
    expect(Object.entries(focus.labels)).toEqual(messages.map((key) => [key, 'm']));
    await expect(step(`${PREPARED}\nfocus: R0 as m\nsay: See m.`)).rejects.toThrow(/a message/);
  });

  it('says where its names stand, and which of them are not drawn', async () => {
    const { focus, caption } = (
      await step(`${PREPARED}\nsay: R2 is ahead. The NEW-VIEW names B, and no STATE does.`)
    ).shot;
    const whole = caption;
    expect(focus.names.map(({ at, text, marks }) => [whole.slice(at, at + text.length), marks])).toEqual([
      ['R2', ['endpoint 2']],
      ['NEW-VIEW', []],
      ['B', []],
    ]);
    expect(focus.words).toContain('R2');
  });

  it('gets the messages that have arrived, if none of the type is on its way', async () => {
    const { focus } = (await step(`${PREPARED}\nsay: R2 has the PRE-PREPARE.`)).shot;
    expect(focus.arrived).toMatchObject([{ from: 0, to: 2, fate: 'taken' }]);
  });

  it('names the requests that get their letters only in the answer’s run', async () => {
    const scene = `scenario: fork-two-colluders
with: {"commands": [], "workload": {"count": 0}}
do: pay 80 USD from account 1 to account 2 by c0
do: pay 70 USD from account 1 to account 3 by c1`;
    const question = 'ask: Paid?\n- Yes.\n- No.\nright if: n = 4\nuntil: R0 holds B\nexplain: So.';
    const { shot } = await step(`${scene}\nsay: Soon B arrives.\n${question}`);
    expect([shot.focus.requests, inFocus(shot)]).toEqual([{ c1: 'B' }, ['endpoint c1', '1 messages']]);
  });

  it('points at the replicas of an operator, and at a value in the diagram', async () => {
    const firm = await step('scenario: nine-keys-one-firm\nsay: The power fails at Cedar.');
    expect(inFocus(firm.shot)).toHaveLength(2);
    const drawn = await step('scenario: proving-ground\nuntil: R1 holds B\nshow: diagram\nsay: Follow B.');
    expect(drawn.shot.focus.marks).toEqual({ 'value 0': false, 'value 1': true });
  });

  it('leaves out the messages about another value', async () => {
    const scene = `scenario: fork-two-colluders\nuntil: R0 sends PRE-PREPARE`;
    const counts = async (say: string) => inFocus((await step(`${scene}\nsay: ${say}`)).shot).at(-1);
    expect(parseInt(await counts('R0 proposes B.'), 10)).toBeLessThan(
      parseInt(await counts('R0 proposes.'), 10),
    );
  });

  it('marks every replica that refuses, not only the last', async () => {
    const { focus } = (await step(`${FORGED}\nuntil: 1 delivery\nsay: {who refuses PRE-PREPARE} refuse it.`))
      .shot;
    expect(focus.words).toContain('3 PRE-PREPARE messages from R0 to R1, R2 and R3');
    expect(focus.arrived.map(({ to, fate }) => [to, fate])).toEqual([
      [2, 'refused'],
      [1, 'refused'],
    ]);
  });

  it('points at the cells and blocks that count a type of message', async () => {
    const echoes = await step('scenario: bracha-first\nuntil: all is done\nsay: R1 has its ECHOs.');
    expect(inFocus(echoes.shot)).toEqual(['endpoint 1', 'cell 1 ECHOs']);
    const skips = await step('scenario: simplex-leader-down\nuntil: R1 sends PROPOSE\nsay: SKIPs end it.');
    expect(inFocus(skips.shot)).toEqual([expect.stringMatching(/^block /)]);
  });

  it('means only the last final block among checkpoints, and the payments', async () => {
    const { shot } = await step('scenario: gasper-first\nuntil: c0 is answered\nsay: This much is final.');
    expect(shot.focus.words).toBe('In focus: block 2 (A); block 8.');
  });

  it('has the states below a tree only if it speaks of them, because a fork shows itself', async () => {
    const hides = async (run: string, say: string) =>
      (await step(`scenario: ${run}\nsay: ${say}`)).shot.focus.unused.includes(STATE);
    expect(await hides('hotstuff-first', 'R1 waits.')).toBe(true);
    expect(await hides('hotstuff-first', 'R1 has paid nothing.')).toBe(false);
    expect(await hides('bug-commit-on-two\nuntil: agreement is broken', 'R1 waits.')).toBe(true);
  });

  it('leaves out the details that it does not use', async () => {
    const unusedFocus = async (say: string, head = '') =>
      (await step(`${PREPARED}\nsay: ${say}`, head)).shot.focus.unused;
    expect(await unusedFocus('R2 is ahead.')).toEqual(
      expect.arrayContaining(['timers', 'views', 'view', 'slot 2']),
    );
    const left = await unusedFocus(
      'In this view, R2 has a quorum and a timer. Slot 2 is empty. ' +
        'The client sees a heartbeat, a balance and a hash. ' +
        'It again accepts a lock, a weight, a head, a checkpoint, a gap and a snapshot.',
    );
    expect(left.filter((name) => !/^slot [3-9]/.test(name))).toEqual([]);
    const { focus } = (await step('scenario: tendermint-first\nsay: Nobody has decided.')).shot;
    expect(['locked', 'decided'].map((name) => focus.unused.includes(name))).toEqual([true, false]);
    const named = await step('scenario: bracha-first\nsay: Nobody has READYs yet.');
    expect(named.shot.focus.unused).not.toContain('READYs');
    expect(await unusedFocus('R2 ist voraus.', 'language: de')).toEqual([]);
  });
});

describe('the line focus:', () => {
  it('replaces the names of the caption', async () => {
    const { shot } = await step(`${PREPARED}\nfocus: A at R1; COMMIT to R3; timers\nsay: R2 is ahead.`);
    expect(inFocus(shot)).toEqual(['endpoint 1', 'endpoint 3', 'cell 1 slot 1', '1 messages']);
    expect(shot.focus.unused).not.toContain('timers');
    expect((await step(`${PREPARED}\nfocus: nothing\nsay: R2 is ahead.`)).shot.focus).toBeNull();
  });

  it('belongs to the explanation below a question', async () => {
    const answers =
      '- Yes.\n  focus: "view" at R3\n- No.\nright if: n = 4\nexplain: So.\nfocus: "view" at R1';
    const asked = await step(`${PREPARED}\nsay: R2 holds A.\nask: Really?\n${answers}`);
    expect([asked, ...asked.answers].map(({ shot }) => inFocus(shot))).toEqual([
      ['endpoint 2', 'cell 2 slot 1'],
      ['endpoint 3', 'cell 3 view'],
      ['endpoint 1', 'cell 1 view'],
    ]);
  });

  it.each(['R9', 'B', 'NEW-VIEW', 'COMMIT from R1', 'block 3', '"valid"', 'R1 sleeps', 'R1;', 'constructor'])(
    'refuses %s with its line',
    async (text) => {
      await expect(step(`${PREPARED}\nfocus: ${text}\nsay: Look.`)).rejects.toThrow(
        /^expected .*, at line 7$/,
      );
    },
  );
});

describe('the focus does not tell', () => {
  it('the answer of an open question', async () => {
    const stepWithQuestion = (check: string, explain: string) =>
      step(
        `${PREPARED}\ncheck: ${check}\nsay: Look.\nask: Who is first?\n- One.\n- None.\nright if: so far ${check}\nexplain: ${explain}`,
      );
    const [first, second] = [
      await stepWithQuestion('R2 sends COMMIT', 'R2 has a timer.'),
      await stepWithQuestion('R1 is up', 'R1.'),
    ];
    expect(first.shot.focus).toEqual(second.shot.focus);
    expect(first.shot.focus.marks).toEqual({});
  });

  it('what the viewer cannot know', async () => {
    const lines = 'until: 1 delivery\nview: R1\ncheck: R0 lies\nsay: The liar’s PRE-PREPARE is refused.';
    const { focus } = (await step(`${FORGED}\n${lines}`)).shot;
    expect(focus.arrived.map(({ to }) => to)).toEqual([1]);
    expect(focus.marks).toMatchObject({ 'endpoint 0': false, 'endpoint 1': true, 'endpoint 2': false });
    expect(Object.keys(focus.marks).filter((key) => /^(cell|state) [^1]/.test(key))).toEqual([]);
  });

  it('who lies, beside the table of votes or in a run with a hidden liar', async () => {
    expect((await step(`${FORGED}\nshow: votes\nsay: Find the liar.`)).shot.focus.marks).toEqual({});
    expect((await step('scenario: hidden-liar\nsay: Find the liar.')).shot.focus).toBeNull();
  });
});
