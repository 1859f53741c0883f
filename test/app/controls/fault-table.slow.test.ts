/**
 * A fault always gets an answer. The table crosses the first scenario of a protocol with the six common
 * faults of its leader, at the start, in the middle and at rest. `TABLE=1` before the command prints it.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { splitAndPay } from '../../../src/app/controls/faults/collusion.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { sampleScenarios } from '../../support/runs/sample.ts';
import { everyNth } from '../../support/suite.ts';

/** Where replicas decide once, the menu has no group of liars. One liar equivocates there. */
const FAULTS = ['crash', 'pause', 'isolate', 'lose-disk', 'silent', 'conspiracy'] as const;
const MOMENTS = ['start', 'middle', 'rest'] as const;

const answers = ({ clients }: Frame): number => clients.reduce((sum, { accepted }) => sum + accepted, 0);
const leaderIn = ({ task, replicas }: Frame): number =>
  task?.sender ?? replicas.flatMap(({ glyph }) => glyph?.leaders ?? [])[0] ?? 0;

/**
 * Plays to the end. Either a promise that no longer applies is broken, or all is answered and the run rests.
 */
async function expectAnswer(page: Sandbox): Promise<string> {
  await page.play();
  const { frame, info, stopped } = page.now();
  const { said, words } = page.caption();
  const verdicts = await page.engine.verdicts(frame.cursor);
  const violated = verdicts.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);
  const told = frame.broken?.property ?? frame.violated;
  if (told === undefined) expect(violated, words).toEqual([]);
  else expect(violated, words).toContain(told);
  // A replica that is cut off stands for election again and again.
  if (stopped?.kind === 'endless') {
    expect(frame.replicas[frame.narration.facts[0].who[0]].away, words).toBe(true);
    expect(answers(frame)).toBeGreaterThanOrEqual(info.load?.count ?? 1);
    return 'endless';
  }
  expect(words.includes('No guarantee is violated'), words).toBe(violated.length === 0);
  expect(info.branches).toHaveLength(1);
  if (told !== undefined) expect(frame.faulty.beyond, `within its limits: ${words}`).toBeDefined();
  if (said.kind === 'broken') return `broken ${told}`;
  if (said.kind !== 'rests') throw new Error(`expected the reason for the rest, found: ${words}`);
  const { inFlight, replicas } = frame;
  const moving = inFlight.filter(({ idle, to }) => !idle && replicas[Number(to)]?.status !== 'paused');
  if (replicas.every(({ behaviour }) => !['collude', 'twin'].includes(behaviour)))
    expect(moving, words).toEqual([]);
  if (frame.task === undefined) expect(answers(frame)).toBeGreaterThanOrEqual(info.load?.count ?? 1);
  else if (!['no-sender', 'few-votes'].includes(said.rest.kind))
    expect(said.rest.kind, words).toBe('decided');
  return `rests ${said.rest.kind}`;
}

describe.each(everyNth(sampleScenarios, 2))('%s', (id) => {
  const cursors: Partial<Record<(typeof MOMENTS)[number], number>> = {};
  beforeAll(async () => {
    const [whole, half] = [await sandbox(id), await sandbox(id)];
    await half.play(Math.ceil((await whole.play()) / 2));
    Object.assign(cursors, { middle: half.now().frame.cursor, rest: whole.now().frame.cursor });
  });

  it.each(MOMENTS.flatMap((moment) => FAULTS.map((fault) => [fault, moment] as const)))(
    '%s, %s',
    async (fault, moment) => {
      const page = await sandbox(id, cursors[moment]);
      const { frame } = page.now();
      const replica = leaderIn(frame);
      if (fault === 'conspiracy' && frame.task) await page.use('lie', replica);
      else await page.choose(replica, fault);
      if (moment === 'start' && fault !== 'conspiracy') {
        const sent = page.now().frame.inFlight.filter(({ from, idle }) => from === replica && !idle);
        expect(sent, 'the fault applies before the first message').toEqual([]);
      }
      const outcomes = [await expectAnswer(page)];
      const { said } = page.caption();
      if (said.kind === 'rests' && said.rest.kind === 'led' && fault !== 'conspiracy')
        expect(said.rest.leader.id, 'another replica leads').not.toBe(replica);

      // The button beside the caption.
      if (said.kind === 'rests' && moment === 'rest' && frame.task === undefined) {
        const before = answers(page.now().frame);
        await page.act(said.rest.kind === 'needs-split' ? splitAndPay(page.now().frame) : [{ do: 'pay' }]);
        outcomes.push(await expectAnswer(page));
        const { frame: after } = page.now();
        if (after.broken === undefined) expect(answers(after)).toBeGreaterThan(before);
        if (fault !== 'conspiracy') expect(after.clients.filter(({ rejected }) => rejected > 0)).toEqual([]);
      }
      if (process.env['TABLE']) process.stdout.write(`${[id, fault, moment, ...outcomes].join('\t')}\n`);
    },
  );
});
