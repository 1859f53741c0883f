/** What the scenarios of Streamlet tell happens in their runs. */

import { describe, expect, it } from 'vitest';
import { run, scenarioOf } from '../../../../../test/support/runs/catalogue.ts';

interface Cited {
  readonly epoch: number;
  readonly slot: number;
}

describe('what the stories of Streamlet say', () => {
  async function findCitations(id: string, rule: string) {
    const found: { readonly at: number; readonly replica: number; readonly values: Cited }[] = [];
    await run(scenarioOf(id), (event) => {
      if (event.kind !== 'replica') return;
      for (const effect of event.effects) {
        if (effect.kind !== 'cite' || effect.rule !== rule) continue;
        found.push({ at: event.at, replica: event.replica, values: effect.because as unknown as Cited });
      }
    });
    return found;
  }

  it('every third leader silent: blocks are notarised and none is final; led by the hash, some are', async () => {
    const id = 'streamlet-every-third';
    expect((await findCitations(id, 'streamlet/notarised')).length).toBeGreaterThan(50);
    expect(await findCitations(id, 'streamlet/final')).toEqual([]);
    const { protocol, ...rest } = scenarioOf(id);
    const options = { ...protocol.options, own: { ...protocol.options.own, leaders: 'hash' } };
    const { commits } = await run({ ...rest, protocol: { ...protocol, options } });
    expect(commits.length).toBeGreaterThan(0);
  });

  it('a leader looks back: its votes on a shorter chain convict it', async () => {
    const { accused } = await run(scenarioOf('streamlet-short-chain'));
    expect(new Set(accused.map(({ replica }) => replica))).toEqual(new Set([1]));
    for (const { because } of accused) expect(because).toMatch(/^voted.*epoch \d/);
  });

  it('votes shown late: two blocks of one length are notarised before one of them is final', async () => {
    const notarised = await findCitations('streamlet-late-votes', 'streamlet/notarised');
    const first = notarised.filter(({ replica, values }) => replica === 0 && values.slot === 1);
    expect(first.map(({ values }) => values.epoch)).toEqual([2, 3]);
    const [final] = await findCitations('streamlet-late-votes', 'streamlet/final');
    expect(final?.at).toBeGreaterThan(first[1]?.at ?? Number.POSITIVE_INFINITY);
  });
});

describe('two double voters of four', () => {
  const id = 'streamlet-fork';
  it('are both convicted, and nobody else', async () => {
    const { accused } = await run(scenarioOf(id));
    expect(new Set(accused.map(({ replica }) => replica))).toEqual(new Set([1, 3]));
  });
  it('do not fork by themselves: their copies must keep apart, and the network the two sides', async () => {
    const scenario = scenarioOf(id);
    const twins = [1, 3].map(
      (replica) => ({ atMs: 0, do: 'behave', replica, as: 'twin', a: [0], b: [2] }) as const,
    );
    const together = { ...scenario.network, links: [] };
    for (const other of [
      { ...scenario, commands: twins },
      { ...scenario, network: together },
    ]) {
      const { verdicts } = await run(other);
      expect(verdicts.find(({ property }) => property === 'agreement')?.verdict).toBe('holds');
    }
  });
});
