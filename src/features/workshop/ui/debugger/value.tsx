/** A recorded value. Its parts are drawn only when it is unfolded, so no data can make the page hang. */
import { createElement, Fragment, type ReactNode, useState } from 'react';
import { withKeys } from '../../../../app/widgets/keyed.ts';
import { splitAtValues } from '../../../../session/narration/text/values.ts';
import type { ShownValue } from '../../model/recording.ts';
import '../../../../app/parts/value-chip.css';

export function ValueText({ text }: { readonly text: string }): ReactNode {
  const parts = splitAtValues(text).map((part) =>
    part === 'A' || part === 'B'
      ? createElement('span', { className: 'value-chip', 'data-colour': `value${part}` }, part)
      : part,
  );
  return createElement(Fragment, null, ...parts);
}

interface UnfoldProps {
  readonly summary: ReactNode;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}

export function Unfold({ summary, startsOpen = false, children }: UnfoldProps): ReactNode {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{summary}</summary>
      {isOpen && <div>{children}</div>}
    </details>
  );
}

interface ValueProps {
  readonly values: readonly ShownValue[];
  readonly index: number;
  readonly label?: ReactNode;
  readonly startsOpen?: boolean;
}

export function RecordedValue({ values, index, label, startsOpen = false }: ValueProps): ReactNode {
  const { text = '', parts = [] } = values[index] ?? {};
  const summary = (
    <span translate="no">
      {label}
      <ValueText text={text} />
    </span>
  );
  if (parts.length === 0) return <p>{summary}</p>;
  return (
    <Unfold {...{ summary, startsOpen }}>
      {withKeys(parts, String).map(({ key, item: [name, part] }) => (
        <RecordedValue key={key} values={values} index={part} label={name && `${name}: `} />
      ))}
    </Unfold>
  );
}
