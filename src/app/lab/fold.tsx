/** A detail of a lab, folded. Its content is computed when it is first opened. */
import { type ReactNode, useState } from 'react';

export function Fold({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [wasOpened, setOpened] = useState(false);
  return (
    <details className="lab-fold" onToggle={() => setOpened(true)}>
      <summary>
        <h2>{title}</h2>
      </summary>
      {wasOpened && <div className="lab-folded">{children}</div>}
    </details>
  );
}
