/** Bracha's tests as the stage draws them. */
import { digestOfValue, type Reason, type VoteCount, voteOf } from '../kit/index.ts';
import type { Phase } from './messages.ts';
import { sender, type Turn, thresholdsOf, votersFor } from './state.ts';

export function repeatsSender(heard: number): Reason {
  const value = digestOfValue(heard);
  const reports = [{ from: sender, value, note: 'the sender' }];
  return {
    parts: [{ form: 'reports', label: 'The first SEND', reports, chosen: value }],
    outcome: `echoes ${value} to all`,
  };
}

export function hasEchoed({ state, ctx }: Turn, heard: number): Reason {
  const left = { label: `R${sender} sends`, value: digestOfValue(heard) };
  const right = { label: `R${ctx.self} has echoed`, value: voteOf(state.ECHO, ctx.self)?.digest ?? null };
  return {
    parts: [{ form: 'comparison', left, relation: left.value === right.value ? '=' : '≠', right }],
    outcome: 'sends no second ECHO',
  };
}

export function isReady(turn: Turn, value: number): Reason {
  const count = countVotes(turn, 'ECHO', value, thresholdsOf(turn.ctx).echoes);
  return { parts: [count], outcome: outcomeOf('sends READY', count, paperThresholds(turn).echoes) };
}

export function passesOn(turn: Turn, value: number): Reason {
  const { echoes, passOn } = thresholdsOf(turn.ctx);
  const count = countVotes(turn, 'READY', value, passOn);
  const outcome = outcomeOf('sends READY too', count, paperThresholds(turn).passOn);
  return { parts: [countVotes(turn, 'ECHO', value, echoes), count], outcome };
}

export function delivers(turn: Turn, value: number): Reason {
  const [type, needed] = thresholdsOf(turn.ctx).deliver;
  const count = countVotes(turn, type, value, needed);
  if (type === 'ECHO')
    return { parts: [count], outcome: `delivers ${count.value} without waiting for READYs` };
  const [, safe] = paperThresholds(turn).deliver;
  return { parts: [count], outcome: outcomeOf(`delivers ${count.value}`, count, safe) };
}

function countVotes({ state }: Turn, type: Phase, named: number, needed: number): VoteCount {
  const value = digestOfValue(named);
  return { form: 'count', label: `${type}s`, value, voters: votersFor(state[type], value), needed };
}

function paperThresholds({ ctx }: Turn) {
  return thresholdsOf({ ...ctx, bugs: new Set() });
}

/** A planted bug lets a replica act on fewer votes than are safe. */
function outcomeOf(action: string, { voters }: VoteCount, safe: number): string {
  return voters.length < safe ? `${action}, although these are too few` : action;
}
