/** A button that opens a file of the course, and the sentence about what became of it. */
import { type ReactNode, useEffect, useRef } from 'react';
import { NoticeFor } from '../../../../app/parts/notice-for.tsx';
import { usePage, useUi } from '../../../../app/store/hooks/use-store.ts';
import { FileButton } from '../../../../app/widgets/fields/file-button.tsx';
import { destinationFor } from '../model/destination.ts';
import type { FileKind } from '../model/file-kind.ts';
import './open-button.css';

interface OpenFileProps {
  readonly label: string;
  readonly kind: FileKind;
  /** Stands before the button. */
  readonly children?: ReactNode;
  readonly after?: ReactNode;
}

/** A notice outlives its screen, and must not pull the screen down again at the next visit. */
const shownNotices = new WeakSet<object>();

export function OpenFile({ label, kind, children, after }: OpenFileProps) {
  const page = usePage();
  const { control } = destinationFor(kind);
  const notice = useUi((state) => state.notices[control]);
  const whole = useRef<HTMLDivElement>(null);
  // The file may have been dropped on another screen.
  useEffect(() => {
    if (notice === undefined || shownNotices.has(notice)) return;
    shownNotices.add(notice);
    whole.current?.scrollIntoView({ block: 'nearest' });
  }, [notice]);
  return (
    <div ref={whole} className="open-file flex-wrap">
      {children}
      <FileButton
        label={label}
        look="large"
        accept={kind === 'progress' ? '.json' : '.txt'}
        onPick={async (file) => (await import('./open-file.ts')).openCourseFile(page, file, kind)}
      />
      {after}
      <NoticeFor control={control} />
    </div>
  );
}
