/** A broken promise of a built-in protocol is called ours. To get one, these tests damage PBFT. */
import { afterEach, expect, it } from 'vitest';
import { loaded } from '../../src/assembly/loaded.ts';
import { builtIn, register } from '../../src/assembly/protocols.ts';
import { reportAsJson, reportAsText } from '../../src/cli/run/format.ts';
import { findBrokenPromises } from '../../src/core/run/broken-promises.ts';
import { fixtures } from '../support/fixtures.ts';
import { impatient, plantOwnMistake, tooLate } from '../support/runs/impatient.ts';
import { runSource } from '../support/runs/lie-runs.ts';

afterEach(() => register([]));

const withProtocol = (changes: object) => ({ ...tooLate, protocol: { ...tooLate.protocol, ...changes } });

it('is said once in each report, which does not blame the tolerated crash', async () => {
  register([impatient]);
  const { report: usual } = await runSource(tooLate);
  plantOwnMistake();
  const { report } = await runSource(tooLate);
  const text = reportAsText(report, 1);
  expect(JSON.parse(reportAsJson(report, 1)).probableMistake.property).toBe('progress');
  expect(text.split(report.probableMistake.text)).toHaveLength(2);
  expect(text).not.toContain(report.tolerance.because);
  expect(findBrokenPromises(usual)[0].because).toMatch(/^R0/);
  expect(findBrokenPromises(report)[0].because).toMatch(/^c0/);
});

it.each([
  ['a planted bug', withProtocol({ bugs: ['stable-alone'] })],
  ['a bug in a ledger', { ...tooLate, applicationBugs: [{ bug: 'nonce-unchecked', replicas: [0] }] }],
  ['a chosen f', withProtocol({ replicas: 7, faults: 1 })],
  ['a chosen quorum', withProtocol({ replicas: 7, options: { own: { quorum: 6 } } })],
])('is not said with %s, although the promise is broken', async (_, source) => {
  plantOwnMistake();
  const { report } = await runSource(source);
  expect([findBrokenPromises(report).length, report.probableMistake]).toEqual([1, undefined]);
});

it('is not said of a user’s protocol, even if it has the name of one of ours', async () => {
  register([impatient]);
  const { report } = await runSource(tooLate);
  expect([findBrokenPromises(report).length, report.probableMistake]).toEqual([1, undefined]);
});

it.each([true, false])('is said of a flag that is %s by default unless it is switched off', async (isOn) => {
  const options = { ...impatient.options, rule: { kind: 'flag', default: isOn, says: '' } };
  register([{ ...impatient, options }]);
  loaded.customIds = [];
  const { report } = await runSource(withProtocol({ options: { own: { rule: !isOn } } }));
  expect(report.probableMistake === undefined).toBe(isOn);
});

it.each(Object.values(builtIn))('$id counts a chosen quorum as a changed rule', ({ id, options }) => {
  for (const name of fixtures[id].quorumOptions ?? []) expect(options[name].essential, name).toBe(true);
});
