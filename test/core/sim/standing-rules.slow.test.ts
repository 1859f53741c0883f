/** Commands for many messages or links at once: standing rules, and `link` with lists. */
import { describe, expect, it } from 'vitest';
import { runWritten } from '../../support/runs/written.ts';

const run = (commands, more = {}) =>
  runWritten({ commands: commands.map((command) => ({ atMs: 0, ...command })), ...more });
const progressOf = ({ verdicts }) => verdicts.find(({ property }) => property === 'progress');
const ofType = (sent, type) => sent.filter(({ message }) => message.type === type);
const short = { until: { ms: 3000 } };

describe('a standing rule', () => {
  it('loses the votes of one round, and nobody becomes faulty', async () => {
    const protocol = { id: 'jolteon', replicas: 4 };
    const { report, sent } = await run([{ do: 'drop', type: 'VOTE', view: 2 }], { protocol });
    const meant = ofType(sent, 'VOTE').filter(({ message }) => (message.round ?? message.view) === 2);
    expect(meant.length).toBeGreaterThan(2);
    expect(sent.filter(({ lost }) => lost === 'rule')).toEqual(meant);
    expect([report.faulty, progressOf(report).verdict, report.endedBecause]).toEqual([[], 'holds', 'quiet']);
  });

  it.each(['mesh', 'ring', 'gossip'])('goes by sender and receiver in a %s', async (kind) => {
    const rules = [
      { do: 'drop-all', from: [0, 1], to: 2 },
      { do: 'delay', to: 3, byMs: 70 },
    ];
    const { sent } = await run(rules, { ...short, network: { delayMs: 10, topology: { kind } } });
    expect(sent.filter(({ lost }) => lost)).toEqual(sent.filter(({ from, to }) => from <= 1 && to === 2));
    expect(sent.filter(({ sentAt, dueAt }) => dueAt - sentAt > 70_000)).toEqual(
      sent.filter(({ to }) => to === 3),
    );
  });

  it('catches repeats, and is the reason of the stall', async () => {
    const { report, sent } = await run([{ do: 'drop-all', type: 'COMMIT' }], short);
    expect(ofType(sent, 'COMMIT').some(({ resend }) => resend)).toBe(true);
    expect(report.commits).toEqual([]);
    expect(progressOf(report)).toMatchObject({
      verdict: 'pending',
      stall: { causes: [{ kind: 'rule', pattern: { type: 'COMMIT' } }] },
    });
  });

  it('makes the verdicts wait for what it delays', async () => {
    const { report } = await run([{ do: 'delay-all', type: 'REPLY', byMs: 50_000 }]);
    expect([progressOf(report).verdict, report.clients.latencyMs.max]).toEqual(['holds', 50_050]);
  });

  it('breaks the assumption of reliable links', async () => {
    const { report } = await run([{ do: 'drop-all', type: 'ECHO' }], {
      protocol: { id: 'bracha', replicas: 4 },
    });
    expect(report.tolerance.beyond.map(({ kind }) => kind)).toEqual(['lost-message']);
  });

  const commits = { do: 'delay-all', type: 'COMMIT', byMs: 30 };
  const replies = { do: 'delay-all', type: 'REPLY', byMs: 7 };
  it.each([
    ['stands beside others', [commits, replies], 87],
    ['is lifted alone', [commits, replies, { do: 'lift', type: 'COMMIT' }], 57],
    ['is lifted with all others', [commits, replies, { do: 'lift' }], 50],
    ['is replaced', [commits, { ...commits, byMs: 1 }], 51],
    ['gives way to a longer delay', [{ ...commits, view: 0, byMs: 40 }, commits], 90],
    ['outlasts heal', [commits, { do: 'heal' }], 80],
  ])('%s', async (_, commands, latency) => {
    expect((await run(commands)).report.clients.latencyMs.max).toBe(latency);
  });

  it('cannot be lifted before it exists, and there are at most 64', async () => {
    const rules = Array.from({ length: 65 }, (_, view) => ({ do: 'drop-all', view: view + 1 }));
    const { report } = await run([{ do: 'lift', view: 1 }, ...rules]);
    expect(report.refusals.map(({ event }) => event)).toEqual([0, 65]);
  });
});

it('link with lists is one command for each link', async () => {
  const all = [0, 1, 2, 3];
  const link = { atMs: 5000, do: 'link', delayMs: 10 };
  const network = { delayMs: { min: 10, max: 3000 } };
  const each = all.flatMap((from) => all.flatMap((to) => (to === from ? [] : { ...link, from, to })));
  const { report } = await run([{ ...link, from: all, to: all }], { network });
  expect(report).toEqual((await run(each, { network })).report);
});

it.each([
  [{ do: 'drop', type: 'VOTE' }, /PRE-PREPARE.*COMMIT.*"VOTE".*\/commands\/0\/type/],
  [{ do: 'drop', view: -1 }, '/commands/0/view'],
  [{ do: 'drop', type: 'COMMIT', round: 2 }, /view.*"round"/],
  [{ do: 'drop', from: [1, 4] }, '/commands/0/from'],
  [{ do: 'drop', to: 'c1' }, '/commands/0/to'],
  [{ do: 'drop', from: [] }, '/commands/0'],
  [{ do: 'drop', from: 1, to: 1 }, '/commands/0'],
  [{ do: 'drop', type: 'COMMIT', message: 'r0>1#1' }, '/commands/0/type'],
  [{ do: 'drop-all' }, 'type, view, from or to'],
  [{ do: 'delay', type: 'COMMIT' }, 'byMs'],
  [{ do: 'link', from: [0], to: [1, 9], delayMs: 1 }, '/commands/0/to'],
])('%j is refused', async (command, named) => {
  await expect(run([command])).rejects.toThrow(named);
});

it('the links of a list count towards the limit of commands', async () => {
  const link = { do: 'link', from: [0, 1, 2, 3], to: [0, 1, 2, 3], delayMs: 1 };
  await expect(run(new Array(900).fill(link))).rejects.toThrow('/commands/833');
});
