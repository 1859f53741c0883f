/**
 * The current theme: the visitor's choice or the system's. It is set on the document's root element for
 * theme.css; canvas scenes take their palette from here.
 */
import { useEffect, useMemo } from 'react';
import { PALETTES, type Palette, type ThemeName } from '../../theme/tokens.ts';
import { reportLoadFailure } from '../../widgets/load-failure.ts';
import { useTextSpacing } from '../../widgets/text-spacing.ts';
import { useMedia } from '../../widgets/use-media.ts';
import { useUi } from './use-store.ts';

const FORCED = '(forced-colors: active)';

function useThemeName(): ThemeName {
  const choice = useUi((state) => state.theme);
  const dark = useMedia('(prefers-color-scheme: dark)');
  // Projectors wash out dark colours, so a lecture is light unless the visitor chose a theme.
  const isPresenting = useUi((state) => state.isPresenting);
  const isForced = useMedia(FORCED);
  // Paper is white.
  if (useMedia('print')) return 'light';
  // The colours of values must suit the background that the system forces.
  if (isForced) return dark ? 'dark' : 'light';
  return choice === 'system' ? (dark && !isPresenting ? 'dark' : 'light') : choice;
}

/** Returns a new object when the typeface arrives, so that every canvas draws its text again. */
export function usePalette(): Palette {
  const [theme, spacing] = [useThemeName(), useTextSpacing()];
  // biome-ignore lint/correctness/useExhaustiveDependencies: the spacing changes with the typeface.
  return useMemo(() => ({ ...PALETTES[theme] }), [theme, spacing]);
}

/** Call this once, in the page's root component. */
export function useApplyTheme(): void {
  const theme = useThemeName();
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
  }, [theme]);
  const isForced = useMedia(FORCED);
  useEffect(() => {
    if (isForced) import('../../theme/forced-colours.css').catch(reportLoadFailure);
  }, [isForced]);
}

export function useReducedMotion(): boolean {
  return useMedia('(prefers-reduced-motion: reduce)');
}
