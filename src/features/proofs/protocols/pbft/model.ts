/**
 * One slot of PBFT (OSDI'99 §4.2 and §4.4). The letters n, m and k are honest replicas, u, v and w are views,
 * and x and y are values. The model has no leader, because a lying leader can propose anything. So it allows
 * every vote that a follower's own checks allow. `quorum1` counts the proposal and the PREPAREs, `quorum2`
 * the COMMITs, and `quorum3` the VIEW-CHANGEs.
 */
import type { Model } from '../../../../core/proof/model.ts';

const overlaps: Model['overlaps'] = [
  {
    id: 'prepare-prepare',
    says: 'Any two quorums of PREPAREs share an honest replica.',
    between: ['prepareQuorum', 'prepareQuorum'],
  },
  {
    id: 'commit-view-change',
    says: 'The COMMITs and the VIEW-CHANGEs share an honest replica.',
    between: ['commitQuorum', 'viewChangeQuorum'],
  },
];

const relations: Model['relations'] = {
  'voted(n, v, x)': 'n has sent a PREPARE for x in view v, or a PRE-PREPARE as the leader.',
  'prepared(n, v, x)': 'n has become prepared for x in view v, and has sent its COMMIT.',
  'left(n, v)': 'n has sent a VIEW-CHANGE for a view after v.',
  'reportedNothing(n, v)': 'The VIEW-CHANGE of n for view v has no certificate for this slot.',
  'reported(n, v, w)': 'The VIEW-CHANGE of n for view v has a certificate from view w.',
  'decided(n, x)': 'n has decided x.',
};

const definitions: Model['definitions'] = {
  'certified(v, x)': {
    says: 'A quorum has voted for x in view v.',
    formula: 'quorum1 m: voted(m, v, x)',
  },
  'possible(v, x)': {
    says: 'In some quorum, every honest member has sent COMMIT for x in view v, or has not yet left v.',
    formula: 'quorum2 m: prepared(m, v, x) or not left(m, v)',
  },
};

const guards: Model['guards'] = {
  'quorum-size': {
    says: 'With n replicas and f liars, the quorums that must overlap share more than f replicas.',
    formula: '2q1 > n + f and q2 + q3 > n + f',
  },
  'one-vote': {
    says: 'The replica has voted for no other value in this view.',
    formula: 'forall y: voted(n, v, y) implies y = x',
  },
  'nothing-reported': {
    says: 'This is the first view, or a quorum of VIEW-CHANGEs reports nothing.',
    formula: '(forall u: v <= u) or quorum3 m: reportedNothing(m, v)',
  },
  certificate: {
    says: 'The reported value has a certificate from view w.',
    formula: 'certified(w, x)',
  },
  'newest-report': {
    says: 'A quorum of VIEW-CHANGEs reports nothing newer than view w.',
    formula: 'quorum3 m: reportedNothing(m, v) or exists u: reported(m, v, u) and u <= w',
  },
  'prepare-quorum': {
    says: 'A quorum has voted for the value in this view.',
    formula: 'certified(v, x)',
  },
  'not-left': {
    says: 'The replica has not left this view.',
    formula: 'not left(n, v)',
  },
  'nothing-prepared': {
    says: 'The replica has prepared nothing before view v.',
    formula: 'forall u, y: u < v implies not prepared(n, u, y)',
  },
  'newest-prepared': {
    says: 'The replica has prepared nothing after view w and before view v.',
    formula: 'forall u, y: w < u and u < v implies not prepared(n, u, y)',
  },
  'commit-quorum': {
    says: 'A quorum has sent COMMIT for the value in this view.',
    formula: 'quorum2 m: prepared(m, v, x)',
  },
};

const leavesEarlierViews = 'forall u: u < v implies left(n, u)';

const steps: Model['steps'] = [
  {
    id: 'vote', // §4.2
    says: 'A replica votes for a new value.',
    parameters: ['n', 'v', 'x'],
    guards: ['one-vote', 'nothing-reported'],
    adds: ['voted(n, v, x)'],
  },
  {
    id: 'commit', // §4.2, prepared(m, v, n, i)
    says: 'A replica becomes prepared and sends COMMIT.',
    parameters: ['n', 'v', 'x'],
    guards: ['prepare-quorum', 'not-left'],
    adds: ['prepared(n, v, x)'],
  },
  {
    id: 'decide', // §4.2, committed-local(m, v, n, i)
    says: 'A replica decides.',
    parameters: ['n', 'v', 'x'],
    guards: ['commit-quorum'],
    adds: ['decided(n, x)'],
  },
  {
    id: 'report-nothing', // §4.4
    says: 'A replica asks for a new view and reports nothing.',
    parameters: ['n', 'v'],
    guards: ['nothing-prepared'],
    adds: ['reportedNothing(n, v)', leavesEarlierViews],
  },
  {
    id: 'report', // §4.4, the set P
    says: 'A replica asks for a new view and reports a certificate.',
    parameters: ['n', 'v', 'w'],
    guards: ['newest-prepared'],
    adds: ['reported(n, v, w)', leavesEarlierViews],
  },
  {
    id: 'vote-reported', // §4.4, the set O
    says: 'A replica votes for a value that was reported from an earlier view.',
    parameters: ['n', 'v', 'x', 'w'],
    when: 'w < v',
    guards: ['one-vote', 'certificate', 'newest-report'],
    adds: ['voted(n, v, x)'],
  },
];

const lemmas: Model['lemmas'] = [
  {
    id: 'overlap',
    title: 'Quorums share an honest replica.',
    argument:
      'Two groups must share replicas if their sizes add up to more than n. If they share more than f, ' +
      'then one of those is honest, because at most f replicas lie. PBFT needs this twice: for any two ' +
      'quorums of votes, and for the COMMITs and the VIEW-CHANGEs.',
    draws: ['one-prepared', 'decision-survives'],
    says: 'Two quorums of PREPAREs share an honest replica, and so do those of COMMITs and VIEW-CHANGEs.',
    formula: 'for each quorum1 P and Q, and each quorum2 P and quorum3 Q, exists m: m in P and m in Q',
    by: 'counting',
    uses: [],
  },
  {
    id: 'one-vote',
    title: 'A replica votes once in a view.',
    argument:
      'An honest replica remembers which proposal it has accepted for the slot. If the leader sends it a ' +
      'different one in the same view, it refuses to vote again.',
    says: 'An honest replica votes for at most one value in a view.',
    formula: 'forall n, v, x, y: voted(n, v, x) and voted(n, v, y) implies x = y',
    by: 'induction',
    uses: [],
  },
  {
    id: 'commit-backed',
    title: 'A COMMIT needs a quorum of votes.',
    argument:
      'An honest replica sends COMMIT only after a quorum has voted for the value in that view. Votes are ' +
      'signed, so the honest members of that quorum really did vote for it.',
    says: 'Every honest COMMIT is backed by a quorum of votes in its view.',
    formula: 'forall v, x: (exists n: prepared(n, v, x)) implies certified(v, x)',
    by: 'induction',
    uses: [],
  },
  {
    id: 'one-prepared',
    title: 'A view prepares only one value.',
    argument:
      'Suppose that A and B were both prepared in one view. Then each had a quorum of votes, and the two ' +
      'quorums share an honest replica. That replica would have voted for both values, but it votes only ' +
      'once. So all honest COMMITs of a view are for the same value.',
    draws: ['one-prepared'],
    says: 'So honest replicas send COMMIT for at most one value in a view.',
    formula: 'forall n, m, v, x, y: prepared(n, v, x) and prepared(m, v, y) implies x = y',
    by: 'consequence',
    uses: ['overlap', 'one-vote', 'commit-backed'],
    overlaps: ['prepare-prepare'],
  },
  {
    id: 'decision-backed',
    title: 'A decision needs a quorum of COMMITs.',
    argument:
      'An honest replica decides only when it has a quorum of COMMITs from one view. So behind every ' +
      'decision stands a quorum whose honest members are all prepared for that value.',
    says: 'Every honest decision is backed by a quorum of COMMITs in one view.',
    formula: 'forall x: (exists n: decided(n, x)) implies exists v: quorum2 m: prepared(m, v, x)',
    by: 'induction',
    uses: [],
  },
  {
    id: 'reports-complete',
    title: 'A VIEW-CHANGE hides nothing.',
    argument:
      'An honest replica puts its newest certificate into its VIEW-CHANGE. From then on, it sends no ' +
      'COMMIT in an earlier view. So its report is complete when it is sent, and it stays complete.',
    says:
      'An honest VIEW-CHANGE ends its sender’s part in earlier views, and its report is at least as new ' +
      'as every COMMIT that it sent in them.',
    formula:
      'forall n, u, v, w, x: u < v implies ' +
      '(reportedNothing(n, v) implies left(n, u) and not prepared(n, u, x)) and ' +
      '(reported(n, v, w) implies left(n, u) and (prepared(n, u, x) implies u <= w))',
    by: 'induction',
    uses: [],
  },
  {
    id: 'safe-vote',
    title: 'Later views keep a decided value.',
    argument:
      'Suppose that A is decided, so a quorum has sent COMMIT for it. A later leader needs a quorum of ' +
      'VIEW-CHANGEs, and some honest replica is in both groups. That replica reports its certificate for ' +
      'A or a newer one, and by the same argument for the views in between, every newer one is also for ' +
      'A. Honest replicas vote only for the newest reported value, so they vote for A again.',
    draws: ['decision-survives'],
    says: 'An honest replica votes for a value only if no other value can be decided in an earlier view.',
    formula: 'forall u, v, x, y: (exists n: voted(n, v, x)) and u < v and y != x implies not possible(u, y)',
    by: 'induction',
    uses: ['overlap', 'one-vote', 'commit-backed', 'reports-complete'],
  },
  {
    id: 'agreement',
    title: 'So honest replicas agree.',
    argument:
      'Suppose that one honest replica decides A, and another decides B. Their COMMITs cannot be from the ' +
      'same view, because a view prepares only one value. Nor can they be from different views, because ' +
      'the later view keeps what the earlier one decides. So there are no two such decisions.',
    draws: ['one-prepared', 'decision-survives'],
    says: 'So no two honest replicas decide differently.',
    formula: 'forall n, m, x, y: decided(n, x) and decided(m, y) implies x = y',
    by: 'consequence',
    uses: ['overlap', 'commit-backed', 'one-prepared', 'decision-backed', 'safe-vote'],
  },
];

/** One member k of the quorum need not have voted, so a reported certificate proves no quorum either. */
const oneVoteFewer = {
  'prepare-quorum': 'exists k: quorum1 m: m = k or voted(m, v, x)',
  certificate: 'true',
};
const anyReports = 'quorum3 m: reportedNothing(m, v) or exists u: reported(m, v, u)';

const bugs: Model['bugs'] = {
  'classic-quorum': { 'quorum-size': 'q1 > 2f and q2 > 2f and q3 > 2f and n > 3f' },
  'votes-twice': { 'one-vote': 'true' },
  'short-prepare-quorum': oneVoteFewer,
  'primary-prepares': oneVoteFewer,
  'duplicates-counted': { 'prepare-quorum': 'true', 'commit-quorum': 'true' },
  'no-commit-phase': { 'commit-quorum': 'prepared(n, v, x)' },
  'short-commit-quorum': { 'commit-quorum': 'exists k: quorum2 m: m = k or prepared(m, v, x)' },
  'commits-after-leaving': { 'not-left': 'true' },
  'empty-prepared-set': { 'nothing-prepared': 'true' },
  'certificates-forgotten': { 'nothing-prepared': 'true', 'newest-prepared': 'true' },
  'certificate-unchecked': { certificate: 'true' },
  'lowest-view-wins': { 'newest-report': anyReports },
  'new-view-unchecked': {
    'nothing-reported': `(forall u: v <= u) or ${anyReports}`,
    'newest-report': anyReports,
  },
  'gaps-unfilled': {},
  'nobody-joins': {},
  'timeout-fixed': {},
  'no-new-view-timer': {},
};

const outside: Model['outside'] = [
  'The proof says nothing about progress, joining a view change, execution or the replies to clients.',
  'It leaves out checkpoints, state transfer and changes of members.',
  'It assumes that signatures cannot be forged, and counts a replica that loses its disk as a liar.',
];

export const model: Model = {
  idea:
    'A decision needs a quorum, and any two quorums share an honest replica. That replica votes only ' +
    'once in a view, so no other value can be decided in the same view. It also tells every later ' +
    'leader what it has prepared, so later views must keep the value.',
  relations,
  definitions,
  guards,
  quorums: { prepareQuorum: 'quorum1', commitQuorum: 'quorum2', viewChangeQuorum: 'quorum3' },
  overlaps,
  steps,
  lemmas,
  bugs,
  outside,
};
