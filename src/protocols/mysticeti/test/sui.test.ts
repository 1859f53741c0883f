/**
 * The graphs of Sui's tests for its committer (MystenLabs/sui), with the leaders that each must decide. The
 * committed and skipped leaders are compared, and whether a replica accepts all blocks, but not the order of
 * the other blocks.
 */
import { readFileSync } from 'node:fs';
import {
  describePublished,
  itNotices,
  itReplays,
  Mismatch,
  nameResults,
} from '../../../../test/support/published/published.ts';
import { findRefusal, LoneReplica } from '../../../../test/support/replicas/lone-replica.ts';
import { mysticeti } from '../index.ts';
import type { History } from '../messages.ts';
import { blocksOf, type Drawn, graphOf, outcomeOf } from './graphs.ts';

interface SuiFile {
  readonly leaderEvery: number;
  readonly wellFormed: boolean;
  readonly blocks: Drawn;
  /** "?" stands for either decision. */
  readonly expect: readonly string[];
}

/** Every graph goes through the decision rule. One that replicas could build also goes through a replica. */
function replay({ leaderEvery, wellFormed, blocks: drawn, expect }: SuiFile): readonly string[] {
  const blocks = blocksOf(drawn);
  const all = [...blocks.values()];
  const graphs = [graphOf(all, { leaderEvery })];
  // The author of a block in the last round adds none of its own.
  const replica = new LoneReplica(mysticeti, { self: all.toSorted((a, b) => b.round - a.round)[0].replica });
  const history = (some: typeof all): History => ({ type: 'HISTORY', blocks: some });
  const isRefused = findRefusal(replica.hear(0, history(all))) !== null;
  // A third block of one author and round is taken only after a FETCH.
  for (let more = 0; more < all.length && !isRefused && replica.state.parked.length > 0; more++) {
    replica.fire('fetch');
    replica.hear(0, history(all));
  }
  if (isRefused === wellFormed) throw new Mismatch('wellFormed', wellFormed, !isRefused);
  if (wellFormed && leaderEvery === 1) graphs.push(replica.state.graph);
  for (const graph of graphs) {
    const { leaders } = outcomeOf(graph, blocks);
    const fits =
      leaders.length === expect.length &&
      expect.every((expected, at) => expected === '?' || expected === leaders[at]);
    if (!fits) throw new Mismatch('expect', expect, leaders);
  }
  return [];
}

nameResults();
describePublished(/sui-dag\/.*\.json$/, (path) => {
  const file: SuiFile = JSON.parse(readFileSync(path, 'utf8'));
  const { expect, wellFormed } = file;
  const at = expect.findIndex((expected) => expected !== '?');
  itReplays(path, () => replay(file));
  itNotices(
    () => ({
      decision: at < 0 ? null : { ...file, expect: expect.with(at, expect[at] === 'skip' ? 'B1' : 'skip') },
      longer: { ...file, expect: [...expect, '?'] },
      shorter: expect.length === 0 ? null : { ...file, expect: expect.slice(0, -1) },
      wellFormed: { ...file, wellFormed: !wellFormed },
    }),
    replay,
  );
});
