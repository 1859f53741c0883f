/** This lab's card. Learn loads this file, so it imports nothing else. */
import type { LabEntry } from '../../../app/routes/lab-entries.ts';

export const entry: LabEntry = {
  hash: '#/map',
  order: 20,
  name: 'Replicas on a map',
  title: 'Where would you put the replicas?',
  says: 'A client’s payment waits until enough replicas agree.',
  figure: (
    <>
      <ellipse className="thin" cx="100" cy="36" rx="76" ry="33" />
      <ellipse className="thin" cx="100" cy="36" rx="34" ry="33" />
      <path className="thin" d="M24 36H176" />
      <path className="accent" d="M52 26Q76 4 102 18Q132 8 152 30M102 18Q84 30 78 54" />
      <circle cx="52" cy="26" r="6" />
      <circle className="solid" cx="102" cy="18" r="6" />
      <circle cx="152" cy="30" r="6" />
      <circle cx="78" cy="54" r="6" />
    </>
  ),
};
