/** Worked examples of the decision rule, and what one replica does with blocks that break a rule. */
import { describe, expect, it } from 'vitest';
import { inventDigest, range } from '../../../../test/support/bounds/bound.ts';
import {
  broadcasts,
  findRefusal,
  LoneReplica,
  requestOf,
  signerOf,
} from '../../../../test/support/replicas/lone-replica.ts';
import { sign } from '../../kit/index.ts';
import { layerAt, referenceTo } from '../graph.ts';
import { mysticeti } from '../index.ts';
import { BLOCK, type Block, type Fetch, type History, maxBlocks } from '../messages.ts';
import { blocksOf, type Drawn, fullTo, graphOf, outcomeOf } from './graphs.ts';

function outcome(drawn: Drawn, ...bugs: string[]) {
  const blocks = blocksOf(drawn);
  return outcomeOf(graphOf(blocks.values(), { bugs: new Set(bugs) }), blocks);
}

const twoVotes = { C2: 'B1', D2: 'B1' };
const oneCertificate = { D2: 'B1', A3: 'B2', B3: 'A2', D3: 'A2' };

describe('the leader of round 1', () => {
  it('is committed at round 3, and skipped at round 2', () => {
    expect(outcome(fullTo(2)).leaders).toEqual([]);
    expect(outcome(fullTo(3))).toEqual({ leaders: ['B1'], log: ['B1'] });
    expect(outcome(fullTo(2, { A2: 'B1', ...twoVotes }))).toEqual({ leaders: ['skip'], log: [] });
  });

  it('holds up all later ones while it is undecided, and its skipped block still enters the log', () => {
    const waiting = graphOf(blocksOf(fullTo(5, twoVotes)).values());
    expect([1, 2, 3].map((round) => layerAt(waiting, round).decision !== null)).toEqual([false, true, true]);
    expect(waiting.logged).toBe(0);
    expect(outcome(fullTo(5, twoVotes), 'past-undecided').leaders).toEqual(['C2', 'D3']);
    expect(outcome(fullTo(6, twoVotes))).toEqual({
      leaders: ['skip', 'C2', 'D3', 'A4'],
      log: ['A1 C1 D1 C2', 'B1 A2 B2 D2 D3', 'A3 B3 C3 A4'],
    });
  });

  it('is committed with one certificate, but only if the anchor reaches it', () => {
    expect(outcome(fullTo(5, oneCertificate)).leaders).toEqual([]);
    expect(outcome(fullTo(6, oneCertificate)).log.slice(0, 2)).toEqual(['B1', 'A1 C1 D1 C2']);
    expect(outcome(fullTo(6, { ...oneCertificate, A4: 'C3' })).leaders[0]).toBe('skip');
  });

  it('waits for an undecided anchor, and passes over a skipped one', () => {
    expect(outcome(fullTo(7, { ...oneCertificate, C5: 'A4', D5: 'A4' })).leaders).toEqual([]);
    const skipped = { ...oneCertificate, B5: 'A4', C5: 'A4', D5: 'A4' };
    expect(outcome(fullTo(7, skipped)).leaders).toEqual(['B1', 'C2', 'D3', 'skip', 'B5']);
  });
});

it('of two blocks of one author and round, one enters the log', () => {
  const { A1, B1, C1, D1, ...later } = fullTo(6);
  const { log } = outcome({ A1, B1, C1, D1, D1x: [], ...later, C2: ['C1', 'A1', 'B1', 'D1x'] });
  expect(log.join(' ').match(/D1\w?/g)).toEqual(['D1x']);
});

describe('a replica', () => {
  const blocks = blocksOf(fullTo(3));
  const block = (name: string) => blocks.get(name) as Block;
  const by = (author: number, round: number, parents: string[], payload = [] as Block['payload']): Block =>
    sign(signerOf(author), BLOCK, { round, parents: parents.map(block).map(referenceTo), payload });

  it.each([
    ['too-few-references', by(0, 2, ['A1', 'B1'])],
    ['too-few-references', by(0, 3, ['A2', 'B2', 'C1'])],
    ['bad-references', by(0, 2, ['A1', 'B1', 'B1'])],
    ['bad-references', by(0, 2, ['B1', 'C1', 'D1'])],
    ['bad-references', by(0, 2, ['A1', 'B1', 'C1', 'D2'])],
    ['bad-payload', by(0, 1, [], [requestOf(0, 1), requestOf(0, 2)])],
  ])('refuses with %s', (why, bad) => {
    expect(findRefusal(new LoneReplica(mysticeti).hear(0, bad))).toBe(why);
  });

  it('keeps two blocks of a liar as evidence, and refuses a third', () => {
    const replica = new LoneReplica(mysticeti);
    const heard = [0, 1, 2].map((client) => findRefusal(replica.hear(0, by(0, 1, [], [requestOf(client)]))));
    expect([heard, mysticeti.convicted?.(replica.state)]).toEqual([[null, null, 'third-block'], [0]]);
  });

  it('fetches what a block references, and gives up on a block that does not exist', () => {
    const replica = new LoneReplica(mysticeti);
    replica.hear(0, block('A1'), block('C1'), by(0, 2, ['A1', 'B1', 'C1']));
    expect(replica.fire('fetch')).toContainEqual(
      expect.objectContaining({
        to: 0,
        message: expect.objectContaining({ wanted: [referenceTo(block('B1'))] }),
      }),
    );
    for (let tries = 0; tries < 20 && replica.timers.has('fetch'); tries++) replica.fire('fetch');
    expect([replica.state.parked, replica.timers.has('fetch')]).toEqual([[], false]);
  });

  const fetchRequests = (replica: LoneReplica<unknown>) =>
    replica
      .fire('fetch')
      .flatMap((effect) => (effect.kind === 'send' ? { ...(effect.message as Fetch), to: effect.to } : []));
  const withParents = (round: number, digestOf: (author: number) => string): Block => {
    const parents = [2, 0, 1].map((replica) => ({ replica, round: round - 1, digest: digestOf(replica) }));
    return sign(signerOf(2), BLOCK, { round, parents, payload: [] });
  };

  it.each([
    [
      'invents more references than a FETCH holds',
      range(100).map((i) => withParents(9 + i, (id) => inventDigest(3 * i + id))),
      [],
    ],
    [
      'names the missing digest in another round',
      [],
      [withParents(9, () => referenceTo(block('B1')).digest)],
    ],
  ])('asks an honest sender for what its block lacks, although a liar %s', (_, before, after) => {
    const replica = new LoneReplica(mysticeti);
    for (const lie of before) replica.hear(2, lie);
    replica.hear(0, block('A1'), block('C1'), by(0, 2, ['A1', 'B1', 'C1']));
    replica.hear(2, ...after);
    const asked = [...fetchRequests(replica), ...fetchRequests(replica)].find(({ to }) => to === 0);
    expect(asked?.wanted).toContainEqual(referenceTo(block('B1')));
  });

  it('asks the author of a block for a hidden parent, although a liar has passed the block on first', () => {
    const replica = new LoneReplica(mysticeti);
    replica.hear(2, block('A1'), block('B1'), by(2, 1, [], [requestOf(0)]));
    for (const from of [2, 0]) replica.hear(from, by(0, 2, ['A1', 'B1', 'C1']));
    expect([...fetchRequests(replica), ...fetchRequests(replica)].map(({ to }) => to)).toEqual([2, 0]);
  });

  it('answers a FETCH for a hidden block with the ancestors that two liars have signed in turn', () => {
    const drawn = {
      ...fullTo(5),
      A3x: ['A1', 'B2', 'C2', 'D2'],
      B4x: ['B1', 'A3x', 'C3', 'D3'],
      A5x: ['A1', 'B4x', 'C4', 'D4'],
    };
    const all = blocksOf(drawn);
    const replica = new LoneReplica(mysticeti);
    replica.state = { ...replica.state, graph: graphOf(all.values()) };
    const asked: Fetch = {
      type: 'FETCH',
      wanted: [referenceTo(all.get('A5x') as Block)],
      newest: [5, 5, 5, 5],
    };
    const blocks = ['A3x', 'B4x', 'A5x'].map((name) => all.get(name));
    expect(replica.hear(2, asked)).toContainEqual(
      expect.objectContaining({ message: { type: 'HISTORY', blocks } }),
    );
  });

  it('takes an unreferenced third block only from others, and only after a FETCH', () => {
    const replica = new LoneReplica(mysticeti);
    const [first, second, third] = [0, 1, 2].map((client) => by(2, 1, [], [requestOf(client)])) as [
      Block,
      Block,
      Block,
    ];
    replica.hear(2, first, second, by(0, 2, ['A1', 'B1', 'C1']));
    const early = findRefusal(replica.hear(0, third));
    replica.fire('fetch');
    const later = [2, 0].map((from) => findRefusal(replica.hear(from, third)));
    expect([early, ...later]).toEqual(['third-block', 'third-block', null]);
  });

  it('takes one referenced block more from its author for each FETCH', () => {
    const replica = new LoneReplica(mysticeti);
    const [first, second, ...further] = [0, 1, 2, 3].map((client) => by(2, 1, [], [requestOf(client)]));
    const others = [0, 3].map((author) => referenceTo(by(author, 1, [])));
    const children = further.map((own) =>
      sign(signerOf(2), BLOCK, { round: 2, parents: [referenceTo(own), ...others], payload: [] }),
    );
    replica.hear(2, first, second, ...children);
    replica.fire('fetch');
    expect(further.map((block) => findRefusal(replica.hear(2, block)))).toEqual([null, 'third-block']);
  });

  it('makes a block for every round that it has missed, and none again after a restart', () => {
    const without = Object.entries(fullTo(100)).filter(([name]) => !name.startsWith('D'));
    const drawn = without.map(([name, parents]) => [
      name,
      parents.filter((parent) => !parent.startsWith('D')),
    ]);
    const all = [...blocksOf(Object.fromEntries(drawn)).values()];
    const replica = new LoneReplica(mysticeti);
    const first = replica.hear(0, { type: 'HISTORY', blocks: all.slice(0, maxBlocks) } as History);
    expect(first).toContainEqual(
      expect.objectContaining({ kind: 'broadcast', message: expect.objectContaining({ type: 'STATUS' }) }),
    );
    const rest = replica.hear(0, { type: 'HISTORY', blocks: all.slice(maxBlocks) } as History);
    const rounds = broadcasts([...first, ...rest]).flatMap((message) => (message as Block).round ?? []);
    expect(rounds).toEqual(Array.from({ length: 100 }, (_, index) => index + 1));
    const restarted = new LoneReplica(mysticeti);
    const said = broadcasts(restarted.take({ kind: 'recover', stable: replica.disk }));
    expect([said.map(({ type }) => type), restarted.state.graph]).toEqual([['STATUS'], replica.state.graph]);
  });
});
