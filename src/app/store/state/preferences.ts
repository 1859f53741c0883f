/**
 * The visitor's preferences, stored in this browser: theme, panel sizes, letter keys, guide, visible
 * controls. If storage is absent, full or forbidden, the defaults apply without a message.
 */
import type { StoreApi } from 'zustand/vanilla';

export interface Preferences {
  readonly theme: 'system' | 'light' | 'dark';
  readonly letterKeys: boolean;
  /** True until the visitor closes the guide. */
  readonly guide: boolean;
  /** True until the first screen is over; most controls are hidden until then. */
  readonly fewControls: boolean;
  /** In CSS px. */
  readonly sizes: { readonly feed: number; readonly inspector: number; readonly timeline: number };
}

const KEY = 'quorumscope.preferences.1';

/** Smallest and largest size of each panel, CSS px. */
export const SIZE_LIMITS = { feed: [220, 480], inspector: [300, 560], timeline: [96, 360] } as const;

export const DEFAULT_PREFERENCES: Preferences = {
  theme: 'system',
  letterKeys: true,
  guide: true,
  fewControls: true,
  sizes: { feed: 280, inspector: 360, timeline: 176 },
};

export function loadPreferences(): Preferences {
  try {
    return readPreferences(JSON.parse(localStorage.getItem(KEY) ?? 'null'));
  } catch {
    return DEFAULT_PREFERENCES;
  }
}

export function savePreferences(preferences: Preferences): void {
  const { theme, letterKeys, guide, fewControls, sizes } = preferences;
  try {
    localStorage.setItem(KEY, JSON.stringify({ theme, letterKeys, guide, fewControls, sizes }));
  } catch {
    // Private window or full disk: the choice lasts for this visit.
  }
}

/** A preference that changes in one of the stores changes in all of them. */
export function sharePreferences(
  stores: readonly Pick<StoreApi<Preferences>, 'subscribe' | 'setState'>[],
): void {
  // Object.keys forgets the type of the keys.
  const keys = Object.keys(DEFAULT_PREFERENCES) as (keyof Preferences)[];
  for (const store of stores)
    store.subscribe((now, before) => {
      for (const key of keys.filter((one) => now[one] !== before[one]))
        for (const other of stores) if (other !== store) other.setState({ [key]: now[key] });
    });
}

/** Reads stored preferences. Invalid fields get their defaults. */
export function readPreferences(stored: unknown): Preferences {
  if (typeof stored !== 'object' || stored === null) return DEFAULT_PREFERENCES;
  const { theme, letterKeys, guide, fewControls, sizes } = stored as Record<string, unknown>;
  return {
    theme: theme === 'light' || theme === 'dark' ? theme : 'system',
    letterKeys: letterKeys !== false,
    guide: guide !== false,
    fewControls: fewControls !== false,
    sizes: {
      feed: sizeOf(sizes, 'feed'),
      inspector: sizeOf(sizes, 'inspector'),
      timeline: sizeOf(sizes, 'timeline'),
    },
  };
}

function sizeOf(sizes: unknown, panel: keyof Preferences['sizes']): number {
  const value =
    typeof sizes === 'object' && sizes !== null ? (sizes as Record<string, unknown>)[panel] : undefined;
  if (typeof value !== 'number' || !Number.isFinite(value)) return DEFAULT_PREFERENCES.sizes[panel];
  const [min, max] = SIZE_LIMITS[panel];
  return Math.min(max, Math.max(min, value));
}
