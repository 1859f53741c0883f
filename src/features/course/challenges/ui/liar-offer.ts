/** The challenge of naming a run's hidden liar. The first visit loads this file. */
import type { Extensions } from '../../../../app/extensions/extensions.ts';

export const findLiarOffer: NonNullable<Extensions['findLiarOffer']> = ({ scenario, seed }) =>
  scenario.id === 'hidden-liar'
    ? { text: 'Name the liar', hash: `#/challenge/name-the-liar?seed=${seed}` }
    : null;
