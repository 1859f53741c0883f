/**
 * What the features add to the page: each has a `ui/index.ts`. The first visit needs their addresses, and
 * cannot afford the registry, which holds their scenarios. What only a later part of the page needs is in the
 * feature's `ui/links/`, in one file for each place that shows it.
 */

import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import type { RunInfo } from '../../session/open/run-info.ts';

/** Write it as `import(…).then((module) => module.NAME)`. With `await`, Vite adds a wrapper to each. */
type LazyPart = () => Promise<() => ReactNode>;

export interface FeatureUi {
  /** By their names. */
  readonly screens?: Readonly<Record<string, FeatureScreen>>;
  /** A lab's page. It is at `#/ID`, and its Help is the feature's README. */
  readonly page?: LazyPart;
  /** A lab's further pages, by the paths in its `index.ts`. */
  readonly furtherPages?: Readonly<Record<string, LazyPart>>;
  /** A link above the verdicts of the open run. `bugs` are the rules that were removed from its protocol. */
  readonly besideVerdicts?: (run: { readonly protocol: string; readonly bugs: readonly string[] }) => {
    readonly text: string;
    readonly hash: string;
  };
  readonly cover?: LabOverlay;
  /**
   * What a lesson or a challenge can `show:`, by the names in the lab's `index.ts`. A figure draws the open
   * run at the playhead, fills its box, and has no controls.
   */
  readonly figures?: Readonly<Record<string, LazyPart>>;
}

export interface ScreenFacts {
  /** Without it, the screen has `#/NAME` and all addresses below. */
  readonly address?: RegExp;
  /** Its link in the bar. `marks` names the screens of the base that belong under it. */
  readonly bar?: { readonly title: string; readonly order: number; readonly marks?: readonly string[] };
  /** The screen whose link in the bar is marked for this one. */
  readonly under?: string;
  /** The page of the manual that Help opens. Without it, Help opens the index. */
  readonly help?: string;
  /** True if "R0" here means a replica of the run that was opened last. */
  readonly namesReplicas?: true;
  /** True if people mail its addresses. These hold no punctuation, so what a mail adds can be removed. */
  readonly isMailed?: true;
  readonly saves?: SavedWork;
  /** The address that most visitors open next. Its files come before the offline copy. */
  readonly next?: string;
}

export interface FeatureScreen extends ScreenFacts {
  readonly load: LazyPart;
}

/** What a screen saves in the browser. The page warns if the browser refuses. */
export interface SavedWork {
  readonly what: string;
  readonly advice: string;
  /** False while the work is kept elsewhere. */
  readonly isInBrowser: () => boolean;
}

/** A panel that can take the stage's place while the run uses the lab's ledger module. */
export interface LabOverlay {
  /** The name of its button in the header. */
  readonly title: string;
  readonly icon: LucideIcon;
  readonly panel: () => Promise<() => ReactNode>;
}

const files = import.meta.glob<FeatureUi>('../../features/*/ui/index.ts', { eager: true, import: 'ui' });

/** By the id of the feature. */
export const featureUis: ReadonlyMap<string, FeatureUi> = new Map(
  Object.entries(files).map(([file, ui]) => [file.split('/').at(-3) ?? '', ui]),
);

export const featureScreens: ReadonlyMap<string, FeatureScreen> = new Map(
  Object.values(files).flatMap(({ screens = {} }) => Object.entries(screens)),
);

/** By the first part of the page's address. */
export const labPages: ReadonlyMap<string, LazyPart> = new Map(
  [...featureUis].flatMap(([id, { page, furtherPages }]) =>
    Object.entries({ ...(page && { [id]: page }), ...furtherPages }),
  ),
);

/** Each with the id of its lab. */
export const labOverlays: readonly (LabOverlay & { readonly id: string })[] = [...featureUis].flatMap(
  ([id, { cover }]) => (cover === undefined ? [] : [{ ...cover, id }]),
);

/** The path of the lab's page that an address names; null for any other address. */
export function parseLabId(hash: string): string | null {
  const [, first = ''] = hash.replace(/\?.*/, '').split('/');
  return labPages.has(first) ? first : null;
}

export function isMailed(screen: string): boolean {
  return featureScreens.get(screen)?.isMailed === true;
}

/** The overlays that a run can show. */
export function availableOverlays(info: Pick<RunInfo, 'ledgerModules'> | null): typeof labOverlays {
  return labOverlays.filter(({ id }) => info?.ledgerModules?.includes(id));
}
