/**
 * Traces that the tests of malachite's Quint model produced, replayed on our replicas. In every state after a
 * validator starts, ours must have the same height, round, step, locked and valid value with their rounds,
 * votes, proposals, decisions and chain. Ours does in one step what the model does in several, so a state in
 * between must be one that ours passed through. The vote keeper must cross the same thresholds, with the same
 * round and value. The setting of timers, the driver's buffers, evidence and the keeper's tables are not
 * compared.
 */
import { expect, it } from 'vitest';
import { type ItfState, itfStates } from '../../../../test/support/published/itf.ts';
import {
  describePublished,
  itNotices,
  itReplays,
  Mismatch,
  nameResults,
} from '../../../../test/support/published/published.ts';
import { type ModelVote, val } from './malachite/model.ts';
import { replayStateMachine } from './malachite/state-machine.ts';
import { replaySystem } from './malachite/system.ts';
import { replayVoteKeeper } from './malachite/vote-keeper.ts';

nameResults();

function replay(states: readonly ItfState[]): readonly string[] {
  const [start = {}] = states;
  if ('system' in start) return replaySystem(states);
  return 'weightedVote' in start ? replayVoteKeeper(states) : replayStateMachine(states);
}

/** Each kind of value that a replay compares, in the JSON of a state, and a wrong one. */
const kinds: Readonly<Record<string, readonly [RegExp, string]>> = {
  height: [/"height":\d+(,"lockedRound":[^p]*"p":"\w+","round":\d)/, '"height":99$1'],
  round: [/"round":\d+(,"step":"Pr)/, '"round":99$1'],
  step: [/"step":"PrevoteStep"/, '"step":"PrecommitStep"'],
  'locked round': [/"lockedRound":\d+/, '"lockedRound":-1'],
  'locked value': [/"lockedValue":\{.*?\}/, '"lockedValue":"Nil"'],
  'valid round': [/"validRound":\d+(,"validValue")/, '"validRound":-1$1'],
  'valid value': [/"validValue":\{.*?\}/, '"validValue":"Nil"'],
  vote: [/("VoteOutput".*?"valueId":).*?(,"voteType")/, '$1{"tag":"Val","value":"wrong"}$2'],
  proposal: [/("ProposalOutput".*?"proposal":")/, '$1wrong '],
  decision: [/("DecidedOutput","value":\[\d+,")/, '$1wrong '],
  chain: [/("decision":\{[^}]*"proposal":")/, '$1wrong '],
  threshold: [/("lastEmitted":)\{.*?\}/, '$1"NoVKOutput"'],
  'round of a threshold': [/(?<="lastEmitted":\{[^}]*"value":\[?)\d+/, '99'],
  'no threshold': [/("lastEmitted":)"NoVKOutput"(?=.*"WV")/, '$1{"tag":"PolkaAnyVKOutput","value":1}'],
};

/** The first value of each kind is altered, so that the replay ends early. */
function alterations(states: readonly ItfState[]): Readonly<Record<string, readonly ItfState[] | null>> {
  const texts = states.map((state) => JSON.stringify(state));
  const altered = Object.entries(kinds).map(([kind, [place, wrong]]) => {
    const at = texts.findIndex((text) => place.test(text));
    return [kind, at < 0 ? null : states.with(at, JSON.parse(texts[at]?.replace(place, wrong) ?? ''))];
  });
  return Object.fromEntries(altered);
}

describePublished(/\.itf\.json(\.gz)?$/, (file) => {
  const states = itfStates(file);
  itReplays(file, () => replay(states));
  itNotices(() => alterations(states), replay);
});

/** A trace of our own in which v1 hears these inputs in round 0, and is then in these steps. */
function traceOf(...steps: readonly (readonly [input: unknown, step: string])[]): readonly ItfState[] {
  const free = { lockedRound: -1, lockedValue: 'Nil', validRound: -1, validValue: 'Nil' };
  const idle = { started: true, chain: [], pendingInputs: [], pendingStepChange: 'NoStep', proposals: [] };
  const valset = { v1: 1, v2: 1, v3: 1, v4: 1 };
  return steps.map(([input, step]) => ({
    _hist: { validator: 'v1', input, output: 'NoConsensusOutput' },
    system: { v1: { es: { ...idle, valset, cs: { height: 0, round: 0, step, ...free } } } },
  }));
}

function prevote(srcAddress: string, value: string | null): unknown {
  const vote: ModelVote = { height: 0, round: 0, srcAddress, valueId: val(value), voteType: 'Prevote' };
  return { tag: 'VoteDInput', value: vote };
}

it('the step at which a second vote counts is named, and a first vote that the model ignores fails', () => {
  const before = [
    { tag: 'TimeoutDInput', value: 'ProposeTimeout' },
    prevote('v1', null),
    prevote('v3', null),
  ];
  const after = (...inputs: readonly unknown[]) =>
    replaySystem(traceOf(...[...before, ...inputs].map((input) => [input, 'PrevoteStep'] as const)));
  expect(after(prevote('v2', 'red'), prevote('v2', 'blue'))).toEqual([]);
  expect(after(prevote('v2', 'red'), prevote('v2', null))).toEqual([
    expect.stringMatching(/^state 4, v1: .* v2 .*PrecommitStep/),
  ]);
  expect(() => after(prevote('v2', null))).toThrow(Mismatch);
});
