/** A lesson file with a mistake gets one sentence with its line and its cause. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';
import { service } from '../../lessons/service.ts';

/** The lines begin at line 4. */
const step = (...lines: string[]) => ['# Title', '## Step', 'scenario: first-light', ...lines].join('\n');
const stepWithQuestion = (...lines: string[]) => step('say: Look.', 'ask: What?', ...lines);
const TWO = ['- One', '- Two'];

it.each([
  ['an empty file', '', 1, 'title'],
  ['a file that is no lesson', '{"version": 1}', 1, 'version'],
  ['a file that is not text', '# T\n\0\0', 2, 'control'],
  ['a file that is too long', `# T\n${' '.repeat(200_000)}`, 1, '200000'],
  ['no step', '# Title\nsays: Nothing.', 1, '##'],
  ['a second title', step('say: A.', '# Other'), 5, 'Other'],
  ['a line without a key', step('Crash R1'), 4, 'Crash R1'],
  ['an unknown key', step('untill: R1 decides', 'say: A.'), 4, 'untill'],
  ['a key without a text', step('do:', 'say: A.'), 4, 'do:'],
  ['no caption', step('do: crash R1'), 2, 'say:'],
  ['a misspelt caption', step('do: crash R1', 'until: R0 decides', 'sya: A.'), 6, '"say:"'],
  ['a misspelt last caption', step('say: A.', 'do: crash R1', 'sya: B.'), 6, 'sya'],
  ['too many beats', step(...Array(21).fill('say: A.')), 24, '20 beats'],
  ['a false check in a later beat', step('say: A.', 'check: R1 leads', 'say: B.'), 5, 'R1 leads'],
  ['an unknown key in a later beat', step('say: A.', 'untill: R1 decides', 'say: B.'), 5, 'untill'],
  ['a run after the last beat', step('say: A.', 'say: B.', 'do: crash R1'), 6, '"say:"'],
  ['two questions in a step', stepWithQuestion(...TWO, 'say: B.', 'ask: Why?'), 9, 'one question'],
  ['long notes', step('say: A.', `notes: ${'x'.repeat(3_001)}`), 5, '3001'],
  ['an unknown blank in the notes', step('say: A.', 'notes: {height}'), 5, 'height'],
  ['a caption of braces', step(`say: ${'{'.repeat(150_000)}`), 4, '}'],
  ['a run without end', step(...Array(300).fill('do: heal'), 'say: A.'), 203, '200'],
  ['no scenario', '# T\n## S\nsay: A.', 2, 'scenario:'],
  ['an unknown scenario', '# T\n## S\nscenario: nope\nsay: A.', 3, 'nope'],
  ['an unknown bug', step('with: bug nope', 'say: A.'), 4, 'nope'],
  ['a change that comes late', step('do: heal', 'with: seed 1', 'say: A.'), 5, 'with:'],
  ['broken JSON', step('do: {"do": }', 'say: A.'), 4, 'column 8'],
  ['an unknown act', step('do: kill R1', 'say: A.'), 4, 'kill R1'],
  ['an unknown command', step('do: {"do": "kill"}', 'say: A.'), 4, 'kill'],
  ['an impossible act', step('do: recover R1', 'say: A.'), 4, 'R1 is up'],
  ['a message that is not on its way', step('do: drop COMMIT', 'say: A.'), 4, 'COMMIT'],
  ['a replica that does not exist', step('do: crash R4', 'say: A.'), 4, 'R3'],
  ['a message of another protocol', step('until: R1 sends APPEND', 'say: A.'), 4, 'APPEND'],
  ['an unknown verdict', step('check: peace is broken', 'say: A.'), 4, 'peace'],
  ['a mistake in a part that is not needed', step('check: R0 leads or R0 sings', 'say: A.'), 4, 'sings'],
  ['a moment that never comes', step('until: R1 is down', 'say: A.'), 4, 'R1 is down'],
  ['a check that fails', step('check: R1 leads', 'say: A.'), 4, 'R1 leads'],
  ['a blank for a moment that has not come', step('say: {value of slot 1 at R1}.'), 4, 'slot 1'],
  ['an unknown blank', step('say: {height}.'), 4, 'height'],
  ['an open blank', step('say: {n replicas.'), 4, '}'],
  ['a list in a sum', step('say: {leader + 1}.'), 4, 'number'],
  ['an unknown picture', step('show: movie', 'say: A.'), 4, 'movie'],
  ['a source that is a script', step('say: A.', 'source: Click javascript:alert(1)'), 5, 'https'],
  ['one answer', stepWithQuestion('- One'), 5, 'answers'],
  ['an answer that cannot be judged', stepWithQuestion(...TWO, 'explain: A.'), 6, 'right if'],
  ['no right answer', stepWithQuestion(...TWO, 'right if: R1 leads', 'explain: A.'), 5, 'right'],
  ['a run without a question', step('say: A.', 'until: R1 decides'), 5, 'until'],
])('%s', async (_, text, line, names) => {
  const { message } = await playLessonText(text).then(
    () => new Error('it played'),
    (error) => error,
  );
  expect(message).toMatch(new RegExp(`^expected [^\n]{5,700}, at line ${line}$`));
  expect(message).toContain(names);
});

it('the page gets the steps before a mistake, and the mistake for every later one', async () => {
  const text = step('say: A.', '## Two', 'do: kill R1', 'say: B.', '## Three', 'say: C.');
  const { full } = service().lessonStep;
  expect(await full(text, {}, 3)).toEqual({ problem: expect.stringMatching(/line 6$/) });
  expect(await full(text, {}, 1)).toHaveProperty('shot.caption', 'A.');
});

it('a file reads the same with any line ends, a byte order mark, tabs and comments', async () => {
  const text = stepWithQuestion(
    '- One',
    '  right if: R0 leads',
    '- Two',
    'right if: R1 leads',
    'explain: A:',
    '  b: c.',
  );
  const steps = await playLessonText(text);
  expect(steps[0].answers.map(({ isRight, shot }) => [isRight, shot.caption])).toEqual([
    [true, 'A: b: c.'],
    [false, 'A: b: c.'],
  ]);
  const saved = `\ufeff// mine\r\n${text.replaceAll('  ', '\t').replaceAll('\n', ' \r\n\r\n')}`;
  expect(await playLessonText(saved)).toEqual(steps);
});
