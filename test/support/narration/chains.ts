/** What the fixtures of several protocols with a tree of blocks share. */
import type { Digest, ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { ChainState } from '../../../src/protocols/kit/chain/chain.ts';
import { blocksAfter, type ChainBlock, findBlock } from '../../../src/protocols/kit/chain/tree.ts';
import { membersOf } from '../../../src/protocols/kit/index.ts';
import type { KeyEvent } from './key-events.ts';
import type { Statement } from './knowledge.ts';
import type { Step } from './steps.ts';

type ChainStep = Step<ChainState<ChainBlock>>;

/** The replica votes for a block that passes over one that it had, of a view between it and its parent. */
export function findAbandoningVotes(step: ChainStep): readonly KeyEvent[] {
  return step.sends('VOTE').flatMap(({ digest }) => {
    const block = findBlock(step.after.tree, digest);
    const later = blocksAfter(step.before.tree, block.parentView);
    const passesOver = later.some(({ view, length }) => view < block.view && length > 0);
    return passesOver ? { name: 'abandoned block', values: [digest], words: /behind|another branch/ } : [];
  });
}

/** The replica's new tip is not on one chain with its old one. */
export function findSwitches({ before, after }: ChainStep): readonly KeyEvent[] {
  let block = findBlock(after.tree, after.tip.digest);
  while (block.length > before.tip.length) block = findBlock(after.tree, block.proposal.parent);
  return block.digest === before.tip.digest
    ? []
    : [{ name: 'abandoned block', words: /give up|gives up|abandon/ }];
}

/** A TIMEOUT inside a certificate names only the view of its sender's highest certified block. */
export function hasReportedBlock(
  _author: ReplicaId,
  value: Digest | null,
  statements: readonly Statement[],
  { after }: ChainStep,
): boolean {
  const block = membersOf(after.tree.views)
    .flat()
    .find(({ digest }) => digest === value);
  return statements.some(
    ({ type, message, values }) =>
      value === null || values.has(value) || (type === 'TIMEOUT' && message.high === (block?.view ?? 0)),
  );
}
