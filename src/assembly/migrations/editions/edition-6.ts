/** What edition 6 changed in the catalogue and in the rules. */
import type { Scenario } from '../../../core/scenario/types.ts';
import { CLASSICS, type Edition, hasBadLinks, hasBandwidth, isCommand } from './concerns.ts';

const isOutage = isCommand('crash', 'pause', 'lose-disk', 'operator');
const isLiar = isCommand('behave', 'operator', 'corrupt', 'lose-disk');

const ADDED_BUGS = [
  ...['votes-twice', 'commits-after-leaving', 'certificate-unchecked'],
  ...['prevotes-twice', 'short-polka', 'precommits-late', 'lock-never-opens'],
  ...['ballots-shared', 'accepted-forgotten', 'short-promise-quorum', 'short-accept-quorum'],
  'sender-unchecked',
];

export const edition6: Edition = {
  before: {},
  added: ({ protocol }) => protocol.bugs.some((bug) => ADDED_BUGS.includes(bug)),
  changed: [],
  corrected: [
    { what: 'that agreement can tolerate more liars than a client does', concerns: canMisjudgeLiars },
    { what: 'which replicas count as connected', concerns: canMisjudgeRoutes },
    { what: 'which members count for safety and for liveness', concerns: canMisjudgeMembers },
    { what: 'when a network counts as too slow for the timeouts', concerns: canMisjudgeDelay },
    { what: 'which causes a stall names', concerns: canMissCause },
    { what: 'that PBFT refuses a proposal below the checkpoint of a new view', concerns: canProposeOldSlot },
  ],
};

/** Only a lie that sets the slot of a message can propose a slot again that a checkpoint covers. */
function canProposeOldSlot({ protocol, commands }: Scenario): boolean {
  const lies = commands.filter(isCommand('say', 'alter', 'behave', 'operator'));
  return protocol.id === 'pbft' && lies.some((lie) => JSON.stringify(lie).includes('"slot"'));
}

/** The two tolerances are the same among 3f + 1 replicas with one vote each. */
function canMisjudgeLiars({ protocol, commands, hidden }: Scenario): boolean {
  const { id, replicas, faults, weights, options } = protocol;
  const hasLiars = hidden !== undefined || commands.some(isLiar);
  if (!hasLiars || [...CLASSICS, 'raft', 'paxos', 'nakamoto'].includes(id)) return false;
  const isChosen = faults !== undefined || weights !== undefined || Boolean(options.own?.quorum);
  return replicas % 3 !== 1 || isChosen || commands.some(isCommand('members'));
}

function canMisjudgeRoutes(run: Scenario): boolean {
  const { protocol, network, commands } = run;
  const hasOutage = commands.some(isOutage);
  const hasCut = commands.some(isCommand('partition', 'cut'));
  if (network.topology !== undefined) return hasOutage || hasCut;
  if (protocol.id === 'nakamoto' && (hasBadLinks(run) || commands.some(isCommand('drop-all')))) return true;
  const partitions = commands.filter((command) => command.do === 'partition');
  const mayRepeatSplit = hasOutage || partitions.length > 1;
  return partitions.some(({ groups }) => mayRepeatSplit || groups[0]?.length === protocol.replicas);
}

function canMisjudgeMembers(run: Scenario): boolean {
  const { protocol, commands } = run;
  const hasFaults = commands.some(isOutage) || commands.some(isLiar) || hasBadLinks(run);
  return hasFaults && (commands.some(isCommand('members')) || protocol.weights?.includes(0) === true);
}

/** The correction concerns measured delays, and networks that are slow for Tendermint. */
function canMisjudgeDelay(run: Scenario): boolean {
  const { protocol, network, commands } = run;
  if (network.topology !== undefined || hasBandwidth(run)) return true;
  if (protocol.id !== 'tendermint') return false;
  const hasOwnLinks = network.links.length > 0 || network.regions !== undefined;
  // Its bound is infinite unless the timeout for a proposal exceeds that for votes by two delays.
  const { timeoutProposeMs = 300, timeoutVotesMs = 150 } = protocol.options.own ?? {};
  const isFast = 2 * network.delayMs.max < Number(timeoutProposeMs) - Number(timeoutVotesMs);
  return !isFast || hasOwnLinks || commands.some(isCommand('link', 'delay-all'));
}

/** The new causes are exact timeouts, earlier losses, and failed replicas that still owe a decision. */
function canMissCause(run: Scenario): boolean {
  const { protocol, commands } = run;
  if (CLASSICS.includes(protocol.id)) return hasBadLinks(run) || commands.some(isOutage);
  return ['raft', 'paxos'].includes(protocol.id) && typeof protocol.options.own?.electionMs === 'object';
}
