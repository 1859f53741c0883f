/** Stories about a rollup: what they cost, and that the replicas carry them out. */

import { expect, it } from 'vitest';
import { sampleLogIds } from '../../../../test/support/runs/sample.ts';
import { everyNth } from '../../../../test/support/suite.ts';
import { assemble } from '../../../assembly/assemble.ts';
import { known } from '../../../assembly/known.ts';
import { listModules } from '../../../assembly/ledger.ts';
import { runScenario } from '../../../assembly/run.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { rollupModule } from '../model/ledger.ts';
import { storyCosts, storyNames, storyScenario } from '../service/scripts.ts';

async function report(name: string, protocol: string) {
  const checked = validateScenario(storyScenario(name, 8, protocol), known);
  if (!checked.ok) throw new Error(checked.problem);
  return runScenario(checked.value, checked.value.workload.commands, { hashes: false });
}

it('every lie has its price', () => {
  const costs = Object.fromEntries(
    storyCosts(8).map(({ story, gains, burned }) => [story, [...Object.values(gains), burned].join(' ')]),
  );
  expect(costs).toEqual({
    honest: '0 0 0 0 0',
    'false-root': '-10000 5000 0 0 5000',
    'false-root-shown': '-10000 5000 0 0 5000',
    'hidden-data': '-10000 5000 0 0 5000',
    'hidden-data-validium': '-10000 5000 0 0 5000',
    'late-data': '250 -500 0 0 250',
    'nobody-watches': '15000 0 -15000 0 0',
    'skipped-message': '0 0 0 0 0',
    silence: '0 0 0 0 0',
    'false-alarm': '250 -500 0 0 250',
    'outdated-judge': '15250 -500 -15000 0 250',
    'simulated-proof': '0 0 0 0 0',
    'simulated-proof-one-liar': '-10000 0 0 0 10000',
    'simulated-proof-two-liars': '15000 0 -15000 0 0',
  });
});

it.each(storyNames)('%s: no verdict is violated, and refusals name what is missing', async (name) => {
  const { verdicts, clients } = await report(name, 'pbft');
  expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  expect(clients.accepted).toBe(clients.submitted);
  const refused =
    {
      'hidden-data': ['E_DATA'],
      'skipped-message': ['E_FORCED_SKIPPED'],
      'simulated-proof-one-liar': ['E_TURN', 'E_PROVERS'],
      'simulated-proof-two-liars': ['E_TURN'],
    }[name] ?? [];
  expect(clients.rejections.map((rejection) => rejection.name)).toEqual(refused);
});

it('a batch with all its roots fits into a row, however many steps are asked for', () => {
  const checked = validateScenario(storyScenario('false-root-shown', 1_000), known);
  expect(checked.ok && checked.value.workload.commands.at(-1)?.kind).toBe('refute');
});

it.each(everyNth(sampleLogIds, 4))('%s orders a dispute to its end', async (protocol) => {
  const { clients, verdicts } = await report('false-root', protocol);
  expect(clients).toMatchObject({ submitted: 36, accepted: 36, rejections: [] });
  expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});

it('only a run with such rows has a rollup', async () => {
  const checked = validateScenario({ version: 1, id: 'x', protocol: { id: 'pbft', replicas: 4 } }, known);
  if (!checked.ok) throw new Error(checked.problem);
  const source = { scenario: checked.value, rows: [], seed: 1, commands: [], openEnded: false };
  const { plan } = await assemble(source);
  expect(listModules(plan)).toEqual([]);
  const row = { kind: 'enter', account: 1, asset: 'USD', amount: '1' };
  const { plan: later } = await assemble({ ...source, commands: [{ atMs: 1, do: 'submit', row }] });
  expect(listModules(later)).toContain(rollupModule);
});
