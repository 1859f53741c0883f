/** Reads the line `show: algorithm`, which may go on with the title of one section of the listing. */

export function showsAlgorithm(show: string): boolean {
  return /^algorithm( |$)/.test(show);
}

/** Null stands for the whole listing. */
export function readSectionTitle(show: string): string | null {
  return show.slice('algorithm'.length).trim() || null;
}
