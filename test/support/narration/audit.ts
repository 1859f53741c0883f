/** Counts what was compared with the trace, and keeps what was false. */

export class Audit {
  readonly counts = new Map<string, number>();
  /** By kind of claim: the places where it was false. */
  readonly falsehoods = new Map<string, string[]>();
  /** Names the run that is being checked. */
  source = '';

  count(what: string): void {
    this.counts.set(what, this.countOf(what) + 1);
  }

  countOf(what: string): number {
    return this.counts.get(what) ?? 0;
  }

  /** @param where the event and the words or data that make the claim */
  claim(kind: string, isTrue: boolean, where: string): void {
    this.count(kind);
    if (isTrue) return;
    const place = `${this.source} ${where}`
      .replaceAll('\ue000', '')
      .replace(/([\da-f]{4})[\da-f]{60}/g, '$1');
    this.falsehoods.set(kind, [...(this.falsehoods.get(kind) ?? []), place]);
  }

  /** One line for each kind of claim that was false, with its first examples. */
  listFalsehoods(): string[] {
    return [...this.falsehoods].map(
      ([kind, places]) =>
        `${kind}: false ${places.length} times, as in ${places.slice(0, 2).join(' AND IN ')}`,
    );
  }
}
