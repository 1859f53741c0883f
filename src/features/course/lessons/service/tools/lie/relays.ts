/** Finds out whether the receivers of a lie have passed it on. That shows why the lie's round matters. */
import { findValue } from '../../../../../../session/choices/values.ts';
import type { RunPosition } from '../../../../script/service/moves.ts';
import type { Selection } from '../../../model/gestures.ts';
import type { OfferedLie } from '../../../model/played.ts';
import type { Relay } from '../../../text/selection.ts';
import type { ToolTask } from '../task.ts';
import { roundAt } from './timing.ts';

/** One for each receiver that has heard a value. */
export function findRelays(
  { scene }: ToolTask,
  { choice }: OfferedLie,
  { hears }: Selection,
  { run, cursor }: RunPosition,
): readonly Relay[] {
  const events = run.recording.slice(scene.cursor, cursor);
  return choice.receivers.flatMap(({ replica }, index) => {
    const value = choice.options.find(({ id }) => id === hears[index])?.value;
    if (!value) return [];
    const relay = events.find(({ sent }) =>
      sent.some(({ from, message }) => from === replica && findValue(run, message) === value),
    );
    return { replica, round: relay === undefined ? null : roundAt(run, relay.at) };
  });
}
