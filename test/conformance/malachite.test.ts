/**
 * Traces that the tests of malachite's Quint model produced, replayed on our replicas. Whatever the model
 * says of a validator, ours must be in the same step, with the same locked and valid value. It must sign and
 * decide the same.
 */
import { describe, expect, it } from 'vitest';
import { type ItfState, itfStates, tagOf, type Variant, valueIn } from '../support/itf.ts';
import {
  type Core,
  type ModelProposal,
  type ModelVote,
  stepName,
  Validator,
  Values,
} from '../support/malachite.ts';
import { replayVotes } from '../support/malachite-votes.ts';
import { nameResults, published } from '../support/published.ts';

nameResults();

interface Driver {
  readonly es: {
    readonly cs: Core & { readonly step: unknown };
    readonly chain: readonly { readonly decision: ModelProposal }[];
    readonly pendingInputs: readonly unknown[];
    readonly pendingStepChange: unknown;
    readonly proposals: readonly ModelProposal[];
    readonly valset: Readonly<Record<string, number>>;
  };
}

interface Step {
  readonly validator: string;
  readonly input: unknown;
  readonly output: unknown;
}

function stepOf({ _hist: hist }: ItfState): Step {
  if (!Array.isArray(hist)) return hist as Step;
  const [validator, input, output] = hist;
  return { validator, input, output };
}

/** Our replicas take turns as proposers, so the first proposer of the trace is replica 0, and so on. */
function idsOf(
  states: readonly ItfState[],
  names: readonly string[],
  first: number,
): ReadonlyMap<string, number> {
  const ids = new Map<string, number>();
  for (const { validator, input, output } of states.map(stepOf)) {
    if (tagOf(output) === 'GetValueAndScheduleTimeoutOutput') {
      const [height, round] = valueIn<readonly [number, number]>(output);
      ids.set(validator, (height - first + round) % names.length);
    }
    for (const said of [input, output]) {
      if (!['ProposalDInput', 'ProposalOutput'].includes(tagOf(said))) continue;
      const { height, round, srcAddress } = valueIn<ModelProposal>(said);
      ids.set(srcAddress, (height - first + round) % names.length);
    }
  }
  const free = names.map((_, id) => id).filter((id) => ![...ids.values()].includes(id));
  for (const name of names) if (!ids.has(name)) ids.set(name, free.shift() as number);
  expect(new Set(ids.values()).size).toBe(names.length);
  return ids;
}

function replaySystem(states: readonly ItfState[]): void {
  const system = (state: ItfState) => state['system'] as Readonly<Record<string, Driver>>;
  const start = Object.values(system(states[0] as ItfState))[0] as Driver;
  const first = start.es.cs.height;
  const ids = idsOf(states, Object.keys(start.es.valset), first);
  const values = new Values();
  const validators = new Map<string, Validator>();
  /**
   * Messages of a validator that the model has not delivered to itself yet. Ours has counted them already.
   */
  const own = new Map<string, Set<string>>();
  let last = '';
  for (const [at, state] of states.entries()) {
    const { validator: name, input, output } = stepOf(state);
    const now = JSON.stringify(stepOf(state));
    if (now !== last && ids.has(name)) {
      const validator = validators.get(name) ?? new Validator(ids.get(name) as number, ids, values, first);
      validators.set(name, validator);
      deliver(validator, input);
      const open = own.get(name) ?? new Set();
      own.set(name, open);
      open.delete(JSON.stringify(valueIn(input)));
      if (['VoteOutput', 'ProposalOutput'].includes(tagOf(output))) open.add(JSON.stringify(valueIn(output)));
      const before = system(states[Math.max(0, at - 1)] as ItfState)[name] as Driver;
      compareOutput(validator, output, before.es.cs.height, `state ${at}: ${now}`);
    }
    last = now;
    for (const [other, validator] of validators) {
      const { cs, pendingInputs, pendingStepChange, proposals } = (system(state)[other] as Driver).es;
      if (pendingInputs.length > 0 || tagOf(pendingStepChange) !== 'NoStep' || own.get(other)?.size !== 0)
        continue;
      // The model looks at a proposal that came early with its next input. We vote for it at once.
      const isLate = stepName(cs.step) === 'propose' && proposals.some(({ round }) => round === cs.round);
      compare(validator, isLate ? { ...cs, step: 'PrevoteStep' } : cs, `state ${at}, ${other}`);
    }
  }
  for (const [name, validator] of validators)
    for (const { decision } of (system(states.at(-1) as ItfState)[name] as Driver).es.chain)
      expect(validator.decided(decision.height), `the chain of ${name}`).toEqual(val(decision.proposal));
}

const val = (value: string) => ({ tag: 'Val', value });

/** The other outputs set timers or skip a round, which the next states show. */
function compareOutput(validator: Validator, output: unknown, height: number, where: string): void {
  const tag = tagOf(output);
  if (tag === 'VoteOutput') expect(validator.hasVoted(valueIn(output)), where).toBe(true);
  if (tag === 'ProposalOutput') expect(validator.hasProposed(valueIn(output)), where).toBe(true);
  if (tag === 'DecidedOutput')
    expect(validator.decided(height), where).toEqual(val(valueIn<[number, string]>(output)[1]));
}

function deliver(validator: Validator, input: unknown): void {
  switch (tagOf(input)) {
    case 'ProposeValueDInput':
      validator.propose(valueIn(input));
      break;
    case 'ProposalDInput':
      validator.hearProposal(valueIn(input));
      break;
    case 'VoteDInput':
      validator.hearVote(valueIn(input));
      break;
    case 'CertificateDInput':
      for (const vote of valueIn<readonly ModelVote[]>(input)) validator.hearVote(vote);
      break;
    case 'TimeoutDInput':
      validator.fire(tagOf(valueIn(input)));
      break;
  }
}

function compare(validator: Validator, cs: Core & { readonly step: unknown }, where: string): void {
  const { height, round, lockedRound, lockedValue, validRound, validValue } = cs;
  const step = stepName(cs.step);
  if (step === 'commit') {
    expect(validator.decided(height), where).not.toBeNull();
    return;
  }
  const { step: ours, ...core } = validator.core;
  expect(core, where).toEqual({ height, round, lockedRound, lockedValue, validRound, validValue });
  expect(ours === 'idle' ? 'propose' : ours, where).toBe(step === 'unstarted' ? ours : step);
}

/**
 * The model's state machine alone: its inputs say what a vote counter has found out. The votes that prove it
 * come from others here.
 */
function replayInputs(states: readonly ItfState[]): void {
  const cores = states.map(
    (state) => state['state'] as Core & { readonly p: string; readonly step: unknown },
  );
  const first = (cores[0] as Core).height;
  const leads = states.findIndex(({ input }) => tagOf(input) === 'NewRoundProposerCInput');
  /**
   * Of four replicas, R0 proposes in round 0, R1 in round 1. R3 is the model's process if it never proposes.
   */
  const self = leads < 0 ? 3 : valueIn<number>((states[leads] as ItfState)['input']) % 4;
  const ids = new Map(['r0', 'r1', 'r2', 'r3'].map((name, id) => [name, id]));
  const validator = new Validator(self, ids, new Values(), first);
  const others = [...ids].filter(([, id]) => id !== self).map(([name]) => name);
  for (const [at, { input, output }] of states.entries()) {
    const core = cores[at] as Core & { readonly step: unknown };
    const { height, round } = core;
    const votes = (voteType: string, valueIds: readonly unknown[], inRound = round): void => {
      for (const [i, valueId] of valueIds.entries())
        validator.hearVote({ height, round: inRound, srcAddress: others[i] as string, valueId, voteType });
    };
    const propose = (value: string, validRound = -1, inRound = round): void =>
      validator.hearProposal({
        ...{ height, round: inRound, proposal: value, validRound },
        srcAddress: `r${(height - first + inRound) % 4}`,
      });
    const all = (valueId: unknown) => others.map(() => valueId);
    const mixed = ['Nil', val('one'), val('two')];
    const value = typeof input === 'string' ? null : (input as Variant).value;
    switch (tagOf(input)) {
      case 'ProposeValueCInput':
        validator.propose(value as string);
        break;
      case 'ProposalCInput': {
        const [, proposed] = value as readonly [number, unknown];
        propose(valueIn(proposed));
        break;
      }
      case 'ProposalInvalidCInput':
        propose('invalid');
        break;
      case 'ProposalAndPolkaPreviousAndValidCInput': {
        const [proposed, validRound] = value as readonly [unknown, number];
        votes('Prevote', all(proposed), validRound);
        propose(valueIn(proposed), validRound);
        break;
      }
      case 'ProposalAndPolkaAndValidCInput':
        votes('Prevote', all(value));
        break;
      case 'PolkaAnyCInput':
        votes('Prevote', mixed);
        break;
      case 'PolkaNilCInput':
        votes('Prevote', all('Nil'));
        break;
      case 'PrecommitAnyCInput':
        votes('Precommit', mixed);
        break;
      case 'ProposalAndCommitAndValidCInput': {
        const [inRound, decided] = value as readonly [number, string];
        votes('Precommit', all(val(decided)), inRound);
        break;
      }
      case 'RoundSkipCInput':
        votes('Prevote', ['Nil', 'Nil'], value as number);
        break;
      case 'TimeoutProposeCInput':
      case 'TimeoutPrevoteCInput':
      case 'TimeoutPrecommitCInput':
        validator.fire(tagOf(input).slice('Timeout'.length, -'CInput'.length));
        break;
    }
    compareOutput(validator, output, height, `state ${at}`);
    // A replica of ours begins the next round and votes for its own proposal at once.
    const isBetween = stepName(core.step) === 'unstarted' || tagOf(output) === 'ProposalOutput';
    if (round >= 0 && !isBetween) compare(validator, core, `state ${at}: ${tagOf(input)}`);
  }
}

describe.each(published(/\.itf\.json(\.gz)?$/))('%s', (file) => {
  const states = itfStates(file);
  const [start = {}] = states;
  const replay = 'system' in start ? replaySystem : 'weightedVote' in start ? replayVotes : replayInputs;
  it('our replicas go the same way', () => replay(states));

  // A positive control: the replay must fail if the trace's decision or chain has a wrong value.
  const text = JSON.stringify(states);
  const places = [/("DecidedOutput","value":\[\d+,")/g, /("decision":\{[^}]*"proposal":")/g];
  const changed = places.map((place) => text.replace(place, '$1WRONG ')).filter((one) => one !== text);
  for (const other of changed)
    it('another decided value is noticed', () => expect(() => replay(JSON.parse(other))).toThrow(/WRONG/));
});
