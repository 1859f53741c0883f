/**
 * A link to the current moment, plain or as Markdown, with a warning if it is too long for some programs.
 * Below it the page's figures can be saved as files.
 */
import { Check, Link } from 'lucide-react';
import { Suspense, useEffect, useId, useState } from 'react';
import { LINK_LIMITS } from '../../../core/scenario/links/limits.ts';
import { linkNow } from '../../routes/view-state.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import { COPY_REFUSED, copyText } from '../../widgets/copy.ts';
import { DropDown } from '../../widgets/drop-down.tsx';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import { markdownNow } from './markdown.ts';

const FigureButtons = lazyPart(
  () => import('../../parts/export/figure-buttons.tsx'),
  (module) => module.FigureButtons,
);

export function ShareButton() {
  const ready = useUi((state) => state.info !== null);
  return (
    <div className="hdr-files">
      <DropDown
        button={{
          label: 'Share this session as a link',
          title: 'Share (s)',
          face: <Link size={16} aria-hidden="true" />,
        }}
        label="Share"
        disabled={!ready}
      >
        <ShareBody />
        <Suspense fallback={null}>
          <FigureButtons />
        </Suspense>
      </DropDown>
    </div>
  );
}

type Copied = 'no' | 'link' | 'markdown' | 'refused';

function ShareBody() {
  const { store } = usePage();
  const [copied, setCopied] = useState<Copied>('no');
  const id = useId();
  const link = useLink();
  const copy = async (text: string, as: Copied) => setCopied((await copyText(text)) ? as : 'refused');
  return (
    <div className="hdr-share">
      <h2 className="pop-title">Share this moment</h2>
      <label className="hint" htmlFor={id}>
        The link holds scenario, seed, every intervention, the branch beside this one, the playhead, the
        selection and what is open.
      </label>
      <div className="ctl-row">
        <input
          id={id}
          className="input mono"
          readOnly
          value={link ?? ''}
          onFocus={(focus) => focus.target.select()}
        />
        <button
          type="button"
          className="button primary"
          disabled={!link}
          onClick={() => void copy(link ?? '', 'link')}
        >
          {copied === 'link' ? <Check size={14} aria-hidden="true" /> : null} Copy
        </button>
        <button
          type="button"
          className="button"
          disabled={!link}
          onClick={() => void copy(markdownNow(store.getState(), link ?? ''), 'markdown')}
        >
          {copied === 'markdown' ? <Check size={14} aria-hidden="true" /> : null} Copy as Markdown
        </button>
      </div>
      <p className="hint" role="status">
        {(copied === 'link' || copied === 'markdown') && 'Copied.'}
        {copied === 'refused' && COPY_REFUSED}
        {link === null && 'This session is too large for a link: save it as a file.'}
        {copied === 'no' && (link?.length ?? 0) > LINK_LIMITS.comfortable && tooLong(link?.length ?? 0)}
      </p>
    </div>
  );
}

function tooLong(length: number): string {
  return `${length} characters: some programs cut links as long as this. A saved file is safer.`;
}

/** The link to the current moment: empty while it is being written, null if the session is too large. */
function useLink(): string | null {
  const { store } = usePage();
  const info = useUi((state) => state.info);
  const cursor = useUi((state) => state.cursor);
  const [link, setLink] = useState<string | null>('');
  // biome-ignore lint/correctness/useExhaustiveDependencies: run and playhead are read from the store.
  useEffect(() => {
    let stale = false;
    linkNow(store).then((text) => {
      if (!stale) setLink(text);
    });
    return () => {
      stale = true;
    };
  }, [store, info, cursor]);
  return link;
}
