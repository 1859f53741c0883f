/** What the picture draws is compared with the ledgers of replicas that order the same story. */
import { createElement } from 'react';
import { expect, it } from 'vitest';
import { markup, textOf } from '../../../../test/support/app/render.ts';
import { everyNth } from '../../../../test/support/suite.ts';
import { snapshotToTrie } from '../../../core/ledger/application.ts';
import { balanceOf, readAccount } from '../../../core/ledger/state/account.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { PageRun } from '../../../session/run/page-run.ts';
import { readSession } from '../../../session/run/page-session.ts';
import { disputes, getRollup, pendingBatch } from '../model/bridge/book.ts';
import { ticksOf } from '../model/bridge/clock.ts';
import { usd } from '../model/bridge/money.ts';
import { people } from '../model/play/people.ts';
import { createGameCache } from '../service/game-cache.ts';
import { rollupLies } from '../text/stories.ts';
import { RollupPicture } from '../ui/picture/picture.tsx';
import { phasesOf } from '../ui/playback.ts';

const stories = [
  ...Object.keys(rollupLies).map((lie) => [lie, null, '']),
  ['false-root', 'watcher', 'trust next'],
  ['false-root', 'watcher', 'challenge wrong rest execute next'],
  ['false-root', 'sequencer', 'post next invent rest execute'],
  ['outdated-judge', 'sequencer', 'post next books admit books execute'],
  ['hidden-data-validium', 'sequencer', 'post next show next rest execute'],
];

const partOf = (html, name, tag) => html.match(new RegExp(`class="rlp-${name}[^>]*>(.*?)</${tag}>`))[1];

it.each(everyNth(stories, 3))('%s, played by %s: %s', async (lie, side, choices) => {
  const [cache, decisions] = [createGameCache(8), { lie, side, choices: choices.match(/\w+/g) ?? [] }];
  const { scenes } = await cache.story(decisions);
  const run = await PageRun.begin(readSession((await cache.run(decisions)).source), null, null);
  const { executions } = run.recording.log.work;
  await run.extend(() => executions.length === 4 * scenes.at(-1).rows);
  const cursorOf = ({ rows }) => executions.findLast(({ slot }) => slot === rows).cursor;
  const ledgerOf = (scene, replica = 0) =>
    createTrieView(snapshotToTrie(run.recording.stateAt(replica, cursorOf(scene)).application));

  let html = '';
  for (const scene of scenes.filter(({ event }, at) => event.did !== 'tick' || at % 5 === 0)) {
    html = await markup(createElement(RollupPicture, { scene }));
    const hashes = run.frame(cursorOf(scene)).replicas.flatMap(({ id, root }) => {
      const own = ledgerOf(scene, id);
      return [(pendingBatch(own, 2n) ?? getRollup(own)).root.slice(0, 4), root.slice(0, 4)];
    });
    const withTitles = html.replace(/<code title="([^"]*)"[^>]*>(\w*)/g, '<code>$2 $1 ');
    expect(textOf(partOf(withTitles, 'replicas', 'ul')).match(/\b[\da-f]{4}\b/g)).toEqual(hashes);

    const ledger = ledgerOf(scene);
    const [batch, range] = [pendingBatch(ledger, 2n), disputes.read(ledger, [2n, people.watcher])?.about];
    if (batch)
      expect(partOf(html, 'ticks', 'div').split('true').length - 1).toBe(
        Number(ticksOf(ledger) - batch.tick),
      );
    if (range?.kind === 'root') {
      const widths = partOf(html, 'halves', 'div')
        .match(/(?<=width:)[\d.]+/g)
        .slice(-2);
      expect(widths.map((width) => BigInt(width * 0.08))).toEqual([range.low, range.high - range.low]);
    }
    if (scene.event.did === 'judge') {
      const claimed = scene.searches.at(-1).high.sequencer.slice(0, 4);
      expect(partOf(html, 'judged', 'tr').includes(claimed)).toBe(batch !== null);
    }
  }

  const [before, after] = [ledgerOf(scenes[0]), ledgerOf(scenes.at(-1))];
  const change = (who) => balanceOf(readAccount(after, who), usd) - balanceOf(readAccount(before, who), usd);
  const [alice, bob, sequencer, watcher] = partOf(html, 'money', 'ul')
    .split('</li>')
    .map(
      (item) =>
        BigInt(
          textOf(item)
            .replace('−', '-')
            .replace(/[^\d-]/g, ''),
        ) * 1_000_000n,
    );
  // When the rollup closes, the sequencer also gets its own deposit back.
  const deposit = getRollup(after).isClosed ? 1_000_000n : 0n;
  expect([sequencer + deposit, watcher, bob]).toEqual([change(people.sequencer), change(people.watcher), 0n]);
  expect(alice).toBe(-sequencer - watcher - getRollup(after).burned);
  expect(scenes[phasesOf(scenes).at(-1).goal].end).not.toBeNull();
});

it.each([
  ['simulated-proof', 3],
  ['simulated-proof-one-liar', 1],
  ['simulated-proof-two-liars', 2],
  ['hidden-data-validium', 6],
  ['skipped-message', 9],
  ['silence', 24],
])('the dial of %s counts to %i', async (lie, count) => {
  const { scenes } = await createGameCache(8).story({ lie, side: null, choices: [] });
  expect(scenes.at(-1).dial.count).toBe(count);
  expect(scenes.some(({ content }) => content?.samples === null)).toBe(lie === 'hidden-data-validium');
});
