/** The calls behind the space-time diagram. Every visit of the sandbox makes them, so they load alone. */

import type { LaneMark } from '../history/lane-marks.ts';
import { defineCall } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';

const loadLocal = () => import('../local-view/local-diagram.ts');

export const diagramService = (session: OpenSession) => ({
  /** Rows of the diagram from number `from` on. */
  arrows: defineCall({
    full: (from: number, max: number = Infinity) => session.run.recording.log.arrowsSince(from, max),
    local: async (view, _full, from, max) => (await loadLocal()).localDiagram(view).arrows(from, max),
  }),
  /** Marks on the diagram's lanes from number `from` on, in event order. */
  laneMarks: defineCall({
    full: (from: number, max: number = Infinity): readonly LaneMark[] =>
      session.run.recording.log.laneMarksSince(from, max),
    local: async (view, _full, from, max) => (await loadLocal()).localDiagram(view).laneMarks(from, max),
  }),
});
