/** The latest attempts of replicas to become the leader. They show whether elections failed by bad luck. */
import type { ReplicaId, TimeUs } from '../../kernel/ids.ts';

export interface Campaign {
  readonly replica: ReplicaId;
  readonly at: TimeUs;
}

/** The latest attempts to become the leader. Only these show whether a stall is bad luck. */
const campaignsKept = 512;

/** The oldest comes first. */
export function withCampaign(campaigns: readonly Campaign[], campaign: Campaign): readonly Campaign[] {
  return [...campaigns.slice(1 - campaignsKept), campaign];
}

/**
 * True if another replica began too shortly before to be heard, or before it could hear of the result. That
 * takes three delays: the question, the votes, and the winner's first message.
 */
export function hadRival({ replica, at }: Campaign, campaigns: readonly Campaign[], delay: TimeUs): boolean {
  return campaigns.some(
    (other) => other.replica !== replica && other.at >= at - delay && other.at <= at + 3 * delay,
  );
}
