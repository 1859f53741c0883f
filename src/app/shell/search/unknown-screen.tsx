/** The page for every address that leads nowhere. It offers the nearest one that exists. */
import { type ReactNode, useLayoutEffect, useMemo } from 'react';
import { hasManual, useManualFile } from '../../manual/files.ts';
import { useMistakes } from '../../routes/mistake.ts';
import { screenForHash } from '../../routes/screens.ts';
import { markUnknown } from '../../routes/unknown-address.ts';
import { useHash } from '../../routes/use-route.ts';
import { useAsk } from '../../store/hooks/use-ask.ts';
import { useCustomNews } from '../../store/hooks/use-custom-news.ts';
import { Alert } from '../../widgets/alert.tsx';
import { EmptyState } from '../../widgets/empty-state.tsx';
import { useTitle } from '../../widgets/use-title.ts';
import { findNearestPlace } from './nearest-place.ts';
import './results.css';

const TITLE = 'This page does not exist';
const MAX_SHOWN = 80;

export function UnknownScreen(): ReactNode {
  const hash = useHash();
  useLayoutEffect(() => markWhileShown(hash), [hash]);
  // The catalogue loads every protocol, and a word that resembles a screen does not need it.
  const isNearScreen = useMemo(() => /^#\/\w+$/.test(hash) && findNearestPlace(hash, []) !== null, [hash]);
  const { value: catalogue, loading } = useAsk(isNearScreen ? null : 'catalogue', (engine) =>
    engine.catalogue(),
  );
  const titles = useManualFile(hasManual() ? 'contents' : null).value?.titles;
  const nearest = useMemo(() => findNearestPlace(hash, catalogue ?? [], titles), [hash, catalogue, titles]);
  // Under `quorumscope try`, a mistake in the protocol's file may be why its run does not exist.
  const fileProblem = useCustomNews(({ news }) => (news?.tone === 'problem' ? news.text : null));
  useTitle(TITLE);
  const address = hash.length > MAX_SHOWN ? `${hash.slice(0, MAX_SHOWN)}…` : hash;
  const offer = loading ? (
    <p className="muted">Looking for a similar address …</p>
  ) : (
    <>
      <p className="muted">
        {nearest === null ? 'No other address is similar.' : 'This is the nearest match:'}
      </p>
      <a className="button large primary" href={nearest?.hash ?? '#/'}>
        {nearest?.title ?? 'Go to the home page'}
      </a>
      {nearest?.says && <p className="muted">{nearest.says}</p>}
    </>
  );
  return (
    <main className="reading unknown-address">
      <Alert text={fileProblem} />
      <div className="surface">
        <EmptyState isFailure heading={<h1>{TITLE}</h1>} action={offer}>
          There is nothing at <code>{address}</code>.
        </EmptyState>
      </div>
    </main>
  );
}

/**
 * The mark makes the offline copy look for a newer version. Returns a function that removes it, so that the
 * next visit to the address checks it again.
 */
export function markWhileShown(hash: string): () => void {
  if (screenForHash(hash) === 'unknown') markUnknown(hash);
  return () => {
    // In development, React also cleans up while the page stays.
    if (location.hash === hash) return;
    if (useMistakes.getState().unknown === hash) useMistakes.setState({ unknown: undefined });
  };
}
