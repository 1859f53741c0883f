/** Jolteon's voting rule as the stage draws it. */
import {
  type CertifiedBlock,
  type CertifiedState,
  type Comparison,
  explainClosedView,
  parentOf,
  type Reason,
  showBlock,
  showCertificate,
  showProposal,
} from '../kit/index.ts';

/** @param refused the code of the refusal; null if the replica votes */
export function explainVote(state: CertifiedState, block: CertifiedBlock, refused: string | null): Reason {
  const { tree, voted, timedOut } = state;
  const { view, parentView, digest, proposal } = block;
  if (refused === 'voted-already') return explainClosedView(block, 'Its last vote', voted);
  if (refused === 'gave-up') return explainClosedView(block, 'Its last timeout', timedOut);

  const votes = `votes for ${digest}${view <= timedOut ? ', although it timed out' : ''}`;
  if (parentView === view - 1) {
    const parent = showBlock('Certified just before', parentOf(tree, block) ?? tree.genesis, 'view');
    const left = showProposal(block);
    return { parts: [{ form: 'comparison', left, relation: 'extends', right: parent }], outcome: votes };
  }

  const named = proposal?.timeouts.map(({ high }) => high) ?? [];
  const needed = named.length > 0 ? Math.max(...named) : view - 1;
  const age: Comparison = {
    form: 'comparison',
    left: showCertificate(block),
    relation: parentView >= needed ? '≥' : '<',
    right: {
      label: named.length > 0 ? 'Highest in the TIMEOUTs' : 'Needed without TIMEOUTs',
      text: needed === 0 ? 'genesis' : `view ${needed}`,
    },
  };
  if (refused !== null) return { parts: [age], outcome: `refuses ${digest}` };
  return { parts: [age], outcome: parentView >= needed ? votes : `votes for ${digest} all the same` };
}
