/**
 * One slot of Paxos (Paxos Made Simple, §2.2 and §2.3). The letters n, m and k are replicas, b, c and d are
 * ballots, and x and y are values. `quorum1` is a quorum of promises, and `quorum2` a quorum of acceptances.
 */
import type { Model } from '../../../../core/proof/model.ts';

const overlaps: Model['overlaps'] = [
  {
    id: 'accept-promise',
    says: 'The acceptances and the promises share a replica.',
    between: ['acceptances', 'promises'],
  },
];

const relations: Model['relations'] = {
  'left(n, b)': 'n has promised a ballot above b.',
  'reportedNothing(n, b)': 'The PROMISE of n for ballot b reports no value for this slot.',
  'reported(n, b, c)': 'The PROMISE of n for ballot b reports a value from ballot c.',
  'proposed(b, x)': 'A proposer has sent an ACCEPT for x in ballot b.',
  'accepted(n, b, x)': 'n has accepted x in ballot b.',
  'decided(n, x)': 'n has learned that x is chosen.',
};

const definitions: Model['definitions'] = {
  'possible(b, x)': {
    says: 'In some quorum, every member has accepted x in ballot b, or has not yet left b.',
    formula: 'quorum2 m: accepted(m, b, x) or not left(m, b)',
  },
};

const reportsNoHigher = 'reportedNothing(m, b) or exists d: reported(m, b, d) and d <= c';

const guards: Model['guards'] = {
  'quorum-size': {
    says: 'The sizes of the two kinds of quorum add up to more than the number of replicas.',
    formula: 'q1 + q2 > n',
  },
  'nothing-accepted': {
    says: 'The acceptor has accepted nothing below ballot b.',
    formula: 'forall d, y: d < b implies not accepted(n, d, y)',
  },
  'highest-accepted': {
    says: 'The acceptor has accepted nothing above ballot c and below ballot b.',
    formula: 'forall d, y: c < d and d < b implies not accepted(n, d, y)',
  },
  'one-proposal': {
    says: 'No other value was proposed in this ballot.',
    formula: 'forall y: proposed(b, y) implies y = x',
  },
  'nothing-reported': {
    says: 'A quorum of promises reports nothing.',
    formula: 'quorum1 m: reportedNothing(m, b)',
  },
  'highest-report': {
    says: 'A quorum of promises reports nothing above ballot c.',
    formula: `quorum1 m: ${reportsNoHigher}`,
  },
  'promise-kept': {
    says: 'The acceptor has promised no higher ballot.',
    formula: 'not left(n, b)',
  },
  'accept-quorum': {
    says: 'A quorum has accepted the value in this ballot.',
    formula: 'quorum2 m: accepted(m, b, x)',
  },
};

const leavesLowerBallots = 'forall d: d < b implies left(n, d)';

const steps: Model['steps'] = [
  {
    id: 'promise-empty', // Phase 1b
    says: 'An acceptor promises a ballot and reports nothing.',
    parameters: ['n', 'b'],
    guards: ['nothing-accepted'],
    adds: ['reportedNothing(n, b)', leavesLowerBallots],
  },
  {
    id: 'promise', // Phase 1b
    says: 'An acceptor promises a ballot and reports an accepted value.',
    parameters: ['n', 'b', 'c', 'x'],
    when: 'accepted(n, c, x)',
    guards: ['highest-accepted'],
    adds: ['reported(n, b, c)', leavesLowerBallots],
  },
  {
    id: 'propose', // Phase 2a
    says: 'A proposer chooses a value freely.',
    parameters: ['b', 'x'],
    guards: ['one-proposal', 'nothing-reported'],
    adds: ['proposed(b, x)'],
  },
  {
    id: 'propose-reported', // Phase 2a
    says: 'A proposer proposes a reported value.',
    parameters: ['b', 'x', 'c'],
    when: 'proposed(c, x)',
    guards: ['one-proposal', 'highest-report'],
    adds: ['proposed(b, x)'],
  },
  {
    id: 'accept', // Phase 2b
    says: 'An acceptor accepts a proposal.',
    parameters: ['n', 'b', 'x'],
    when: 'proposed(b, x)',
    guards: ['promise-kept'],
    adds: ['accepted(n, b, x)'],
  },
  {
    id: 'decide', // §2.3
    says: 'A replica decides.',
    parameters: ['n', 'b', 'x'],
    when: 'proposed(b, x)',
    guards: ['accept-quorum'],
    adds: ['decided(n, x)'],
  },
];

const lemmas: Model['lemmas'] = [
  {
    id: 'overlap',
    title: 'Promises and acceptances overlap.',
    argument:
      'Two groups must share a replica if their sizes add up to more than n. One is enough, because ' +
      'nobody lies. Paxos needs this only for the acceptances and the promises, so two quorums of the ' +
      'same kind need not overlap.',
    draws: ['decision-survives'],
    says: 'Every quorum of promises shares a replica with every quorum of acceptances.',
    formula: 'for each quorum1 P and quorum2 Q, exists m: m in P and m in Q',
    by: 'counting',
    uses: [],
  },
  {
    id: 'one-proposal',
    title: 'A ballot proposes only one value.',
    argument:
      'Each ballot belongs to one proposer, which picks one value for the slot. It never uses the ballot ' +
      'again, even after a restart.',
    says: 'At most one value is proposed in a ballot.',
    formula: 'forall b, x, y: proposed(b, x) and proposed(b, y) implies x = y',
    by: 'induction',
    uses: [],
  },
  {
    id: 'accept-backed',
    title: 'Only proposed values are accepted.',
    argument:
      'An acceptor takes its value from an ACCEPT, and nobody forges messages. So all acceptances of a ' +
      'ballot are for the one value that was proposed in it.',
    says: 'Every accepted value was proposed in its ballot.',
    formula: 'forall n, b, x: accepted(n, b, x) implies proposed(b, x)',
    by: 'induction',
    uses: [],
  },
  {
    id: 'decision-backed',
    title: 'A decision needs a quorum of acceptances.',
    argument:
      'A replica decides a value only after a quorum has accepted it in one ballot. Each member of that ' +
      'quorum has stored the value together with the ballot.',
    says: 'Every decided value was proposed in some ballot, and accepted there by a quorum.',
    formula:
      'forall x: (exists n: decided(n, x)) implies exists b: proposed(b, x) and quorum2 m: accepted(m, b, x)',
    by: 'induction',
    uses: [],
  },
  {
    id: 'reports-complete',
    title: 'A PROMISE hides nothing.',
    argument:
      'An acceptor puts the highest proposal that it has accepted into its PROMISE. From then on, it ' +
      'accepts nothing in a lower ballot. So its report is complete when it is sent, and it stays ' +
      'complete.',
    says:
      'A PROMISE ends its sender’s part in lower ballots, and its report is at least as high as ' +
      'everything that it accepted in them.',
    formula:
      'forall n, b, c, d, x: d < b implies ' +
      '(reportedNothing(n, b) implies left(n, d) and not accepted(n, d, x)) and ' +
      '(reported(n, b, c) implies left(n, d) and (accepted(n, d, x) implies d <= c))',
    by: 'induction',
    uses: [],
  },
  {
    id: 'safe-proposal',
    title: 'Later ballots keep a chosen value.',
    argument:
      'Suppose that A is chosen, so a quorum has accepted it. A later proposer needs a quorum of ' +
      'promises, and some replica is in both groups. That replica reports this proposal or a higher one, ' +
      'and by the same argument for the ballots in between, every higher one is also for A. The proposer ' +
      'takes the highest reported value, so it proposes A again.',
    draws: ['decision-survives'],
    says: 'A value is proposed only if no other value can be chosen in a lower ballot.',
    formula: 'forall b, c, x, y: proposed(b, x) and c < b and y != x implies not possible(c, y)',
    by: 'induction',
    uses: ['overlap', 'one-proposal', 'accept-backed', 'reports-complete'],
  },
  {
    id: 'agreement',
    title: 'So all replicas agree.',
    argument:
      'Suppose that one replica decides A, and another decides B. The two cannot be from the same ballot, ' +
      'because a ballot proposes only one value. Nor can they be from different ballots, because the ' +
      'later ballot keeps what the earlier one chooses. So there are no two such decisions.',
    says: 'So no two replicas decide differently.',
    formula: 'forall n, m, x, y: decided(n, x) and decided(m, y) implies x = y',
    by: 'consequence',
    uses: ['one-proposal', 'decision-backed', 'safe-proposal'],
  },
];

const anyReports = 'quorum1 m: reportedNothing(m, b) or exists d: reported(m, b, d)';

// An acceptor keeps only the last value that it accepted. If a bug lets it accept a lower ballot after a
// higher one, it no longer reports the highest.
const bugs: Model['bugs'] = {
  'ballots-shared': { 'one-proposal': 'true' },
  'short-accept-quorum': { 'accept-quorum': 'exists k: quorum2 m: m = k or accepted(m, b, x)' },
  'promise-ignored': { 'promise-kept': 'true', 'highest-accepted': 'true' },
  // After a restart, a proposer may also use its ballot again.
  'promise-forgotten': { 'promise-kept': 'true', 'highest-accepted': 'true', 'one-proposal': 'true' },
  'promise-not-raised': { 'highest-accepted': 'true' },
  'accepted-forgotten': { 'nothing-accepted': 'true' },
  'short-promise-quorum': {
    'nothing-reported': 'exists k: quorum1 m: m = k or reportedNothing(m, b)',
    'highest-report': `exists k: quorum1 m: m = k or ${reportsNoHigher}`,
  },
  'reports-ignored': { 'nothing-reported': anyReports },
  'lowest-ballot': { 'highest-report': anyReports },
  'gaps-left': {},
};

const outside: Model['outside'] = [
  'The proof says nothing about progress, the execution of requests or the replies to clients.',
  'It leaves out snapshots and changes of members.',
  'It assumes that no replica lies or loses its disk.',
];

export const model: Model = {
  idea:
    'A value is chosen when a quorum accepts it, and a later proposer must first get promises from a ' +
    'quorum. The two quorums share a replica, which reports what it has accepted. So every later ballot ' +
    'proposes the chosen value again.',
  relations,
  definitions,
  guards,
  quorums: { promises: 'quorum1', acceptances: 'quorum2' },
  overlaps,
  hasNoLiars: true,
  steps,
  lemmas,
  bugs,
  outside,
};
