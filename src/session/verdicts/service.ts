/** The calls that judge the open run. A single replica cannot judge the whole cluster. */

import type { SessionFile } from '../../core/scenario/types.ts';
import type { Outcome } from '../frames/outcome.ts';
import { defineCall } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { verdictsAt } from './verdicts-at.ts';

export const verdictService = (session: OpenSession) => ({
  verdicts: defineCall({
    full: async (cursor: number) => {
      const { assembly } = session.run;
      const verdicts = verdictsAt(session.run, session.within(cursor));
      if (verdicts.every(({ verdict }) => verdict !== 'violated')) return verdicts;
      // A lost connection must not hide the violation.
      const judge = await import('./mark-mistake.ts').catch(() => null);
      return judge?.markMistake(assembly, verdicts) ?? verdicts;
    },
    local: () => [],
  }),
  /** What has come of the open run up to a cursor. */
  outcomeAt: defineCall({
    full: async (cursor: number): Promise<Outcome | null> =>
      (await import('../outcome/closing.ts')).readOutcomeAt(session.run, session.within(cursor)),
    local: () => null,
  }),
  reproduction: defineCall({
    full: async (property: string): Promise<SessionFile | null> =>
      (await import('./reproduction.ts')).createReproduction(session.run, property),
    local: () => null,
  }),
  substitutes: defineCall({
    full: async (cursor: number) =>
      (await import('./substitutes-at.ts')).substitutesAt(session.run, session.within(cursor)),
    local: () => [],
  }),
  /**
   * How the end of the open run differs from what the scenario expects: "expected view 1, found 0". Empty
   * when it matches. Null when the user's acts excuse the difference, or when the run does not end within the
   * limit.
   */
  ending: defineCall({
    full: async () => (await import('./ending.ts')).getEnding(session.run.session),
    local: () => null,
  }),
});
