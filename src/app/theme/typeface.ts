/**
 * Loads the Latin letters of Inter. The page is drawn in a fallback until they arrive, and keeps the fallback
 * if they never do.
 */
import address from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';

export function loadTypeface(): void {
  // A sandboxed frame has no origin. Most hosts would refuse it the file, with an error in the console.
  if (origin === 'null') return;
  new FontFace('Inter', `url("${address}")`, { weight: '100 900' }).load().then(
    (face) => document.fonts.add(face),
    () => undefined,
  );
}
