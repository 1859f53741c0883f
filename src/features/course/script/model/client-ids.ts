/** Decides whether a lesson or a challenge needs its clients to be called "c0" and "c1". */
import { mentionsClientId } from '../../../../core/scenario/texts.ts';
import { readLanguage, readScript, type ScriptLine } from './lines.ts';

const PROSE_KEYS = [
  ...['#', '##', '-', 'says', 'say', 'ask', 'explain', 'note', 'beside'],
  ...['task', 'how', 'hint', 'question', 'answer', 'success'],
];

/** A translation needs them too, because our names for clients contain English words. */
export function needsClientIds(text: string): boolean {
  const { head, sections } = readScript(text);
  return readLanguage(head) !== undefined || [head, ...sections].some(showsClientId);
}

function showsClientId({ key, text, lines }: ScriptLine): boolean {
  // If the last brace were required, the search would begin again at each brace that is never closed.
  const withoutBlanks = text.replace(/\{[^}]*\}?/g, '');
  return (PROSE_KEYS.includes(key) && mentionsClientId(withoutBlanks)) || lines.some(showsClientId);
}
