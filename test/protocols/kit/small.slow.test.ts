/** The small API: what a replica sees, its types, and the line of each slip. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { fromRoot } from '../../../scripts/run.mjs';
import { apiReference } from '../../../src/features/workshop/model/api-reference.ts';
import { template, unload } from '../../support/cli/custom-protocols.ts';
import { typeErrors } from '../../support/type-errors.ts';
import { judge, readStage, withAttacks } from '../../support/workshop.ts';

afterAll(unload);

const stage = withAttacks(readStage('free').text);

/** `start` is line 5, and `onVote` line 6. */
const file = (start: string, onVote = '') => `import { protocol } from 'quorumscope/protocol';
protocol({
  messages: { VOTE: { view: 'view', value: 'value' }, SHOW: { proof: ['VOTE'] } },
  state: { seen: [0] },
  start(me) { void me; ${start} },
  on: { SHOW() {}, VOTE(me, vote) { void [me, vote]; ${onVote} } },
});`;
const vote = "me.broadcast('VOTE', { view: 0, value: me.input });";

const slips = [
  ["me.broadcast('VOET', { view: 0, value: 'A' });", 'VOET'],
  ["me.broadcast('VOTE', { value: 'A' });", 'VOTE.view'],
  ["me.broadcast('VOTE', { view: 0, value: 1 });", 'VOTE.value'],
  ["me.broadcast('VOTE', { view: 0, value: 'A', from: 2 });", 'from'],
  ["me.got('VOTE', { veiw: 0 });", 'veiw'],
  ["me.send(1, 'VOTE', { view: 0, value: null });", 'value?'],
  ['void me.qourum;', 'qourum'],
  ['me.voted = true;', 'me.state'],
  ['me.id = 2;', 'me.id'],
  ["me.decide('C');", '"C"'],
  ['me.setTimer();', 'setTimer'],
  ['me.signers(3);', 'signers'],
  ['me.state.seen = new Set();', 'Set'],
];

it.each([
  ...slips,
  ["me.broadcast('SHOW', { proof: [{ type: 'VOTE', from: 1, view: 0, value: 'A' }] });", 'SHOW.proof'],
  ["me.send(4, 'VOTE', { view: 0, value: 'A' });", 'send'],
  ['me.view = -1;', 'me.view'],
  ['me.state.seen = Array(30_000);', 'state'],
  ['me.state.seen.push(me.state);', 'state'],
  [`for (;;) ${vote}`, 'flood'],
  ["throw new Error('oops');", 'oops'],
])(
  'names the line of %s',
  async (code, word) => {
    expect(await judge(stage, file(code))).toMatchObject({
      status: 'mistake',
      line: 5,
      summary: expect.stringContaining(word),
    });
  },
  60_000,
);

it('names the handler that makes the state huge, although the step began in another', async () => {
  expect(await judge(stage, file(vote, 'me.state.seen = Array(30_000);'))).toMatchObject({
    status: 'mistake',
    line: 6,
  });
}, 60_000);

it('names the line of a flood over many steps', async () => {
  const answer = "if (vote.from !== me.id) me.broadcast('VOTE', { view: ++me.view, value: 'A' });";
  expect(await judge(stage, file(vote, answer))).toMatchObject({ status: 'mistake', line: 6 });
}, 120_000);

it.each([
  [file('').replace('start(', 'strat('), 'strat'],
  [file('').replace('SHOW() {},', ''), 'on.SHOW'],
  [file('').replace("['VOTE']", "['SHOW']"), 'SHOW.proof'],
  [file('me.setTimer(1);'), 'timeout'],
  [file('').replace('VOTE: {', `${[...'ABCDEFGHIJK'].map((type) => `${type}: {}`)}, VOTE: {`), '12'],
  [file('').replace('proof:', `${[...'abcdefgh'].map((field) => `${field}: 'value'`)}, proof:`), '8'],
  [template, 'defineProtocol'],
])('refuses definition %#', async (code, word) => {
  expect(await judge(stage, code)).toMatchObject({
    status: 'mistake',
    summary: expect.stringContaining(word),
  });
});

it('shows a handler only what the reference lists', async () => {
  const names = (owner) => apiReference.filter((entry) => entry.owner === owner).map(({ name }) => name);
  const shown = async (what) =>
    /<(.*)>/.exec((await judge(stage, file(vote, `throw '<' + ${what} + '>';`))).summary)[1];
  expect(await shown('Reflect.ownKeys(me)')).toBe(names('me').join());
  expect(await shown('Reflect.ownKeys(vote).sort()')).toBe([...names('message'), 'value', 'view'].join());
});

it('gives each replica its own state, sends no repeat, and stops at the decision', async () => {
  const count = `if (me.state.seen.push(vote.from) === 4) me.decide(me.got('VOTE')[0].value);
    if (me.state.seen.length > 4) throw 'it went on';`;
  const { status, checks } = await judge(stage, file(vote + vote, count));
  expect([status, checks[0].replay.arrows.length]).toEqual(['passed', 12]);
});

it('lets no replica read another’s input from a constant', async () => {
  const code = `${file('if (me.id === 0) shared.set(0, me.input); me.decide(shared.get(0) ?? me.input);')}
    const shared = new Map();`;
  expect((await judge(stage, code)).status).toBe('mistake');
});

it('has types that accept the manual and refuse each slip', () => {
  const tutorial = readFileSync(fromRoot('docs/experiment/your-own-protocol.md'), 'utf8');
  const right = {
    'manual.ts': /```ts\n(.*?)```/s.exec(tutorial)[1],
    'lists.ts': file(
      vote,
      "me.state.seen.push(me.signers([vote], { view: 0 })); me.broadcast('SHOW', { proof: me.got('VOTE') });",
    ),
    'empty.ts': file("me.send(0, 'VOTE', { view: 0, last: -1, value: null });").replace(
      "'value'",
      "'value?', last: 'view?'",
    ),
    'stage.ts': readStage(4).solution,
  };
  const wrong = Object.fromEntries(slips.map(([code], at) => [`slip-${at}.ts`, file(code)]));
  const errors = typeErrors({ ...right, ...wrong });
  for (const name in right) expect(errors[name], name).toEqual([]);
  for (const name in wrong) expect(errors[name], name).toHaveLength(1);
}, 120_000);

const GOT = "me.got('VOTE', { view, value })";

it.each([
  ['me.got.filter(Boolean);', GOT],
  ['if (me.got.length >= me.quorum) return;', GOT],
  ['for (const each of me.got) void each;', GOT],
  ['void [...me.got];', GOT],
  ['void me.got[0];', GOT],
  ['me.signers(me.got);', GOT],
  ['me.state.seen = me.got;', GOT],
  ["me.broadcast('SHOW', { proof: me.got });", GOT],
  ['if (me.signers >= me.quorum) return;', `me.signers(${GOT})`],
  ['me.decide = vote.value;', 'me.decide(value)'],
  ['me.setTimer = 2;', 'me.setTimer(1)'],
])('shows the call that %j lacks', async (code, call) => {
  expect(JSON.stringify(await judge(stage, file(vote, code)))).toContain(`a call such as ${call}`);
});

it('lets code pass on, bind and apply the functions of me', async () => {
  const code = `const { got } = me; JSON.stringify(me); got.call(me, 'VOTE'); me.got.bind(me)('VOTE');
    ['VOTE'].map((type) => me.got.apply(me, [type]));`;
  expect((await judge(stage, file(vote, code))).status).toBe((await judge(stage, file(vote))).status);
  expect(JSON.stringify(await judge(stage, file(vote, code)))).not.toContain('a call such as');
});

it('shows the call wherever a stage names a function of me', () => {
  const functions = apiReference.filter(({ owner, signature }) => owner === 'me' && signature.includes('('));
  for (const id of [1, 2, 3, 4, 5, 6, 7, 8, 'free'])
    for (const { name } of functions) expect(readStage(id).text).not.toContain(`\`me.${name}\``);
});
