/** The search finds the mistakes that need a deposed leader with a client of its own. */

import { it } from 'vitest';
import { expectAttackOnLeaders } from '../../../../../test/support/search/searches.ts';

it.each([
  ['commit-unchecked', 'agreement'],
  ['own-length-acked', 'raft/majority-stored'],
  ['new-members-only', 'raft/leader-completeness'],
  ['read-unconfirmed', 'raft/linearizable'],
  ['late-confirmations', 'raft/linearizable'],
])('finds %s', (bug, verdict) => expectAttackOnLeaders(`protocol=raft&bug=${bug}`, verdict));
