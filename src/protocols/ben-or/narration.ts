/** What the caption says when a rule of Ben-Or’s protocol fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  propose: {
    kind: 'quorum',
    says: '{who} {sees|see} a majority for {value} and {proposes|propose} it.',
    why: 'More than half of all replicas have reported that value.',
  },
  unsure: {
    kind: 'step',
    says: '{who} {sees|see} no majority, so {it proposes|they propose} “?”.',
    why: '{It has|They have} not heard one value from more than half of all replicas in round {round}.',
  },
  adopt: {
    kind: 'step',
    says: '{who} {keeps|keep} {value} for the next round.',
    why: 'It was proposed in round {round}, but by too few replicas to decide it.',
    cases: {
      other: {
        kind: 'step',
        isKey: true,
        says: '{who} {gives up its value|give up their value} and {adopts|adopt} {value}.',
        why: 'It was proposed in round {round}, so another replica may have decided it.',
      },
    },
  },
  toss: {
    kind: 'step',
    isKey: true,
    says: '{who} {tosses|toss} a coin and {gets|get} {value}.',
    why: '{It|They} heard no value proposed in round {round}.',
    cases: {
      ignored: {
        kind: 'step',
        isKey: true,
        says: '{who} {tosses|toss} a coin and {gets|get} {value}.',
        why: '{It|They} heard a value proposed in round {round}, but the rule to adopt it is removed.',
      },
    },
  },
  decide: {
    kind: 'decision',
    says: '{who} {decides|decide} {value}.',
    why: 'Enough replicas proposed it in round {round} that everybody will hear of it.',
  },
  told: {
    kind: 'decision',
    says: '{who} {decides|decide} {value} too.',
    why: 'R{from} has announced its decision.',
  },
};
