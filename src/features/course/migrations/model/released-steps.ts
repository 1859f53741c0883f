/**
 * The steps that the built-in lessons had in each release, by their ids: `?` asks, `.` only tells, and `-` is
 * optional. Work from a release is measured against these steps, so that later changes take nothing away.
 */

const EDITION_3: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'certificate-rides': '???.??.',
    'crash-lie-fork': '...?.?..',
    'deaf-leader': '????..?.',
    'default-day': '.?????..',
    'different-graphs-one-order': '?.????',
    'duelling-proposers': '..?????',
    election: '.???.??.',
    'ex-ante-reorg': '.??????',
    'grows-not-final': '.?.??.?.',
    'honest-challenger': '??????.',
    'how-deep': '??.?.??',
    'last-minute': '?.???.?',
    'longest-chain': '???.??.',
    'majority-not-enough': '?.?.??.?',
    'new-leader-proves': '??.???',
    'nine-keys': '??????.',
    'no-lock-needed': '.??????',
    'one-decision': '???..??',
    'one-liar': '?????.?',
    'own-account': '????.?..',
    'pass-it-on': '.?????.',
    'paxos-beside-raft': '.?.????',
    'primary-dies': '???.???',
    'raft-meets-a-liar': '?.??.??',
    'repair-a-log': '?.?????',
    'slow-or-dead': '?.????..',
    'stop-or-pay-twice': '??????',
    'the-lock': '???.???',
    'three-deep': '??.??.?',
    'three-generals': '.????.?',
    'two-liars': '?.????.',
    undecided: '..??.???',
    'votes-that-nobody-sends': '??????',
    'which-is-faster': '.??????',
    'which-one': '.?????',
    'who-is-slashed': '???????',
    'why-commit': '??????',
    'why-four': '.???.?.',
    'wrong-balance': '?.?????',
    'wrong-price': '?????..',
  }),
);

/** The lessons that differ from edition 3. None of them changed between the editions 4 and 6. */
const EDITION_6: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'deaf-leader': '????.??.',
    election: '.???.??.?',
    'inductive-invariants': '???.',
    'last-minute': '?.???.?.',
    'longest-chain': '??????..',
    'majority-not-enough': '?.?.??.?.',
    'new-leader-proves': '??.???.',
    'one-decision': '???.???.',
    'one-liar': '?????.?.',
    'only-once': '?.????',
    'partial-synchrony': '.????.?',
    'primary-dies': '???.????',
    'snapshots-and-members': '.?????',
    'the-lock': '???.???.',
    'twenty-minutes': '????????????.',
    undecided: '..??.???...',
    'votes-that-nobody-sends': '??????.',
    'why-commit': '???????',
    'why-four': '.???.?..?',
    'why-paxos-is-safe': '.????.',
  }),
);

/** The lessons that differ from edition 6. */
const EDITION_7: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'duelling-proposers': '..????-?',
    election: '.???.?--?',
    'longest-chain': '?????--.',
    'majority-not-enough': '?.?.??.-.',
    'new-leader-proves': '??-??-.?',
    'one-decision': '??--?--.???',
    'one-liar': '?-----?-?.',
    'partial-synchrony': '.????--.',
    'primary-dies': '??-.-?-???',
    'raft-meets-a-liar': '?.??.-?',
    'repair-a-log': '?.????-',
    'slow-or-dead': '-.?-??..',
    'stop-or-pay-twice': '?????-',
    'twenty-minutes': '???????-????.?',
    'two-liars': '--????.',
    'which-one': '.??-?-?',
    'why-commit': '--???-?',
  }),
);

/** The lessons that differ from edition 7. */
const EDITION_8: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'certificate-rides': '----?--?.??',
    'default-day': '.?????-.',
    'honest-challenger': '--?-?-.???',
    'longest-chain': '-????---???',
    'own-account': '--?-.?..??',
    'the-lock': '-------.????.',
    'three-deep': '-------??.??..',
    'which-is-faster': '----?--??.',
    'wrong-price': '----?..???',
  }),
);

/** Undefined for a teacher's lesson, and for an edition that has today's steps. */
export function releasedSteps(id: string, edition: number): string | undefined {
  if (edition > 8) return undefined;
  if (edition === 8) return EDITION_8.get(id) ?? releasedSteps(id, 7);
  if (edition === 7) return EDITION_7.get(id) ?? releasedSteps(id, 6);
  if (edition > 3) return EDITION_6.get(id) ?? releasedSteps(id, 3);
  return EDITION_3.get(id);
}

/** The built-in lessons that came after the third release, each with its edition. */
const ADDED_LESSONS: ReadonlyMap<string, number> = new Map([
  ['partial-synchrony', 4],
  ['only-once', 5],
  ['snapshots-and-members', 5],
  ['why-paxos-is-safe', 5],
  ['twenty-minutes', 6],
  ['inductive-invariants', 6],
]);

/** The same for lessons and challenges together. */
export const ADDED_IN_EDITION: ReadonlyMap<string, number> = new Map([
  ...ADDED_LESSONS,
  ['rob-the-house', 4],
  ['harbour-bank', 9],
  ['orchard-bank', 9],
  ['summit-bank', 9],
  ['certified-not-paid', 9],
]);

export function isBuiltInLesson(id: string): boolean {
  return EDITION_3.has(id) || ADDED_LESSONS.has(id);
}
