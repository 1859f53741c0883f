/**
 * What the commands in etcd's schedules do to our replicas, and which schedules are out of scope. Our Raft
 * lacks three of the commands, and the replay reaches the same state in another way. To hand over the lead,
 * it lets the next leader's timer run out, and to forget the leader, it clears `leaderId`. To prolong a joint
 * consensus, it keeps the request from the leader until the schedule ends it.
 */
import type { Block, Command } from './datadriven.ts';
import { electionTicks, idOf } from './nodes.ts';
import type { Schedule } from './schedule.ts';

/** Those that only change etcd's output or its pace do nothing. */
const meanings: Readonly<Record<string, (schedule: Schedule, command: Command) => unknown>> = {
  'add-nodes': (schedule, { words, named }) => schedule.add(Number(words[0]), Number(named.index?.[0] ?? 0)),
  campaign: (schedule, { words }) => schedule.campaign(idOf(words[0])),
  propose: (schedule, { words: [id, ...data] }) =>
    schedule.propose(idOf(id), Buffer.from(data.join(' ')).toString('hex')),
  'propose-conf-change': (schedule, { words, changes, named }) =>
    schedule.change(idOf(words[0]), changes, named.transition?.[0]),
  'transfer-leadership': (schedule, { named: { from = [], to = [] } }) =>
    schedule.transfer(idOf(from[0]), idOf(to[0])),
  'forget-leader': (schedule, { words }) => schedule.forgetLeader(idOf(words[0])),
  'process-ready': (schedule, { words }) => words.map((word) => schedule.release(idOf(word))),
  'deliver-msgs': (schedule, { words, named: { drop = [], type } }) => {
    schedule.take(drop.map(idOf), type?.[0]);
    schedule.deliver(schedule.take(words.map(idOf), type?.[0]));
  },
  stabilize: (schedule, { words }) =>
    schedule.stabilize(words.length === 0 ? [...schedule.nodes.keys()] : words.map(idOf)),
  'tick-heartbeat': (schedule, { words }) => schedule.tick(idOf(words[0]), 1),
  'tick-election': (schedule, { words }) => schedule.tick(idOf(words[0]), electionTicks),
  'set-randomized-election-timeout': (schedule, { words, named }) => {
    schedule.nodeOf(idOf(words[0])).timeout = Number(named.timeout?.[0]);
  },
  compact: (schedule, { words }) => schedule.compact(idOf(words[0]), Number(words[1])),
  'send-snapshot': (schedule, { words }) => schedule.sendSnapshot(idOf(words[0]), idOf(words[1])),
  'report-unreachable': () => {},
  'log-level': () => {},
  'raft-log': () => {},
  'raft-state': () => {},
  status: () => {},
};

/** `inflight` and `max-committed-size-per-ready` only pace etcd, and `content` is the data of a snapshot. */
const options = `voters index content prevote checkquorum read-only step-down-on-removal inflight
  max-committed-size-per-ready disable-conf-change-validation async-storage-writes`.split(/\s+/);

/** An unknown command or option fails, so that no file is passed over in silence. */
export function perform(schedule: Schedule, command: Command): void {
  const { name, named } = command;
  const unknown = Object.keys(named).find((option) => name === 'add-nodes' && !options.includes(option));
  if (meanings[name] === undefined || unknown !== undefined)
    throw new Error(`expected a known command of etcd with known options, found ${unknown ?? name}`);
  meanings[name](schedule, command);
}

/** What this schedule needs and our Raft leaves out; undefined if it can be replayed. */
export function lackOf(blocks: readonly Block[]): string | undefined {
  const commands = blocks.flatMap((block) => block.commands);
  if (commands.some(({ named, changes }) => named.learners || changes.some((word) => word[0] === 'l')))
    return 'learners';
  // Such a schedule steps through etcd's queues of writes to the disk.
  const hasQueues = commands.some(({ named }) => named['async-storage-writes']?.[0] === 'true');
  return hasQueues ? 'etcd’s own flow control' : undefined;
}
