/** Sizes, names, leaders and labels are read. Contradictions and histories are refused. */
import { expect, it } from 'vitest';
import { askSituation, loadSolver, parseSituation, readSituation } from '../../service/ask.ts';
import { confirmClaim } from '../../service/confirm.ts';

it.each([
  ['pbft', 'Our cluster has 4 replicas: A, B, C, and D.\nA is faulty.', 'A: lies; B: ?; C: ?; D: ?'],
  ['pbft', 'n = 4, f = 1\nR2: crashed', 'R0: ?; R1: ?; R2: down; R3: ?'],
  ['pbft', 'f = 1\nFaulty replicas: R4', 'R1: ?; R2: ?; R3: ?; R4: lies'],
  ['pbft', 'There are four replicas. The primary is faulty.', 'R0: lies, leads view 0; R1: ?; R2: ?; R3: ?'],
  ['pbft', 'Nodes N1, ..., N4. In view 3, N2 is the primary.', 'N1: ?; N2: leads view 3; N3: ?; N4: ?'],
  [
    'pbft',
    'N1, the faulty primary\nN2: prepared U in view 2',
    'N1: lies, leads view 2\nN2: prepared U in view 2',
  ],
  ['pbft', 'The primary of view 5 is B.\nA: ?', 'B: leads view 5\nA: ?'],
  ['pbft', 'Replicas: A, B (primary), C, D', 'A: ?; B: leads view 0; C: ?; D: ?'],
  ['pbft', 'View 2 (primary: R1)\nR0: prepared A', 'R0: prepared A in view 2; R1: leads view 2'],
  ['tendermint', 'Four validators (p1-p4), of which p3 is faulty.', 'p1: ?; p2: ?; p3: lies; p4: ?'],
  ['raft', 'There are three servers. S2 has 1 2. The others have 1.', 'S1: 1; S2: 1 2; S3: 1'],
  ['raft', 'S1: 1\nS2 was the leader of term 2.', 'S1: 1\nS2 (led term 2): ?'],
  ['paxos', 'Acceptors: Ann, Bo, Cy\nBo has accepted (1, X).', 'Ann: ?\nBo: (1, X)\nCy: ?'],
  ['paxos', 'n = 3\nA1: 1\n\u001b[31mA3: no promise\u001b[0m', 'A1: 1; A2: ?; A3: no promise'],
  ['pbft', 'Nodes N0 to N3\nN1: lies', 'N0: ?; N1: lies; N2: ?; N3: ?'],
  ['paxos', 'State: A1: (3, u), A2: ⊥', 'A1: (3, u); A2: accepted nothing'],
  ['paxos', 'Current state: A: (3, u); B: (4, u)', 'A: (3, u)\nB: (4, u)'],
  ['paxos', 'Promised: A1 = 5, A2 = none\nAccepted: A1 = (3, X), A2 = none', 'A1: 5 3 X; A2: - - -'],
  ['paxos', 'A1 (leader): -\nA2: 1', 'A1: leader, nothing\nA2: 1'],
  ['pbft', 'R0 (primary): -\nR1: ?', 'R0: primary, nothing\nR1: ?'],
  ['pbft', 'R0: primary, crashed, prepared A\nR1: ?', 'R0 (primary): down, prepared A in view 0\nR1: ?'],
  ['paxos', 'A1: 1\n\u001b[31malso\u00a0stated: X was chosen\0', 'A1: 1\nX was chosen.'],
  ['tendermint', 'R0 (honest): -\nR1: ?', 'R0: -\nR1: ?'],
  ['raft', 'S1 (follower): []\nS2 (down): -', 'S1: follower, empty\nS2: down, empty'],
  ['raft', '    21 22\nS1: 3  4\nS2: 3', 'first index: 21\nS1: 3 4\nS2: 3'],
  ['raft', '21 22\n21', 'R0: 21 22\nR1: 21'],
  ['raft', 'index 41 42\nAnn 3 4\nBob 3', 'first index: 41\nAnn: 3 4\nBob: 3'],
])('reads %s, %j', async (protocol, text, means) => {
  const meant = await parseSituation(means, protocol);
  expect(meant.ok).toBe(true);
  expect(await parseSituation(text, protocol)).toEqual(meant);
});

it.each([
  ['pbft', 'n = 4\nR5: lies', 'n = 4', 'R5'],
  ['pbft', 'There are 5 replicas: A, B, C, D.', '5 replicas', 'A, B, C, D'],
  ['pbft', 'Replicas: A, B, C, D\nE: lies', 'A, B, C, D', 'E'],
  ['pbft', 'All replicas are honest.\nR0: lies', 'honest', 'lies'],
  ['pbft', 'R0: primary\nR1: primary', 'R0', 'R1'],
  ['pbft', 'R0: nothing\nR0: prepared A', 'nothing', 'prepared A'],
  ['tendermint', 'R0: no lock\nR0: locked X in round 0', 'no lock', 'locked X'],
  ['raft', 'No server has crashed.\nS1: down', 'not crashed', 'down'],
  ['raft', 'S1: 1 3\nS1: 1 2', '1 3', '1 2'],
  ['paxos', 'A1: promised 3\nA1 has promised nothing.', 'promised 3', 'promised nothing'],
  ['paxos', 'A1: accepted nothing\nA1: accepted (3, X)', 'accepted nothing', '3, X'],
])('names both facts of %s, %j', async (protocol, text, first, second) => {
  expect((await readSituation(text, protocol)).problem).toMatch(new RegExp(`found .*${first}.*${second}`));
});

it.each([
  ['raft', '1 2', '1'],
  ['pbft', 'prepared A in view 4', 'not prepared in view 4'],
  ['pbft', 'leads view 0', 'leads view 1'],
  ['pbft', 'lies', '?'],
  ['tendermint', 'locked X in round 5', 'no lock'],
])('does not take a run of %s with %j for one with %j', async (protocol, solved, other) => {
  const solver = (await loadSolver(protocol)).value;
  const parse = async (row) => (await parseSituation(`n = 4\nR0: ${row}`, protocol)).value;
  const { reachable } = solver.solve(await parse(solved), () => undefined);
  expect((await confirmClaim(await parse(solved), reachable, solver.form)).answer).toBe('yes');
  expect((await confirmClaim(await parse(other), reachable, solver.form)).answer).toBe('unknown');
});

it('does not take "chosen" in a row for a value', async () => {
  expect((await readSituation('A: 4 4 X; B: ?\nC: accepted 4, chosen', 'paxos')).problem).toMatch(/line 2$/);
});

it('asks for the leader if the usual one is called a backup', async () => {
  expect((await readSituation('n = 4\nR0 is a backup.', 'pbft')).problem).toMatch(/line 2$/);
});

it('does not take a fact without a replica for a title', async () => {
  expect((await readSituation('n = 4\nTwo replicas are faulty.\nR0: ?', 'pbft')).problem).toMatch(/line 2$/);
  const { value } = await readSituation('A1: (1, Y)\nThe value Y was chosen.', 'paxos');
  expect(value.situation.sentences).toEqual([expect.stringContaining('Y was chosen')]);
});

it.each([
  ['paxos', 'S1: p4 a4U\nS2: p4     p7\nS3: p4     p7 a7W', 1],
  ['paxos', 'S1: P3.1 A3.1X P4.5\nS2: P3.1\nS3: P4.5 A4.5Y', 1],
  ['paxos', 'S1: P 3.1, A 3.1 X\nS2: P 3.1\nS3: P 4.5', 1],
  ['paxos', 'S1: p1\nS2: p1\nS3: p2', 1],
  ['paxos', 'A: p1 a1v1 p2 a2v1\nB: p1 p2\nC:', 1],
  ['paxos', 'A1: prepare(1), accept(1,X), prepare(2)\nA2: prepare(1)\nA3: prepare(2)', 1],
  ['paxos', 'A1: prepare(1), prepare(2)\nA2: prepare(1)\nA3: prepare(2)', 1],
  [
    'paxos',
    '1. P1 sends prepare(1) to A1 and A2.\n2. A1 replies with a promise.\n3. P1 sends accept(1, X).',
    1,
  ],
  ['paxos', 'There are 3 acceptors. A proposer sends prepare(1) to all.', 1],
  ['paxos', 'P1 -> A1: prepare 1\nA1 -> P1: promise', 1],
  ['paxos', 'A1: promised 1, accepted (1, X), promised 2\nA2: promised 2\nA3: -', 1],
  ['paxos', 'Time | A1 | A2 | A3\n1 | P1 | P1 | -\n2 | A(1,X) | - | P2', 1],
  ['paxos', 'A1: (1, X), (2, Y)\nA2: (2, Y)\nA3: -', 1],
  ['raft', 'S1 is elected leader in term 1. It appends x and replicates it to S2. S1 crashes.', 1],
  ['raft', 't=0: S1 leader\nt=1: S1 crashes\nt=2: S2 leader', 1],
  ['raft', 'Term 1: S1 leads\nTerm 2: S5 wins with votes from S3 and S4', 2],
  ['raft', 'S1 crashes.\nS2 times out.\nS3 votes for S2.', 2],
  ['raft', 'S1: 1 -> 1 2 -> 1 3\nS2: 1\nS3: 1', 1],
  ['raft', 't1: S1 is leader\nt2: S1 crashes\nt3: S2 is leader', 1],
  ['pbft', 'R0 -> R1: PRE-PREPARE A\nR0 -> R2: PRE-PREPARE B', 1],
  ['pbft', 'n = 4. R0 is faulty and sends A to R1 and B to R2.', 1],
  ['pbft', 'The client sends m to the primary. The primary multicasts a PRE-PREPARE.', 1],
  ['pbft', 'From | To | Message\nR0 | R1 | PRE-PREPARE\nR1 | R2 | PREPARE', 1],
  ['tendermint', 'Round 0: V1 proposes X. V2 and V3 prevote X.\nRound 1: V2 proposes Y.', 1],
  [
    'tendermint',
    'V1: prevote X, precommit X\nV2: prevote X, precommit nil\nV3: prevote nil\nV4: prevote X',
    1,
  ],
  ['tendermint', 'V1 prevoted X in round 0.\nV2 prevoted X in round 0.\nV3 prevoted nil.\nV4 timed out.', 1],
])('refuses the history of %s, %j', async (protocol, text, line) => {
  const { isHistory, problem } = await readSituation(text, protocol);
  expect([isHistory, problem]).toEqual([true, expect.stringMatching(`at line ${line}$`)]);
  const [, example] = problem.split('"');
  expect((await readSituation(example, protocol)).ok).toBe(true);
});

it.each([
  ['pbft', 'Replicas: A, B, C, D\nB: prepared X in view 0'],
  ['paxos', 'A: (1, X)\nB: promised 1\nC: nothing'],
])('%s gives a new value no replica’s name', async (protocol, text) => {
  const { value: situation } = await parseSituation(text, protocol);
  const { run } = await (await askSituation(situation)).value.answer('lose-X');
  const values = run.session.session.scenario.workload.names;
  expect(values.length).toBeGreaterThan(1);
  expect(values.filter((value) => situation.names.includes(value))).toEqual([]);
});
