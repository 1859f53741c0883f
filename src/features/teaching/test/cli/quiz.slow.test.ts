/** The command `quiz`. A browser reads its files back in src/features/teaching/test/e2e/quiz.spec.ts. */
import { expect, it } from 'vitest';
import { sim } from '../../../../../test/support/cli/fake-cli.ts';

const quiz = (...flags) => sim(['quiz', '--protocol', 'pbft', '--count', '2', '--out', 'q', ...flags]);

it('prints the seed that it drew, and that seed gives the same file', async () => {
  const first = await quiz();
  const again = await quiz('--seed', /seed (\d+)/.exec(first.out)[1]);
  expect(first.files.get('q')).toContain('<table');
  expect(again.files.get('q')).toBe(first.files.get('q'));
});

it('keeps the key and the seed out of the students’ file, and out of the name that their footer shows', async () => {
  const { files } = await sim(['quiz', '--protocol', 'pbft', '--count', '2', '--seed', '987654321']);
  const [[name, questions], [keyName, key]] = files;
  expect(name + questions).not.toMatch(/987654321|Key:|<a /);
  expect(keyName).toBe(name.replace('.html', '-key.html'));
  expect(key).toContain('987654321');
});

it('gives a table a margin, no caption, and a word in every cell of data', async () => {
  const { files } = await sim(['quiz', '--protocol', 'pbft', '--count', '4', '--seed', '5', '--out', 'q']);
  expect(files.get('q')).toMatch(/<table[^>]*margin.*<td>none</s);
  expect(files.get('q')).not.toMatch(/<caption|(?<!<tr>)<td><\/td>/);
});

it('draws other questions from another seed', async () => {
  const questions = async (seed) => (await quiz('--seed', seed)).files.get('q');
  expect(await questions('1')).not.toBe(await questions('2'));
});

it('links to the page that is named', async () => {
  const named = await quiz('--seed', '1', '--page', 'https://example.edu/lab/#/teach');
  expect(named).toMatchObject({ code: 0, err: '' });
  expect(named.files.get('q-key')).toContain('href="https://example.edu/lab/#3.');
});

it.each([[[]], [['--page', 'http://127.0.0.1:4173/']], [['--page', 'http://lab.localhost/']]])(
  'writes no links without a public address, case %#',
  async (flags) => {
    const { files, err } = await quiz('--seed', '1', '--format', 'moodle', ...flags);
    expect([...files.keys()]).toEqual(['q']);
    expect(files.get('q')).not.toMatch(/href|http/);
    expect(err).toContain('--page');
  },
);

it('asks only about changed rules if told so, and links to their scenarios', async () => {
  const { files } = await quiz('--seed', '1', '--kind', 'rule', '--page', 'https://example.edu/');
  expect(files.get('q-key')).toContain('#/pbft/bug-');
  expect(files.get('q')).not.toContain('<table');
});

it.each([
  [[], /pbft/],
  [['--protocol', 'nothing'], /pbft/],
  [['--protocol', 'pbft', '--count', '201'], /200.*201/],
  [['--protocol', 'pbft', '--count', '0'], /200/],
  [['--protocol', 'pbft', '--seed', 'x'], /--seed/],
  [['--protocol', 'pbft', '--format', 'pdf'], /html.*moodle.*qti.*pdf/],
  [['--protocol', 'pbft', '--kind', 'essay'], /state.*rule.*step.*essay/],
  [['--protocol', 'pbft', '--title', 'x'.repeat(201)], /--title/],
  [['--protocol', 'pbft', '--page', 'javascript:alert(1)'], /--page/],
])('refuses bad input with one sentence, case %#', async (flags, named) => {
  const { code, err, files } = await sim(['quiz', ...flags]);
  expect([code, files.size]).toEqual([2, 0]);
  expect(err).toMatch(/^.*expected .*, found .*\n$/i);
  expect(err).toMatch(named);
});
