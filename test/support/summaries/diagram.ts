/** Checks that the diagram of a whole run ends as its words do. */
import { layOutRun } from '../../../src/app/timeline/whole-run/layout.ts';
import type { Outcome } from '../../../src/session/frames/outcome.ts';
import type { RunInfo } from '../../../src/session/open/run-info.ts';
import type { WholeRun } from '../../../src/session/preview/run-picture.ts';
import type { Audit } from '../narration/audit.ts';

/** @param told the record from which "How does it end?" is worded */
export function checkDiagram({ picture }: WholeRun, info: RunInfo, told: Outcome, audit: Audit): void {
  const { outcome, decisions, transfers, waits } = picture;
  audit.claim('diagram: same end', outcome.at === told.at, `${outcome.at} against ${told.at}`);
  if (outcome.ending !== 'finished' || outcome.next.kind !== 'ready' || outcome.isLeaderUnstable) return;
  const { axis, map, data } = layOutRun(picture, info);
  const isDrawn = ({ at }): boolean => map.position(at) <= axis.length;
  const judged = outcome.replicas.filter(({ isHonest, status }) => isHonest && status === 'up');
  const values = decisions.filter(({ lane }) => judged.some(({ id }) => id === lane));
  for (const { id, isBehind, isStranded, decision } of judged) {
    // A sender need not decide its own value.
    if (isBehind || (outcome.did !== null && decision === null)) continue;
    const own = decisions.filter(({ lane }) => lane === id).filter(isDrawn);
    const hasAll = values.every(({ text }) => own.some((drawn) => drawn.text === text));
    const hasState = transfers.filter(isDrawn).some(({ lane }) => lane === id);
    audit.claim('diagram: keeps up', hasAll || hasState, `R${id} lacks a decision`);
    const last = waits.find(({ lane, at }) => lane === id && at > data.active.to.at(-1));
    audit.claim('diagram: waits', last === undefined || isStranded, `R${id} ends with “${last?.text}”`);
  }
}
