/** Presses Deliver as the sandbox does, and collects the captions together with the run behind them. */
import { captionForFrame } from '../../../src/app/picture/caption/content.ts';
import { captionWords } from '../../../src/app/picture/caption/words.ts';
import { collectCalls, createSession, firstServices } from '../../../src/engine/first-calls.ts';
import type { Told } from '../narration.ts';
import { good } from '../pages.ts';

export const DELIVER = { kind: 'round', skipsRoutine: true } as const;

/** @param hasWords if false, the protocol is narrated as one that supplies no words */
export async function narrated(scenario: object, presses: number, hasWords = true) {
  const session = createSession(null);
  const engine = collectCalls(session, firstServices);
  let now = good(await engine.open({ kind: 'json', value: scenario }, 'inline'));
  const { assembly } = session.run;
  if (!hasWords) assembly.manifest = { ...assembly.manifest, narration: undefined };
  const captions: Told[] = [];
  while (captions.length < presses) {
    const from = now.frame.cursor;
    now = await engine.move(from, DELIVER);
    const { frame, info, stopped } = now;
    if (frame.cursor === from) break;
    const said = captionForFrame(frame, info, stopped);
    const text = Object.values(captionWords(said, frame, info))
      .join(' ')
      .trim();
    captions.push({
      from,
      to: frame.cursor,
      text,
      facts: said.kind === 'narrated' ? frame.narration.facts : [],
    });
  }
  return { run: session.run, engine, captions };
}
