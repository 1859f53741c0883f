/** What edition 7 changed in the catalogue and in the rules. */
import type { Scenario } from '../../../core/scenario/types.ts';
import { CLASSICS, canLoseLeader, type Edition, hasBandwidth, hasQueue, isCommand } from './concerns.ts';

const isLiar = isCommand('behave', 'operator', 'lose-disk');
const isDamage = isCommand('corrupt', 'lose-disk', 'operator');

export const edition7: Edition = {
  before: {},
  added: ({ protocol }) => protocol.options.quota !== undefined,
  changed: [
    'partition-3-1',
    'raft-members',
    'raft-removed-server',
    'raft-joint-consensus',
    'bug-new-members-only',
  ],
  corrected: [
    { what: 'how a replica that is behind gets what it lacks', concerns: canCatchUpDifferently },
    {
      what: 'when a leader is replaced, and what a replica takes into the new view',
      concerns: (run) => run.protocol.id === 'pbft' && canLag(run) && canFillSlots(run),
    },
    {
      what: 'which entries Raft sends to a replica without a vote',
      concerns: (run) => run.protocol.id === 'raft' && hasWeights(run),
    },
    {
      what: 'that a candidate gets a new timeout after a slow pre-vote',
      concerns: (run) => run.protocol.options.own?.preVote === true && canLag(run),
    },
    { what: 'that a replica starts only once after several restarts', concerns: canStartTwice },
    {
      what: 'how long damage lasts, and that a repaired replica still counts as faulty for safety',
      concerns: ({ commands }) => commands.some(isDamage),
    },
    { what: 'which votes the verdicts count, and which replies a client counts', concerns: canMiscount },
    {
      what: 'that a run goes on when too many liars vote, but do no harm',
      concerns: (run) => !CLASSICS.includes(run.protocol.id) && hasLiars(run) && !run.until.violated,
    },
    {
      what: 'how long a wait may take, and what a stall is blamed on',
      concerns: (run) => canLag(run) || hasWeights(run),
    },
    {
      what: 'that the ledger’s invariants check every slot',
      concerns: ({ applicationBugs, commands }) =>
        applicationBugs !== undefined && commands.some(isCommand('read', 'members', 'recover')),
    },
  ],
};

/** Whether something fails, or the network can leave a replica behind the others or let it time out. */
export function canLag(run: Scenario): boolean {
  const { delayMs, regions } = run.network;
  const isUneven = delayMs.max > 2 * delayMs.min || regions !== undefined || hasBandwidth(run);
  const isSlow = 4 * delayMs.max >= Math.min(...[run.protocol.options.requestTimeoutMs].flat());
  return canLoseLeader(run) || isUneven || isSlow || run.protocol.bugs.length > 0;
}

function hasLiars({ commands, hidden }: Scenario): boolean {
  return hidden !== undefined || commands.some(isLiar);
}

function hasWeights({ protocol, commands }: Scenario): boolean {
  return protocol.weights !== undefined || commands.some(isCommand('members'));
}

/** Whether the run can get past its first slot, or reach a checkpoint with it. */
function canFillSlots(run: Scenario): boolean {
  const hasMoreRequests = hasQueue(run) || run.commands.some(isCommand('submit', 'read'));
  return hasMoreRequests || hasLiars(run) || run.protocol.options.checkpointInterval === 1;
}

function canCatchUpDifferently(run: Scenario): boolean {
  const { id } = run.protocol;
  if ([...CLASSICS, 'raft', 'paxos'].includes(id)) return false;
  return canLag(run) && (id !== 'pbft' || canFillSlots(run));
}

/** A second start could be waiting if the replica had no step since its first start or its last restart. */
function canStartTwice({ commands }: Scenario): boolean {
  const restarts = commands.filter(isCommand('recover', 'operator'));
  const stopsAtOnce = commands
    .filter(isCommand('crash', 'lose-disk', 'pause'))
    .some(({ atMs }) => atMs === 0);
  return restarts.length + Number(stopsAtOnce) > 1;
}

/** Without a liar, a bug or damage, only a long run made a verdict forget a vote. */
function canMiscount(run: Scenario): boolean {
  const { protocol, commands } = run;
  if (CLASSICS.includes(protocol.id)) return false;
  const hasWrongReplicas = hasLiars(run) || protocol.bugs.length > 0 || commands.some(isDamage);
  return hasWrongReplicas || (canLag(run) && hasQueue(run));
}
