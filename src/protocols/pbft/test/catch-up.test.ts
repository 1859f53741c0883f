/** Catching up: resends after STATUS, state transfer, healing of a damaged state, and the window. */
import { describe, expect, it } from 'vitest';
import { digestText } from '../../../core/kernel/crypto/hash.ts';
import type { Checkpoint, Status } from '../messages.ts';
import { feed, genesis, signedRequest } from './support/host.ts';
import { checkpointProof, commit, give, host } from './support/messages.ts';
import { countSent, createNet } from './support/net.ts';
import { chains, cutOff, order } from './support/runs.ts';

const ms = 1_000;

describe('STATUS', () => {
  it('a replica that missed everything inside the window gets commit certificates', () => {
    let cut = true;
    const net = createNet({ delay: cutOff(3, () => cut) });
    order(net, 3);
    cut = false;
    net.until(3_000 * ms);
    expect(net.hosts.map((node) => node.state.lastExec)).toEqual([3, 3, 3, 3]);
    expect(chains(net)).toBe(1);
    expect(countSent(net)).toMatchObject({ 'COMMIT-CERTIFICATE again': expect.any(Number) });
  });
  it('a PRE-PREPARE to q − 1 backups only: the one left out catches up', () => {
    const net = createNet({
      delay: ({ to, message }) => (message.type === 'PRE-PREPARE' && to === 3 ? null : 10 * ms),
    });
    net.request(signedRequest(0, 1), [0]);
    net.until(100 * ms);
    expect(net.hosts.map((node) => node.state.lastExec)).toEqual([1, 1, 1, 0]);
    net.until(2_000 * ms);
    expect(net.hosts[3]?.state.lastExec).toBe(1);
    expect(net.hosts[3]?.state.view).toBe(0);
  });
  it('votes lost on the way are repeated, by those that have them', () => {
    let lossy = true;
    const net = createNet({
      options: { requestTimeout: 2_000 * ms },
      delay: ({ message }) => (lossy && message.type === 'COMMIT' ? null : 10 * ms),
    });
    net.request(signedRequest(0, 1), [0]);
    net.until(100 * ms);
    lossy = false;
    net.until(4_500 * ms);
    expect(net.hosts.map((node) => [node.state.view, node.state.lastExec])).toEqual([
      [0, 1],
      [0, 1],
      [0, 1],
      [0, 1],
    ]);
    expect(countSent(net)['COMMIT again']).toBeGreaterThan(0);
  });
  it('is said at every fifth tick when nothing is waited for, and then nothing is answered', () => {
    const net = createNet();
    order(net, 2);
    net.until(5_000 * ms);
    const told = net.sent.filter((sent) => sent.message.type === 'STATUS');
    expect([...new Set(told.map((sent) => sent.at / ms))]).toEqual([1_000, 2_000, 3_000, 4_000, 5_000]);
    expect(net.sent.some((sent) => sent.resend)).toBe(false);
  });
  it('asks for nothing that may still be under way: the first full tick is waited for', () => {
    const net = createNet({ delay: cutOff(3, () => true) });
    order(net, 1);
    const before = net.sent.length;
    net.deliver(3, 0, emptyStatus);
    net.until(net.now() + 20 * ms);
    expect(net.sent.slice(before).filter((sent) => sent.resend)).toEqual([]);
  });
  it('CHECKPOINTs leave room in an answer for the slots that lead to them', () => {
    const net = createNet({
      options: { checkpointInterval: 1, quota: 2 },
      delay: ({ to, message }) => (to === 3 || message.type === 'CHECKPOINT' ? null : 10 * ms),
    });
    order(net, 3);
    net.until(1_000 * ms);
    const answers = give(net.hosts[0] ?? expect.unreachable(), 3, emptyStatus);
    const types = answers.flatMap((effect) => (effect.kind === 'send' ? effect.message.type : []));
    expect(types).toEqual(['CHECKPOINT', 'CHECKPOINT', 'COMMIT-CERTIFICATE', 'COMMIT-CERTIFICATE']);
  });
  it('answers are bounded', () => {
    const node = host(0, { n: 4, options: { windowSlots: 200, checkpointInterval: 100 } });
    for (let slot = 1; slot <= 150; slot++) give(node, 'c0', signedRequest(slot, 1));
    for (let tick = 0; tick < 3; tick++) feed(node, { kind: 'timer', timer: 'status' });
    const answers = give(node, 3, emptyStatus).filter((effect) => effect.kind === 'send');
    expect(answers.length).toBe(48);
  });
});

const emptyStatus: Status = {
  type: 'STATUS',
  view: 0,
  active: true,
  stableSlot: 0,
  executedSlot: 0,
  slots: [],
  changes: '',
};

describe('state transfer', () => {
  it('a replica that missed more than a window fetches the certified state', () => {
    let cut = true;
    const net = createNet({ delay: cutOff(3, () => cut) });
    order(net, 21);
    cut = false;
    net.until(6_000 * ms);
    expect(net.hosts.map((node) => node.state.lastExec)).toEqual([21, 21, 21, 21]);
    expect(chains(net)).toBe(1);
    expect(net.hosts[3]?.state.stable.slot).toBe(20);
    expect(net.hosts[3]?.state.mode.phase).toEqual({ view: { normal: 'idle' }, state: 'current' });
    expect(net.hosts[3]?.executed.map((executed) => executed.slot)).toEqual([21]);
    order(net, 3, 22);
    expect(net.hosts.map((node) => node.state.lastExec)).toEqual([24, 24, 24, 24]);
  });
  it('early messages that the fetched state covers make room for later ones', () => {
    const node = host(3, { n: 4, options: { quota: 2 } });
    for (const vote of checkpointProof(40)) give(node, vote.replica, vote);
    for (let slot = 25; slot <= 41; slot++)
      give(node, 1, commit(1, { view: 0, slot, digest: digestText('A') }));
    const kept = node.state.aside[1] ?? [];
    expect([kept.length, kept.at(-1)?.message.slot]).toEqual([16, 41]);
  });
  it('one that is only late executes by itself and fetches nothing', () => {
    const net = createNet({ delay: ({ to }) => (to === 3 ? 100 : 10) * ms });
    for (let t = 1; t <= 12; t++) {
      net.request(signedRequest(0, t), [0]);
      net.until(net.now() + 60 * ms);
    }
    net.until(3_000 * ms);
    expect(net.hosts[3]?.state.lastExec).toBe(12);
    expect(countSent(net).FETCH ?? 0).toBe(0);
  });
  it('a STATE that does not hash to the certified digest is refused, and another replica is asked', () => {
    let cut = true;
    const net = createNet({
      delay: cutOff(3, () => cut),
      outbound: (replica, effects) =>
        replica < 2
          ? effects.map((effect) =>
              effect.kind === 'send' && effect.message.type === 'STATE'
                ? {
                    ...effect,
                    message: {
                      ...effect.message,
                      snapshot: { ...genesis, chain: digestText('lie') },
                    } as never,
                  }
                : effect,
            )
          : effects,
    });
    order(net, 21);
    cut = false;
    net.until(8_000 * ms);
    expect(net.refused.some((refusal) => refusal.replica === 3 && refusal.why === 'bad-state')).toBe(true);
    expect(net.hosts[3]?.state.lastExec).toBe(21);
    expect(chains(net)).toBe(1);
  });
});

describe('a damaged state', () => {
  it('heals at the next checkpoint: it is replaced, and what was decided above is executed again', () => {
    const net = createNet({ delay: ({ to }) => (to === 2 ? 10 : 12) * ms });
    order(net, 2);
    const broken = net.hosts[2];
    if (broken === undefined) throw new Error('R2 expected');
    broken.app = { ...genesis, chain: digestText('damaged') };
    net.request(signedRequest(0, 3), [0]);
    net.until(net.now() + 90 * ms);
    for (const client of [0, 1, 2]) net.request(signedRequest(client, 4), [0]);
    net.until(net.now() + 1_000 * ms);
    expect(net.hosts.map((node) => node.state.lastExec)).toEqual([6, 6, 6, 6]);
    expect(chains(net)).toBe(1);
    const slots = broken.executed.map((executed) => executed.slot);
    expect(slots.filter((slot) => slot > 4).length).toBeGreaterThan(2);
    expect(net.cites.some((cite) => cite.replica === 2 && cite.rule === 'pbft/diverged')).toBe(true);
    expect(net.hosts.map((node) => node.state.stable.slot)).toEqual([4, 4, 4, 4]);
  });
});

describe('the window', () => {
  it('a primary with more requests than slots proposes the rest when the window moves', () => {
    const net = createNet();
    for (let client = 0; client < 20; client++) net.request(signedRequest(client, 1), [0]);
    net.until(15 * ms);
    expect(net.hosts[0]?.state.seqNo).toBe(8);
    net.until(1_000 * ms);
    expect(net.hosts.map((node) => node.state.lastExec)).toEqual([20, 20, 20, 20]);
    expect(net.sent.some((sent) => sent.resend)).toBe(false);
  });
  it('what comes for a window about to open is set aside, not lost', () => {
    let slow = false;
    const net = createNet({
      delay: ({ to, message }) =>
        (slow && to === 3 && message.type === 'CHECKPOINT' && (message as Checkpoint).replica !== 0
          ? 30
          : 10) * ms,
    });
    slow = true;
    for (let client = 0; client < 20; client++) net.request(signedRequest(client, 1), [0]);
    net.until(1_000 * ms);
    expect(net.hosts.map((node) => node.state.lastExec)).toEqual([20, 20, 20, 20]);
    expect(net.cites.some((cite) => cite.replica === 3 && cite.rule === 'pbft/set-aside')).toBe(true);
    expect(net.sent.some((sent) => sent.resend)).toBe(false);
  });
});
