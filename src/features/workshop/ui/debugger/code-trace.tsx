/** The conditions, calls and variables of a step in their order. A helper's call unfolds to what it did. */
import type { ReactNode } from 'react';
import { LinkButton } from '../../../../app/widgets/button.tsx';
import type { ShownNote, ShownValue } from '../../model/recording.ts';
import type { LineMap } from './lines.ts';
import { RecordedValue, Unfold, ValueText } from './value.tsx';

interface NestedNote extends ShownNote {
  readonly key: number;
  readonly inner: readonly NestedNote[];
}

/** A call is recorded when it returns, so it owns the deeper notes before it. */
export function nestNotes(notes: readonly ShownNote[]): readonly NestedNote[] {
  const nested: NestedNote[] = [];
  for (const [key, note] of notes.entries()) {
    const start = nested.findLastIndex(({ depth }) => depth <= note.depth) + 1;
    nested.push({ ...note, key, inner: note.kind === 'call' ? nested.splice(start) : [] });
  }
  return nested;
}

interface TraceProps {
  readonly values: readonly ShownValue[];
  readonly place: LineMap;
  readonly onShowLine: (line: number, call: number) => void;
}

export function CodeTrace({
  notes,
  ...shared
}: TraceProps & { readonly notes: readonly NestedNote[] }): ReactNode {
  return (
    <ol className="step-trace">
      {notes.map((note) => {
        const line = shared.place(note.line);
        return (
          <li key={note.key}>
            <LinkButton
              aria-label={`Show line ${line ?? ''}`}
              disabled={line === null}
              onClick={() => shared.onShowLine(note.line, note.call)}
            >
              {line ?? '–'}
            </LinkButton>
            <Note note={note} {...shared} />
          </li>
        );
      })}
    </ol>
  );
}

function Note({ note, ...shared }: TraceProps & { readonly note: NestedNote }): ReactNode {
  const { kind, code, compared, isTrue, inner, value } = note;
  if (kind === 'enter') return <b className="mono">{code}(…)</b>;
  if (kind === 'condition')
    return (
      <p>
        <code>{code}</code>{' '}
        <span className="code-result" data-true={isTrue}>
          <ValueText text={`${compared} is ${isTrue}`} />
        </span>
      </p>
    );
  const label = <code>{{ call: `${code} → `, value: `${code} = `, return: 'return ' }[kind]}</code>;
  if (inner.length === 0) return <RecordedValue values={shared.values} index={value} label={label} />;
  const summary = (
    <>
      {label}
      <ValueText text={shared.values[value]?.text ?? ''} />
    </>
  );
  return (
    <Unfold summary={summary}>
      <CodeTrace notes={inner} {...shared} />
    </Unfold>
  );
}
