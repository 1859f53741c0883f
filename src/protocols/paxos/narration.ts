/** What the caption says when a rule of Paxos fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  prepare: {
    kind: 'timeout',
    says: '{who} tries to become the leader with ballot {ballot}.',
    why: 'Before it may propose, it needs promises from a quorum.',
  },
  promise: {
    kind: 'step',
    says: '{who} {promises|promise} to accept nothing below ballot {ballot}.',
    why: 'A promise also reports what its sender has accepted so far.',
  },
  lead: {
    kind: 'takeover',
    says: '{who} now leads ballot {ballot}.',
    why: 'It has promises from {voters}, which is a quorum.',
  },
  adopt: {
    kind: 'proposal',
    says: '{who} must propose {value} again for slot {slot}.',
    why: 'It was accepted in ballot {found}, so it may already be chosen.',
  },
  outbid: { kind: 'step', says: '{who} {hears|hear} of the higher ballot {ballot} and {gives|give} up.' },
  accept: {
    kind: 'step',
    says: '{who} {accepts|accept} {value} for slot {slot}.',
    why: 'A value is chosen once a quorum has accepted it in one ballot.',
  },
  chosen: {
    kind: 'decision',
    says: '{who} {learns|learn} that a quorum has chosen {value}.',
    why: '{voters} accepted the proposal.',
  },
  learn: {
    kind: 'decision',
    says: '{who} {executes|execute} {value}.',
    why: 'R{from} has reported what was chosen.',
  },
};
