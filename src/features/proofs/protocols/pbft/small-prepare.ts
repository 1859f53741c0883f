/**
 * A second argument for PBFT, for prepare quorums that need not overlap. A view may then prepare two values,
 * but the larger commit quorum lets it decide only one. The argument is ours, because the paper has a single
 * size for all quorums.
 */
import type { Lemma, Model } from '../../../../core/proof/model.ts';
import { model as usual } from './model.ts';

const overlaps: Model['overlaps'] = [
  {
    id: 'commit-prepare',
    says: 'The COMMITs and any quorum of PREPAREs share an honest replica.',
    between: ['commitQuorum', 'prepareQuorum'],
  },
  ...usual.overlaps.filter(({ id }) => id === 'commit-view-change'),
];

const definitions: Model['definitions'] = {
  ...usual.definitions,
  'possible(v, x)': {
    says:
      'In some quorum, every honest member has sent COMMIT for x in view v, or is still in v and has voted ' +
      'for no other value.',
    formula: 'quorum2 m: prepared(m, v, x) or (not left(m, v) and forall y: voted(m, v, y) implies y = x)',
  },
};

const guards: Model['guards'] = {
  ...usual.guards,
  'quorum-size': { ...usual.guards['quorum-size'], formula: 'q1 + q2 > n + f and q2 + q3 > n + f' },
  'own-vote': {
    says: 'The replica has itself voted for the value in this view.',
    formula: 'voted(n, v, x)',
  },
};

const steps = usual.steps.map((step) =>
  step.id === 'commit' ? { ...step, guards: [...step.guards, 'own-vote'] } : step,
);

/** How the lemmas differ from the usual ones, by their ids. */
const changes: Readonly<Record<string, Partial<Lemma>>> = {
  overlap: {
    argument:
      'Two groups must share replicas if their sizes add up to more than n. If they share more than f, ' +
      'then one of those is honest. With these numbers, two quorums of votes need not share one. But the ' +
      'COMMITs share one with every quorum of votes, and also with the VIEW-CHANGEs.',
    draws: ['one-decided', 'decision-survives'],
    says: 'The COMMITs share an honest replica with any quorum of PREPAREs or of VIEW-CHANGEs.',
    formula: 'for each quorum2 P, and each quorum1 Q or quorum3 Q, exists m: m in P and m in Q',
  },
  'commit-backed': {
    argument:
      'An honest replica sends COMMIT only for the value that it has voted for, and only after a quorum ' +
      'has voted for that value too.',
    says: 'Every honest COMMIT is backed by its sender’s vote and by a quorum of votes in its view.',
    formula: 'forall n, v, x: prepared(n, v, x) implies voted(n, v, x) and certified(v, x)',
  },
  'one-prepared': {
    id: 'one-decided',
    title: 'A decided value has no rival in its view.',
    argument:
      'With these numbers, one view can prepare two values. But suppose that A has a quorum of COMMITs. ' +
      'Its honest members have voted for A, and they vote only once. Too few replicas are left to prepare ' +
      'B, so nobody can decide B in this view, or report it to the next leader.',
    draws: ['one-decided'],
    says: 'So if a value has a quorum of COMMITs in a view, no other value has a quorum of votes there.',
    formula: 'forall v, x, y: (quorum2 m: prepared(m, v, x)) and certified(v, y) implies x = y',
    overlaps: ['commit-prepare'],
  },
  agreement: {
    argument:
      'Suppose that one honest replica decides A, and another decides B. Their COMMITs cannot be from the ' +
      'same view, because a decided value has no rival there. Nor can they be from different views, ' +
      'because the later view keeps what the earlier one decides. So there are no two such decisions.',
    draws: ['one-decided', 'decision-survives'],
    uses: ['overlap', 'commit-backed', 'one-decided', 'decision-backed', 'safe-vote'],
  },
};

const lemmas = usual.lemmas.map((lemma) => ({ ...lemma, ...changes[lemma.id] }));

export const smallPrepareModel: Model = { ...usual, overlaps, definitions, guards, steps, lemmas };
