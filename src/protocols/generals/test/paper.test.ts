/** OM(m) beside its paper: the cost, the figures, Theorem 1, and the recursion of §3 as a second opinion. */
import { describe, expect, it } from 'vitest';
import { crash, reportOf } from '../../../../test/support/runs/faults.ts';
import { play } from '../../../../test/support/runs/planted.ts';
import { everyWay, inRounds, says, silent } from '../../../../test/support/runs/rounds.ts';
import { cluster, countMessages, generals } from '../index.ts';

const id = 'generals';
const order = (value: number) => ({ type: 'ORDER', order: value });
const relay = (value: number, path = [0]) => ({ type: 'RELAY', order: value, path });

describe('the cost', () => {
  it.each([
    [4, 1, 9],
    [7, 2, 156],
    [10, 3, 3609],
  ])('%i generals run OM(%i) with %i messages, in m + 1 rounds', async (replicas, m, messages) => {
    const { sent, decided, decidedAt } = await inRounds({ id, replicas });
    expect([sent.length, countMessages(replicas, m), decidedAt]).toEqual([
      messages,
      messages,
      [100 * (m + 1)],
    ]);
    expect(Object.values(decided)).toEqual(Array(replicas - 1).fill('attack'));
  });

  it('with rounds of one delay, four send 3 at 0 and 6 at 1, and decide at 2', async () => {
    const { sent, decidedAt } = await inRounds({ id, replicas: 4, options: { own: { roundMs: 1 } } }, [], 1);
    expect(sent.map(({ sentAt }) => sentAt / 1000)).toEqual([0, 0, 0, 1, 1, 1, 1, 1, 1]);
    expect(decidedAt).toEqual([2]);
  });

  it('limits m, and refuses a larger one', async () => {
    const sizes = [3, 4, 7, 10, 13, 14, 15, 28, 29, 128];
    expect(sizes.map(cluster.faultsOf)).toEqual([0, 1, 2, 3, 3, 3, 2, 2, 1, 1]);
    await expect(inRounds({ id, replicas: 13, faults: 4 })).rejects.toThrow(/at most 3 among 13.*20,000/);
  });
});

describe('one liar', () => {
  /** The violated verdicts of all its lies. To each lieutenant it says retreat, attack or nothing. */
  async function brokenAmong(replicas: number): Promise<ReadonlySet<string>> {
    const broken = new Set<string>();
    for (const [liar, inputs] of [
      [0, '1'],
      [replicas - 1, '0'],
      [replicas - 1, '1'],
    ] as const)
      for (const told of everyWay([0, 1, null], replicas - (liar === 0 ? 1 : 2))) {
        const lies = told.flatMap((value, before) => {
          if (value === null) return [];
          return liar === 0 ? says(1, 0, before + 1, order(value)) : says(2, liar, before + 1, relay(value));
        });
        const protocol = { id, replicas, faults: 1, options: { own: { inputs } } };
        for (const outcome of (await inRounds(protocol, [silent(liar), ...lies])).broken) broken.add(outcome);
      }
    return broken;
  }

  it('cannot harm four, and makes one of three disobey', async () => {
    expect([...(await brokenAmong(4))]).toEqual([]);
    expect(await brokenAmong(3)).toContain('validity');
  });

  it('gets retreat from all three for the orders retreat, retreat and attack', async () => {
    const lies = [0, 0, 1].map((value, before) => says(1, 0, before + 1, order(value)));
    const { decided } = await inRounds({ id, replicas: 4 }, [silent(0), ...lies]);
    expect(decided).toEqual({ 1: 'retreat', 2: 'retreat', 3: 'retreat' });
  });

  it.each(['retreat', 'attack'])('gets the default %s for its silence', async (fallback) => {
    const { decided } = await inRounds({ id, replicas: 4, options: { own: { fallback } } }, [silent(0)]);
    expect(Object.values(decided)).toEqual([fallback, fallback, fallback]);
  });

  it.each([
    ['wrong-path', says(1, 3, 1, order(0))],
    ['wrong-path', says(2, 3, 1, relay(0, [2]))],
    ['wrong-path', says(2, 3, 1, relay(0, [0, 3]))],
    ['wrong-path', says(2, 3, 1, relay(0, [0, 9]))],
    ['wrong-round', says(1, 3, 1, relay(0))],
    ['wrong-round', says(2, 3, 1, relay(0, [0, 2]))],
    ['said-before', says(2, 3, 1, relay(1)), says(2, 3, 1, relay(0))],
    ['over', says(3, 3, 1, relay(0, [0, 2]))],
  ])('is refused with %s', async (why, ...lies) => {
    expect((await inRounds({ id, replicas: 4 }, [silent(3), ...lies])).refused).toEqual([`R1 ${why}`]);
  });
});

describe('the recursion of §3', () => {
  /** By liar: who hears retreat from it. All others hear attack. */
  type Liars = Readonly<Record<number, readonly number[]>>;

  /** What each lieutenant uses. */
  function om(m: number, commander: number, value: number, lieutenants: number[], liars: Liars): number[] {
    const got = lieutenants.map((to) => (liars[commander] ? Number(!liars[commander].includes(to)) : value));
    if (m === 0) return got;
    const inner = lieutenants.map((next, at) =>
      om(m - 1, next, got[at], lieutenants.toSpliced(at, 1), liars).toSpliced(at, 0, got[at]),
    );
    return got.map((_, at) => Number(2 * inner.filter((used) => used[at] === 1).length > inner.length));
  }

  it.each<[number, number, Liars]>([
    [4, 2, { 1: [2, 3] }],
    [5, 3, { 0: [1], 4: [2, 3] }],
    [6, 2, { 0: [1, 2], 5: [1, 2] }],
    [7, 2, { 0: [4, 5, 6], 6: [4, 5] }],
    [7, 2, { 0: [1, 2], 5: [1, 2], 6: [1, 2] }],
  ])(
    'gives what %i generals decide with m = %i, whether they agree or not',
    async (replicas, faults, liars) => {
      const lieutenants = Array.from({ length: replicas - 1 }, (_, before) => before + 1);
      const lies = Object.entries(liars).map(([liar, a]) => {
        const b = lieutenants.filter((lieutenant) => !a.includes(lieutenant) && lieutenant !== Number(liar));
        return { atMs: 0, do: 'behave', replica: Number(liar), as: 'equivocate', a, b };
      });
      const { decided } = await inRounds({ id, replicas, faults }, lies);
      const used = om(faults, 0, 1, lieutenants, liars).map((value) => generals.spec?.values?.[value]);
      expect(Object.values(decided)).toEqual(used);
    },
  );
});

it('a lieutenant that was down decides nothing', async () => {
  const down = [
    { atMs: 50, do: 'crash', replica: 1 },
    { atMs: 120, do: 'recover', replica: 1 },
  ];
  expect((await inRounds({ id, replicas: 4 }, down)).decided).toEqual({ 2: 'attack', 3: 'attack' });
});

it('the captions count right: 16 of 26 reports have passed through a liar', async () => {
  const { events } = await play('bug-flat-majority');
  const cited = events.flatMap((event) => (event.kind === 'replica' ? event.effects : []));
  expect(cited.find((effect) => effect.kind === 'cite' && effect.rule === 'generals/majority')).toMatchObject(
    {
      because: { self: 1, attacks: 10, retreats: 16 },
    },
  );
});

it('the clock stops after the last round', async () => {
  const { events } = await inRounds({ id, replicas: 4 }, [{ atMs: 1000, do: 'crash', replica: 1 }]);
  expect(events.filter(({ at }) => at > 200_000).map(({ kind }) => kind)).toEqual(['command']);
});

it('a wrong decision violates validity beyond m too', async () => {
  const { verdicts, tolerance } = await reportOf(id, [crash(2), crash(3)], { workload: {}, until: {} });
  const open = verdicts.filter(({ verdict }) => verdict !== 'holds');
  expect(open).toMatchObject(
    ['validity', 'integrity'].map((property) => ({ property, verdict: 'violated' })),
  );
  expect(tolerance?.beyond).toEqual([{ kind: 'crashes', replicas: [2, 3] }]);
  expect(open.filter(({ because }) => because.includes('..'))).toEqual([]);
});

it('a RELAY that is delivered at once waits until its receiver’s round has ended too', async () => {
  const down = { atMs: 0, do: 'crash', replica: 2 };
  const early = { atMs: 100, do: 'deliver', message: 'r1>3#1', after: 2 };
  const { decided, refused, events } = await inRounds({ id, replicas: 4 }, [down, early]);
  const steps = events.filter(({ at, replica }) => at === 100_000 && replica === 3);
  expect(steps.map(({ input }) => input.kind)).toEqual(['timer', 'message']);
  expect([decided, refused]).toEqual([{ 1: 'attack', 3: 'attack' }, []]);
});

it('an ORDER that is delivered as its round ends still counts', async () => {
  const late = { atMs: 100, do: 'deliver', message: 'r0>3#1', after: 2 };
  const delay = { atMs: 1, do: 'delay', message: 'r0>3#1', byMs: 60 };
  const { refused, report } = await inRounds({ id, replicas: 4 }, [delay, late]);
  expect([refused, report.refusals]).toEqual([[], []]);
});
