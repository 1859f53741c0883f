/**
 * Notices for the whole page, such as ignored parts of a link or a failed undo. They are not modal and cover
 * nothing. In the sandbox they stand in the transport, where they move nothing either.
 */

import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useUi } from '../../store/hooks/use-store.ts';
import type { ControlId } from '../../store/state/state.ts';
import { useNoticePlace } from '../../widgets/notice-place.tsx';
import '../../widgets/controls.css';

/** Their notices are about the page, its address or a file. They can be long, and stay until dismissed. */
const PAGE_CONTROLS: readonly ControlId[] = ['own', 'page', 'address', 'edition', 'names', 'files'];
/** The header's controls, and those that have no place of their own for a notice. */
const RUN_CONTROLS: readonly ControlId[] = ['undo', 'scenario', 'share', 'faults'];
const TRANSPORT_CONTROLS: readonly ControlId[] = ['transport', 'branches', 'act'];

export function NoticeArea(): ReactNode {
  const notices = useNotices([...PAGE_CONTROLS, ...RUN_CONTROLS]);
  return <div className="area-notice ctl-notices">{notices}</div>;
}

/** @param width the room in the transport, in CSS px */
export function TransportNotices({ width }: { readonly width: number }): ReactNode {
  // Notices of the page stay, so they come last and hide none of the others.
  const notices = useNotices([...RUN_CONTROLS, ...TRANSPORT_CONTROLS, ...PAGE_CONTROLS]);
  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => useNoticePlace.setState({ width }), [width]);
  useLayoutEffect(() => {
    useNoticePlace.setState({ element: place.current });
    return () => useNoticePlace.setState({ element: null });
  }, []);
  return (
    <div className="transport-notices">
      <div className="notice-place" ref={place} />
      {notices}
    </div>
  );
}

function useNotices(controls: readonly ControlId[]): readonly ReactNode[] {
  const notices = useUi((state) => state.notices);
  return controls
    .filter((control) => notices[control] !== undefined)
    .map((control) => <NoticeFor key={control} control={control} />);
}
