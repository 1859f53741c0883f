/**
 * The way from an embed to the whole page, in a new tab. Links to other screens take it too. A sandboxed
 * frame may be forbidden to open tabs; the reader then gets the address to copy.
 */
import { ExternalLink } from 'lucide-react';
import { useMemo, useState } from 'react';
import { fullLink } from '../../routes/embed.ts';
import { screenForHash } from '../../routes/screens.ts';
import { useHash } from '../../routes/use-route.ts';
import { hashNow } from '../../routes/view-state.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { useResolved } from '../../widgets/use-resolved.ts';
import { useWindowEvent } from '../../widgets/use-window-event.ts';

export function InFull() {
  const [refused, setRefused] = useState<string | null>(null);
  const link = fullLink(location.href, useHashNow());
  useWindowEvent('click', (click) => {
    const away = linkAway(click);
    if (away === null) return;
    click.preventDefault();
    setRefused(openTab(away) ? null : away);
  });
  return (
    <aside aria-label="Quorumscope">
      <a className="button embed-full" href={link} target="_blank" rel="noreferrer" title="Open in full">
        <span>Open in full</span> <ExternalLink size={14} />
      </a>
      {refused !== null && <Address link={refused} onClose={() => setRefused(null)} />}
    </aside>
  );
}

function Address({ link, onClose }: { readonly link: string; readonly onClose: () => void }) {
  return (
    <div className="embed-address">
      <label>
        This frame may not open a tab. Copy the address into one:
        <input className="input mono" readOnly value={link} ref={selectAll} />
      </label>
      <Button onClick={onClose}>Close</Button>
    </div>
  );
}

function selectAll(field: HTMLInputElement | null): void {
  field?.focus();
  field?.select();
}

/** A run opens in full at the moment on display. Other screens keep their place in the address. */
function useHashNow(): string {
  const { store } = usePage();
  const hash = useHash();
  const landed = useUi((state) => (state.notices.address === undefined ? state.landed : null));
  const isRun = screenForHash(hash) === 'sandbox' && landed !== null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the moment is read from the store.
  const written = useMemo(() => (isRun ? hashNow(store.getState()) : null), [store, isRun, landed]);
  const moment = useResolved(written, null);
  return (isRun ? moment : null) ?? hash;
}

/** The address of a clicked link that leaves this screen; null for any other click. */
function linkAway({ target, defaultPrevented }: MouseEvent): string | null {
  const link = target instanceof Element && !defaultPrevented ? target.closest('a') : null;
  if (link?.target === '_blank') return link.href;
  const hash = link?.getAttribute('href') ?? '';
  const isAway = hash.startsWith('#') && screenForHash(hash) !== screenForHash(location.hash);
  return isAway ? fullLink(location.href, hash) : null;
}

/** False if the browser refuses. With `noopener` it would not tell. */
function openTab(link: string): boolean {
  const tab = open('', '_blank');
  if (tab === null) return false;
  try {
    tab.opener = null;
  } catch {
    // The tab of a sandboxed frame has another origin.
  }
  tab.location = link;
  return true;
}
