/** This lab's card. Learn loads this file, so it imports nothing else. */
import type { LabEntry } from '../../../app/routes/lab-entries.ts';

export const entry: LabEntry = {
  hash: '#/cut',
  order: 10,
  name: 'The cut',
  title: 'Can both sides of a partition keep working?',
  says: 'Split the network, and try to spend the same bitcoin on both sides.',
  figure: (
    <>
      <path className="thin" d="M52 18V54L78 36ZM148 18V54" />
      <path className="absent" d="M78 36L148 18M78 36L148 54" />
      <path className="accent" d="M112 4L104 26L116 44L108 68" />
      <circle cx="52" cy="18" r="9" />
      <circle cx="52" cy="54" r="9" />
      <circle cx="78" cy="36" r="9" />
      <circle cx="148" cy="18" r="9" />
      <circle cx="148" cy="54" r="9" />
    </>
  ),
};
