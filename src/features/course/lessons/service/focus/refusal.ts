/** Says why a message in focus was refused, in the words of the rule that refused it. */
import { endpointNames } from '../../../../../core/text/names.ts';
import { createBoardSource } from '../../../../../session/board/source.ts';
import type { Frame } from '../../../../../session/frames/frame.ts';
import { markKey, type StepFocus } from '../../../../../session/frames/step-focus.ts';
import { buildCard } from '../../../../../session/inspection/card/card-of.ts';
import type { ScriptState } from '../../../script/service/script-state.ts';
import type { PictureMark } from './marks.ts';

const MAX_REFUSALS = 16;

/** The sentence is about the first refusal, and names all who gave the same reason. */
export function describeRefusal(
  { run, card: shown, language }: ScriptState,
  frame: Frame,
  refused: readonly PictureMark[],
): Pick<StepFocus, 'refusal'> {
  // A card gives the reason itself, and the rules are in English.
  if (shown || language) return {};
  const source = createBoardSource(run, frame);
  const all = refused.slice(0, MAX_REFUSALS).flatMap(({ key }) => {
    const card = buildCard(source, key.slice(markKey.message('').length), false);
    return 'lines' in card && card.verdict?.kind === 'refused'
      ? { to: card.to, words: `refused the ${card.type}. ${card.verdict.reason}` }
      : [];
  });
  const words = all[0]?.words;
  const receivers = new Set(all.filter((other) => other.words === words).map(({ to }) => to));
  const names = [...receivers].sort((a, b) => Number(a) - Number(b));
  return words ? { refusal: `${endpointNames(names)} ${words}` } : {};
}
