/** Tasks in which the learner chooses what each receiver hears from a liar. */
import { describe, expect, it } from 'vitest';
import { lessons, playLessonText } from '../../../../../test/support/course.ts';
import { findWrittenLies } from '../../../../../test/support/runs/tool-tasks.ts';
import { PageRun } from '../../../../session/run/page-run.ts';
import { readSession } from '../../../../session/run/page-session.ts';
import { readLesson } from '../../lessons/model/lesson.ts';
import { service } from '../../lessons/service.ts';
import { REFUSALS } from '../../lessons/text/attempt.ts';

const { full } = service().lessonStep;

const RIVALS = `scenario: fork-two-colluders
with: {"commands": [], "workload": {"count": 0}}
do: pay 80 USD from account 1 to account 2 by c0
do: pay 70 USD from account 1 to account 3 by c1`;
const NO_QUORUM = 'nobody is prepared in slot 1';

const collude = (a, b, liar = 0, fellows = []) =>
  `make R${liar} collude ${JSON.stringify({ with: fellows, a, b, upTo: 1 })}`;

function lesson(actions, { scene = RIVALS, until = '60 ms pass', goal = NO_QUORUM, tools = 'lie' } = {}) {
  const answers = actions.map(
    (action, at) => `- Answer ${at}\n  do: ${action}\n  until: ${until}\n  explain: Written ${at}.`,
  );
  const head = `# Lies\n## Task\n${scene}\nshow: ring\nsay: Look.\ntask: Lie.\ntools: ${tools}`;
  return [head, ...answers, `right if: ${goal}`].join('\n');
}

const play = (text, did?) => full(text, {}, 1, did);
const chosen = async (text, did) => (await play(text, did)).answers.find(({ preview }) => preview);
const lettersOf = ({ choice, names }) => choice.options.map(({ id, value }) => names.letters[value] ?? id);

async function runOf({ shot }) {
  const run = await PageRun.begin(readSession({ kind: 'json', value: shot.session }), null, null);
  await run.extend(() => run.length >= shot.to);
  return run;
}

describe('a lie with two sides', () => {
  const text = lesson([collude([1], [2, 3]), collude([1], [2])]);

  it('offers both payments and silence to each honest replica, before anything is sent', async () => {
    const { lie, answers } = await play(text);
    expect(lettersOf(lie)).toEqual(['A', 'B', 'silence']);
    expect(Object.values(lie.names.payments).map(Number.parseFloat)).toEqual([80, 70]);
    expect(lie.choice).toMatchObject({ liar: 0, about: { type: 'PRE-PREPARE', slot: 1 } });
    expect(lie.choice.receivers).toEqual([1, 2, 3].map((replica) => ({ replica, hears: 'a' })));
    expect(answers.map(({ selection }) => selection.hears.join())).toEqual(['a,b,b', 'a,b,silence']);
  });

  it('gives the latest selection the written answer that it equals', async () => {
    const step = await play(text, 'lie:aab,lie:abs');
    expect(step.answers.map(({ preview }) => preview)).toEqual([undefined, step.shot]);
    expect(step.answers[1].shot.caption).toBe('Written 1.');
  });

  it('judges every selection by its own run, in which each replica holds what it was given', async () => {
    const options = ['a', 'b', 's'];
    const all = options.flatMap((x) => options.flatMap((y) => options.map((z) => [x, y, z])));
    for (const selection of all) {
      const answer = await chosen(text, `lie:${selection.join('')}`);
      const hasQuorum = ['a', 'b'].some((side) => selection.filter((one) => one === side).length >= 2);
      expect(answer.isRight, `${selection}`).toBe(!hasQuorum);
      const run = await runOf(answer);
      const held = run
        .frame(answer.shot.to)
        .replicas.slice(1)
        .map(({ glyph }) => run.recording.log.values.letterAt(glyph.slots[0]?.digest, answer.shot.to) ?? 'S');
      expect(held.join('').toLowerCase()).toBe(selection.join(''));
    }
  });

  it('names who has a quorum after a selection that the file does not have', async () => {
    expect((await chosen(text, 'lie:bba')).shot.caption).toMatch(
      /^R1 and R2 [^.]* B\..* R3 [^.]*2 of the 3 [^.]* A /,
    );
  });

  it('does not resend the message to a replica that is to hear nothing', async () => {
    const answer = await chosen(
      lesson([collude([1], [2]), 'make R0 silent'], { until: '430 ms pass', goal: 'R1 holds A' }),
      'lie:ass',
    );
    const sent = (await runOf(answer)).recording.slice(0, answer.shot.to).flatMap((event) => event.sent);
    expect(sent.filter(({ message }) => message.type === 'PRE-PREPARE').map(({ to }) => to)).toEqual([1]);
  });

  it('does not begin with a solution', async () => {
    const { lie } = await play(lesson([collude([1], [2]), collude([2], [1])], { goal: 'R1 holds A' }));
    expect(lie.preselected).toEqual({ did: 'lie:bbb', choice: 3 });
  });

  it.each(['lie:ab', 'lie:abab', 'lie:abs1'])(
    'refuses %s, which has other receivers or a round',
    async (did) => {
      expect((await play(text, did)).problem).toBe(REFUSALS.impossible);
    },
  );

  it('still opens an address that names the liar', async () => {
    expect((await play(text, 'lie:0')).answers.every(({ preview }) => preview)).toBe(true);
  });
});

it('lets two liars say the same, and waits long enough for the mirror image of the solution', async () => {
  const both = `${collude([2], [3], 0, [1])}\n  do: ${collude([2], [3], 1, [0])}`;
  const text = lesson([both, collude([2], [3]).replace('R0', 'R0, R1')], {
    until: 'R2 decides or 200 ms pass',
    goal: 'agreement is broken',
  });
  expect((await play(text)).lie).toMatchObject({ choice: { liar: 0 }, fellows: [1] });
  expect((await chosen(text, 'lie:ba')).isRight).toBe(true);
  expect((await chosen(text, 'lie:aa')).isRight).toBe(false);
});

// The lesson leaves the course together with its protocol.
const lastMinute = lessons.find(({ id }) => id === 'last-minute')?.text;

describe.runIf(lastMinute)('a lie in a round that the learner chooses', () => {
  const playTask = (did?) => full(lastMinute, {}, 3, did);

  it('offers the rounds of the answers, and begins with the first', async () => {
    const { lie, answers } = await playTask();
    expect(lie).toMatchObject({ rounds: [1, 2, 3], preselected: { did: 'lie:aaa1' } });
    expect(answers.map(({ selection }) => selection.round)).toEqual([1, 2, 3, 3]);
  });

  it('sends every selection once, in its round, and only a split in the last round is right', async () => {
    for (const round of [1, 2, 3])
      for (const hears of ['sss', 'ass', 'sas', 'ssa', 'aas', 'asa', 'saa', 'aaa']) {
        const did = `lie:${hears}${round}`;
        const answer = (await playTask(did)).answers.find(({ preview }) => preview);
        const hearers = [1, 2, 3].filter((id) => hears[id - 1] === 'a');
        expect(answer.isRight, did).toBe(round === 3 && hearers.length > 0 && hearers.length < 3);
        const events = (await runOf(answer)).recording.slice(0, answer.shot.to);
        const told = events.flatMap(({ at, sent }) =>
          sent.filter(({ from }) => from === 0).map(({ to }) => [to, Math.floor(at / 100_000) + 1]),
        );
        expect(told, did).toEqual(hearers.map((id) => [id, round]));
      }
  });

  it.each([
    ['lie:sas1', /^R2 [^.]*round 2\./],
    ['lie:asa2', /^R1 and R3 [^.]*round 3\./],
    ['lie:saa3', /^R2 and R3 [^.]*last round/],
  ])('says after %s whether the value was passed on', async (did, expected) => {
    // Without `when:`, no answer of the file explains another selection.
    const step = await full(lastMinute.replace(/^ {2}when: .*\n/gm, ''), {}, 3, did);
    expect(step.answers.at(-1).shot.caption).toMatch(expected);
  });

  it('quotes an order when it repeats the move', async () => {
    const step = await full(lastMinute, {}, 2, 'lie:abs');
    expect(step.answers.find(({ preview }) => preview).text).toMatch(/“attack” to R1, “retreat” to R2/);
  });

  it.each(['lie:ass', 'lie:ass0', 'lie:ass4'])('refuses %s, which names none of its rounds', async (did) => {
    expect((await playTask(did)).problem).toBe(REFUSALS.impossible);
  });
});

it.each([
  ['who lies', lesson([collude([1], [2]), 'make R1 silent'])],
  ['another tool too', lesson([collude([1], [2]), 'crash R0'], { tools: 'lie, crash' })],
  ['how to lie', lesson(['make R0 silent', 'make R0 equivocate'])],
  [
    'when to lie without lock-step rounds',
    lesson([`make R0 silent\n  until: 10 ms pass\n  do: ${collude([1], [2])}`, collude([1], [2, 3])]),
  ],
])('a task about %s keeps the Lie tool', async (_, text) => {
  const step = await play(text);
  expect(step.tools[0].tool).toBe('lie');
  expect(step.lie).toBeUndefined();
});

it.each([
  ['one click makes both lies', lesson(['make R0 silent', 'make R0 equivocate']), 2],
  ['there are no tools', lesson([collude([1], [2]), 'crash R1']).replace('tools: lie\n', ''), 1],
  ['the lies have different liars', lesson([collude([1], [2]), 'make R1 silent']), 0],
])('the check of the course counts the written lies if %s', async (_, text, expected) => {
  const tasks = new Map();
  const [played] = await playLessonText(text, {}, tasks);
  expect(findWrittenLies(played, readLesson(text).steps[0], tasks.get(played))).toHaveLength(expected);
});

it.for([
  ['two-liars', ['PRE-PREPARE: A B silence', 'PREPARE: A B silence']],
  ['new-leader-proves', ['NEW-VIEW: A B silence', 'NEW-VIEW: A B silence']],
  ['raft-meets-a-liar', ['PRE-PREPARE: A B silence', 'APPEND-ENTRIES: A B silence']],
  [
    'last-minute',
    [...Array(2).fill('CHAIN: attack retreat silence'), ...Array(3).fill('CHAIN: attack silence')],
  ],
  ['pass-it-on', ['ECHO: A silence', 'READY: A silence', 'READY: A B silence', 'READY: A silence']],
  ['three-generals', ['ORDER', 'ORDER', 'RELAY', 'ORDER'].map((type) => `${type}: attack retreat silence`)],
])('the liar of %s has the options of its protocol', async ([id, expected], { skip }) => {
  // A lesson leaves the course together with its protocol or lab.
  const text = lessons.find((other) => other.id === id)?.text;
  if (text === undefined) skip();
  const lies = (await playLessonText(text)).flatMap(({ lie }) => lie ?? []);
  expect(lies.map((lie) => `${lie.choice.about.type}: ${lettersOf(lie).join(' ')}`)).toEqual(expected);
});
