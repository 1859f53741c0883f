/** Seats show only votes that have arrived, a full row is seen, and the replica acts after that. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { Quorum, quorumWidth } from '../../../src/app/stage/glyphs/seats.tsx';
import { seatedVoters, shownVotes, votesLine } from '../../../src/app/stage/glyphs/votes.ts';
import { createHold } from '../../../src/app/stage/messages/hold.ts';
import { HOLD_MS } from '../../../src/app/store/playback/caption-pause.ts';
import { packs } from '../../../src/assembly/protocols.ts';
import { textOf } from '../../support/app/render.ts';
import { framesOf, tellingOf } from '../../support/app/ring-words.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { good, openScenario } from '../../support/pages.ts';
import forkAfterViewChange from './fork-after-view-change.json' with { type: 'json' };

it.each(packs.map((pack) => [pack.definition.id, pack.scenarios[0].id]))(
  '%s seats only voters that were heard, and fills a row if it counts votes',
  async (_, scenario) => {
    const heard = new Set();
    const rings = [];
    for (const frame of await framesOf((await openScenario(scenario)).engine, 70)) {
      for (const { from, to, fate } of frame.fates) if (fate === 'taken') heard.add(`${from}>${to}`);
      for (const replica of frame.replicas) {
        const { ring } = shownVotes(replica, tellingOf(frame)) ?? {};
        if (ring === undefined) continue;
        rings.push(ring);
        const voters = seatedVoters(ring);
        expect(voters).toHaveLength(Math.min(ring.count, ring.threshold));
        expect(voters.filter((id) => id !== replica.id && !heard.has(`${id}>${replica.id}`))).toEqual([]);
      }
    }
    const full = rings.filter(({ count, threshold }) => count >= threshold);
    expect(new Set(full.map(({ label }) => label))).toEqual(new Set(rings.map(({ label }) => label)));
  },
);

it('seats and words count the same votes, also where a voter has since voted for the rival', async () => {
  const { engine } = await sandbox(forkAfterViewChange, 115);
  const frame = good(await engine.frame(115));
  const shown = frame.replicas.flatMap(
    (replica) => shownVotes(replica, { ...tellingOf(frame), slot: 1, keepsVotes: true }) ?? [],
  );
  const inWords = (votes) => votesLine(votes).forms.flatMap((form) => /: (\d+)/.exec(form)?.[1] ?? []);
  expect(shown.map(({ ring }) => seatedVoters(ring).length)).toEqual([3, 3, 3]);
  expect(new Set(shown.flatMap(inWords))).toEqual(new Set(['3']));
});

it('a seat names its voter, and weights or more than seven seats make a bar', () => {
  const drawn = (changes) => {
    const ring = { label: 'VOTE', segments: ['heard', 'other', 'none', 'own'], count: 2, threshold: 3 };
    const votes = { ring: { ...ring, ...changes }, colour: 'valueA' };
    return renderToStaticMarkup(<Quorum votes={votes} x={0} y={0} width={quorumWidth(votes, 152)} />);
  };
  expect(textOf(drawn({}))).toBe('0 3');
  const cases = [{ threshold: 7 }, { weights: [1, 1, 0, 1] }, { threshold: 8 }, { weights: [1, 3, 1, 1] }];
  expect(cases.map((changes) => drawn(changes).includes('quorum-bar'))).toEqual([false, false, true, true]);
});

it('votes that need not match show their values, also once the replica has discarded them', async () => {
  const rows = new Set();
  for (const frame of await framesOf((await openScenario('bug-fixed-coin')).engine, 20))
    for (const replica of frame.replicas) {
      const votes = shownVotes(replica, tellingOf(frame));
      if (votes?.seatValues.length !== 2) continue;
      const drawn = renderToStaticMarkup(<Quorum votes={votes} x={0} y={0} width={42} />);
      const colours = new Set(drawn.match(/(?<=vote-seat[^>]*data-colour=")\w+/g));
      const names = votesLine(votes).forms.at(-1).split(', ');
      expect(colours.size).toBe(new Set(names).size);
      rows.add(`${votes.ring.label} ${names.sort().join('')}`);
    }
  expect([...rows].sort()).toEqual(['PROPOSE ??', 'PROPOSE ?B', 'REPORT AB', 'REPORT BB']);
});

it('a crowd shows its full bars too', async () => {
  const { engine } = await openScenario('first-light');
  good(await engine.restart({ replicas: 19 }));
  const { frame } = good(await engine.move(0, { kind: 'time', target: 65_000 }));
  expect(shownVotes(frame.replicas[1], tellingOf(frame)).ring).toMatchObject({ label: 'PREPARE', count: 19 });
});

async function aroundTrigger(scenario: string, kind: string, events: number) {
  const { engine } = await openScenario(scenario);
  const frames = await framesOf(engine, events);
  const isTriggered = ({ trigger }) => trigger?.kind === kind;
  const index = frames.findIndex(({ replicas }) => replicas.some(isTriggered));
  const [before, after] = [frames[index - 1], frames[index]].map((frame) => ({ frame, time: frame.at }));
  return { engine, before, after, replica: after.frame.replicas.find(isTriggered) };
}

it('a replica’s COMMITs appear only after its full row of PREPAREs has been held', async () => {
  const { engine, before, after, replica } = await aroundTrigger('first-light', 'quorum', 20);
  expect(shownVotes(replica, tellingOf(after.frame)).ring).toMatchObject({ label: 'PREPARE', count: 3 });
  const commits = after.frame.inFlight.filter(({ summary }) => summary.type === 'COMMIT').map(({ id }) => id);
  const heldAt = (ms: number, stepped = false) => {
    const hold = createHold();
    hold(before, 0);
    hold({ ...after, stepped }, 0);
    return [...hold({ ...after, stepped }, ms).messages];
  };
  expect(commits).toHaveLength(3);
  expect([heldAt(HOLD_MS - 1), heldAt(HOLD_MS), heldAt(0, true)]).toEqual([commits, [], []]);
  const elsewhere = good(await engine.setLocalView((replica.id + 1) % 4, after.frame.cursor));
  expect(elsewhere.replicas[replica.id].trigger).toBeUndefined();
});

it('the arc of a timer empties before the replica acts', async () => {
  const { before, after, replica } = await aroundTrigger('primary-crash', 'timeout', 225);
  const hold = createHold();
  hold({ ...before, time: 0 }, 0);
  const shares = [0, HOLD_MS / 2, HOLD_MS].map((ms) => hold(after, ms).arcs.get(replica.id));
  expect(shares).toEqual([1, 0.5, undefined]);
});
