/** Writes the messages that liars send in a planned run. The engine signs only what they can sign or saw. */
import type { MessageContent } from '../../../../../core/kernel/grammar.ts';
import type { ScenarioCommandBody } from '../../../../../core/scenario/types.ts';
import type { ReplicaId, View } from '../../../../../protocols/kit/index.ts';
import { nil, type Vote } from '../../../../../protocols/tendermint/messages.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import type { Decision } from '../search/demands.ts';
import type { Proposal } from '../search/paths.ts';
import { leaderOf } from '../table.ts';
import type { Playback } from './network.ts';
import { whoVotes } from './schedule.ts';

type Commands = readonly ScenarioCommandBody[];

function say(replica: ReplicaId, to: readonly ReplicaId[], content: MessageContent): Commands {
  return to.length === 0 ? [] : [{ do: 'say', replica, to, content }];
}

/** How the command `say` names a request or its digest. */
function requestName({ requests }: Playback, value: string): string {
  return `c${requests.indexOf(value)}/1`;
}

function writeVote(run: Playback, type: Vote['type'], round: View, value: string | null): MessageContent {
  return { type, slot: 1, round, digest: value === null ? nil : requestName(run, value) };
}

/** All liars vote for the value, or for nil. */
export function sayVotes(
  run: Playback,
  type: Vote['type'],
  round: View,
  value: string | null,
  to: readonly ReplicaId[],
): Commands {
  return run.table.liars.flatMap((liar) => say(liar, to, writeVote(run, type, round, value)));
}

function writeProposal(run: Playback, round: View, { value, validRound }: Proposal): MessageContent {
  return { type: 'PROPOSAL', slot: 1, round, validRound, request: requestName(run, value) };
}

export function sayProposal(run: Playback, proposal: Proposal, to: readonly ReplicaId[]): Commands {
  return say(leaderOf(run.table, run.round), to, writeProposal(run, run.round, proposal));
}

/** The polka that L28 asks for: the leader forwards the honest PREVOTEs, and the liars add theirs. */
export function sayPolka(run: Playback, { value, validRound }: Proposal, to: readonly ReplicaId[]): Commands {
  const backing = run.rounds[validRound];
  if (backing === undefined || isPlanted(run.table, 'polka-unchecked')) return [];
  const vote = writeVote(run, 'PREVOTE', validRound, value);
  const votes = whoVotes(backing, 'prevote', value).map((replica) => ({ ...vote, replica }));
  const relay = { type: 'RELAY', slot: 1, round: validRound, proposals: [], votes };
  return [
    ...say(leaderOf(run.table, run.round), to, relay),
    ...sayVotes(run, 'PREVOTE', validRound, value, to),
  ];
}

/** A replica that restarts loses the messages of earlier rounds. A liar can show it the decision again. */
export function sayProof(run: Playback, { replica, value, round }: Decision): Commands {
  const [liar] = run.table.liars;
  const scheduled = run.rounds[round];
  const proposal = scheduled?.proposals.find((each) => each.value === value);
  const hasRestarted = run.rounds
    .slice(round)
    .some(({ parts }) => parts.some((part) => part.replica === replica && part.restarts));
  if (liar === undefined || scheduled === undefined || proposal === undefined || !hasRestarted) return [];
  const proposals = [{ ...writeProposal(run, round, proposal), replica: leaderOf(run.table, round) }];
  const vote = writeVote(run, 'PRECOMMIT', round, value);
  const votes = whoVotes(scheduled, 'precommit', value).map((voter) => ({ ...vote, replica: voter }));
  return say(liar, [replica], { type: 'RELAY', slot: 1, round, proposals, votes });
}
