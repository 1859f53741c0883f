/** The notes tab: a form for the current moment, and all notes of the session in the order of the run. */
import { Pencil, Presentation, Trash2 } from 'lucide-react';
import { type KeyboardEvent, useId, useState } from 'react';
import { limits } from '../../core/scenario/limits.ts';
import type { Note } from '../../core/scenario/types.ts';
import { useActions, useCursor, usePage, useUi } from '../store/hooks/use-store.ts';
import { Alert } from '../widgets/alert.tsx';
import { Button, LinkButton } from '../widgets/button.tsx';
import { Checkbox } from '../widgets/fields/checkbox.tsx';
import { useSubmit } from '../widgets/use-submit.ts';
import { beginLecture } from './lecture-actions.ts';
import { saveNotes } from './note-actions.ts';
import './notes.css';

/** Shows the number of characters left once it is at most this. */
const COUNTED = 200;

const NONE: readonly Note[] = [];

export function NotesTab() {
  const page = usePage();
  const notes = useUi((state) => state.info?.notes ?? NONE);
  const cursor = useCursor();
  const [edited, setEdited] = useState<Note | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const save = async (next: readonly Note[]): Promise<boolean> => {
    const wrong = await saveNotes(page, next);
    setProblem(wrong);
    return wrong === null;
  };
  const put = async (note: Note) => {
    const others = edited === null ? notes : notes.filter((other) => other !== edited);
    const done = await save([...others, note]);
    if (done) setEdited(null);
    return done;
  };
  return (
    <section className="notes box" aria-label="Notes">
      <NoteForm
        key={edited === null ? 'new' : notes.indexOf(edited)}
        edited={edited}
        cursor={cursor}
        onSave={put}
        onCancel={() => setEdited(null)}
      />
      <Alert text={problem} />
      {notes.length === 0 && (
        <p className="hint">
          A note is pinned to the current moment of the run, and is saved in links and files. Use it to ask
          your students a question, or as a cue where your lecture stops.
        </p>
      )}
      <ol aria-label="Notes of this session">
        {notes.map((note, index) => (
          <NoteItem
            // biome-ignore lint/suspicious/noArrayIndexKey: notes have no id, and two may be equal.
            key={index}
            note={note}
            isHere={note.cursor === cursor}
            onEdit={() => setEdited(note)}
            onDelete={() => void save(notes.filter((other) => other !== note))}
          />
        ))}
      </ol>
      <Button title="Show only the picture, enlarged (l)" onClick={() => beginLecture(page)}>
        <Presentation size={16} /> Give a lecture
      </Button>
    </section>
  );
}

interface NoteItemProps {
  readonly note: Note;
  readonly isHere: boolean;
  readonly onEdit: () => void;
  readonly onDelete: () => void;
}

function NoteItem({ note, isHere, onEdit, onDelete }: NoteItemProps) {
  const { move } = useActions();
  const place = `event ${note.cursor}`;
  return (
    <li className="note flex-line">
      <button
        type="button"
        className="bare box flex-fill"
        aria-current={isHere || undefined}
        onClick={() => void move({ kind: 'event', target: note.cursor })}
      >
        <span className="hint">
          {note.cursor === 0 ? 'Before the first event' : `At ${place}`}
          {note.cue === true && ' · cue'}
        </span>
        <span>{note.text}</span>
      </button>
      <span className="flex-line">
        <Button look="quiet icon" aria-label={`Change the note at ${place}`} title="Change" onClick={onEdit}>
          <Pencil size={14} />
        </Button>
        <Button
          look="quiet icon"
          aria-label={`Delete the note at ${place}`}
          title="Delete"
          onClick={onDelete}
        >
          <Trash2 size={14} />
        </Button>
      </span>
    </li>
  );
}

interface NoteFormProps {
  /** The note to change; null for a new one. */
  readonly edited: Note | null;
  readonly cursor: number;
  /** Resolves to true if the note was saved. */
  readonly onSave: (note: Note) => Promise<boolean>;
  readonly onCancel: () => void;
}

/** The form for a new note at the playhead, or for changing an existing one. */
function NoteForm({ edited, cursor, onSave, onCancel }: NoteFormProps) {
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
    else document.querySelector<SVGGElement>('.ring-stage [tabindex="0"]')?.focus();
  };
  return (
    <form className="note-form inset" onSubmit={onSubmit}>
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
      <div className="index-head">
        <Checkbox label="Stop here in a lecture" checked={cue} onChange={setCue} />
        <button type="submit" className="button" disabled={text.trim() === ''}>
          {edited === null ? 'Pin it here' : 'Save'}
        </button>
        {edited !== null && <LinkButton onClick={onCancel}>Cancel</LinkButton>}
      </div>
    </form>
  );
}
