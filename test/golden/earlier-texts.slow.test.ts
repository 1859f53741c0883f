/** A built-in challenge may change, because its released texts are kept and still grade their submissions. */
import { expect, it } from 'vitest';
import { ROOT } from '../../scripts/run.mjs';
import { readChallenge } from '../../src/features/course/challenges/model/challenge.ts';
import { handInHash, splitIntoPieces } from '../../src/features/course/challenges/model/hand-in-link.ts';
import { rulesId } from '../../src/features/course/challenges/model/versions.ts';
import { judge } from '../../src/features/course/challenges/service/judge.ts';
import { readEarlierTexts } from '../../src/features/course/cli/course-text.ts';
import { joinAssignments, readAssignment } from '../../src/features/teaching/grading/model/assignment.ts';
import { replaySubmission } from '../../src/features/teaching/grading/service/replay.ts';
import { challenge, challenges } from '../support/challenges.ts';
import { sim } from '../support/cli/fake-cli.ts';
import { findReleased, challenges as released } from '../support/released.ts';

/** These texts have changed since, so their submissions need an earlier text. */
const ofFourth = (id) => findReleased(released, id, 4);

function gradedParts(text) {
  const read = readChallenge({ id: '', text });
  return [read.title, read.par, rulesId(read), read.acts.map(({ label }) => label.text)];
}

it.each(challenges)('$id keeps its released texts, and no others', ({ id, text }) => {
  const earlier = readEarlierTexts(ROOT, id).map((file) => file.text);
  const texts = released.flatMap((file) => (file.id === id ? file.text : []));
  const advice = `Copy the released text, unchanged, to src/features/course/files/earlier/${id}/`;
  for (const old of texts)
    expect([text, ...earlier].map(gradedParts), advice).toContainEqual(gradedParts(old));
  expect(texts, advice).toEqual(expect.arrayContaining(earlier));
});

it.each(released.filter(({ edition }) => edition >= 4))(
  'a teacher’s copy of $id from edition $edition counts as the built-in challenge',
  ({ id, text, ownId }) => {
    const reworded = { ...challenge(id), text: `${text}\n` };
    const [assigned] = readAssignment('copy.txt', text, [reworded]).challenges;
    expect(assigned.id, `Add ${ownId} to RELEASED_IDS`).toBe(id);
  },
);

it.each([[[]], [['--challenge', 'pay-twice']]])(
  'grades old and new labels with the flags %j',
  async (flags) => {
    const old = JSON.stringify(ofFourth('pay-twice').handIn);
    const pieces = splitIntoPieces(handInHash(JSON.parse(old)));
    const files = {
      old,
      new: old.replace('Mend', 'Reconnect'),
      'scorm.txt': [
        ['Name', ...pieces.map((_, at) => `Response ${at}`)],
        ['Ada', ...pieces],
      ]
        .map((row) => row.join('\t'))
        .join('\n'),
      edited: old.replace('Mend', 'Repair'),
      'pay-twice.challenge.txt': ofFourth('pay-twice').text.replaceAll('Mend', 'Repair'),
    };
    const { out } = await sim(['grade', '--json', ...flags, ...Object.keys(files)], files);
    const expected = [true, true, true, false].map((solved) => ({ solved, challenge: 'pay-twice' }));
    expect(JSON.parse(out)).toMatchObject(expected);
  },
);

it.each([
  ['title', /^# .*/, '# Another title'],
  ['rules', /^par:/m, 'moves: 1\npar:'],
])('uses the earlier text after a change of the %s', async (_, before, after) => {
  const { id, text, handIn, score } = ofFourth('stop-progress');
  const earlier = readChallenge({ id, text });
  const current = readChallenge({ id, text: text.replace(/^moves:.*\n/m, '').replace(before, after) });
  const replayed = await replaySubmission(handIn, current, { judge, loadEarlierTexts: () => [earlier] });
  expect(replayed).toMatchObject({ challenge: earlier, grade: { value: { solved: true, score } } });
});

it('grades a submission that solves two texts by the one for which it was made', async () => {
  const { id, text, handIn } = ofFourth('stop-progress');
  const earlier = readChallenge({ id, text });
  const current = readChallenge({ id, text: text.replace(/^par:.*/m, 'moves: 9\npar: 1 move') });
  for (const [rules, expected] of [
    [undefined, earlier],
    [rulesId(earlier), earlier],
    [rulesId(current), current],
  ]) {
    const file = { ...handIn, handIn: { ...handIn.handIn, rules } };
    const replayed = await replaySubmission(file, current, { judge, loadEarlierTexts: () => [earlier] });
    expect([replayed.challenge.par, replayed.grade.value.solved]).toEqual([expected.par, true]);
  }
});

it.each(['no-locks', 'fork-with-two'])('grades %s with a teacher’s copy of the released file', async (id) => {
  const { text, handIn, ownId } = ofFourth(id);
  for (const played of [id, ownId]) {
    const old = JSON.stringify({ ...handIn, handIn: { ...handIn.handIn, challenge: played } });
    const { out } = await sim(['grade', 'old', '--json', '--challenge', 'a.txt'], { old, 'a.txt': text });
    expect(JSON.parse(out)).toMatchObject([{ solved: true, outcome: 'graded' }]);
  }
});

it.each(['fork-with-two', 'stop-progress'])('joins the released %s with its translation', async (id) => {
  const { text, handIn } = ofFourth(id);
  const files = { old: JSON.stringify(handIn), en: text, de: text.replace(/^# .*/m, '# Aufgabe') };
  for (const names of [
    ['en', 'de'],
    ['de', 'en'],
  ]) {
    const [first, second] = names.map((name) => readAssignment(name, files[name], challenges));
    expect(joinAssignments(first, second).challenges).toHaveLength(1);
    const flags = names.flatMap((name) => ['--challenge', name]);
    const { out } = await sim(['grade', 'old', '--json', ...flags], files);
    expect(JSON.parse(out)).toMatchObject([{ solved: true }]);
  }
});

it('does not use an earlier text for a teacher’s changed copy', async () => {
  const own = challenge('pay-twice').text.replace('level: easy', 'level: hard');
  const files = { old: JSON.stringify(ofFourth('pay-twice').handIn), 'pay-twice.txt': own };
  const { out } = await sim(['grade', 'old', '--json', '--challenge', 'pay-twice.txt'], files);
  expect(JSON.parse(out)).toMatchObject([{ solved: false, outcome: 'needs a look' }]);
});
