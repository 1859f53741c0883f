/** Every protocol runs on clusters that are too small, and the warning says what they lose. */

import { describe, expect, it } from 'vitest';
import { protocols } from '../../src/assembly/protocols.ts';
import { twoTransfers } from '../../src/core/scenario/planted.ts';
import { tooFewReplicas } from '../../src/core/text/small-cluster.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { goldenWords } from '../support/golden-words.ts';
import { good } from '../support/pages.ts';
import { logIds } from '../support/runs/budget.ts';
import { behave, runSource, violatedVerdicts } from '../support/runs/lie-runs.ts';
import { quickOptions } from '../support/runs/sessions.ts';

const says = goldenWords();

function sourceOf(id: string, replicas: number, faults?: number) {
  const protocol = { id, replicas, ...(faults && { faults }), options: { own: quickOptions[id] ?? {} } };
  return { version: 1, id: 'small', protocol, network: { delayMs: 10 }, workload: twoTransfers };
}

async function infoOf(value: unknown) {
  return good(await createEngine().open({ kind: 'json', value }, 'inline')).info;
}

async function withLie(id: string, replicas: number, as: string, until: object = {}, isCut = false) {
  const b = [2, 3].slice(0, replicas - 2);
  const sides = (as === 'equivocate' || isCut) && replicas > 2 ? { a: [1], b } : {};
  const links = b.flatMap((other) => [
    { from: 1, to: other },
    { from: other, to: 1 },
  ]);
  const cuts = isCut ? links.map((link) => ({ atMs: 0, do: 'cut', ...link })) : [];
  const commands = [...cuts, { atMs: 0, ...behave(0, as, sides) }];
  return runSource({ ...sourceOf(id, replicas), commands, until: { ms: 200, ...until } });
}

/** What the first leader achieves if it says two things, or nothing. */
async function harmOfOneLiar(id: string, replicas: number): Promise<readonly string[]> {
  const harm: string[] = [];
  // Where a decision takes many rounds, honest replicas compare what they got, unless they are cut apart.
  for (const as of [protocols[id]?.cluster.slow ? 'twin' : 'equivocate', 'silent']) {
    const run = await withLie(id, replicas, as, { ms: 1500, violated: 'agreement' }, as === 'twin');
    if (violatedVerdicts(run).some((verdict) => verdict.startsWith('agreement'))) harm.push('split');
    else if (run.report.clients.accepted === 0) harm.push('halt');
  }
  return harm;
}

it('one liar splits three replicas of PBFT, whose quorums of two share only the liar', async () => {
  expect(await harmOfOneLiar('pbft', 3)).toEqual(['split']);
});

describe.each(logIds.map((id) => protocols[id]))('$id', ({ id, cluster }) => {
  it.each([[1], [2], [3], [2, 1], [3, 1], [4, 2]])('pays with n = %i, f = %s', async (n, f?: number) => {
    const run = await runSource(sourceOf(id, n, f));
    expect([run.report.clients.accepted, violatedVerdicts(run)]).toEqual([2, []]);
    const isShort = cluster.faultsOf(n) < (cluster.work ? 1 : (f ?? 1));
    expect((await infoOf(sourceOf(id, n, f))).tooSmall !== undefined).toBe(isShort);
  });

  it.each([1, 3])('runs every lie with n = %i, and takes no liar’s vote for a forgery', async (n) => {
    for (const as of Object.keys(protocols[id]?.behaviours ?? {}))
      expect(violatedVerdicts(await withLie(id, n, as)).join(), as).not.toContain('certificates:');
  });

  if (cluster.model === 'crash') return;
  it('loses to one liar among three, and not among four', async () => {
    const { tooSmall } = await infoOf(sourceOf(id, 3));
    expect(tooSmall).toMatchObject({ tolerated: 0, wanted: 1, needed: 4 });
    expect(await harmOfOneLiar(id, 3)).not.toEqual([]);
    expect(await harmOfOneLiar(id, 4)).toEqual([]);
  });
});

it.each([[1], [2], [3], [3, 1], [7, 3]])(
  'the warning for PBFT with n = %i, f = %s',
  async (n, f?: number) => {
    says(tooFewReplicas(await infoOf(sourceOf('pbft', n, f))));
  },
);
