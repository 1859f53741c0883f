/** With several payments, a caption names all that the board shows, and says nothing twice. */
import { expect, it } from 'vitest';
import { shownVotes } from '../../../src/app/stage/glyphs/votes.ts';
import { asCourseScene } from '../../support/app/course-scene.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { concurrent, cutOff } from '../../support/narration/log-runs.ts';

async function act(page: Sandbox, ...commands) {
  for (const command of commands) await page.act([command]);
}

async function deliver(page: Sandbox, presses: number) {
  const captions = [];
  while (captions.length < presses && (await page.play(1)) === 1)
    captions.push({ ...page.now().frame.narration, ...page.caption() });
  return captions;
}

async function dropAll(page: Sandbox, type: string, to: number | string) {
  const flights = page.now().frame.inFlight.filter((one) => one.summary.type === type && one.to === to);
  for (const { id } of flights) await page.use('drop', id);
}

const headedBy = (captions, kind: string) => captions.filter(({ facts }) => facts[0]?.kind === kind);

it('counts the payments that are sent before the first delivery', async () => {
  const page = await sandbox('pbft-log');
  await act(page, ...concurrent(2));
  expect(page.caption().words).toContain('3 requests');
});

it('tells a prepared fault once, and names all who lack the lost proposal', async () => {
  const captions = await deliver(await sandbox('pbft-gap'), 7);
  const narrated = captions.filter(({ said }) => said.kind === 'narrated');
  expect(headedBy(narrated, 'command')).toEqual([]);
  expect(headedBy(narrated, 'quorum')[0].sentences.at(-1)).toMatch(/^R1, R2 and R3 /);
});

it('tells all who lack a proposal, why the next slot waits, and every value that is reported', async () => {
  const page = await sandbox('pbft-log');
  await act(page, ...concurrent(1));
  await page.play(1);
  for (const id of ['r0>2#1', 'r0>3#1']) await page.use('drop', id);
  const captions = await deliver(page, 6);
  const [gap] = headedBy(captions, 'gap');
  expect(gap.sentences[1]).toMatch(/in order.* slot 1/);
  expect(gap.sentences[2]).toMatch(/^R2 and R3 .*PRE-PREPARE/);
  expect(headedBy(captions, 'timeout')[0].words).toMatch(/prepared B\. R2 and R3 also report A\./);
});

it('does not explain a quorum for several slots by the first one', async () => {
  const page = await sandbox('pbft-log');
  await act(page, ...concurrent(2));
  const [quorum] = headedBy(await deliver(page, 3), 'quorum');
  expect(quorum.words.match(/\bA\b(?! [a-z]+ )/g)).toHaveLength(1);
});

it('tells only the later of two snapshots, and every client that is answered', async () => {
  const page = await sandbox(asCourseScene('raft-log'));
  await page.play();
  await act(page, ...concurrent(5));
  await page.play(1);
  await page.use('crash', 2);
  const captions = await deliver(page, 9);
  const [{ facts }] = headedBy(captions, 'decision');
  expect(facts.filter(({ kind }) => kind === 'checkpoint').map(({ slot }) => slot)).toEqual([8]);
  expect(headedBy(captions, 'answer')[0].words).toMatch(/c\d.* Four more clients /);
});

it('tells the entry that Paxos replaces', async () => {
  const page = await sandbox('paxos-log');
  await page.play();
  await act(page, cutOff(0, 3), { do: 'pay', to: 0 }, { do: 'pay', to: 1 });
  await page.play(7);
  await act(page, { do: 'heal' });
  const [decision] = headedBy(await deliver(page, 3), 'decision');
  expect(page.now().frame.board.rows[0].cells[2]).toMatchObject({ lost: 'B', letter: 'C' });
  expect(decision.words).toMatch(/R0 \w+ B with C in slot 2/);
});

it.each(['hotstuff-log', 'jolteon-log'])(
  'says why one replica of %s leaves a payment waiting',
  async (id) => {
    const page = await sandbox(id);
    await page.play();
    await act(page, { do: 'pay', to: 0 });
    const [retry] = headedBy(await deliver(page, 4), 'retry');
    expect(retry.sentences[1]).toMatch(/^R0 .* turn/);
  },
);

it('does not repeat the certificate that a lock rests on', async () => {
  const { sentences } = (await deliver(await sandbox('hotstuff-full-pipeline'), 5)).at(-1);
  expect(sentences.filter((sentence) => sentence.includes('certificate'))).toHaveLength(1);
});

it('tells mixed votes once', async () => {
  const { facts } = (await deliver(await sandbox('tendermint-hidden-polka'), 13)).at(-1);
  expect(facts.map(({ kind }) => kind)).toEqual(['received']);
});

it('does not say that a deposed leader waits for the entry that it is about to lose', async () => {
  const { facts, sentences } = (await deliver(await sandbox('raft-both-sides'), 24)).at(-1);
  expect([facts[0].message.answer, sentences.length]).toEqual(['no', 1]);
});

it('tells the repair of a Raft log as one mismatch and one replacement', async () => {
  const page = await sandbox('raft-log');
  await act(page, ...concurrent(2));
  await page.play(4);
  await page.use('partition', 2);
  await page.play(8);
  await act(page, { do: 'heal' });
  const captions = await deliver(page, 3);
  expect(captions.map(({ facts }) => facts[0].code)).toEqual(['raft/deposed', 'log-gap', 'raft/store']);
  expect(captions[2].words).toMatch(/no-op in slot 1 .*A, B and C/);
});

it('says why the hash of a crashed replica goes back, unless its disk has the state', async () => {
  const consequences = [];
  for (const further of [2, 3]) {
    const page = await sandbox('pbft-log');
    await act(page, ...concurrent(further));
    await page.play();
    await page.use('crash', 3);
    consequences.push(page.now().frame.narration.consequence);
  }
  expect(consequences).toEqual([expect.stringContaining('slot 3'), undefined]);
});

it('names every payment whose commit only the crashed leader knew', async () => {
  const page = await sandbox('paxos-log');
  await act(page, ...concurrent(2));
  await page.play(5);
  await page.use('crash', 0);
  expect(page.caption().words).toContain('A, B and C');
});

it('says why a new leader of Raft may commit the entries of its predecessor', async () => {
  const page = await sandbox('raft-log');
  await page.play(4);
  await page.use('crash', 2);
  const [commit] = headedBy(await deliver(page, 10), 'decision');
  expect(commit.facts[0].because).toMatchObject({ case: 'inherited', slot: 3 });
  expect(commit.sentences[1]).toContain('Slot 3');
});

it('explains a quorum without the losses of a partition, and names who helps a replica to catch up', async () => {
  const page = await sandbox('tendermint-log');
  await act(page, cutOff(3), ...concurrent(1));
  const quorums = headedBy(await deliver(page, 9), 'quorum');
  expect(quorums.length).toBeGreaterThan(0);
  expect(quorums.flatMap(({ facts }) => facts).filter(({ code }) => code === 'cut')).toEqual([]);
  await act(page, { do: 'heal' });
  const [caughtUp] = headedBy(await deliver(page, 6), 'decision');
  expect(caughtUp.words).toMatch(/R3 has now caught up: R[012] /);
});

it('names the slot of a lie, and shows the votes on which its victim executes', async () => {
  const page = await sandbox('pbft-log');
  await act(page, ...concurrent(1));
  await page.use('lie', 0);
  const [lie, , quorum, decision] = await deliver(page, 9);
  for (const sentence of [lie.sentences[0], quorum.sentences[0], decision.sentences[1]])
    expect(sentence).toContain('slot 1');
  const { frame } = page.now();
  expect(frame.narration.facts[0]).toMatchObject({ code: 'pbft/certified', who: [3] });
  const { ring } = shownVotes(frame.replicas[3], { frame, slot: 1, letters: new Map(), keepsVotes: true });
  expect(ring).toMatchObject({ label: 'COMMIT', count: 3 });
});

it('tells that a client asks again, and gets the stored reply', async () => {
  const page = await sandbox('pbft-log');
  await page.play(4);
  await dropAll(page, 'REPLY', 'c0');
  const [shortage, repair] = await deliver(page, 2);
  expect(shortage.sentences.at(-1)).toContain('request again');
  expect(repair.sentences[1]).toContain('stored reply');
});

it('says who sends a recovered follower what it lacks', async () => {
  const page = await sandbox('raft-log');
  await page.play();
  await page.use('crash', 0);
  await act(page, ...concurrent(3));
  await page.play(6);
  await act(page, { do: 'recover', replica: 0 });
  expect(headedBy(await deliver(page, 3), 'decision').at(-1).words).toMatch(/R0 has now caught up: R2 /);
});

it('lets the entries of a new leader make up for those that were dropped', async () => {
  const page = await sandbox('raft-log');
  await page.play();
  await act(page, ...concurrent(2));
  await page.play(1);
  await dropAll(page, 'APPEND-ENTRIES', 0);
  await page.play(1);
  await page.use('crash', 2);
  const facts = (await deliver(page, 14)).flatMap((caption) => caption.facts);
  expect(facts.flatMap(({ repair }) => repair ?? [])).toMatchObject([{ way: 'renewed', answers: 'refusal' }]);
  expect(facts.filter(({ kind }) => kind === 'spared')).toEqual([]);
});

it('tells each step of the quorum that forms without a slow replica', async () => {
  const page = await sandbox('pbft-log');
  await page.use('delay', 3);
  await act(page, ...concurrent(2));
  const captions = await deliver(page, 4);
  expect(captions.map(({ facts }) => facts[0].kind)).toEqual(['proposal', 'step', 'quorum', 'decision']);
  expect(captions[2].words).toContain('without R3');
});

it('names the slot of a dropped message if other slots are under way', async () => {
  const page = await sandbox('pbft-log');
  await act(page, ...concurrent(2));
  await page.play(1);
  await page.use('drop', 'r0>3#2');
  expect(page.caption().words).toContain('slot 2');
});

it('tells why a follower refuses an entry that has overtaken another, also beside a decision', async () => {
  const page = await sandbox('raft-log');
  await page.play(7);
  await act(page, ...concurrent(2));
  await page.play(1);
  const first = page.now().frame.inFlight.find(({ summary, to }) => summary.digest && to === 0);
  await page.use('delay', first.id);
  const captions = await deliver(page, 3);
  expect(captions.map(({ words }) => words).join()).toContain('does not match');
});
