/** The wider text spacing of WCAG 2.2, criterion 1.4.12. */
import type { Page } from '@playwright/test';
import { layoutFaults } from './layout-faults.ts';

export const SPACING = `* { line-height: 1.5 !important; letter-spacing: 0.12em !important;
  word-spacing: 0.16em !important } p { margin-bottom: 2em !important }`;

/** What can be scrolled to is not lost. */
export async function lostText(page: Page): Promise<readonly string[]> {
  return (await layoutFaults(page)).filter((fault) => /^(cut off|overlap|scrolls sideways)/.test(fault));
}
