/**
 * A part of the page that loads when it is first needed. It does not use Suspense, because React holds a
 * fallback for 300 ms. If loading fails, the part offers to try again, and the rest goes on.
 */

import {
  Component,
  type ComponentType,
  createElement,
  type ReactNode,
  useLayoutEffect,
  useSyncExternalStore,
} from 'react';
import { Button } from './button.tsx';
import { EmptyState } from './empty-state.tsx';
import { onRetry, reloadPage, reportLoadFailure, retryLoading, useLoadFailure } from './load-failure.ts';
import { Loading } from './loading.tsx';
import { InNoticePlace } from './notice-place.tsx';

/**
 * Catches errors while a part of the page renders, and shows a message in its place. React supports this only
 * in class components.
 */
export class PartBoundary extends Component<PartBoundaryProps, { readonly failed: boolean }> {
  override readonly state = { failed: false };

  static getDerivedStateFromError(): { readonly failed: boolean } {
    return { failed: true };
  }

  override render(): ReactNode {
    if (!this.state.failed) return this.props.children;
    return (
      <EmptyState
        isFailure
        action={<Button onClick={() => this.setState({ failed: false })}>Try again</Button>}
      >
        This part of the page has failed, but you can still use the rest.
      </EmptyState>
    );
  }
}

const begun = new Set<Promise<void>>();

/** Resolves when all parts that are needed so far have loaded, or failed to. */
export function partsLoaded(): Promise<unknown> {
  return Promise.all(begun);
}

/** Names the export of a module that is the part, or finds the part in whatever was loaded. */
type Selector<M> = keyof M | ((module: M) => unknown);
type Selected<M, S> = S extends keyof M ? M[S] : S extends (module: M) => infer Part ? Part : never;

/** `waiting` stands in the part's place until it is loaded. */
export function lazyPart<M, S extends Selector<M>>(
  load: () => Promise<M>,
  pick: S,
  waiting: ReactNode = null,
): Selected<M, S> {
  let Loaded: ComponentType | null = null;
  let hasBegun = false;
  const listeners = new Set<() => void>();
  const show = (Part: ComponentType | null): void => {
    Loaded = Part;
    for (const changed of listeners) changed();
  };
  const begin = (): void => {
    hasBegun = true;
    show(null);
    const loading = load()
      // The caller renders the result, so the compiler checks there that it is a component.
      .then(
        (module) => (typeof pick === 'function' ? pick(module) : module[pick as keyof M]) as ComponentType,
      )
      .catch(() => {
        reportLoadFailure();
        onRetry(begin);
        return NotLoaded;
      });
    begun.add(loading.then(show));
  };
  const getLoaded = () => Loaded;
  const subscribe = (changed: () => void) => {
    listeners.add(changed);
    if (!hasBegun) begin();
    return () => listeners.delete(changed);
  };
  // It takes the props of the part that it stands for.
  // biome-ignore lint/correctness/noComponentHookFactories: each part is made once, when its module loads.
  return function LazyPart(props: object) {
    const Part = useSyncExternalStore(subscribe, getLoaded, getLoaded);
    return Part === null ? waiting : <PartBoundary>{createElement(Part, props)}</PartBoundary>;
  } as Selected<M, S>;
}

/** A part that fills the window. A figure says that it loads. */
export function lazyScreen<M, S extends Selector<M>>(load: () => Promise<M>, pick: S): Selected<M, S> {
  return lazyPart(load, pick, <Loading />);
}

export function NotLoaded(): ReactNode {
  const sentence = useSentence('This');
  useLayoutEffect(() => {
    const add = (count: number): void =>
      useLoadFailure.setState(({ shownInPlace }) => ({ shownInPlace: shownInPlace + count }));
    add(1);
    return () => add(-1);
  }, []);
  return (
    <EmptyState isFailure action={<RetryButtons />}>
      {sentence}
    </EmptyState>
  );
}

/** Stands above a screen, unless a part says the same in its own place. */
export function NotLoadedLine(): ReactNode {
  const sentence = useSentence('A');
  const isShown = useLoadFailure(({ hasFailed, shownInPlace }) => hasFailed && shownInPlace === 0);
  return (
    isShown && (
      <InNoticePlace>
        <aside className="screen-notice" aria-label="Loading">
          <p role="alert">{sentence}</p>
          <RetryButtons />
        </aside>
      </InNoticePlace>
    )
  );
}

function useSentence(article: 'A' | 'This'): string {
  return useLoadFailure(({ isOffline }) => isOffline)
    ? 'The server still does not answer. You can keep using what has already loaded.'
    : `${article} part of the page could not be loaded. You may be offline, or the page has been updated.`;
}

function RetryButtons(): ReactNode {
  const offersReload = useLoadFailure((state) => state.offersReload);
  return (
    <div className="flex-line">
      <Button onClick={() => void retryLoading()}>Try again</Button>
      {offersReload && <Button onClick={() => void reloadPage()}>Reload the page</Button>}
    </div>
  );
}

interface PartBoundaryProps {
  readonly children: ReactNode;
}
