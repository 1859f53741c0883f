/** Presses Deliver as the sandbox does, and collects the captions together with the run behind them. */
import { captionForFrame } from '../../../src/app/picture/caption/content.ts';
import { captionWords, markedWords } from '../../../src/app/picture/caption/words.ts';
import { collectCalls, createSession, firstServices } from '../../../src/engine/first-calls.ts';
import { sessionServices } from '../../../src/engine/session-calls.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { requireFilled } from '../blanks.ts';
import type { Told } from '../narration.ts';
import { good } from '../pages.ts';

export const DELIVER = { kind: 'round', skipsRoutine: true } as const;

/**
 * @param hasWords if false, the protocol is narrated as one that supplies no words
 * @param act what the user does before a Deliver, if anything: a command, or a function that calls the engine
 * @param maxEvents a Deliver that goes beyond this event is the last, and is left out
 */
export async function narrated(
  scenario: object,
  presses: number,
  hasWords = true,
  act?: (frame: Frame) => object | undefined,
  maxEvents = Number.POSITIVE_INFINITY,
) {
  const session = createSession(null);
  const engine = collectCalls(session, [...firstServices, ...sessionServices]);
  let now = good(await engine.open({ kind: 'json', value: scenario }, 'inline'));
  const { assembly } = session.run;
  if (!hasWords) assembly.manifest = { ...assembly.manifest, narration: undefined };
  const captions: Told[] = [];
  while (captions.length < presses) {
    const intervention = captions.length > 0 ? act?.(now.frame) : undefined;
    if (typeof intervention === 'function') now = await intervention(engine, now);
    else if (intervention) now = good(await engine.intervene(now.frame.cursor, intervention));
    const from = now.frame.cursor;
    now = await engine.move(from, DELIVER);
    const { frame, info, stopped } = now;
    if (frame.cursor === from || frame.cursor > maxEvents) break;
    const said = captionForFrame(frame, info, stopped);
    const text = Object.values(captionWords(said, frame, info))
      .join(' ')
      .trim();
    captions.push({
      from,
      to: frame.cursor,
      text: requireFilled(text),
      marked: Object.values(markedWords(said, frame, info)),
      frame,
      facts: said.kind === 'narrated' ? frame.narration.facts : [],
    });
  }
  return { run: session.run, engine, captions };
}
