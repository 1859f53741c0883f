/** The tasks of the opening lesson in which the learner delivers payments, with every order of delivery. */
import { beforeAll, describe, expect, it } from 'vitest';
import { ROOT } from '../../../../../scripts/run.mjs';
import { playLessonText } from '../../../../../test/support/course.ts';
import { everyNth } from '../../../../../test/support/suite.ts';
import { endpointNames } from '../../../../core/text/names.ts';
import { PageRun } from '../../../../session/run/page-run.ts';
import { readSession } from '../../../../session/run/page-session.ts';
import { courseFiles } from '../../cli/course-text.ts';
import type { PlayedStep } from '../../lessons/model/played.ts';
import { readAccounts } from '../../lessons/service/accounts/accounts.ts';
import { withDeliveries } from '../../lessons/service/accounts/deliveries.ts';

const { text } = courseFiles(ROOT, 'lesson').find(({ id }) => id === 'twenty-minutes');
const opening = text
  .split(/^(?=## )/m)
  .slice(0, 4)
  .join('');
const tasks = new Map();
let steps: PlayedStep[];

beforeAll(async () => {
  steps = await playLessonText(opening, {}, tasks);
});

/** Every way to give A, B or nothing first to each of these replicas, except nothing to all. */
function listOrders(replicas: readonly number[]): string[] {
  let orders: string[][] = [[]];
  for (const id of replicas)
    orders = orders.flatMap((order) => [order, [...order, `A${id}`], [...order, `B${id}`]]);
  return orders.slice(1).map((order) => order.join(','));
}

async function accountsAfter({ session, to }) {
  const run = await PageRun.begin(readSession({ kind: 'json', value: session }), null, null);
  await run.extend(() => run.length >= to);
  return readAccounts({ run, from: 0, to });
}

async function attempt(step: number, did: string) {
  const played = await withDeliveries(steps[step - 1], tasks.get(steps[step - 1]), did);
  const answer = played.answers.find(({ preview }) => preview);
  const { replicas } = await accountsAfter(answer.shot);
  const payersOf = (account: number) =>
    replicas
      .filter(({ balances }) => balances.some((own) => own.account === account && own.now.startsWith('100')))
      .map(({ id }) => id);
  return { answer, replicas, paidBob: payersOf(2), paidCarol: payersOf(3) };
}

function receiversOf(letter: string, did: string): number[] {
  return did.split(',').flatMap((part) => (part[0] === letter ? Number(part[1]) : []));
}

describe('computers that pay whatever arrives first', () => {
  it.each(everyNth(listOrders([0, 1, 2, 3]), 3))('%s', async (did) => {
    const { answer, paidBob, paidCarol } = await attempt(1, did);
    // A computer that got nothing from the learner gets the payments in the order in which they were sent.
    expect(paidCarol).toEqual(receiversOf('B', did));
    expect(paidBob).toEqual([0, 1, 2, 3].filter((id) => !paidCarol.includes(id)));
    expect(answer.isRight).toBe(paidBob.length > 0 && paidCarol.length > 0);
    const named = answer.isRight
      ? [`${endpointNames(paidBob)} paid Tom`, `${endpointNames(paidCarol)} paid Susan`]
      : [paidBob.length > 0 ? 'all paid Tom' : 'all paid Susan'];
    for (const words of named) expect(answer.shot.caption).toContain(words);
  });

  it('moves the money at once, refuses a second payment, and keeps the letters if B goes first', async () => {
    const { answer } = await attempt(1, 'B2,A2');
    const { payments, replicas } = await accountsAfter(answer.preview);
    expect(payments).toMatchObject([
      { letter: 'A', payee: 2, amount: '100 USD' },
      { letter: 'B', payee: 3, amount: '100 USD' },
    ]);
    expect(replicas[2].received).toEqual([
      { letter: 'B', outcome: 'paid' },
      { letter: 'A', outcome: 'refused' },
    ]);
    expect(replicas[2].balances.map(({ now }) => Number.parseInt(now, 10))).toEqual([0, 0, 100]);
    expect(replicas[1]).toMatchObject({ role: null, received: [], deliverable: ['A', 'B'] });
  });

  it('skips deliveries that are not possible', async () => {
    const { answer, paidCarol } = await attempt(1, 'B1,B1,C0,A9,crash:2');
    expect(answer.isRight).toBe(true);
    expect(paidCarol).toEqual([1]);
    expect(await withDeliveries(steps[0], tasks.get(steps[0]), 'A7')).toBe(steps[0]);
  });
});

describe('computers that follow a leader', () => {
  const complete = ['A0,B1,B2,B3,B0,A1,A2,A3', 'A1,A2,A3,B1,B2,B3,B0,A0'];

  it.each([...listOrders([0, 1, 3]), ...complete])('%s', async (did) => {
    const { answer, replicas, paidBob, paidCarol } = await attempt(2, did);
    const first = replicas[0].received[0].letter;
    expect(first).toBe(/([AB])0/.exec(did)?.[1] ?? 'A');
    expect([paidBob, paidCarol]).toEqual(first === 'A' ? [[0, 1, 2, 3], []] : [[], [0, 1, 2, 3]]);
    expect(replicas.slice(1).map(({ proposed }) => proposed[0])).toEqual([first, first, first]);
    expect(answer.isRight).toBe(true);
    expect(answer.shot.caption).toContain(`got ${first} first`);
  });
});

describe('computers that follow a lying leader', () => {
  it.each(listOrders([1, 2, 3]))('%s', async (did) => {
    const { answer, paidBob, paidCarol } = await attempt(3, did);
    expect([paidBob, paidCarol]).toEqual([receiversOf('A', did), receiversOf('B', did)]);
    expect(answer.isRight).toBe(paidBob.length > 0 && paidCarol.length > 0);
    if (paidBob.length > 0) expect(answer.shot.caption).toContain(`${endpointNames(paidBob)} paid Tom`);
    if (paidCarol.length > 0) expect(answer.shot.caption).toContain(`${endpointNames(paidCarol)} paid Susan`);
  });

  it('ignores a second proposal for the first place', async () => {
    const { answer, replicas } = await attempt(3, 'A1,A2,A3,B1,B2,B3');
    expect(answer.isRight).toBe(false);
    expect(replicas[1].received.map(({ outcome }) => outcome)).toEqual(['paid', 'ignored']);
  });
});

it.each([
  ['show: accounts Alice, Tom, Susan', 'show: ring', /"accounts".*found.*ring.*line \d+/],
  ['with: bug no-pre-prepare', 'with: 5 replicas', /at most 4 replicas.*found 5.*line \d+/],
  [
    'terms: leader, consensus',
    'scenario: first-light\nwith: 5 replicas\nsay: Look.',
    /at most 4 replicas.*line \d+/,
  ],
  ['- Give A first to all the computers.', '- Give A first to {it}.\n  for: R0, R1', /"for:".*line \d+/],
  [
    'payment of c0 to R0, R1, R2, R3',
    'payment of c0 to R0\n  do: deliver the payment of c0 to R0',
    /R0, found none/,
  ],
])('a file in which "%s" becomes "%s" is refused', async (written, changed, problem) => {
  await expect(playLessonText(opening.replace(written, changed))).rejects.toThrow(problem);
});

it('a later ring and the options of its liar keep the names of the payees', async () => {
  const upToLie = text.split(/^(?=## )/m).slice(0, 8);
  const { lie, answers } = (await playLessonText(upToLie.join(''))).at(-1);
  const payments = [expect.stringMatching(/^100 USD.*Tom$/), expect.stringMatching(/^100 USD.*Susan$/)];
  expect(Object.values(lie.names.payments)).toEqual(payments);
  expect(answers[0].shot.focus.payments).toEqual({ A: payments[0], B: payments[1] });
});
