/** The manifest of a version, and the choice of versions to keep when a new one is installed. */

/** A path below the page's folder, and the `sha256-…` of its content. */
export type BuiltFile = readonly [path: string, integrity: string];

/** Small files of one content type in one download (scripts/page/archives.mjs). */
export interface Archive {
  readonly file: BuiltFile;
  readonly type: string;
  readonly parts: readonly (readonly [path: string, bytes: number])[];
}

export interface CacheManifest {
  /** The digest of all files. */
  readonly version: string;
  readonly page: BuiltFile;
  readonly archives: readonly Archive[];
  /** The files that are in no archive. */
  readonly files: readonly BuiltFile[];
  /** A feature's large files, which are kept only once it asks. Their paths begin with `assets/NAME.`. */
  readonly extra: { readonly name: string; readonly files: readonly BuiltFile[] };
}

/** The number of versions to keep, including the current one. */
const KEPT_VERSIONS = 3;

/** The caches to keep: the current version and the newest others. `names` is in order of creation. */
export function cachesToKeep(names: readonly string[], inUse: string): readonly string[] {
  const others = names.filter((name) => name !== inUse);
  return [...others.slice(-(KEPT_VERSIONS - 1)), inUse];
}
