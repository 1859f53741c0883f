/**
 * Loads the Latin letters of Inter. The page is drawn in a fallback until they arrive, and keeps the fallback
 * if they never do. The file has only the weights from 400 to 700, which saves 12 kB. To make it again, run
 * `fonttools varLib.instancer FILE wght=400:700 -o inter-latin.woff2` (fontTools 4.66) on
 * inter-latin-wght-normal.woff2 of the package @fontsource-variable/inter.
 */

export async function loadTypeface(address: string): Promise<void> {
  // A sandboxed frame has no origin. Most hosts would refuse it the file, with an error in the console.
  if (origin === 'null') return;
  // The first screen may have loaded it already.
  if ([...document.fonts].some(({ family }) => family.includes('Inter'))) return;
  await new FontFace('Inter', `url("${address}")`, { weight: '400 700' }).load().then(
    (face) => document.fonts.add(face),
    () => undefined,
  );
}
