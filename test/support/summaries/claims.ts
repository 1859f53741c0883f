/**
 * Reads a summary clause by clause, and judges each against the truth. It knows the words of summaries, but
 * uses none of their code. A clause that it cannot read counts as false.
 */
import type { Truth } from './truth.ts';

export interface Subject {
  /** The run that the words are about. */
  readonly own: Truth;
  /** The run with which they contrast it. */
  readonly other: Truth;
  /** Plays the first of them again, with one more request long after its end. */
  probe(): Promise<{ isAnswered: boolean; hasNewLeader: boolean }>;
}

export interface Claim {
  readonly topic: string;
  readonly words: string;
  readonly isTrue: boolean;
  readonly position: number;
}

type Judge = (subject: Subject, ...groups: string[]) => boolean | Promise<boolean>;

const WHO = String.raw`(R\d+(?:(?:, | and )R\d+)*|\d+ replicas)`;
const WHAT = String.raw`(one request|\d+ requests|the payment|[A-Z]\d*′*(?:(?:, | and )[A-Z]\d*′*)*)`;
const TIME = String.raw`([\d,]+ m?s)`;
const INSTEAD = String.raw`(?: instead of ([\d,]+(?: m?s)?))?`;
const VALUE = String.raw`(no value|[\w⊥]+)`;

const listWhere = ({ replicas }: Truth, test) => replicas.filter(test).map(({ id }) => id);
export const listBehind = (truth: Truth) => listWhere(truth, ({ isBehind }) => isBehind);
export const listCorrupted = (truth: Truth) => listWhere(truth, ({ isCorrupted }) => isCorrupted);
export const listOpen = ({ requests }: Truth) => requests.filter(({ wait }) => wait === null);
const countSentAndOpen = (truth: Truth) => listOpen(truth).filter(({ key }) => key !== null).length;
const longestWait = ({ requests }: Truth) => Math.max(...requests.map(({ wait }) => wait ?? 0));
const listValues = ({ decisions }: Truth) => [...new Set(decisions.map(({ value }) => value))].sort();

function isTime(words: string, time: number | null | undefined): boolean {
  const unit = / s$/.test(words) || (time >= 10_000_000 && !/ms$/.test(words)) ? 1_000_000 : 1000;
  return typeof time === 'number' && Number(words.replace(/\D/g, '')) === Math.round(time / unit);
}

function namesExactly(words: string, ids: readonly number[]): boolean {
  if (words.endsWith('replicas')) return Number.parseInt(words, 10) === ids.length;
  return words.match(/\d+/g).join() === ids.join();
}

function isTrueOfEach(words: string, { replicas }: Truth, test): boolean {
  if (words.endsWith('replicas')) return replicas.filter(test).length >= Number.parseInt(words, 10);
  return words.match(/\d+/g).every((id) => test(replicas[id]));
}

function countRequests(words: string): number {
  if (/^(?:one|the) /i.test(words)) return 1;
  return Number.parseInt(words, 10) || words.split(/, | and /).length;
}

function pairRequests({ own, other }: Subject) {
  const theirs = (key) => other.requests.find((request) => request.key === key);
  const pairs = own.requests.map((request) => [request, theirs(request.key)]);
  return pairs.filter((pair) => pair.every((request) => typeof request?.wait === 'number'));
}

function readOrder({ replicas }: Truth): readonly string[] {
  const orders = replicas.filter(({ lied }) => !lied).map(({ order }) => order);
  return orders.sort((a, b) => b.length - a.length)[0] ?? [];
}

/** All that a user could notice, for claims that two runs end alike. */
export function fingerprint(truth: Truth): string {
  const [harm] = truth.harms;
  const inMs = (time) => (typeof time === 'number' ? Math.round(time / 1000) : null);
  if (harm !== undefined) return JSON.stringify([harm.property, inMs(harm.at)]);
  return JSON.stringify([
    truth.requests.map(({ key, wait, isPaid }) => [wait === null ? '' : key, inMs(wait), isPaid]).sort(),
    truth.takesRequests ? null : [listValues(truth), inMs(truth.results.at(-1))],
    truth.invariants.map(({ property }) => property).sort(),
    truth.isLeaderUnstable || truth.leaders.map(({ replica }) => replica),
    [listBehind(truth), listCorrupted(truth), truth.convicted],
  ]);
}

const isAlike: Judge = ({ own, other }) => fingerprint(own) === fingerprint(other);

/** The first pattern that fits takes its words. */
const CLAUSES: readonly (readonly [topic: string, pattern: string, judge: Judge])[] = [
  ['same', 'the faults? makes? no difference|made no difference', isAlike],
  ['same', '(?:the delay is )?too short to matter|the other faults? (?:is|are) enough without it', isAlike],
  ['same', 'enough by itself, but the other faults? (?:is|are) enough too', isAlike],
  ['same', 'the delay is too short to change the leader', ({ own }) => own.leaders.length === 0],
  [
    'repaired',
    'its damage does not last',
    ({ own, other }) => `${listCorrupted(own)}` === `${listCorrupted(other)}`,
  ],
  [
    'harm',
    String.raw`a guarantee is violated at ${TIME}(?:, because [^.]*)?(?: \(\S+\))?`,
    ({ own }, time) => own.harms.some(({ at }) => isTime(time, at)),
  ],
  ['no harm', 'no guarantee is violated', ({ own }) => own.harms.length === 0],
  ['no harm', 'every invariant holds', ({ own }) => own.invariants.length === 0],
  [
    'invariant',
    String.raw`(?:an invariant fails|(\d+) invariants fail, the first) at ${TIME}(?:, because [^.,]*)?`,
    ({ own }, count = '1', time) =>
      own.invariants.length >= Number(count) && own.invariants.some(({ at }) => isTime(time, at)),
  ],
  ['unknown', 'the end is unknown(?:, because the run is too long to try beyond [^.]*)?', () => true],
  [
    'unanswered',
    String.raw`(?:client c\d|${WHAT}) still ha(?:s|ve) no answer after ${TIME}, and the run was not tried any further`,
    ({ own }, what = 'one request', time) => {
      const late = own.requests.filter(({ at }) => at === null || at / 1000 >= toMs(time) - 500);
      return late.length >= countRequests(what);
    },
  ],
  [
    'unanswered',
    `${WHO} ha(?:s|ve) not de(?:cid|liver)ed after ${TIME}, and the run was not tried any further`,
    ({ own }, who) => namesExactly(who, listBehind(own)),
  ],
  [
    'unanswered',
    String.raw`the run is stuck, and (?:client c\d never gets an answer|${WHAT} (?:is|are) never answered)`,
    ({ own }, what = 'one request') => countSentAndOpen(own) === countRequests(what),
  ],
  [
    'unanswered',
    `the run is stuck without a quorum, because (?:${WHO} (?:is|are) down)?[^.]*?, ` +
      String.raw`so (?:client c\d never gets an answer|${WHAT} (?:is|are) never answered)`,
    ({ own }, who, what = 'one request') =>
      countSentAndOpen(own) === countRequests(what) &&
      (who === undefined || isTrueOfEach(who, own, ({ isUp }) => !isUp)),
  ],
  ['unanswered', 'no honest replica (?:ever )?de(?:cide|liver)s', ({ own }) => own.decisions.length === 0],
  [
    'answer',
    String.raw`(?:client c\d gets (?:an|her) answer after|the answer takes) ${TIME}${INSTEAD}`,
    ({ own, other }, time, usual) =>
      own.requests.length === 1 &&
      isTime(time, own.requests[0].wait) &&
      (usual === undefined || isTime(usual, other.requests[0].wait)),
  ],
  [
    'answer',
    String.raw`(?:both|all (\d+)) requests are answered, each within ${TIME}`,
    ({ own }, count = '2', time) => own.results.length === Number(count) && isTime(time, longestWait(own)),
  ],
  [
    'answer',
    `(the honest|some) replicas de(?:cide|liver) ${VALUE}(?: instead of ${VALUE})? after ${TIME}${INSTEAD}`,
    ({ own, other }, who, value, usualValue, time, usualTime) =>
      /some/i.test(who) === listBehind(own).length > 0 &&
      `${listValues(own)}` === value &&
      isTime(time, own.results.at(-1)) &&
      (usualValue === undefined || `${listValues(other)}` === usualValue) &&
      (usualTime === undefined || isTime(usualTime, other.results.at(-1))),
  ],
  ['answer', `the decision takes ${TIME}`, ({ own }, time) => isTime(time, own.results.at(-1))],
  [
    'delay',
    `${WHAT} waits ${TIME}${INSTEAD}`,
    (subject, _, time, usual = time) =>
      pairRequests(subject).some(([ours, theirs]) => isTime(time, ours.wait) && isTime(usual, theirs.wait)),
  ],
  [
    'delay',
    'the waits differ, which may be luck in mining',
    (subject) => pairRequests(subject).some(([ours, theirs]) => ours.wait !== theirs.wait),
  ],
  [
    'lost',
    `${WHAT} (?:was|were) confirmed, but no honest replica has (?:it|them) any more`,
    ({ own }) =>
      own.results.length > 0 && own.replicas.every(({ lied, hasPayments }) => lied || !hasPayments),
  ],
  ['no harm', 'no payment is lost', ({ own }) => own.replicas.some(({ hasPayments }) => hasPayments)],
  [
    'value',
    `${WHAT} (?:is|are) (?:not )?paid(?: instead of ${WHAT})?`,
    (subject) => pairRequests(subject).some(([ours, theirs]) => ours.isPaid !== theirs.isPaid),
  ],
  [
    'corrupted',
    `${WHO} keeps? a corrupted state`,
    ({ own }, who) =>
      isTrueOfEach(who, own, (one) => one.isCorrupted !== false) &&
      listCorrupted(own).every((id) => who.includes(`R${id}`)),
  ],
  [
    'repaired',
    `${WHO} (?:(?:was|were) corrupted, but (?:is|are) sound|ha(?:s|ve) a sound state) again`,
    ({ own }, who) => isTrueOfEach(who, own, (one) => one.wasCorrupted && one.isUp && !one.isCorrupted),
  ],
  [
    'no harm',
    `${WHO} ha(?:s|ve) a sound state`,
    ({ own }, who) => isTrueOfEach(who, own, (one) => !one.isCorrupted),
  ],
  [
    'behind',
    `${WHO} (?:stays? behind|never de(?:cide|liver)s?)`,
    ({ own }, who) => namesExactly(who, listBehind(own)),
  ],
  [
    'behind',
    'no running honest replica has executed (?:the|every) payment(?:, because the new leader [^.]*)?',
    ({ own }) => own.replicas.every(({ isUp, lied, isBehind }) => !isUp || lied || isBehind),
  ],
  [
    'no harm',
    `${WHO} (?:keeps? up|(?:is|are) not behind|de(?:cide|liver)s? too)`,
    ({ own }, who) => isTrueOfEach(who, own, ({ isUp, isBehind }) => isUp && !isBehind),
  ],
  [
    'leader',
    String.raw`R(\d+) (?:is the new leader(?! in \w+ \d+ of)|took over) in \w+ (\d+)(?: of slot (\d+))?` +
      String.raw`(?:, after (\d+) changes of leader)?`,
    ({ own: { leaders, replicas } }, replica, view, slot = '0', count = '1') => {
      const last = leaders.at(-1);
      const isLast = `${[last?.replica, last?.slot]}` === `${[replica, slot]}`;
      // Messages do not show whether anybody has believed an earlier liar's claim to lead.
      const doubtful = leaders.slice(0, -1).filter((leader) => replicas[leader.replica].lied).length;
      const uncounted = leaders.length - Number(count);
      return isLast && uncounted >= 0 && uncounted <= doubtful && last.views.includes(Number(view));
    },
  ],
  [
    'leader',
    String.raw`while the old leader R(\d+) is cut off and can commit nothing`,
    ({ own }, id) => own.replicas[id].isUp && own.replicas[id].losesMessages,
  ],
  ['leader', 'the leader is deposed again and again', ({ own }) => own.isLeaderUnstable],
  [
    'no change',
    'no state is repaired',
    ({ own }) => own.replicas.every((one) => !one.isUp || !one.wasCorrupted || one.isCorrupted !== false),
  ],
  ['no change', 'the leader is not replaced', ({ own }) => own.leaders.length === 0],
  [
    'election',
    String.raw`R(\d+) (?:is|was) elected instead of R(\d+)`,
    ({ own, other }, id, usual) =>
      `${[own.lastLeader?.replica, other.lastLeader?.replica]}` === `${[id, usual]}`,
  ],
  [
    'election',
    String.raw`R(\d+) (?:leads|led) \w+ (\d+) instead of \w+ (\d+)`,
    ({ own, other }, id, view, usual) =>
      `${[own.lastLeader?.replica, own.lastLeader?.view, other.lastLeader?.view]}` === `${[id, view, usual]}`,
  ],
  [
    'leader',
    String.raw`R(\d+) leads \w+ (\d+), and no request is waiting`,
    ({ own }, id, view) => `${[own.lastLeader?.replica, own.lastLeader?.view]}` === `${[id, view]}`,
  ],
  [
    'answer',
    String.raw`(?:both|all (\d+)) requests are answered|the client has its answer`,
    ({ own }, count) =>
      listOpen(own).length === 0 && own.requests.length === Number(count ?? own.requests.length),
  ],
  ['invariant', 'a step of its proof has failed', ({ own }) => own.invariants.length > 0],
  [
    'convicted',
    `only ${WHO} (?:is|are) convicted of lying`,
    ({ own }, who) => own.harms.length > 0 || namesExactly(who, own.convicted),
  ],
  [
    'convicted',
    `${WHO} (?:is|are) convicted of lying`,
    ({ own }, who) =>
      own.harms.length > 0
        ? isTrueOfEach(who, own, ({ id }) => own.convicted.includes(id))
        : namesExactly(who, own.convicted),
  ],
  [
    'no change',
    `nobody is convicted(?: within ${TIME})?`,
    ({ own }, time) => own.convictedAt === undefined || own.convictedAt > 1000 * toMs(time ?? '9999 s'),
  ],
  [
    'order',
    'the requests are executed in another order',
    ({ own, other }) => `${readOrder(own)}` !== `${readOrder(other)}`,
  ],
  ['next', 'a further request could be served', async ({ probe }) => (await probe()).isAnswered],
  [
    'next',
    'too few replicas (?:can reach each other to serve a further request|are left to decide one)',
    async ({ probe }) => !(await probe()).isAnswered,
  ],
  ['next', 'a further request may be answered, but that is not guaranteed', () => true],
  ['next', String.raw`messages to or from R\d+ are lost or slow, so it may not stay the leader`, () => true],
  [
    'next',
    String.raw`(?:R\d+ (?:is down|cannot reach a quorum), so the|The) next request needs a new leader`,
    async ({ probe }) => {
      const { isAnswered, hasNewLeader } = await probe();
      return hasNewLeader || !isAnswered;
    },
  ],
  [
    'stranded',
    `${WHO} (?:is|are) left asking for a new leader, but the others do not join in`,
    ({ own }, who) =>
      isTrueOfEach(who, own, ({ isUp, asksForView }) => isUp && asksForView >= own.lastLeader.view),
  ],
  [
    'no change',
    'nobody is left asking for a new leader',
    ({ own }) =>
      own.replicas.every(
        (one) => !one.isUp || one.lied || one.isBehind || one.asksForView <= own.lastLeader.view,
      ),
  ],
  [
    'answer',
    String.raw`${WHO} de(?:cid|liver)ed ${VALUE}`,
    ({ own }, who, value) =>
      isTrueOfEach(who, own, ({ lied, decision }) => !lied && decision?.value === value),
  ],
  ['unanswered', 'no honest replica has de(?:cid|liver)ed', ({ own }) => own.decisions.length === 0],
  ['behind', `(?<=; )${WHO} ha(?:s|ve) not`, ({ own }, who) => namesExactly(who, listBehind(own))],
  ['status', `${WHO} (?:is|are) down`, ({ own }, who) => isTrueOfEach(who, own, ({ isUp }) => !isUp)],
  ['status', `${WHO} lies?`, ({ own }, who) => isTrueOfEach(who, own, ({ lied }) => lied)],
];

const LINKS = /without it|if the run goes on|\band\b|[\s.,:]/gi;

function toMs(time: string): number {
  return Number(time.replace(/\D/g, '')) * (time.endsWith(' s') ? 1000 : 1);
}

/** In the order of the text. */
export async function judgeClaims(text: string, subject: Subject): Promise<readonly Claim[]> {
  const claims: Claim[] = [];
  let rest = text;
  for (const [topic, pattern, judge] of CLAUSES) {
    for (const match of rest.matchAll(new RegExp(String.raw`\b(?:${pattern})`, 'gi'))) {
      const [words, ...groups] = match;
      claims.push({ topic, words, isTrue: await judge(subject, ...groups), position: match.index });
      rest = rest.replace(words, ' '.repeat(words.length));
    }
  }
  const isRead = rest.replace(LINKS, '') === '';
  const unread = isRead
    ? []
    : [{ topic: 'unread', words: rest.trim(), isTrue: false, position: text.length }];
  return [...claims, ...unread].sort((a, b) => a.position - b.position);
}
