/**
 * One height of Tendermint (Buchman, Kwon and Milosevic 2018, Algorithm 1). The letters n, m and k are honest
 * replicas, r, s and t are rounds, and x and y are values other than nil. The model has no proposer and no
 * timeouts: any value may be proposed, and a replica may vote nil at any time. `quorum1` counts PREVOTEs,
 * and `quorum2` PRECOMMITs.
 */
import type { Model } from '../../../../core/proof/model.ts';

const overlaps: Model['overlaps'] = [
  {
    id: 'prevote-prevote',
    says: 'Any two quorums of PREVOTEs share an honest replica.',
    between: ['prevoteQuorum', 'prevoteQuorum'],
  },
  {
    id: 'precommit-prevote',
    says: 'The PRECOMMITs and the PREVOTEs share an honest replica.',
    between: ['precommitQuorum', 'prevoteQuorum'],
  },
];

const relations: Model['relations'] = {
  'prevoted(n, r, x)': 'n has sent a PREVOTE for x in round r.',
  'precommitted(n, r, x)': 'n has locked x in round r, and has sent its PRECOMMIT.',
  'left(n, r)': 'n has voted in a round after r.',
  'decided(n, x)': 'n has decided x.',
};

const definitions: Model['definitions'] = {
  'polka(r, x)': {
    says: 'A quorum has prevoted for x in round r.',
    formula: 'quorum1 m: prevoted(m, r, x)',
  },
  'lockedOn(n, x)': {
    says: 'x is the value that n has precommitted in the highest round.',
    formula: 'exists s: precommitted(n, s, x) and forall t, y: precommitted(n, t, y) implies t <= s',
  },
  'possible(r, x)': {
    says: 'In some quorum, every honest member has precommitted x in round r, or has not yet left r.',
    formula: 'quorum2 m: precommitted(m, r, x) or not left(m, r)',
  },
};

const unlockedOrSame = 'lockedOn(n, x) or forall t, y: not precommitted(n, t, y)';

const guards: Model['guards'] = {
  'quorum-size': {
    says: 'With n replicas and f liars, the quorums that must overlap share more than f replicas.',
    formula: '2q1 > n + f and q1 + q2 > n + f',
  },
  'one-prevote': {
    says: 'The replica has prevoted for no other value in this round.',
    formula: 'forall y: prevoted(n, r, y) implies y = x',
  },
  lock: {
    says: 'The replica is locked on this value, or on none.',
    formula: unlockedOrSame, // L23
  },
  'earlier-polka': {
    says: 'The value had a polka in the round s that the proposal names.',
    formula: 'polka(s, x)', // L28
  },
  'older-lock': {
    says: 'The replica is locked on this value, or has no lock that is newer than round s.',
    formula: 'lockedOn(n, x) or forall t, y: precommitted(n, t, y) implies t <= s', // L29
  },
  polka: {
    says: 'The value has a polka in this round.',
    formula: 'polka(r, x)', // L36
  },
  'not-left': {
    says: 'The replica has not left this round.',
    formula: 'not left(n, r)', // L36
  },
  'precommit-quorum': {
    says: 'A quorum has precommitted the value in this round.',
    formula: 'quorum2 m: precommitted(m, r, x)', // L49
  },
};

const leavesEarlierRounds = 'forall t: t < r implies left(n, t)';

const steps: Model['steps'] = [
  {
    id: 'prevote', // L22–L24
    says: 'A replica prevotes for a new proposal.',
    parameters: ['n', 'r', 'x'],
    guards: ['one-prevote', 'lock'],
    adds: ['prevoted(n, r, x)', leavesEarlierRounds],
  },
  {
    id: 'prevote-again', // L28–L30
    says: 'A replica prevotes for a proposal that names an earlier polka.',
    parameters: ['n', 'r', 'x', 's'],
    when: 's < r',
    guards: ['one-prevote', 'earlier-polka', 'older-lock'],
    adds: ['prevoted(n, r, x)', leavesEarlierRounds],
  },
  {
    id: 'precommit', // L36–L40
    says: 'A replica locks a value and precommits it.',
    parameters: ['n', 'r', 'x'],
    guards: ['polka', 'not-left'],
    adds: ['precommitted(n, r, x)', leavesEarlierRounds],
  },
  {
    id: 'vote-nil', // L26, L32, L45, L59 and L63
    says: 'A replica votes nil.',
    parameters: ['n', 'r'],
    guards: [],
    adds: [leavesEarlierRounds],
  },
  {
    id: 'decide', // L49–L51
    says: 'A replica decides.',
    parameters: ['n', 'r', 'x'],
    guards: ['precommit-quorum'],
    adds: ['decided(n, x)'],
  },
];

const lemmas: Model['lemmas'] = [
  {
    id: 'overlap',
    title: 'Quorums share an honest replica.',
    argument:
      'Two groups must share replicas if their sizes add up to more than n. If they share more than f, ' +
      'then one of those is honest, because at most f replicas lie. Tendermint needs this twice: for any ' +
      'two quorums of PREVOTEs, and for the PRECOMMITs and the PREVOTEs.',
    draws: ['one-lock', 'decision-survives'],
    says: 'A quorum of PREVOTEs shares an honest replica with every quorum of PREVOTEs or PRECOMMITs.',
    formula: 'for each quorum1 P, and each quorum1 or quorum2 Q, exists m: m in P and m in Q',
    by: 'counting',
    uses: [],
  },
  {
    id: 'one-prevote',
    title: 'A replica prevotes once in a round.',
    argument:
      'An honest replica moves on to the next step as soon as it has prevoted. If a second proposal ' +
      'arrives in the same round, it does not prevote again.',
    says: 'An honest replica prevotes for at most one value in a round.',
    formula: 'forall n, r, x, y: prevoted(n, r, x) and prevoted(n, r, y) implies x = y',
    by: 'induction',
    uses: [],
  },
  {
    id: 'precommit-backed',
    title: 'A lock needs a quorum of PREVOTEs.',
    argument:
      'An honest replica locks and precommits a value only after a quorum has prevoted for it in that ' +
      'round. Votes are signed, so the honest members of that quorum really did prevote for it.',
    says: 'Every honest PRECOMMIT for a value is backed by a quorum of PREVOTEs in its round.',
    formula: 'forall r, x: (exists n: precommitted(n, r, x)) implies polka(r, x)',
    by: 'induction',
    uses: [],
  },
  {
    id: 'one-lock',
    title: 'A round locks only one value.',
    argument:
      'Suppose that A and B were both locked in one round. Then each had a quorum of PREVOTEs, and the ' +
      'two quorums share an honest replica. That replica would have prevoted for both values, but it ' +
      'prevotes only once. So all honest locks of a round are on the same value.',
    draws: ['one-lock'],
    says: 'So honest replicas lock and precommit at most one value in a round.',
    formula: 'forall n, m, r, x, y: precommitted(n, r, x) and precommitted(m, r, y) implies x = y',
    by: 'consequence',
    uses: ['overlap', 'one-prevote', 'precommit-backed'],
    overlaps: ['prevote-prevote'],
  },
  {
    id: 'decision-backed',
    title: 'A decision needs a quorum of PRECOMMITs.',
    argument:
      'An honest replica decides only when it has a quorum of PRECOMMITs from one round. So behind every ' +
      'decision stands a quorum whose honest members have all locked that value.',
    says: 'Every honest decision is backed by a quorum of PRECOMMITs in one round.',
    formula: 'forall x: (exists n: decided(n, x)) implies exists r: quorum2 m: precommitted(m, r, x)',
    by: 'induction',
    uses: [],
  },
  {
    id: 'rounds-left',
    title: 'A replica never returns to a round.',
    argument:
      'An honest replica votes only in its current round, and its round only grows. So once it has ' +
      'prevoted, it can no longer lock a value in an earlier round.',
    says: 'An honest replica that prevotes in a round has left all earlier rounds.',
    formula: 'forall n, r, s, x: prevoted(n, s, x) and r < s implies left(n, r)',
    by: 'induction',
    uses: [],
  },
  {
    id: 'lock-kept',
    title: 'Locks protect a decided value.',
    argument:
      'Suppose that A is decided, so a quorum has precommitted it, and its honest members are locked on ' +
      'A. Now take the first later round in which B gets a quorum of PREVOTEs: some honest replica is in ' +
      'both groups. It may prevote against its lock only if B has already had such a quorum since it ' +
      'locked. But this round is the first, so it refuses, and B never gets its quorum.',
    draws: ['decision-survives'],
    says:
      'If an honest replica locks a value in a round, and prevotes for another in a later round, then ' +
      'the locked value cannot be decided in the earlier round.',
    formula:
      'forall n, r, x: precommitted(n, r, x) and (exists s, y: r < s and y != x and prevoted(n, s, y)) ' +
      'implies not possible(r, x)',
    by: 'induction',
    uses: ['overlap', 'one-prevote', 'precommit-backed', 'rounds-left'],
  },
  {
    id: 'agreement',
    title: 'So honest replicas agree.',
    argument:
      'Suppose that one honest replica decides A, and another decides B. Their PRECOMMITs cannot be from ' +
      'the same round, because a round locks only one value. Nor can they be from different rounds, ' +
      'because the earlier locks deny the later value its PREVOTEs. So there are no two such decisions.',
    draws: ['one-lock', 'decision-survives'],
    says: 'So no two honest replicas decide differently.',
    formula: 'forall n, m, x, y: decided(n, x) and decided(m, y) implies x = y',
    by: 'consequence',
    uses: ['overlap', 'precommit-backed', 'one-lock', 'decision-backed', 'lock-kept'],
  },
];

const bugs: Model['bugs'] = {
  'prevotes-twice': { 'one-prevote': 'true' },
  'short-polka': { polka: 'exists k: quorum1 m: m = k or prevoted(m, r, x)' },
  'short-precommit-quorum': { 'precommit-quorum': 'exists k: quorum2 m: m = k or precommitted(m, r, x)' },
  'precommits-late': { 'not-left': 'true' },
  'no-lock': { lock: 'true', 'older-lock': 'true' },
  // A replica may restart at any time, so it can never rely on its lock.
  'lock-forgotten': { lock: 'true', 'older-lock': 'true' },
  'polka-unchecked': { 'earlier-polka': 'true' },
  'lock-before': { 'older-lock': 'lockedOn(n, x) or forall t, y: precommitted(n, t, y) implies t < s' },
  'lock-never-opens': { 'older-lock': unlockedOrSame },
  'new-value-always': {},
  'late-polka-ignored': {},
  'first-vote-only': {},
  'current-round-only': {},
  'no-round-skip': {},
};

const outside: Model['outside'] = [
  'The proof says nothing about progress, the validity of values or the replies to clients.',
  'It leaves out changes of members.',
  'It assumes that signatures cannot be forged, and counts a replica that loses its disk as a liar.',
];

export const model: Model = {
  idea:
    'A decision needs a quorum, and any two quorums share an honest replica. That replica prevotes only ' +
    'once in a round, so no other value can be decided in the same round. It is also locked on the ' +
    'decided value, so no other value gets a quorum in a later round.',
  relations,
  definitions,
  guards,
  quorums: { prevoteQuorum: 'quorum1', precommitQuorum: 'quorum2' },
  overlaps,
  steps,
  lemmas,
  bugs,
  outside,
};
