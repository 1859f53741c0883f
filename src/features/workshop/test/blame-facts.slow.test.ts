/** The analysis of a failure states only what the recording shows. `MUTANTS=all` checks every mutant. */
import { afterAll, expect, it } from 'vitest';
import { buildSolution, listSolutions } from '../../../../test/bench/workshop/mutants.ts';
import { compareTrail } from '../../../../test/support/blame-claims.ts';
import { unload } from '../../../../test/support/cli/custom-protocols.ts';
import { readStage, withAttacks } from '../../../../test/support/workshop.ts';
import { compileProtocol, evaluateModule } from '../../../cli/custom/load.ts';
import { accept } from '../../../core/scenario/problem.ts';
import { withoutMarks } from '../../../session/narration/text/values.ts';
import { judgeStage } from '../service/judge.ts';
import { withRecording } from '../service/recording/record.ts';
import { narrowToCall } from '../ui/debugger/lines.ts';

afterAll(unload);

/** The first stored attack that succeeds, with its recording. Null if there is none. */
async function recordFailure(stage: string, code: string) {
  const compiled = await compileProtocol({ readText: () => accept(code) }, 'protocol.ts');
  const findFailed = ({ checks }) => checks?.find(({ status }) => status === 'failed');
  function stopAtFailure(progress) {
    if (findFailed(progress)) throw progress;
  }
  const judging = judgeStage(evaluateModule(compiled.value.code), { stage, search: false }, stopAtFailure);
  const judged = await judging.catch((thrown) => (findFailed(thrown) ? thrown : Promise.reject(thrown)));
  const failed = findFailed(judged);
  return failed ? { ...failed.replay, recording: withRecording(judged).recording } : null;
}

/** The stage with one attack of our own, whose steps are separated by semicolons. */
function withSteps(id: number, steps: string): string {
  return withAttacks(readStage(id).text).replace('No faults', `$&\n${steps.replaceAll('; ', '\n')}`);
}

it('contradicts its recording for no mutant', async () => {
  const stride = process.env.MUTANTS === 'all' ? 1 : 19;
  const mutants = listSolutions().filter(({ mistake }, at) => mistake !== 'right' && at % stride === 0);
  const faults = [];
  let compared = 0;
  for (const { name, stage, code } of mutants) {
    const failure = await recordFailure(readStage(stage).text, code);
    if (failure === null) continue;
    const result = compareTrail(failure.trail, failure.recording);
    compared += result.compared;
    faults.push(...result.faults.map((fault) => ({ name, ...fault })));
  }
  expect(faults).toEqual([]);
  expect(compared).toBeGreaterThan(mutants.length);
}, 3_000_000);

const liarProposes = 'liar: R0; timeout: R1 R2 R3; lie: PROPOSE A view 1 to R2 R3';

/** The liar's proposal uses up the vote, because the write comes before the check of the sender. */
function writeBeforeCheck(state: string, hasVoted: string, write: string, reset: string): string {
  return buildSolution(4, 'handlers')
    .code.replace('voted: false', state)
    .replace('me.state.voted = false;', reset)
    .replace(' || from !== view % me.n', '')
    .replace('if (me.state.voted)', `if (${hasVoted})`)
    .replace('me.state.voted = true;', `${write}\nif (from !== me.leader) return;`)
    .replace('if (me.id === me.leader) me.b', 'if (me.id === me.leader && me.view === 1) me.b');
}

it.each([
  ['voted: false', 'me.state.voted', 'me.state.voted = true;', 'me.state.voted = false;'],
  ['votedIn: -1', 'me.state.votedIn >= view', 'const s = me.state; s.votedIn = view;', ''],
  ['vote: null', 'me.state.vote !== null', 'me.state.vote = value;', 'me.state.vote = null;'],
  ['voted: {}', 'me.state.voted[view]', 'me.state.voted[view] = true;', ''],
  ['now: { voted: false }', 'me.state.now.voted', 'me.state.now.voted = true;', 'me.state.now = {};'],
  ['views: []', 'me.state.views.includes(view)', 'me.state.views.push(view);', ''],
  ['seen: 0', 'me.state.seen > 0', 'me.state.seen++;', 'me.state.seen = 0;'],
])(
  'blames the last write to %s, which blocked a vote',
  async (state, hasVoted, write, reset) => {
    const code = writeBeforeCheck(state, hasVoted, write, reset);
    const { fatal, trail, recording } = await recordFailure(withSteps(4, liarProposes), code);
    expect([fatal.isCause, code.split('\n')[fatal.line - 1].trim()]).toEqual([true, write]);
    expect(compareTrail(trail, recording).faults).toEqual([]);
  },
  60_000,
);

it('blames the change of view for a flag that it did not reset, and notices a false claim', async () => {
  const { code, place } = buildSolution(4, 'handlers', 'never-votes-again');
  const stage = withSteps(4, 'liar: R0; lie: PROPOSE A to R1 R2');
  const { fatal, trail, recording } = await recordFailure(stage, code);
  expect(fatal).toMatchObject({ line: place.first, isCause: true });
  expect(compareTrail(trail, recording).faults).toEqual([]);
  const untrue = { ...trail.at(-1), text: fatal.text.replace('true', 'false') };
  expect(compareTrail([untrue], recording).faults).toHaveLength(1);
}, 60_000);

it('shows the call that accepted a false certificate, among the calls of the same helper', async () => {
  const { code } = buildSolution(6, 'handlers', 'proof-repeats-signer');
  const { trail, recording } = await recordFailure(readStage(6).text, code);
  const { event, call } = trail.at(-1);
  const step = recording.steps.find((other) => other.event === event);
  expect(step.calls.filter(({ name }) => name === 'isCertificate').length).toBeGreaterThan(1);
  const lists = narrowToCall(step, call).notes.filter((note) => note.code === 'votes');
  expect(lists.map(({ value }) => withoutMarks(recording.values[value].text))).toEqual([
    expect.stringMatching(/(R\d), \1, \1/),
  ]);
}, 60_000);

it.each([
  ['prescribes no messages', (text) => text.replace(/^message: .*\n/gm, '')],
  ['prescribes another design', (text) => text.replaceAll('PREPARE', 'ENDORSE')],
])(
  'says only where the failure showed if the stage %s',
  async (_, change) => {
    const { code } = buildSolution(3, 'handlers', 'all-votes');
    const { fatal } = await recordFailure(change(withSteps(3, 'crash: R3')), change(code));
    expect(fatal.isCause).toBe(false);
  },
  60_000,
);
