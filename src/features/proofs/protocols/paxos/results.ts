/** What Z3 could not prove, for each bug. `npm run generate` writes this file. Checksum: c7886fef2037eba9. */
import type { StoredResults } from '../../../../core/proof/results.ts';

export const results: StoredResults = {
  none: [],
  'ballots-shared': [
    { lemma: 'one-proposal', step: 'propose', result: 'failed' },
    { lemma: 'one-proposal', step: 'propose-reported', result: 'failed' },
  ],
  'short-accept-quorum': [{ lemma: 'decision-backed', step: 'decide', result: 'failed' }],
  'promise-ignored': [
    { lemma: 'reports-complete', step: 'promise', result: 'failed' },
    { lemma: 'reports-complete', step: 'accept', result: 'failed' },
    { lemma: 'safe-proposal', step: 'accept', result: 'failed' },
  ],
  'promise-forgotten': [
    { lemma: 'one-proposal', step: 'propose', result: 'failed' },
    { lemma: 'one-proposal', step: 'propose-reported', result: 'failed' },
    { lemma: 'reports-complete', step: 'promise', result: 'failed' },
    { lemma: 'reports-complete', step: 'accept', result: 'failed' },
    { lemma: 'safe-proposal', step: 'accept', result: 'failed' },
  ],
  'promise-not-raised': [{ lemma: 'reports-complete', step: 'promise', result: 'failed' }],
  'accepted-forgotten': [{ lemma: 'reports-complete', step: 'promise-empty', result: 'failed' }],
  'short-promise-quorum': [
    { lemma: 'safe-proposal', step: 'propose', result: 'failed' },
    { lemma: 'safe-proposal', step: 'propose-reported', result: 'failed' },
  ],
  'reports-ignored': [{ lemma: 'safe-proposal', step: 'propose', result: 'failed' }],
  'lowest-ballot': [{ lemma: 'safe-proposal', step: 'propose-reported', result: 'failed' }],
};
