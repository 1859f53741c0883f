/** For every protocol with situations, only a real run makes a "yes". The command `ask` prints that run. */
import { describe, expect, it } from 'vitest';
import { packs } from '../../src/assembly/protocols.ts';
import { askSituation, loadSolver, parseSituation } from '../../src/assembly/situation/ask.ts';
import { confirmClaim } from '../../src/assembly/situation/confirm.ts';
import { simulate } from '../../src/cli/simulate.ts';
import { decodeLink } from '../../src/core/scenario/links/encoding.ts';
import { printSituation } from '../../src/core/situation/text.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { sim } from '../support/cli/fake-cli.ts';

const protocols = packs.filter((pack) => pack.situations).map(({ definition }) => definition.id);

describe.each(protocols)('%s', async (protocol) => {
  const solver = (await loadSolver(protocol)).value;
  const parse = async (text) => (await parseSituation(text, protocol)).value;

  it.each(solver.form.examples)('the example $id survives printing, and has an answer', async ({ text }) => {
    const situation = await parse(text);
    expect(await parse(printSituation(situation, solver))).toEqual(situation);
    const { answer, run, marks } = (await askSituation(situation)).value.report.reachable;
    expect(answer).not.toBe('unknown');
    expect(answer === 'yes' ? run.to : marks.clash.length).toBeGreaterThan(0);
  });

  it('says at the end of the run that the situation is reached', async () => {
    const situation = await parse(solver.form.examples[0].text);
    const { session, to } = (await askSituation(situation)).value.report.reachable.run;
    const { frame } = await createEngine().open({ kind: 'json', value: session }, 'inline', to);
    expect(frame.caption).toEqual({ from: to, text: session.session.scenario.captions.at(-1).say });
  });

  it('a claim whose script is missing, idle or refused is not a yes', async () => {
    const situation = await parse(solver.form.examples[0].text);
    const { script, ...claim } = solver.solve(situation, () => undefined).reachable;
    const refused = (driver) => driver.give({ do: 'recover', replica: 0 });
    const scripts = [script, undefined, { ...script, play: () => undefined }, { ...script, play: refused }];
    const answers = await Promise.all(
      scripts.map((one) => confirmClaim(situation, { ...claim, script: one })),
    );
    expect(answers.map(({ answer }) => answer)).toEqual(['yes', 'unknown', 'unknown', 'unknown']);
  });
});

describe('ask', () => {
  const ask = (logs) => sim(['ask', 'q.txt', '--json'], { 'q.txt': `protocol: raft\n${logs}` });

  it('prints who can be elected, and a link whose run ends with the logs', async () => {
    const json = JSON.parse((await ask('R0: 1 1 2\nR1: 1 1\nR2: 1')).out);
    expect(json).toMatchObject({ reachable: 'yes', electable: [0, 1] });
    const { logs } = await simulate(decodeLink(3, json.link.slice(3)).session.session.scenario);
    expect(logs.map(({ entries }) => entries.map(({ view }) => view))).toEqual([[1, 1, 2], [1, 1], [1]]);
  });

  it('takes a no for an answer, and a mistake for bad input', async () => {
    const { code, out } = await ask('R0: 1 3\nR1: 2 3\nR2:');
    expect([code, JSON.parse(out)]).toMatchObject([0, { reachable: 'no', link: null }]);
    expect(await ask('R0: x')).toMatchObject({ code: 2, out: '', err: expect.stringContaining('q.txt') });
  });
});
