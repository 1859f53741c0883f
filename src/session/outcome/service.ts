/** The call that tells how the open run will end. */

import type { OutcomeReport } from '../frames/outcome-report.ts';
import { defineCall } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';

export const outcomeService = (session: OpenSession) => ({
  /** Null in a local view, because no replica knows the future or the faults. */
  outcome: defineCall({
    async full(): Promise<OutcomeReport | null> {
      const { reportOutcome } = await import('./report.ts');
      return reportOutcome(session);
    },
    local: () => null,
  }),
});
