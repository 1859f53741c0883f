/** Rows of the menu's list of keys. */
import type { ReactNode } from 'react';

export type KeyRow = readonly [caps: readonly string[], meaning: string];

export function KeyRows({ rows }: { readonly rows: readonly KeyRow[] }): ReactNode {
  return rows.map(([caps, meaning]) => (
    <div key={meaning}>
      <dt className="actions">{caps.map((cap) => (cap === '…' ? '…' : <kbd key={cap}>{cap}</kbd>))}</dt>
      <dd>{meaning}</dd>
    </div>
  ));
}
