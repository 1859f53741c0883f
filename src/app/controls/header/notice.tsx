/**
 * Notices for the whole page, such as ignored parts of a link or a failed undo. They are not modal and cover
 * nothing.
 */

import { NoticeFor } from '../../parts/notice-for.tsx';
import { useUi } from '../../store/hooks/use-store.ts';
import type { ControlId } from '../../store/state/state.ts';
import '../../widgets/controls.css';

/** The header's controls, and those that have no place of their own for a notice. */
const controls: readonly ControlId[] = [
  'own',
  'page',
  'address',
  'edition',
  'names',
  'undo',
  'scenario',
  'files',
  'share',
];

export function NoticeArea() {
  const menuOpen = useUi((state) => state.faultMenu !== null);
  return (
    <div className="area-notice ctl-notices">
      {controls.map((control) => (
        <NoticeFor key={control} control={control} />
      ))}
      {!menuOpen && <NoticeFor control="faults" />}
    </div>
  );
}
