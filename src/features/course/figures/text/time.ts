/** The figure Time in sentences, for those who cannot see it. */
import { endpointName, formatCount } from '../../../../core/text/names.ts';
import { RUNNING, type TimeRun } from '../../script/model/figures/time.ts';

/** Like the drawing, it tells nothing that happens after `now`, in ms. */
export function describeTimeRun(run: TimeRun, now: number): string {
  const replicas = RUNNING.map((id) => describeReplica(run, id, now));
  return `GST is at ${run.values.gst} ms. ${replicas.join(' ')}`;
}

function describeReplica({ messages, timers, decisions }: TimeRun, id: number, now: number): string {
  const sent = messages.filter(({ replica, from }) => replica === id && from < now);
  const expired = timers.filter(({ replica, hasExpired, to }) => replica === id && hasExpired && to <= now);
  const decision = decisions.find(({ replica, at }) => replica === id && at <= now);
  const times = expired.map(({ to }) => Math.round(to)).join(', ');
  const timeouts = expired.length === 0 ? 'has no timeout' : `times out at ${times} ms`;
  const outcome = decision === undefined ? 'has not decided' : `decides at ${Math.round(decision.at)} ms`;
  return `${endpointName(id)} sends ${formatCount(sent.length, 'message')}, ${timeouts}, and ${outcome}.`;
}
