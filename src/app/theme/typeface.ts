/**
 * Loads the Latin letters of Inter. The page is drawn in a fallback until they arrive, and keeps the fallback
 * if they never do. The file has only the weights from 400 to 700, and no digits for fractions, which saves
 * 16 kB. To make it again, take inter-latin-wght-normal.woff2 of the package @fontsource-variable/inter, and
 * run these commands of fontTools 4.66:
 *
 *     fonttools varLib.instancer FILE wght=400:700 -o weights.woff2
 *     fonttools subset weights.woff2 --unicodes='*' --name-IDs='*' --layout-features+=tnum \
 *       --layout-features-=frac,numr,dnom,pnum --flavor=woff2 --output-file=inter-latin.woff2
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
