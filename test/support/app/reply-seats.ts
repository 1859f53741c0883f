/** The seats that the stage draws for a client's replies, each as its look and its senders. */
import { chooseClient, seatReplies } from '../../../src/app/stage/payments/reply-seats.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';

export function listSeats(frame: Frame): readonly string[] {
  const { client, tally } = chooseClient(frame, null);
  return seatReplies(client, tally).map(({ look, senders }) => `${look} ${senders}`);
}
