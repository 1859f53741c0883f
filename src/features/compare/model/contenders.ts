/** Which protocols can run a script, and which ones a comparison begins with. */
import { liarsTolerated } from '../../../core/kernel/cluster.ts';
import type { Pack } from '../../../protocols/pack.ts';
import { type CompareScript, lie } from './script.ts';

export interface Contender {
  readonly id: string;
  readonly title: string;
  readonly toleratesLiars: boolean;
}

/** What a script needs and a protocol does not have. */
export type MissingFeature = 'log' | 'replicas' | 'leader' | 'liars' | 'lie';

export function toContender({ definition: { id, title, cluster } }: Pack): Contender {
  return { id, title, toleratesLiars: cluster.model === 'byzantine' || cluster.work !== undefined };
}

/** For a protocol with a log. */
export function findMissingFeature(pack: Pack, { replicas, fault }: CompareScript): MissingFeature | null {
  const { cluster, behaviours } = pack.definition;
  if (replicas < cluster.least) return 'replicas';
  if (pack.isLeaderless && fault !== 'none' && fault !== 'cut') return 'leader';
  if (fault !== 'liar') return null;
  if (liarsTolerated(cluster, replicas) === 0) return 'liars';
  return Object.hasOwn(behaviours, lie) ? null : 'lie';
}

/** This many replicas tell a star from all-to-all. */
const many = 100;

/** The first protocol, the one with the fewest messages against liars, and the first one for crashes. */
export function usualContenders(packs: readonly Pack[]): readonly string[] {
  const voting = packs.filter((pack) => !pack.definition.cluster.work);
  const messagesOf = ({ formulas }: Pack) => formulas?.messagesAt(many) ?? Number.MAX_SAFE_INTEGER;
  const [first, ...others] = voting;
  const [leanest] = others
    .filter((pack) => toContender(pack).toleratesLiars)
    .sort((a, b) => messagesOf(a) - messagesOf(b));
  const trusting = others.find((pack) => !toContender(pack).toleratesLiars);
  return [first, leanest, trusting].flatMap((pack) => pack?.definition.id ?? []);
}
