/** The first releases wrote no edition into links and files. Nor does somebody who writes one by hand. */
export const UNNAMED_EDITION = 1;

export function isUnnamedEdition(edition: unknown): boolean {
  return edition === UNNAMED_EDITION;
}
