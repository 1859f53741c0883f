/** A file reads the same after a word processor or an input method has changed its signs. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';
import { QUIET } from '../../../../../test/support/custom-challenge.ts';
import { readChallenge } from '../../challenges/model/challenge.ts';
import { beginGame } from '../../challenges/service/begin.ts';
import { runRehearsal } from '../../challenges/service/play-solution.ts';
import { readScript } from '../../script/model/lines.ts';

const LESSON = `# Title
## Step
scenario: first-light
with: {"seed": 3}
do: make R3 silent-to {"to": [1]}
let: old = leader
say: {old} is the {role of R0}, with {"nonce" of account 1 at R1} and {n - 1}.
ask: Paid?
- Yes
  right if: c0 believes "paid" and n >= 4
- No
  right if: c0 believes "refused"
until: c0 is answered
explain: So.`;

const withQuotes = (open: string, close: string) => LESSON.replace(/"(.*?)"/g, `${open}$1${close}`);

it.each([
  ['English quotes', withQuotes('“', '”')],
  ['German quotes', withQuotes('„', '“')],
  ['French quotes', withQuotes('«\u00a0', '\u00a0»')],
  ['Japanese quotes', withQuotes('「', '」')],
  ['half of the quotes', withQuotes('“', '"')],
  ['bullets', LESSON.replace(/^- /gm, '•\t')],
  ['dashes and signs', LESSON.replaceAll('- ', '– ').replace('>=', '≥')],
  ['capitals', LESSON.replace(/^ *[a-z]/gm, (start) => start.toUpperCase())],
  ['wide colons', LESSON.replace(/^([a-z ]+): /gm, '$1：')],
  ['French colons', LESSON.replace(/^([a-z ]+): /gm, '$1\u00a0: ')],
  ['invisible spaces', LESSON.replace(/^say/m, '\u200bsay')],
  ['a name in a blank', LESSON.replace('role of R0', 'role of old')],
  ['a blank in a blank', LESSON.replace('role of R0', 'role of {old}')],
])('a lesson with %s plays the same', async (_, text) => {
  expect(text).not.toBe(LESSON);
  const told = async (file: string) =>
    (await playLessonText(file)).map(({ shot, answers }) => [
      shot.caption,
      shot.session,
      answers.map(({ isRight }) => isRight),
    ]);
  expect(await told(text)).toEqual(await told(LESSON));
});

it('words keep their signs, also the label that a solution repeats', async () => {
  const challenge = readChallenge({ id: '', text: QUIET.replaceAll('Crash', 'Say “stop” – now') });
  expect(await runRehearsal(await beginGame(challenge), challenge.solution)).toMatchObject({
    outcome: 'solved',
  });
  const { head } = readScript('# T\n- An answer\n  Note: “so”\n  • and so');
  expect(head.lines).toMatchObject([{ text: 'An answer Note: “so” • and so', lines: [] }]);
});

it('an indented line continues a title', () => {
  const { head, sections } = readScript('# one\n  two\n## three\n  four\n  say: Hi.');
  expect([head.text, sections[0].text, sections[0].lines[0].key]).toEqual(['one two', 'three four', 'say']);
});

it('a sign that is not read is named', () => {
  expect(() => readScript('# T\n➤ One')).toThrow('U+27A4');
  expect(() => readScript('# T\nsay﹕ One')).toThrow('U+FE55');
});
