/** The fields of a message. A field that the liar cannot change says why. */

import type { LieChoice, LieEdits, LieField, LieValue } from '../../../core/kernel/lie.ts';
import { renumberAfter } from '../../../core/text/display-names.ts';
import { NumberChoice, OneOf, SomeOf } from '../../widgets/fields/choices.tsx';
import { useNamed, useNames } from '../../widgets/names.ts';

interface FieldEditorProps {
  readonly fields: readonly LieField[];
  readonly edits: LieEdits;
  readonly onEdit: (edits: LieEdits) => void;
}

export function FieldEditor({ fields, edits, onEdit }: FieldEditorProps) {
  const named = useNamed();
  const names = useNames();
  const set = (field: LieField, value: LieValue) => {
    const { [field.field]: _before, ...others } = edits;
    onEdit(same(value, field.value) ? others : { ...others, [field.field]: value });
  };
  return (
    <dl className="name-values">
      {fields.map((field) => (
        <div key={field.field} className={field.edit === null ? 'muted' : ''}>
          <dt>{named(labelOf(field))}</dt>
          <dd>
            {field.edit === null ? (
              <>
                {named(renumberAfter(labelOf(field), field.text, names))}{' '}
                <p className="hint">{named(field.cannot)}</p>
              </>
            ) : (
              <Editor
                field={field}
                value={(edits[field.field] as LieValue | undefined) ?? field.value}
                onChange={(value) => set(field, value)}
              />
            )}{' '}
            {Object.hasOwn(edits, field.field) && <strong className="tag">changed</strong>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

interface EditorProps {
  readonly field: LieField;
  readonly value: LieValue;
  readonly onChange: (value: LieValue) => void;
}

function Editor({ field, value, onChange }: EditorProps) {
  const { edit } = field;
  const label = useNamed()(labelOf(field));
  switch (edit?.kind) {
    case 'number':
      return <NumberChoice {...edit} label={label} noun={label} isWhole value={value} onChange={onChange} />;
    case 'flag':
      return (
        <input
          type="checkbox"
          aria-label={label}
          checked={value === true}
          onChange={({ target }) => onChange(target.checked)}
        />
      );
    case 'choice':
      return (
        <OneOf label={label} choices={withHonest(edit.choices, field)} value={value} onChange={onChange} />
      );
    case 'subset':
      if (edit.members.length === 0) return <span className="hint">none</span>;
      return (
        <fieldset className="lie-subset flex-wrap">
          <legend className="visually-hidden">{label}</legend>
          <SomeOf choices={edit.members} value={value} onChange={onChange} />
          <p className="hint">A liar can leave these out, but it cannot add any that it has not seen.</p>
        </fieldset>
      );
    default:
      return null;
  }
}

/** The numbers whose names do not say what they count. */
const LABELS: Readonly<Record<string, string>> = {
  replica: 'sender',
  commit: 'committed slot',
  executed: 'executed slot',
  first: 'first slot',
  high: 'highest certified view',
};

/** "validRound" becomes "valid round", and "prepared.3" becomes "prepared in slot 3". */
function labelOf({ field, value }: LieField): string {
  const words = field.replace(/[A-Z]/g, (capital) => ` ${capital.toLowerCase()}`);
  const label = typeof value === 'number' ? LABELS[field] : undefined;
  return label ?? words.replace('prepared.', 'prepared in slot ').replace('.', ' ');
}

/** Adds the honest value to the choices. */
function withHonest(choices: readonly LieChoice[], { value, text }: LieField): readonly LieChoice[] {
  const honestValue = typeof value === 'string' || typeof value === 'number' || value === null ? value : null;
  return choices.some((choice) => choice.value === honestValue)
    ? choices
    : [{ value: honestValue, text }, ...choices];
}

function same(a: LieValue, b: LieValue): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
