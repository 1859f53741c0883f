/**
 * A solver of situations claims nothing under a planted bug or a threshold that its arguments do not allow
 * for.
 */

import { expect, it } from 'vitest';
import { packs } from '../../../assembly/protocols.ts';
import { served } from '../protocols/served.ts';
import { askSituation, loadSolver, parseSituation } from '../service/ask.ts';

it.each(packs.filter((pack) => served.includes(pack.definition.id)))(
  '$definition.id',
  async ({ definition }) => {
    const { form, supportedBugs } = (await loadSolver(definition.id)).value;
    const bugs = Object.keys(definition.bugs);
    expect(bugs).toEqual(expect.arrayContaining(supportedBugs));
    const situation = (await parseSituation(form.examples[0].text, definition.id)).value;
    expect((await askSituation(situation)).value.report.reachable.answer).not.toBe('unknown');
    for (const bug of bugs.filter((name) => !supportedBugs.includes(name))) {
      const { report } = (await askSituation({ ...situation, bugs: [bug] })).value;
      expect(report, bug).toMatchObject({ reachable: { answer: 'unknown' }, questions: [] });
      for (const name of supportedBugs) expect(report.reachable.reason).toContain(name);
    }
  },
);

it.each(['commitQuorum = 2', 'n = 4, "joinThreshold": 1', 'options: quorum=2'])(
  'reads %s, but gives no answer',
  async (line) => {
    const rows = 'R0: prepared A\nR1: prepared A\nR2: -\nR3: -';
    const ask = async (text) => (await askSituation((await parseSituation(text, 'pbft')).value)).value.report;
    expect((await ask(`n = 4, quorum = 3\n${rows}`)).reachable.answer).not.toBe('unknown');
    expect(await ask(`${rows}\n${line}`)).toMatchObject({ reachable: { answer: 'unknown' }, questions: [] });
  },
);
