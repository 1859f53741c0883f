/** The list of payments, as the sandbox lays it out. */
import { placePayments } from '../../../src/app/stage/payments/places.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';

export const LAPTOP = [694, 355] as const;
export const PHONE = [372, 255] as const;

export function layOutWithList(frame: Frame, width: number, height: number) {
  const layout = stageLayout(frame.replicas.length, frame.clients.length, width, height, 0, false, true);
  const list = placePayments(frame, layout.paymentList);
  return { ...layout, ...list.places, list };
}
