/** The challenge of naming a run's hidden liar. The first visit loads this file. */
import type { HiddenLiarLinks } from '../../../../app/store/actions/local-view-actions.ts';

export const links: HiddenLiarLinks = {
  findOffer: ({ scenario, seed }) =>
    scenario.id === 'hidden-liar'
      ? { text: 'Name the liar', hash: `#/challenge/name-the-liar?seed=${seed}` }
      : null,
};
