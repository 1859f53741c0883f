/** Streamlet's own verdicts trip on hand-made traces that break them, and on nothing else. */
import { describe, expect, it } from 'vitest';
import { worldOfFour } from '../../../../test/support/replicas/four-world.ts';
import type { Effect } from '../../../core/kernel/effect.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { TraceEvent } from '../../../core/kernel/trace.ts';
import type { Property, World } from '../../../core/kernel/verdicts/property.ts';
import { streamlet } from '../index.ts';
import type { Propose } from '../messages.ts';
import { blockDigest, echoOf } from '../messages.ts';
import { block, contextOf, signedRequest, vote } from './replica.ts';

const liars = new Set<number>();

/** Shows every verdict one event at a time; returns those that are violated. */
class Monitor {
  properties: readonly Property[] = streamlet.properties({
    replicas: 4,
    faults: 1,
    options: contextOf().options,
  });
  index = 0;
  world = worldOfFour(liars);

  private sees(event: object, from: number, messages: readonly Message[] = []): this {
    const index = this.index++;
    const sent = messages.map((message) => ({ from, to: (from + 1) % 4, message }));
    const whole = { index, at: index, cause: -1, sent, ...event } as unknown as TraceEvent;
    for (const property of this.properties) property.observe(whole, this.world as unknown as World);
    return this;
  }

  does(replica: number, ...effects: readonly Effect[]): this {
    return this.sees({ kind: 'replica', replica, effects }, replica);
  }

  says(replica: number, ...messages: readonly Message[]): this {
    return this.sees({ kind: 'replica', replica, effects: [] }, replica, messages);
  }

  /** A command turned a message in flight into this one. */
  altered(replica: number, message: Message): this {
    return this.sees({ kind: 'command' }, replica, [message]);
  }

  /** The leader proposes, and these vote. */
  grows(proposal: Propose, voters: readonly number[]): this {
    this.says(proposal.replica, proposal);
    for (const replica of voters) this.says(replica, vote(replica, proposal));
    return this;
  }

  decides(replica: number, slot: number, proposal: Propose): this {
    const digest = blockDigest(proposal);
    return this.does(replica, {
      kind: 'commit',
      slot,
      view: proposal.epoch,
      digest,
      commands: [],
      execute: [],
      certificate: [],
    });
  }

  get violated(): readonly string[] {
    return this.properties
      .filter((property) => property.verdict().verdict === 'violated')
      .map(({ id }) => id);
  }

  get because(): string {
    return (
      this.properties.map((property) => property.verdict()).find(({ verdict }) => verdict === 'violated')
        ?.because ?? ''
    );
  }
}

const [a, x] = [block(1, null), block(2, null)];
const rival = block(1, null, [signedRequest(0, 1)]);
const b = block(2, a);

describe('unique-per-epoch', () => {
  it('trips when both blocks of an epoch have two thirds, and names who voted for both', () => {
    liars.add(2).add(3);
    const monitor = new Monitor().grows(a, [0, 2, 3]).grows(rival, [1, 2]);
    expect(monitor.violated).toEqual([]);
    monitor.says(3, vote(3, rival));
    liars.clear();
    expect(monitor.violated).toEqual(['streamlet/unique-per-epoch']);
    expect(monitor.because).toContain('R2, R3 voted');
  });
  it.each([
    ['a command made of another message', (monitor: Monitor) => monitor.altered(3, vote(3, rival))],
    ['a liar showed in an ECHO only', (monitor: Monitor) => monitor.says(3, echoOf(vote(3, rival)))],
  ])('counts a vote that %s', (_title, votes) => {
    liars.add(2).add(3);
    const monitor = votes(new Monitor().grows(a, [0, 2, 3]).grows(rival, [1, 2]));
    liars.clear();
    expect(monitor.violated).toEqual(['streamlet/unique-per-epoch']);
  });
  it('counts distinct replicas: a vote that is said twice is one', () => {
    const monitor = new Monitor().grows(a, [0, 1, 2]).grows(rival, [3, 3, 3]);
    expect(monitor.violated).toEqual([]);
  });
});

describe('longest-rule', () => {
  it('trips when a replica votes on a shorter chain than before', () => {
    const monitor = new Monitor().grows(a, [0, 1, 2]).grows(b, [0]);
    expect(monitor.violated).toEqual([]);
    monitor.grows(block(3, null), [0]);
    expect(monitor.violated).toEqual(['streamlet/longest-rule']);
  });
  it('knows the length of a block that was shown before its parent', () => {
    const monitor = new Monitor().grows(b, []).grows(a, [0, 1, 2]).says(0, vote(0, b));
    expect(monitor.grows(block(3, null), [0]).violated).toEqual(['streamlet/longest-rule']);
  });
  it('lets it vote on another chain of the same length', () => {
    expect(new Monitor().grows(a, [0]).grows(x, [0]).violated).toEqual([]);
  });
});

describe('stream-key', () => {
  it.each(['final first', 'notarised first'])(
    'trips when a block is notarised beside a final one: %s',
    (order) => {
      const monitor = new Monitor().grows(a, [0, 1, 2]).grows(b, [0, 1, 2]);
      if (order === 'final first') monitor.decides(0, 1, a);
      monitor.grows(x, [1, 2, 3]);
      if (order !== 'final first') {
        expect(monitor.violated).not.toContain('streamlet/stream-key');
        monitor.decides(0, 1, a);
      }
      expect(monitor.violated).toContain('streamlet/stream-key');
    },
  );
  it('holds a commit of several blocks to the last of them: ancestors may have had rivals', () => {
    const monitor = new Monitor().grows(a, [0, 1, 2]).grows(x, [3]).says(0, vote(0, x)).says(1, vote(1, x));
    const commit = (slot: number, message: Propose): Effect => ({
      kind: 'commit',
      slot,
      view: message.epoch,
      digest: blockDigest(message),
      commands: [],
      execute: [],
      certificate: [],
    });
    const c = block(3, a);
    monitor.grows(c, [0, 1, 2]).does(0, commit(1, a), commit(2, c));
    expect(monitor.violated).toEqual([]);
  });
});

describe('a copy', () => {
  it('goes on by itself', () => {
    const monitor = new Monitor().grows(a, [0, 1, 2]);
    const copy = new Monitor();
    copy.properties = monitor.properties.map((property) => property.clone());
    copy.world = worldOfFour(liars, monitor.world.signed.fork());
    copy.grows(rival, [0, 1, 2]);
    expect(copy.violated).toContain('streamlet/unique-per-epoch');
    expect(monitor.violated).toEqual([]);
  });
});

describe('nonsense', () => {
  it('under the names of our messages is nothing said', () => {
    const noise = [
      { type: 'VOTE' },
      { type: 'PROPOSE', replica: 0, epoch: 1, parent: 3, payload: 'x' },
    ] as Message[];
    expect(new Monitor().says(0, ...noise).violated).toEqual([]);
  });
});
