/** The source of every rule that a quiz can print. Each line of the golden file is a claim about a paper. */

import { describe, expect, it } from 'vitest';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { goldenWords } from '../../../../test/support/golden-words.ts';
import { loadDroppableRules } from '../../../session/inspection/droppable-rules.ts';
import { listPractice, loadExam } from '../service/protocols.ts';

const expectWords = goldenWords();

async function listChangedRules(protocol: string) {
  const exam = await loadExam(protocol);
  const bugs = Object.entries(exam.changes).map(([topic, { bug = topic }]) => bug);
  return (await loadDroppableRules(protocol)).filter(({ id }) => bugs.includes(id));
}

const protocols = await Promise.all(
  (await listPractice()).map(async ({ id, rules }) => ({ id, rules, changed: await listChangedRules(id) })),
);

describe.each(protocols)('$id', ({ id, rules, changed }) => {
  it.each(rules)('step $id', ({ says, source }) => expectWords(`${says} (${source})`));

  it.each(changed)('change $id', ({ rule, source }) => expectWords(`${rule} (${source})`));

  it.each(['html', 'moodle'])('a quiz as %s cites what the listing cites', async (format) => {
    const flags = ['--kind', 'rule', '--count', '200', '--format', format, '--out', 'quiz'];
    const { files } = await sim(['quiz', '--protocol', id, '--seed', '1', ...flags]);
    const text = [...files.values()].join('').replace(/&(amp;)?(#39|#x27|apos);/g, "'");
    expect(changed.filter(({ rule, source }) => !text.includes(`${rule} (${source})`))).toEqual([]);
  });
});
