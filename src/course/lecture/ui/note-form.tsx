/** The form for a new note at the playhead, or for changing an existing one. */
import { type KeyboardEvent, useId, useState } from 'react';
import { useSubmit } from '../../../app/widgets/use-submit.ts';
import { limits } from '../../../core/scenario/limits.ts';
import type { Note } from '../../../core/scenario/types.ts';

interface NoteFormProps {
  /** The note to change; null for a new one. */
  readonly edited: Note | null;
  readonly cursor: number;
  /** Resolves to true if the note was saved. */
  readonly onSave: (note: Note) => Promise<boolean>;
  readonly onCancel: () => void;
}

/** Shows the number of characters left once it is at most this. */
const COUNTED = 200;

export function NoteForm({ edited, cursor, onSave, onCancel }: NoteFormProps) {
  const [text, setText] = useState(edited?.text ?? '');
  const [cue, setCue] = useState(edited?.cue === true);
  const id = useId();
  const where = edited?.cursor ?? cursor;
  const left = limits.noteCharacters - text.length;
  const onSubmit = useSubmit(async () => {
    if (text.trim() === '') return;
    const saved = await onSave({ cursor: where, text: text.trim(), ...(cue && { cue }) });
    if (saved) setText('');
  });
  const onKeyDown = (press: KeyboardEvent<HTMLTextAreaElement>) => {
    if (press.key === 'Enter' && (press.ctrlKey || press.metaKey)) press.currentTarget.form?.requestSubmit();
    if (press.key !== 'Escape') return;
    // Leaves the field, so that the page's keys work again. The panel and the text stay.
    press.preventDefault();
    if (edited !== null) onCancel();
    else document.querySelector<SVGGElement>('[role=application] [tabindex="0"]')?.focus();
  };
  return (
    <form className="note-form" onSubmit={onSubmit}>
      <label htmlFor={id}>
        {edited === null ? 'New note' : 'Note'} {where === 0 ? 'before the first event' : `at event ${where}`}
      </label>
      <textarea
        id={id}
        className="input"
        rows={3}
        maxLength={limits.noteCharacters}
        placeholder="What happens next?"
        value={text}
        data-note-field=""
        onChange={(change) => setText(change.target.value)}
        onKeyDown={onKeyDown}
      />
      {left <= COUNTED && <p className="hint">{left} characters left</p>}
      <div className="note-row">
        <label className="check">
          <input type="checkbox" checked={cue} onChange={(change) => setCue(change.target.checked)} />a cue of
          the lecture
        </label>
        <button type="submit" className="button" disabled={text.trim() === ''}>
          {edited === null ? 'Pin it here' : 'Save'}
        </button>
        {edited !== null && (
          <button type="button" className="link" onClick={onCancel}>
            Cancel
          </button>
        )}
      </div>
    </form>
  );
}
