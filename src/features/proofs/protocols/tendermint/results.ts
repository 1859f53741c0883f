/** What Z3 could not prove, for each bug. `npm run generate` writes this file. Checksum: b081715ceda0c697. */
import type { StoredResults } from '../../../../core/proof/results.ts';

export const results: StoredResults = {
  none: [],
  'prevotes-twice': [
    { lemma: 'one-prevote', step: 'prevote', result: 'failed' },
    { lemma: 'one-prevote', step: 'prevote-again', result: 'failed' },
  ],
  'short-polka': [{ lemma: 'precommit-backed', step: 'precommit', result: 'failed' }],
  'short-precommit-quorum': [{ lemma: 'decision-backed', step: 'decide', result: 'failed' }],
  'precommits-late': [{ lemma: 'lock-kept', step: 'precommit', result: 'failed' }],
  'no-lock': [
    { lemma: 'lock-kept', step: 'prevote', result: 'failed' },
    { lemma: 'lock-kept', step: 'prevote-again', result: 'failed' },
  ],
  'lock-forgotten': [
    { lemma: 'lock-kept', step: 'prevote', result: 'failed' },
    { lemma: 'lock-kept', step: 'prevote-again', result: 'failed' },
  ],
  'polka-unchecked': [{ lemma: 'lock-kept', step: 'prevote-again', result: 'failed' }],
  'lock-before': [],
  'lock-never-opens': [],
};
