/** The card that a step shows. Few steps have one, so this file loads with the first of them. */
import type { Envelope } from '../../../../../core/kernel/trace.ts';
import { createBoardSource } from '../../../../../session/board/source.ts';
import type { Frame } from '../../../../../session/frames/frame.ts';
import { buildCard } from '../../../../../session/inspection/card/card-of.ts';
import { messageAt } from '../../../../../session/inspection/inspect-message.ts';
import type { PageRun } from '../../../../../session/run/page-run.ts';
import { cardMark, type PictureMark, rowMarks } from './marks.ts';

export interface CardTargets {
  /** The card as a whole. Empty if the message has none. */
  readonly marks: readonly PictureMark[];
  readonly rows: readonly PictureMark[];
  readonly envelope: Envelope | undefined;
}

export function describeCard(run: PageRun, frame: Frame, messageId: string): CardTargets {
  const card = buildCard(createBoardSource(run, frame), messageId, true);
  const envelope = messageAt(run, frame.cursor, messageId)?.envelope;
  if ('problem' in card) return { marks: [], rows: [], envelope };
  return { marks: [cardMark(card)], rows: rowMarks(card), envelope };
}
