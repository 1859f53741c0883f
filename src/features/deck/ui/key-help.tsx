/** The keys of a deck, in the menu's list of keys. */
import type { ReactNode } from 'react';
import { type KeyRow, KeyRows } from '../../../app/shell/bar/key-rows.tsx';

const ROWS: readonly KeyRow[] = [
  [['m'], 'add this moment as a slide'],
  [['l'], 'start or stop presenting'],
  [['PageDown', 'PageUp'], 'go to the next or previous slide'],
  [['r', '.'], 'reveal what a slide hides'],
  [['w', 'Esc'], 'bring the tools to a slide, or return to it'],
  [['q'], 'show a QR code of this moment, while presenting'],
];

export function KeyHelp(): ReactNode {
  return <KeyRows rows={ROWS} />;
}
