/** This lab's card. Learn loads this file, so it imports nothing else. */
import type { LabEntry } from '../../../app/routes/lab-entries.ts';

export const entry: LabEntry = {
  hash: '#/worlds',
  order: 70,
  name: 'Three worlds',
  title: 'Can a commander and two lieutenants survive one liar?',
  says: 'The commander R0 orders attack or retreat. In each world, a different general lies.',
  figure: (
    <>
      <path className="thin" d="M30 16l22 40H8ZM100 16l22 40H78ZM170 16l22 40h-44Z" />
      <path className="accent" d="M59 32h12m0 8H59M129 32h12m0 8h-12" />
      <circle className="solid" cx="52" cy="56" r="7" />
      <circle className="solid" cx="100" cy="16" r="7" />
      <circle className="solid" cx="148" cy="56" r="7" />
    </>
  ),
};
