/**
 * Raft against the published test files of etcd (github.com/etcd-io/raft). Its quorums say which entries a
 * majority commits and who wins a vote, also in joint consensus. Its schedules give each replica's term,
 * vote, commit, role, leader, members, entries and snapshots, how far its log matches the leader's, its
 * answers to candidates, and the proposals that it drops. Other messages and log lines, flow control (`next`,
 * `paused`, `inflight`) and the bar chart are not compared.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  describePublished,
  itNotices,
  itReplays,
  Mismatch,
  nameResults,
  skipBecause,
} from '../../../../test/support/published/published.ts';
import { changeOperation } from '../../../core/kernel/members.ts';
import { roleOf } from '../charts.ts';
import { highestOnQuorum } from '../majority.ts';
import { Cluster, contextOf, requestOf } from './cluster.ts';
import { lackOf } from './etcd/commands.ts';
import { type Block, blocksOf, type Command } from './etcd/datadriven.ts';
import { replaySchedule } from './etcd/replay.ts';

nameResults();

/**
 * A cluster whose members are those of the command. With two sets, its log begins their joint consensus. The
 * values of the command are by replica.
 */
function clusterOf({ named: { cfg = [], cfgj = [] } }: Command): Cluster | null {
  const sets = [cfg, cfgj[0] === 'zero' ? [] : cfgj].filter((voters) => voters.length > 0);
  const ids = [...new Set(sets.flat())];
  const [old, next] = sets.map((set) => ids.map((id) => Number(set.includes(id))));
  if (old === undefined) return null;
  const cluster = new Cluster({ replicas: ids.length, weights: old });
  const change = (next ?? []).map((weight, replica) => ({ replica, weight }));
  const request = requestOf(0, 1, changeOperation([...change, ...change]));
  cluster.states[0] = { ...cluster.state(0), currentTerm: 1, log: next ? [{ term: 1, request }] : [] };
  return cluster;
}

function committedIn(command: Command): string {
  const cluster = clusterOf(command);
  if (cluster === null) return '∞';
  const stored = (command.named.idx ?? []).map((value) => (value === '_' ? 0 : Number(value)));
  return String(highestOnQuorum({ state: cluster.state(0), ctx: contextOf(0, cluster.settings) }, stored));
}

/** Whether a candidate leads after these answers. Its own vote is one of them. */
function wins(command: Command, answers: readonly string[]): boolean {
  const cluster = clusterOf(command);
  if (cluster === null) return true;
  const state = cluster.state(0);
  cluster.states[0] = { ...state, mode: { ...state.mode, phase: { electing: 'candidate' } } };
  for (const [from, answer] of answers.entries()) {
    const vote = { type: 'VOTE', term: 1, granted: answer === 'y', trial: false } as const;
    if (answer !== '_') cluster.hear(0, vote, from);
  }
  return roleOf(cluster.state(0)) === 'leader';
}

function voteIn(command: Command): string {
  const { votes = [] } = command.named;
  if (wins(command, votes)) return 'VoteWon';
  const atBest = votes.map((answer) => (answer === '_' ? 'y' : answer));
  return wins(command, atBest) ? 'VotePending' : 'VoteLost';
}

function expectQuorum({ line, commands: [command], expected }: Block): void {
  const found = command?.name === 'vote' ? voteIn(command) : committedIn(command as Command);
  const result = expected.at(-1)?.replace(/^<.*>/, '');
  if (result !== found) throw new Mismatch(`line ${line}`, result, found);
}

describePublished(/^quorum_.*\.txt$/, (file) => {
  const blocks = blocksOf(readFileSync(file, 'utf8'));
  it.each(blocks)('line $line', expectQuorum);
  const other = ([result = '']: readonly string[]) =>
    result === 'VoteWon' ? 'VotePending' : result.startsWith('Vote') ? 'VoteWon' : '99999';
  const altered = blocks.map((block) => [
    block.line,
    { ...block, expected: [other(block.expected.slice(-1))] },
  ]);
  itNotices(() => Object.fromEntries(altered), expectQuorum);
});

/** Each kind of value that the replay compares, in the output of a schedule, and a wrong one. */
const kinds: Readonly<Record<string, readonly [RegExp, string]>> = {
  term: [/(?<=^ *(HardState|\d+: State.*) Term:)\d+/m, '99'],
  vote: [/(?<=^ *HardState .*Vote:)\d+/m, '99'],
  commit: [/(?<=^ *HardState .*Commit:)\d+/m, '99'],
  leader: [/(?<=Lead:)\d+/, '99'],
  role: [/StateLeader/, 'StateFollower'],
  voter: [/\(Voter\)/, '(Non-Voter)'],
  members: [/(?<=switched to configuration voters=\()\d/, '99'],
  'old members': [/(?<=switched to configuration .*&&\()\d/, '99'],
  'ignored candidate': [/(?<=ignored \w+Vote from )\d+(?=.*lease is not)/, '99'],
  snapshot: [/(?<=^ *Snapshot Index:)\d+/m, '99'],
  entry: [/(?<=^ *Entries:\n *)\d+/m, '99'],
  'committed entry': [/(?<=^ *CommittedEntries:\n.*Entry\w+ ).*/m, '"wrong"'],
  log: [/(?<=^(raft-log|compact) .*\n----\n)\d+/m, '99'],
  match: [/(?<=^\d+: State\w+ match=)\d+/m, '99'],
  'answer to a candidate': [/(?<=^ *\d+->\d+ \w+VoteResp .*Log:0\/0)$/m, ' Rejected'],
  proposal: [/^raft proposal dropped/m, 'ok'],
};

function itReplaysSchedule(name: string, text: string): void {
  const replay = (schedule: string) => replaySchedule(blocksOf(schedule));
  const altered = Object.entries(kinds).map(([kind, [place, wrong]]) => [
    kind,
    place.test(text) ? text.replace(place, wrong) : null,
  ]);
  itReplays(name, () => replay(text));
  itNotices(() => Object.fromEntries(altered), replay);
}

describePublished(/^interaction_.*\.txt$/, (file) => {
  const text = readFileSync(file, 'utf8');
  const lack = lackOf(blocksOf(text));
  if (lack !== undefined) skipBecause(`${basename(file)} needs ${lack}`);
  else itReplaysSchedule(file, text);
});

/** A schedule of our own: each command with its output. */
const scheduleOf = (...blocks: readonly string[]) =>
  blocks.map((block) => (block.includes('\n----\n') ? block : `${block}\n----\nok`)).join('\n\n');

describe('a schedule in which a new member is sent a snapshot, and an old one leaves', () => {
  const text = scheduleOf(
    'add-nodes 2 voters=(1,2) index=4\ncampaign 2\nstabilize\npropose 1 tea\nstabilize',
    'propose-conf-change 2\nv3\nstabilize\npropose 2 milk\nstabilize',
    'compact 2 6\n----\n1/7 EntryConfChange v3\n1/8 EntryNormal "milk"',
    'add-nodes 1\ndeliver-msgs drop=(3)\nsend-snapshot 2 3\ndeliver-msgs 3 type=MsgSnap',
    'process-ready 3\n----\nHardState Term:1 Commit:8\nSnapshot Index:8 Term:1 ConfState:Voters:[1 2 3]',
    'tick-heartbeat 2\nstabilize\npropose-conf-change 2\nr1\nstabilize',
    'status 2\n----\n2: StateReplicate match=9 next=10\n3: StateReplicate match=9 next=10',
    'raft-state\n----\n1: StateFollower (Non-Voter) Term:1 Lead:2\n2: StateLeader (Voter) Term:1 Lead:2',
  );
  itReplaysSchedule('our own', text);
});

it('an election begins when the schedule has waited long enough', () => {
  const before = ['add-nodes 2 voters=(1,2) index=3', 'tick-election 1'];
  const candidate = 'raft-state\n----\n1: StateCandidate (Voter) Term:1 Lead:0';
  expect(() => replaySchedule(blocksOf(scheduleOf(...before, candidate)))).toThrow(Mismatch);
  expect(replaySchedule(blocksOf(scheduleOf(...before, 'tick-election 1', candidate)))).toEqual([]);
});

describe('a schedule in which followers are loyal until time has passed, or until they forget', () => {
  const line = (role: string, id: number) => `${id + 1}: State${role.replace(' ', ' (Voter) ')}`;
  const states = (...roles: readonly string[]) => `raft-state\n----\n${roles.map(line).join('\n')}`;
  const text = scheduleOf(
    'add-nodes 3 voters=(1,2,3) index=4 prevote=true checkquorum=true\ncampaign 1\nstabilize',
    'campaign 2\nstabilize\n----\nINFO 3 [] ignored MsgPreVote from 2 []: lease is not expired',
    states('Leader Term:1 Lead:1', 'PreCandidate Term:1 Lead:0', 'Follower Term:1 Lead:1'),
    'set-randomized-election-timeout 3 timeout=5\ntick-election 3\ncampaign 2\nstabilize',
    states('Follower Term:2 Lead:2', 'Leader Term:2 Lead:2', 'Follower Term:2 Lead:2'),
    'forget-leader 1\ncampaign 3\nstabilize',
    states('Follower Term:3 Lead:3', 'Follower Term:3 Lead:3', 'Leader Term:3 Lead:3'),
    'transfer-leadership from=3 to=1\nstabilize',
    states('Leader Term:4 Lead:1', 'Follower Term:4 Lead:1', 'Follower Term:4 Lead:1'),
  );
  itReplaysSchedule('our own', text);
});

describe('a schedule in which a new member ends the joint consensus, and the leader leaves', () => {
  const text = scheduleOf(
    'add-nodes 3 voters=(1,2,3) index=2 step-down-on-removal=true\ncampaign 1\nstabilize\nadd-nodes 1',
    'propose-conf-change 1 transition=explicit\nr1 v4',
    'stabilize\n----\nINFO 4 switched to configuration voters=(2 3 4)&&(1 2 3)',
    'propose-conf-change 4\nstabilize log-level=none',
    'raft-state\n----\n1: StateFollower (Non-Voter) Term:1 Lead:0\n4: StateFollower (Voter) Term:1 Lead:1',
    'campaign 1\ncampaign 2\nstabilize\nraft-state\n----\n2: StateLeader (Voter) Term:2 Lead:2',
    'propose-conf-change 2 transition=implicit\nr3\nstabilize',
    'raft-log 4\n----\n1/4 EntryConfChangeV2 r1 v4\n1/5 EntryConfChangeV2\n' +
      '2/6 EntryNormal ""\n2/7 EntryConfChangeV2 r3\n2/8 EntryConfChangeV2',
  );
  itReplaysSchedule('our own', text);
});

it.each([
  ['add-nodes 3 voters=(1,2) learners=(3)', 'learners'],
  ['propose-conf-change 1 v1=true\nl3', 'learners'],
  ['add-nodes 3 async-storage-writes=true', 'etcd’s own flow control'],
  ['add-nodes 3 checkquorum=true\npropose-conf-change 1 transition=explicit\nr2 v4', undefined],
])('%j needs %s', (command, lack) => expect(lackOf(blocksOf(scheduleOf(command)))).toBe(lack));

it.each(['add-nodes 1 voters=(1) colour=red', 'dance 1'])('%j fails, and is not skipped', (command) =>
  expect(() => replaySchedule(blocksOf(scheduleOf(command)))).toThrow('expected a known command'),
);
