/** The feed says which message was refused, and for the reason that applies to it. */
import { describe, expect, it } from 'vitest';
import { getManifest } from '../../../src/assembly/loaded.ts';
import type { Effect } from '../../../src/core/kernel/effect.ts';
import type { Message } from '../../../src/core/kernel/message.ts';
import type { Envelope, ReplicaEvent } from '../../../src/core/kernel/trace.ts';
import { explainEvent } from '../../../src/session/frames/text/explain.ts';
import { findArrowEnd } from '../../../src/session/history/arrows.ts';

const signed = { replica: 2, signature: 'a'.repeat(64) };
const change = { type: 'VIEW-CHANGE', view: 1, stableSlot: 0, checkpoints: [], prepared: [], ...signed };
const prepare = { type: 'PREPARE', view: 1, slot: 3, digest: 'b'.repeat(64), ...signed };

function eventOf(message: Message, ...effects: readonly Effect[]): ReplicaEvent {
  const input = { kind: 'message', envelope: { from: 2, to: 0, number: 1, message } as Envelope } as const;
  return {
    kind: 'replica',
    index: 0,
    at: 0,
    cause: -1,
    sent: [],
    replica: 0,
    input,
    effects,
    applied: [],
    root: null,
  };
}

const sentenceOf = (event: ReplicaEvent): string =>
  explainEvent(event, { manifest: getManifest('pbft'), describeOperation: String, readReceipt: () => null })
    .sentence;

describe('a refusal', () => {
  it('of a message that was kept names that one, and the message that came is taken in', () => {
    const because = { type: 'PREPARE', view: 1, slot: 3, signer: 2 };
    const event = eventOf(
      change,
      { kind: 'cite', rule: 'pbft/new-view', because: { self: 0, view: 1, primary: 1, slots: ['slot 3'] } },
      { kind: 'refuse', why: 'conflicting-vote', because, kept: prepare },
    );
    expect(sentenceOf(event)).toMatch(/NEW-VIEW.*refused.*PREPARE view 1, slot 3/);
    expect(findArrowEnd(event)?.fate).toBe('taken');
  });

  it('of an old VIEW-CHANGE does not say that this very one is here', () => {
    const because = { type: 'VIEW-CHANGE', view: 1, slot: 0, signer: 2 };
    expect(sentenceOf(eventOf(change, { kind: 'refuse', why: 'duplicate', because }))).toMatch(/later/);
  });
});
