/**
 * The endless run of Tendermint without late polkas. R1 and R2 are locked on different values. Whenever one
 * of them proposes, the liar R0 completes the polka only there, and only just before the others give up.
 */
import { type Commands, fixedDelay, people, type Said } from '../../../core/scenario/builders.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { plantedInTendermint, shortTimeouts } from './defaults.ts';

const DELAY_MS = 10;
/** The time limit for progress ends in the last of these rounds. */
const ROUNDS = 36;
const A = 'c1/1';
const B = 'c0/1';

export const endlessRun: ScenarioSource = {
  ...plantedInTendermint({
    bug: 'late-polka-ignored',
    title: 'Endless: Tendermint without late polkas',
    names: people(4),
    violated: 'progress',
    untilMs: 20_000,
    network: fixedDelay(DELAY_MS),
    story: [
      'With this bug, a replica ignores a polka that completes after its PRECOMMIT.',
      'The liar R0 completes each polka for the proposer alone, so R1 and R2 keep their different locks.',
      `Every proposal is refused by one of them. The liar’s script covers ${ROUNDS} rounds.`,
    ],
    commands: [
      { atMs: 0, do: 'behave', replica: 0, as: 'silent' },
      say(11, [2, 3], { type: 'PROPOSAL', round: 0, validRound: -1, request: A }),
      say(11, [2], { type: 'PREVOTE', round: 0, digest: A }),
      ...Array.from({ length: ROUNDS }, (_, round) => listLies(round)).flat(),
    ],
  }),
  id: 'tendermint-endless',
};

function listLies(round: number): Commands {
  const proposer = round % 4;
  if (proposer !== 1 && proposer !== 2) return [];
  const others = [1, 2, 3].filter((replica) => replica !== proposer);
  const start = startOf(round);
  const lastMoment = start + DELAY_MS + waitForVotes(round) - 1;
  return [
    say(start + 1, others, { type: 'PREVOTE', round, digest: null }),
    say(start + 1, others, { type: 'PRECOMMIT', round, digest: null }),
    say(lastMoment, [proposer], { type: 'PREVOTE', round, digest: proposer === 1 ? B : A }),
  ];
}

/** The message arrives a little sooner than an honest one would. */
function say(atMs: number, to: number[], content: Said): Commands[number] {
  return { atMs, do: 'say', replica: 0, to, content: { ...content, slot: 1 }, delayMs: DELAY_MS - 1 };
}

function startOf(round: number): number {
  return round === 1 ? 150 : startOf(round - 1) + lengthOf(round - 1);
}

/** The liar's own round has no proposal. In the two after it, its early votes save one delay. */
function lengthOf(round: number): number {
  const { timeoutProposeMs, timeoutDeltaMs } = shortTimeouts;
  const proposer = round % 4;
  const firstWait = proposer === 0 ? timeoutProposeMs + round * timeoutDeltaMs : waitForVotes(round);
  const delays = proposer === 3 ? 3 : 2;
  return firstWait + waitForVotes(round) + delays * DELAY_MS;
}

function waitForVotes(round: number): number {
  return shortTimeouts.timeoutVotesMs + round * shortTimeouts.timeoutDeltaMs;
}
