/**
 * Below a violated verdict: starts the search for a smaller failing run, shows its progress, and opens or
 * shares the result.
 */

import { Check } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import type { Verdict } from '../../../core/kernel/verdicts/property.ts';
import type { Minimised } from '../../../explore/minimise/types.ts';
import { nameOfProperty } from '../../../session/frames/text/properties.ts';
import { formatCount, inMs, sentenceCase } from '../../format/names.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { linkToSession } from '../../routes/view-state.ts';
import { useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import type { MinimisingView } from '../../store/state/tools.ts';
import { Button } from '../../widgets/button.tsx';
import { type CopiedLink, copyLink } from '../../widgets/copy-link.ts';
import { useNamed } from '../../widgets/names.ts';
import { useResolved } from '../../widgets/use-resolved.ts';
import { formatProgress, whatIsLeft } from './minimise-text.ts';

export function Minimise({ verdict }: { readonly verdict: Verdict }) {
  const named = useNamed();
  const minimising = useUi((state) => state.minimising);
  const { minimise } = useActions();
  const own = minimising?.verdict === verdict.property ? minimising : null;
  const busy = minimising !== null && minimising.result === null;
  const place = useKeptFocus(phaseOf(own));
  return (
    <div className="minimise" ref={place}>
      <div role="status">
        {named(
          own === null ? '' : own.result === null ? formatProgress(own.progress) : whatIsLeft(own.result),
        )}
      </div>
      {own === null && (
        <>
          <Button
            aria-disabled={busy}
            aria-label={`Minimise what violates ${nameOfProperty(verdict.property).title}`}
            onClick={() => !busy && void minimise(verdict)}
          >
            Minimise
          </Button>{' '}
          <span className="hint">Finds the fewest commands that still violate this.</span>
        </>
      )}
      {own !== null && own.result === null && <Searching view={own} />}
      {own !== null && own.result !== null && <Smallest view={own} result={own.result} />}
      <NoticeFor control="minimise" />
    </div>
  );
}

function phaseOf(view: MinimisingView | null): string {
  if (view === null) return 'idle';
  return view.result === null ? 'searching' : `found, open as ${view.branch}`;
}

/** If the focused button has disappeared, the next one gets the focus. */
function useKeptFocus(phase: string) {
  const place = useRef<HTMLDivElement>(null);
  const was = useRef({ phase, focused: false });
  useEffect(() => {
    const element = place.current;
    if (was.current.phase !== phase && was.current.focused && document.activeElement === document.body) {
      element?.querySelector('button')?.focus();
    }
    const note = () => {
      was.current = { phase, focused: element?.contains(document.activeElement) ?? false };
    };
    note();
    document.addEventListener('focusin', note);
    return () => document.removeEventListener('focusin', note);
  }, [phase]);
  return place;
}

function Searching({ view: { progress, stopping } }: { readonly view: MinimisingView }) {
  const { stopMinimising } = useActions();
  return (
    <>
      <progress aria-label="Minimising" />
      <p>
        {formatCount(progress?.runs ?? 0, 'run')} made.{' '}
        <Button aria-disabled={stopping} onClick={() => !stopping && stopMinimising()}>
          {stopping ? 'Stopping …' : 'Cancel'}
        </Button>
      </p>
    </>
  );
}

function Smallest({ view, result }: { readonly view: MinimisingView; readonly result: Minimised }) {
  const named = useNamed();
  const { openMinimal } = useActions();
  const current = useUi((state) => state.info?.branches.find((branch) => branch.current)?.id);
  const isOpen = view.branch !== null && view.branch === current;
  const acts = result.acts.map((act, at) => ({ ...act, key: `${at} ${act.text}` }));
  return (
    <>
      <ul className="bullets">
        {acts.map(({ key, at, text }) => (
          <li key={key}>
            <span className="hint">{inMs(at)}</span> {named(sentenceCase(text))}
          </li>
        ))}
      </ul>
      {isOpen ? (
        <p>This is the minimal run. Undo goes back to the original run.</p>
      ) : (
        <Button look="primary" onClick={() => void openMinimal()}>
          Open the minimal run
        </Button>
      )}
      <LinkRow result={result} />
    </>
  );
}

function LinkRow({ result }: { readonly result: Minimised }) {
  const link = useLink(result);
  const [copied, setCopied] = useState<CopiedLink | null>(null);
  if (link === null)
    return <p className="hint">The run is too large for a link, so open it and save it as a file.</p>;
  const copy = async () => setCopied(await copyLink(link));
  return (
    <div className="list-row flex-wrap">
      <input
        className="input mono flex-fill"
        readOnly
        aria-label="Link to the minimal run"
        value={link}
        onFocus={(focus) => focus.target.select()}
      />
      <Button onClick={() => void copy()}>{copied?.isCopied && <Check size={14} />} Copy link</Button>
      <p className="hint" role="status">
        {copied?.message}
      </p>
    </div>
  );
}

/** Empty while the link is being written; null if the session is too large for a link. */
function useLink(result: Minimised): string | null {
  const { store } = usePage();
  const written = useMemo(() => linkToSession(store, result.session, result.event + 1), [store, result]);
  return useResolved(written, '');
}
