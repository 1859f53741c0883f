/**
 * The runs that answer a situation are scripted, message by message. Their captions, boards and reasons agree
 * with the trace like those of any other run. `COUNTS=1` prints how much was checked.
 */
import { expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { askSituation, parseSituation } from '../../../src/features/situations/service/ask.ts';
import examTexts from '../../../src/features/situations/test/model/exam-texts.json';
import { narrated } from '../../support/app/narrated.ts';
import { requireFilled } from '../../support/blanks.ts';
import { Audit } from '../../support/narration/audit.ts';
import { checkRun } from '../../support/narration/check.ts';
import { readFrozen } from '../../support/released.ts';
import { everyNth } from '../../support/suite.ts';

const MAX_PRESSES = 200;

const texts = [...readFrozen('situations'), ...examTexts.filter(({ means }) => means)];
const protocols = [...new Set(texts.map(({ protocol }) => protocol))].filter((id) => id in known.protocols);

/** The run that answers a question of this topic. It begins with the run that reaches the situation. */
async function findRun(text: string, protocol: string, topic: string) {
  const situation = (await parseSituation(text, protocol)).value;
  const { report, answer } = (await askSituation(situation)).value;
  const question = report.questions.find((candidate) => candidate.topic === topic);
  return (question && (await answer(question.id)).run) ?? report.reachable.run;
}

it.each(protocols)('tells the runs of situations in %s truly', { timeout: 600_000 }, async (id) => {
  const audit = new Audit();
  const own = new Set(texts.filter(({ protocol }) => protocol === id).map(({ text }) => text));
  // Where any candidate gets votes, the voters of one delivery have different reasons.
  const rare = [...own].filter((text) => text.includes('any-candidate')).slice(0, 1);
  const chosen = new Set([...everyNth([...own], 24), ...rare]);
  for (const [index, text] of [...chosen].entries()) {
    const run = await findRun(text, id, index % 2 === 0 ? 'leader' : 'loss');
    if (run === undefined) continue;
    audit.source = `${JSON.stringify(text)}, “${run.label}”`;
    const told = await narrated(run.session, MAX_PRESSES, true, undefined, run.to);
    // A written caption tells a whole view at once, so the narrator's words behind it are checked.
    for (const caption of told.captions)
      if (caption.frame.caption) caption.text = requireFilled(caption.frame.narration.sentences.join(' '));
    if (told.captions.length > 0) await checkRun(told, audit);
  }
  if (process.env.COUNTS)
    console.info(id, audit.countOf('runs'), 'runs', audit.countOf('captions'), 'captions');
  expect(audit.listFalsehoods()).toEqual([]);
  expect(audit.countOf('caption: rule')).toBeGreaterThan(0);
});
