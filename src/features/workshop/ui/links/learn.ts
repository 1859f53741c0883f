/** Learn's card for the workshop. */
import type { LearnLinks } from '../../../../app/routes/links.ts';
import { workshopEntry } from '../entries.tsx';

export const links: LearnLinks = { order: 4, card: workshopEntry };
