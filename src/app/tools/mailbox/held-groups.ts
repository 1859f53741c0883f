/**
 * Groups the messages that puppets hold back, so that the copies of one message can be handled together or
 * one by one.
 */

import type { Endpoint } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { formatText } from '../../../core/text/fill.ts';
import type { Flight, Frame } from '../../../session/frames/frame.ts';
import { describeMessage } from '../../format/value-names.ts';

export interface HeldGroup {
  readonly key: string;
  readonly from: Endpoint;
  readonly text: string;
  readonly type: string;
  readonly copies: readonly Flight[];
}

/** In the order in which they were sent. */
export function heldGroups(frame: Frame): readonly HeldGroup[] {
  const held = frame.inFlight.filter(({ atSender }) => atSender === true).sort((a, b) => a.sentAt - b.sentAt);
  const groups = groupBy(
    held,
    ({ from, sentAt, summary: { type, text, digest } }) =>
      `${from}|${type}|${formatText(text)}|${digest}|${sentAt}`,
  );
  return [...groups].map(([key, copies]) => {
    const [{ from, summary }] = copies;
    return { key, from, text: describeMessage(summary.text, frame), type: summary.type, copies };
  });
}
