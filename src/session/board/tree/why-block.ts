/** Why a block is as it is: who holds it for what, and the event and rule that made it so. */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import { endpointNames, sentenceCase, wholeSentence } from '../../../core/text/names.ts';
import type { BoardWhy } from '../../frames/board.ts';
import { createBlockNamer } from '../../history/block-names.ts';
import type { Problem } from '../../open/call.ts';
import { stateOnDisk } from '../../run/on-disk.ts';
import { listIfTelling, listInBlock } from '../requests/in-block.ts';
import type { BoardSource } from '../source.ts';
import { findEventAndRule, lastChange } from '../why.ts';
import { collectTrees, type HeldTree, mergeTrees } from './merged.ts';
import { analysePayments, computeFates } from './payments.ts';

/** More holders are counted, and not named. */
const MAX_NAMED = 8;

export function whyBlock(source: BoardSource, id: Digest): BoardWhy | Problem {
  const trees = collectTrees(source);
  const merged = mergeTrees(trees, source);
  const found = merged.find(({ node }) => node.id === id);
  if (found === undefined) return { problem: 'The board has no such block at this moment.' };
  const { node, at } = found;
  const fates = computeFates(trees, source);
  const undoneBy = fates.get(id)?.undoneBy;
  const { payment, letter } = analysePayments(merged, fates, source).of.get(id) ?? {};
  const list = listIfTelling(listInBlock(source, id, node.requests ?? []));
  const pays = payment && !list.requests && `${letter ?? 'It holds'}: ${payment}.`;
  const findLastChange = () => lastChange(source, (cursor) => progressAt(source, at, id, cursor));
  const index = undoneBy ? undoneBy.cursor - 1 : node.place === 0 ? null : findLastChange();
  const state = undoneBy ? 'undone' : node.state;
  const nodes = merged.flatMap((block) => (block.node.isDummy ? [] : block.node));
  const nameOf = createBlockNamer(source.run, source.frame, nodes);
  // A protocol knows no names, so its sentence calls blocks by the first digits of their digests.
  const text = node.text.replace(/block ([\da-f]{4})\b(?: of \w+ \d+)?/g, (words, digits: string) => {
    const named = nodes.find((other) => other.id.startsWith(digits));
    return named === undefined ? words : nameOf(named).name;
  });
  const name = node.isDummy ? `${trees[0]?.tree.axis} ${node.place}` : nameOf(node).name;
  return {
    title: sentenceCase(`${name}: ${state}`),
    meaning: [pays, wholeSentence(text), describeHolders(id, trees)].filter(Boolean).join(' '),
    ...list,
    ...findEventAndRule(source, index, state),
    votes: null,
    waiting: null,
  };
}

/** How far a block had come at one replica. Once it is certified, further votes change nothing. */
function progressAt({ run, holders }: BoardSource, replica: ReplicaId, id: Digest, cursor: number): string {
  const state = run.recording.stateAt(replica, cursor) ?? stateOnDisk(run, replica, cursor);
  const ctx = holders.find((holder) => holder.id === replica)?.ctx;
  const tree = state && ctx && run.assembly.manifest.describe(state.protocol, ctx).tree;
  const node = tree?.nodes.find((candidate) => candidate.id === id);
  return JSON.stringify([node?.level, node && node.level < 2 && node.votes?.has]);
}

/** "Final at R0 and R1; notarised at R2." */
function describeHolders(id: Digest, trees: readonly HeldTree[]): string {
  const held = trees
    .flatMap(({ replica, tree }) =>
      tree.nodes.filter((node) => node.id === id).map((node) => ({ replica, node })),
    )
    .sort((a, b) => b.node.level - a.node.level || a.replica - b.replica);
  const groups = [...new Set(held.map(({ node }) => node.state))].map((state) => {
    const ids = held.filter(({ node }) => node.state === state).map(({ replica }) => replica);
    return `${state} at ${ids.length > MAX_NAMED ? `${ids.length} replicas` : endpointNames(ids)}`;
  });
  return groups.length === 0 ? '' : wholeSentence(groups.join('; '));
}
