/** What files and links name of the released rollup. The shared tests cannot miss it: a lab may be absent. */
import { expect, it } from 'vitest';
import { known } from '../../../assembly/known.ts';
import { correctedSince } from '../../../assembly/migrations/editions.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { rollupModule } from '../model/ledger.ts';
import { storyNames } from '../service/scripts.ts';
import { rollupParts } from '../text/compared.ts';
import { rollupSides } from '../text/rollup.ts';
import { rollupLies } from '../text/stories.ts';
import { route } from '../ui/route.ts';

const all = (names: string) => expect.arrayContaining(names.split(/\s+/));

const rows = `rollup enter force batch challenge halve answer prove refute resolve finalise claim escape
  refund attest`;
const lies = `false-root hidden-data hidden-data-validium skipped-message silence outdated-judge
  simulated-proof simulated-proof-one-liar simulated-proof-two-liars`;

it('has its rows', () => {
  expect(rollupModule.operations.map(({ declared }) => declared.name)).toEqual(all(rows));
});

it('has the stories of its command', () => {
  expect(storyNames).toEqual(all(`honest false-root-shown late-data nobody-watches false-alarm ${lies}`));
});

it('has what its addresses name', () => {
  expect(Object.keys({ ...rollupSides, ...rollupParts })).toEqual(all('watcher sequencer compare costs'));
  expect(Object.keys(rollupLies)).toEqual(all(lies));
});

it('an old run with a rollup is told that its rules were corrected', () => {
  const corrected = (workload: object) => {
    const run = validateScenario(
      { version: 1, id: 'x', protocol: { id: 'pbft', replicas: 4 }, workload },
      known,
    );
    return run.ok ? correctedSince(3, run.value).length : null;
  };
  const rows = rollupModule.workloads?.['rollup']?.();
  expect([{}, { source: 'builtin:rollup' }, { commands: rows }].map(corrected)).toEqual([0, 1, 1]);
});

it.each([
  ['#/rollup', {}],
  ['#/rollup/compare', { part: 'compare' }],
  ['#/rollup/costs/100', { part: 'costs', choice: '100' }],
  ['#/rollup/watcher/false-root', { part: 'watcher', choice: 'false-root' }],
])('reads %s', (hash, value) => {
  expect(route.read(hash)).toEqual({ ok: true, value: { replicas: 4, ...value } });
});
