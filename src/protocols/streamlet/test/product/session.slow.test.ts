/** What a session tells of a run of Streamlet. */

import { describe, expect, it } from 'vitest';
import { good, openScenario } from '../../../../../test/support/pages.ts';
import { certificateName } from '../../../../app/format/quorums.ts';
import { findContradiction } from '../../../../app/inspector/certificates/contradiction.tsx';
import { intersectCertificates, voteText } from '../../../../app/inspector/certificates/quorums.ts';
import type { EngineApi } from '../../../../engine/engine.ts';
import { createEngine } from '../../../../engine/engine.ts';
import { focusSlot, visibleRings } from '../../../../session/frames/focus.ts';

it('votes and replies are counted in words that fit one, and more than are needed', async () => {
  const { engine, at } = await openScenario('streamlet-first');
  await engine.move(at.frame.cursor, { kind: 'quiet' });
  const said = (await engine.feed(0, 1_000)).map(({ sentence }) => sentence);
  for (const count of ['1 vote', '2 votes', '3 votes', '4 votes'])
    expect(said.some((sentence) => sentence.includes(`: ${count} so far (needed: 3).`))).toBe(true);
  expect(said).toContainEqual(expect.stringMatching(/^c0.*1 reply.*R0\.$/));
});

it('a local view speaks of epochs', async () => {
  const { engine, at } = await openScenario('streamlet-silent-leader');
  const { cursor } = good(await engine.move(at.frame.cursor, { kind: 'time', target: 150_000 })).frame;
  const [all, own] = [await engine.frame(cursor), await engine.replica(cursor, 2)];
  expect(all.replicas[2]?.glyph?.viewWord).toBe('epoch');
  expect('detail' in own && own.detail?.log.viewWord).toBe('epoch');
  const seen = await engine.setLocalView(2, cursor);
  expect('replicas' in seen && seen.replicas[0]?.heard?.viewWord).toBe('epoch');
});

it('the first seat is never the first leader’s, whoever that is', async () => {
  const leaders = new Set<number | undefined>();
  for (let replicas = 4; replicas <= 20; replicas++) {
    const engine = createEngine();
    const protocol = { id: 'streamlet', replicas, options: { own: { leaders: 'hash' } } };
    const value = { version: 1, id: 'mine', protocol, hidden: 'equivocate' };
    const { frame, info } = good(await engine.open({ kind: 'json', value }, 'inline'));
    expect(frame.viewer).toBe(info.firstView.leaders.includes(0) ? 1 : 0);
    leaders.add(info.firstView.leaders[0]);
  }
  expect([...leaders]).toEqual(expect.arrayContaining([0, 1]));
});

describe('where one event decides several slots', () => {
  it('the slot is the one at which they differ, and its certificates stand in epochs', async () => {
    const chains: EngineApi = createEngine();
    good(await chains.open({ kind: 'catalogue', id: 'streamlet-fork' }, 'inline'));
    const { frame } = good(await chains.move(0, { kind: 'time', target: 20_000_000 }));
    const { broken } = frame;
    if (broken === undefined) throw new Error('expected something broken');
    expect(broken).toMatchObject({ property: 'agreement', slot: 2 });
    const pair = (await findContradiction(chains, broken)) ?? [];
    expect(pair.map(({ certificate }) => certificateName(certificate))).toEqual([
      'notarised · slot 2, epoch 3',
      'notarised · slot 2, epoch 4',
    ]);
    const [first, second] = pair;
    if (first === undefined || second === undefined) throw new Error('two certificates expected');
    expect(intersectCertificates(first.certificate, second.certificate, 4, 1).conclusion).toMatch(
      /R3.*voted in both/,
    );
    expect(first.certificate.votes.map((vote) => voteText(vote, {}))[0]).toMatch(/^VOTE, epoch 3/);
  });
});

it.each([
  ['a restart mends', ['corrupt', 'crash', 'recover'].map((what, atMs) => ({ atMs, do: what, replica: 3 }))],
  ['votes of liars', [{ atMs: 0, do: 'behave', replica: 3, as: 'silent' }]],
])('a session of the first release names the correction “%s”', async (words, commands) => {
  const value = { version: 1, session: { scenario: 'streamlet-first', commands } };
  expect(good(await createEngine().open({ kind: 'json', value }, 'inline')).corrected?.join()).toContain(
    words,
  );
});

it('the votes of an old block name their epoch', async () => {
  const { engine, at } = await openScenario('streamlet-first');
  const { frame } = good(await engine.move(at.frame.cursor, { kind: 'time', target: 100_000 }));
  const crashed = good(await engine.intervene(frame.cursor, { do: 'crash', replica: 1 }));
  const both = good(await engine.intervene(crashed.frame.cursor, { do: 'crash', replica: 2 }));
  const late = good(await engine.move(both.frame.cursor, { kind: 'time', target: 380_000 })).frame;
  const glyph = late.replicas[0]?.glyph ?? null;
  const [ring] = visibleRings(glyph, focusSlot(late, null));
  expect(ring?.view).toBeLessThan(glyph?.view ?? 0);
});
