/** The note at the playhead, above the stage, where readers of a link see it first. */

import { MessageCircleQuestionMark } from 'lucide-react';
import { useUi } from '../../store/hooks/use-store.ts';
import { selectPinnedText } from '../../store/state/state.ts';
import './note-strip.css';

export function NoteStrip() {
  const text = useUi(selectPinnedText);
  if (text === '') return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a long note.
    <aside className="note-strip" aria-label="Note" tabIndex={0}>
      <MessageCircleQuestionMark size={20} />
      <p>{text}</p>
    </aside>
  );
}
