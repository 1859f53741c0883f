/**
 * A link to the current moment, plain or as Markdown, with a warning if it is too long for some programs.
 * Below it stands the code of its embed. Figures can be saved as files, and the sandbox's run as a video.
 */

import { Check } from 'lucide-react';
import { useId, useMemo, useState } from 'react';
import { LINK_LIMITS } from '../../../core/scenario/links/limits.ts';
import { inMs } from '../../format/names.ts';
import { FigureButtons } from '../../image/figure-buttons.tsx';
import { FrameField } from '../../parts/export/frame-field.tsx';
import { linkForSharing } from '../../routes/for-sharing.ts';
import { screenForHash } from '../../routes/screens.ts';
import { linkNow } from '../../routes/view-state.ts';
import { useCursor, usePage, useUi } from '../../store/hooks/use-store.ts';
import type { UiState } from '../../store/state/state.ts';
import { VideoButtons } from '../../video/video-buttons.tsx';
import { Button } from '../../widgets/button.tsx';
import { COPY_REFUSED, copyText } from '../../widgets/copy.ts';
import { describeCopiedLink } from '../../widgets/copy-link.ts';
import { useResolved } from '../../widgets/use-resolved.ts';

export function Share() {
  return (
    <>
      <ShareLink />
      <FigureButtons />
      {screenForHash(location.hash) === 'sandbox' && <VideoButtons />}
    </>
  );
}

type CopyState = 'no' | 'link' | 'markdown' | 'refused';

function ShareLink() {
  const { store } = usePage();
  const [copied, setCopied] = useState<CopyState>('no');
  const id = useId();
  const isSession = screenForHash(location.hash) === 'sandbox';
  const link = useLink(isSession);
  const markdown = () =>
    isSession ? markdownNow(store.getState(), link ?? '') : markdownLink(document.title, link ?? '');
  const copy = async (text: string, as: CopyState) => setCopied((await copyText(text)) ? as : 'refused');
  return (
    <div className="menu-part">
      <h2 className="pop-title">Share this {isSession ? 'moment' : 'page'}</h2>
      <label className="hint" htmlFor={id}>
        {isSession
          ? 'The link opens this run at this moment, with all your actions and open panels.'
          : 'The link opens this screen.'}
      </label>
      <div className="ctl-row">
        <input
          id={id}
          className="input mono"
          readOnly
          value={link ?? ''}
          onFocus={(focus) => focus.target.select()}
        />
        <Button look="primary" disabled={!link} onClick={() => void copy(link ?? '', 'link')}>
          {copied === 'link' ? <Check size={14} /> : null} Copy
        </Button>
        <Button disabled={!link} onClick={() => void copy(markdown(), 'markdown')}>
          {copied === 'markdown' ? <Check size={14} /> : null} Copy as Markdown
        </Button>
      </div>
      <p className="hint" role="status">
        {(copied === 'link' || copied === 'markdown') && describeCopiedLink()}
        {copied === 'refused' && COPY_REFUSED}
        {link === null && 'This session is too large for a link, so save it as a file.'}
        {copied === 'no' && (link?.length ?? 0) > LINK_LIMITS.comfortable && tooLong(link?.length ?? 0)}
      </p>
      {link && <FrameField link={link} title={document.title} />}
    </div>
  );
}

function tooLong(length: number): string {
  return `This link has ${length} characters. Some programs cut off long links, so a file is safer.`;
}

/** The link to the current moment: empty while it is being written, null if the session is too large. */
function useLink(isSession: boolean): string | null {
  const { store } = usePage();
  const info = useUi((state) => state.info);
  const cursor = useCursor();
  // biome-ignore lint/correctness/useExhaustiveDependencies: run and playhead are read from the store.
  const written = useMemo(
    () => (isSession && info ? linkNow(store) : null),
    [store, info, cursor, isSession],
  );
  const link = useResolved(written, '');
  return isSession ? link : linkForSharing(location.href);
}

/** The link as Markdown: `[The leader crashes: t = 430 ms, event 184](link)` */
function markdownNow(
  { info, frame }: Pick<UiState, 'info'> & { readonly frame: { at: number; cursor: number } | null },
  link: string,
): string {
  const place = frame === null ? '' : `: t = ${inMs(frame.at)}, event ${frame.cursor}`;
  return markdownLink(`${info?.scenario.title ?? 'Session'}${place}`, link);
}

function markdownLink(title: string, link: string): string {
  return `[${title.replace(/[[\]\\]/g, '\\$&')}](${link.replaceAll('(', '%28').replaceAll(')', '%29')})`;
}
