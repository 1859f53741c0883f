/** Compares what somebody types with the page's own words. */

/** Words without punctuation and in one spelling, so that "n=7" finds "n = 7", and "finalize" "finalise". */
export function splitWords(text: string): string[] {
  return (
    text
      .toLowerCase()
      .replaceAll('iz', 'is')
      .match(/[\p{L}\p{N}]+/gu) ?? []
  );
}

export function isSameName(a: string, b: string): boolean {
  return splitWords(a).join() === splitWords(b).join();
}
