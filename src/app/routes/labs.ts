/**
 * What the labs add to the page: each has a `ui/index.ts`. The first visit needs their addresses, and cannot
 * afford the registry, which holds their scenarios.
 */

import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import type { RunInfo } from '../../session/open/run-info.ts';

type LabPage = () => Promise<() => ReactNode>;

export interface LabUi {
  readonly page: LabPage;
  /** By the paths in its `index.ts`. */
  readonly furtherPages?: Readonly<Record<string, LabPage>>;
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
  readonly figures?: Readonly<Record<string, LabPage>>;
}

/** A panel that can take the stage's place while the run uses the lab's ledger module. */
export interface LabOverlay {
  /** The name of its button in the header. */
  readonly title: string;
  readonly icon: LucideIcon;
  readonly panel: () => Promise<() => ReactNode>;
}

const files = import.meta.glob<LabUi>('../../features/*/ui/index.ts', { eager: true, import: 'ui' });

/** By the id of the lab. */
export const labUis: ReadonlyMap<string, LabUi> = new Map(
  Object.entries(files).map(([file, ui]) => [labIdFromPath(file), ui]),
);

/** By the first part of the page's address. */
export const labPages: ReadonlyMap<string, LabPage> = new Map(
  [...labUis].flatMap(([id, { page, furtherPages }]) => Object.entries({ [id]: page, ...furtherPages })),
);

/** Each with the id of its lab. */
export const labOverlays: readonly (LabOverlay & { readonly id: string })[] = Object.entries(files).flatMap(
  ([file, { cover }]) => (cover === undefined ? [] : [{ ...cover, id: labIdFromPath(file) }]),
);

/** The path of the lab's page that an address names; null for any other address. */
export function parseLabId(hash: string): string | null {
  const [, first = ''] = hash.replace(/\?.*/, '').split('/');
  return labPages.has(first) ? first : null;
}

/** The overlays that a run can show. */
export function availableOverlays(info: Pick<RunInfo, 'ledgerModules'> | null): typeof labOverlays {
  return labOverlays.filter(({ id }) => info?.ledgerModules?.includes(id));
}

function labIdFromPath(file: string): string {
  return file.split('/').at(-3) ?? '';
}
