/** The page writes its caption and its faults as HTML, so a saved drawing needs them as text of its own. */
import { applyNames } from '../../core/text/display-names.ts';
import { sentenceCase } from '../../core/text/names.ts';
import { ruleClause } from '../../core/text/standing-rules.ts';
import type { EngineApi } from '../../engine/engine.ts';
import { captionForFrame } from '../picture/caption/content.ts';
import { captionWords } from '../picture/caption/words.ts';
import type { UiState } from '../store/state/state.ts';
import type { FigureCaption } from './sheet.ts';

/** The figures that show what the caption speaks of. */
const CAPTIONED = ['Ring and board', 'Stage', 'Board'];

/** Empty for any other figure, and in a comparison, where the words are true of only one half. */
export async function describeMoment(
  figure: string,
  { frame, info, stopped, beside }: UiState,
  engine: EngineApi,
): Promise<Pick<FigureCaption, 'words' | 'faults'>> {
  if (frame === null || info === null || beside !== null || !CAPTIONED.includes(figure)) return {};
  const withNames = (text: string): string => applyNames(text, frame.names);
  const { headline, rest } = captionWords(captionForFrame(frame, info, stopped), frame, info);
  const rules = (frame.rules ?? []).map(
    (rule) => `${sentenceCase(ruleClause(rule, info.protocol.viewWord))}.`,
  );
  const substitutes = await engine.substitutes(frame.cursor);
  return {
    words: { headline: withNames(headline), rest: withNames(rest) },
    faults: [...rules, ...substitutes.map(({ text }) => text)].map(withNames),
  };
}
