/** The addresses of practice, and the protocols that have it. Neither loads a protocol. */

import * as v from 'valibot';
import { listProtocols } from '../../../app/routes/protocols.ts';
import { defineRoute, matching, wholeNumber } from '../../../app/routes/route.ts';
import { ROUND_VERSIONS } from '../migrations/model/round-versions.ts';
import { listAssignedRounds } from '../model/assigned-list.ts';
import { served } from '../protocols/served.ts';

export const practiceProtocols = listProtocols(served);

export const assignedRounds = listAssignedRounds(practiceProtocols);

/** An address brings back at most this many rules. */
export const MAX_RULES = 8;

const WHOLE_LINK = 'the whole link that your teacher sent';

const ids = practiceProtocols.map(({ id }) => id);
const ruleList = new RegExp(`^[\\w-]{1,60}(,[\\w-]{1,60}){0,${MAX_RULES - 1}}$`);

/** Without a protocol, it is the overview. `rules` names each rule without its protocol. */
export const practiceRoute = defineRoute(
  '/practice/:protocol?/:role?',
  v.strictObject(
    {
      protocol: v.optional(v.picklist(ids, `a protocol with practice (${ids.join(', ')})`)),
      role: v.optional(v.picklist(['follower', 'leader'], '"follower" or "leader"')),
      version: v.optional(
        v.pipe(wholeNumber(9), v.values(ROUND_VERSIONS, `a round of version ${ROUND_VERSIONS.join(' or ')}`)),
      ),
      chapter: v.optional(wholeNumber(2)),
      seed: v.optional(wholeNumber(9)),
      rules: v.optional(matching(ruleList, `up to ${MAX_RULES} names of rules with commas between them`)),
      /** The hash of the teacher's key, or 1 in a link without one. */
      assigned: v.optional(matching(/^(1|[0-9a-f]{16})$/, WHOLE_LINK)),
      review: v.optional(matching(/^([0-9a-f]{5})+$/, WHOLE_LINK)),
    },
    'only a protocol and a role',
  ),
);

export const OVERVIEW = { label: 'Practice', hash: practiceRoute.hash() };

/** "raft/old-log" is "old-log" in an address. */
export function ruleName(id: string): string {
  return id.slice(id.indexOf('/') + 1);
}
