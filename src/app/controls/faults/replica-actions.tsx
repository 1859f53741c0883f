/**
 * The items of a replica's menu that are not faults: an early timeout, a request for it, and following it.
 */

import type { ReactElement } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import { focusTimer } from '../../../session/frames/focus.ts';
import type { Frame, ReplicaFrame } from '../../../session/frames/frame.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { selectCanFollow } from '../../store/state/subject.ts';
import { useNamed } from '../../widgets/names.ts';

interface ReplicaActionsProps {
  readonly frame: Frame;
  readonly info: RunInfo;
  readonly replica: ReplicaId;
  readonly onDone: () => void;
}

export function ReplicaActions({ frame, info, replica, onDone }: ReplicaActionsProps): ReactElement | null {
  const named = useNamed();
  const { intervene, move, follow } = useActions();
  const canFollow = useUi(selectCanFollow);
  const target = frame.replicas[replica];
  if (target === undefined) return null;
  const perform = async (command: Intervention): Promise<void> => {
    if (!(await intervene(command))) return;
    onDone();
    // The replica reacts to its timer in the next event.
    if (command.do === 'expire') await move({ kind: 'step' });
  };
  const item = (label: string, action: Intervention | string): ReactElement => (
    <button
      type="button"
      className="ctl-item list-row bare"
      aria-disabled={typeof action === 'string'}
      onClick={() => typeof action !== 'string' && void perform(action)}
    >
      <span>{label}</span>
      {typeof action === 'string' && <span className="hint">{named(action)}</span>}
    </button>
  );
  return (
    <div>
      {item('Time out now', timeOutNow(target, info))}
      {item('Send it a request', sendRequest(target, info))}
      {canFollow && (
        <button
          type="button"
          className="ctl-item list-row bare"
          onClick={() => void follow({ replica }).then(onDone)}
        >
          {named(`Follow R${replica}`)}
        </button>
      )}
    </div>
  );
}

/** The command, or the reason why the replica cannot time out. */
export function timeOutNow(
  replica: ReplicaFrame,
  { timing, cluster, viewer }: RunInfo,
): Intervention | string {
  const { id, status, glyph } = replica;
  if (timing === 'asynchronous' || cluster.byWork) return 'This protocol has no timeouts.';
  if (timing === 'synchronous' || timing === 'shared-clock')
    return 'All replicas follow one clock, so none can time out early.';
  if (viewer !== undefined && viewer !== id) return `R${viewer} cannot see the timers of R${id}.`;
  if (status !== 'up') return `It is ${status === 'paused' ? 'paused' : 'down'}.`;
  if (replica.timers.length === 0) return 'It has no timer yet. If it has just recovered, press Step first.';
  const timer = focusTimer(replica);
  if (timer !== undefined) return { do: 'expire', replica: id, timer: timer.name };
  return glyph?.leaders.includes(id)
    ? 'It is the leader, and has no timeout running.'
    : 'It has no timeout running at the moment.';
}

/** The command, or the reason why it is impossible. The engine chooses the client and the payment. */
export function sendRequest(
  { id, status }: ReplicaFrame,
  { task, accounts }: RunInfo,
): Intervention | string {
  if (task !== undefined) return 'This protocol has inputs instead of requests.';
  if (accounts.length === 0) return 'This scenario has no account that could pay.';
  return status === 'crashed' ? 'It is down.' : { do: 'pay', to: id };
}
