/** The marks of one moment, as the ring places them. */
import { layoutMessages, moveMessages } from '../../../src/app/stage/messages/placement.ts';
import type { MessageScene } from '../../../src/app/stage/messages/scene.ts';

export function placeMarks(scene: MessageScene) {
  const placement = layoutMessages(scene);
  moveMessages(placement, scene);
  return placement.marks;
}
