/** What Z3 could not prove, for each bug. `npm run generate` writes this file. Checksum: 533fe2cfa42b3c2d. */
import type { StoredResults } from '../../../../core/proof/results.ts';

export const results: StoredResults = {
  none: [],
  'classic-quorum': [{ lemma: 'overlap', step: null, result: 'failed' }],
  'votes-twice': [
    { lemma: 'one-vote', step: 'vote', result: 'failed' },
    { lemma: 'one-vote', step: 'vote-reported', result: 'failed' },
  ],
  'short-prepare-quorum': [
    { lemma: 'commit-backed', step: 'commit', result: 'failed' },
    { lemma: 'safe-vote', step: 'vote-reported', result: 'failed' },
  ],
  'primary-prepares': [
    { lemma: 'commit-backed', step: 'commit', result: 'failed' },
    { lemma: 'safe-vote', step: 'vote-reported', result: 'failed' },
  ],
  'duplicates-counted': [
    { lemma: 'commit-backed', step: 'commit', result: 'failed' },
    { lemma: 'decision-backed', step: 'decide', result: 'failed' },
  ],
  'no-commit-phase': [{ lemma: 'decision-backed', step: 'decide', result: 'failed' }],
  'short-commit-quorum': [{ lemma: 'decision-backed', step: 'decide', result: 'failed' }],
  'commits-after-leaving': [
    { lemma: 'reports-complete', step: 'commit', result: 'failed' },
    { lemma: 'safe-vote', step: 'commit', result: 'failed' },
  ],
  'empty-prepared-set': [{ lemma: 'reports-complete', step: 'report-nothing', result: 'failed' }],
  'certificates-forgotten': [
    { lemma: 'reports-complete', step: 'report-nothing', result: 'failed' },
    { lemma: 'reports-complete', step: 'report', result: 'failed' },
  ],
  'certificate-unchecked': [{ lemma: 'safe-vote', step: 'vote-reported', result: 'failed' }],
  'lowest-view-wins': [{ lemma: 'safe-vote', step: 'vote-reported', result: 'failed' }],
  'new-view-unchecked': [
    { lemma: 'safe-vote', step: 'vote', result: 'failed' },
    { lemma: 'safe-vote', step: 'vote-reported', result: 'failed' },
  ],
};

export const alternativeResults: StoredResults = {
  none: [],
};
