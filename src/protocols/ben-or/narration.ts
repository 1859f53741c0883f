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
    why: 'R{self} has the REPORTs of {voters}.',
  },
  adopt: {
    kind: 'step',
    says: '{who} {adopts|adopt} {value} for the next round.',
    why: '{voters} proposed it, so another replica may have decided it.',
  },
  toss: {
    kind: 'step',
    says: '{who} {tosses|toss} a coin and {gets|get} {value}.',
    why: 'Sooner or later, enough coins will agree.',
  },
  decide: {
    kind: 'decision',
    says: '{who} {decides|decide} {value}.',
    why: '{voters} proposed it, so every replica will hear of it.',
  },
  told: {
    kind: 'decision',
    says: '{who} {decides|decide} {value} too.',
    why: 'R{from} has announced its decision.',
  },
};
