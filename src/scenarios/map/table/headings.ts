/** What the name of a column, a key or a title says about the values below it. */
export const delayUnits = ['ms', 'µs', 's', 'ns'] as const;
export type DelayUnit = (typeof delayUnits)[number];

export interface Measure {
  readonly unit?: DelayUnit | undefined;
  /** 2 for round trips, 1 for one-way delays. */
  readonly ways?: 1 | 2 | undefined;
}

const spellings: Readonly<Record<DelayUnit, RegExp>> = {
  ms: /^(ms|msecs?|millis(econds?)?)$/,
  µs: /^([µμu](s|secs?)|micros(econds?)?)$/,
  s: /^(s|secs?|seconds?)$/,
  ns: /^(ns|nsecs?|nanos(econds?)?)$/,
};

const roles = {
  from: /\b(from|source|src|sender|sending|origin)\b/,
  to: /\b(to|destination|dest|dst|target|receiver|receiving)\b/,
  place: /\b(region|name|city|location|site|place)\b/,
  /** Its values say what each row measures, such as p50 and p99. */
  metric: /\b(metric|stat|statistic|percentile|measure|type|protocol)\b/,
  unit: /^units?$/,
  delay: /\b(delays?|latency|latencies|ping|rtt|owd|trip|way|avg|average|mean|median|min|max|p \d+)\b/,
  other: new RegExp(
    '\\b(pings|count|samples|probes|packets|n|num|id|index|sent|received|loss|lost|hops|ttl' +
      '|km|miles|distance|timestamp|date|year|jitter|mdev|std|stddev|stdev|dev|sd|deviation|variance' +
      '|bandwidth|throughput|[kmg]bps|[kmg]bits?|bytes|cost|price|latitude|longitude)\\b',
  ),
} as const;

export function hasRole(heading: string, role: keyof typeof roles): boolean {
  return roles[role].test(wordsIn(heading));
}

export function namesDelays(heading: string): boolean {
  return !hasRole(heading, 'other') && (hasRole(heading, 'delay') || unitIn(heading) !== undefined);
}

export function unitNamed(word: string): DelayUnit | undefined {
  return delayUnits.find((unit) => spellings[unit].test(word.toLowerCase()));
}

/** The first heading that names a unit decides it, and likewise the ways. */
export function measureOf(headings: readonly string[]): Measure {
  return { unit: headings.map(unitIn).find(Boolean), ways: headings.map(waysIn).find(Boolean) };
}

/**
 * A unit stands in brackets, after "in", or at an end. "US", "us-east-1", "Region(s)" and "every 5 s" name
 * none.
 */
function unitIn(heading: string): DelayUnit | undefined {
  const text = heading
    .replace(/(region|location|site|zone|host|server|node)\(s\)/gi, '$1')
    .replace(/(?<=[a-z])[A-Z](?![A-Z])/g, (capital) => `_${capital.toLowerCase()}`);
  const words = text.matchAll(/(?<=^|[_.([]|\D )\p{L}+(?=$|[_)\],.])|(?<=\bin )\p{L}+(?![\p{L}-])/gu);
  return [...words]
    .map(([word]) => (/^(US|NS|S)$/.test(word) ? undefined : unitNamed(word)))
    .findLast(Boolean);
}

function waysIn(heading: string): 1 | 2 | undefined {
  const words = wordsIn(heading);
  if (/\b(one ?way|owd|half)\b|\brtt 2\b/.test(words)) return 1;
  return /\b(rtt|round ?trips?)\b/.test(words) ? 2 : undefined;
}

function wordsIn(heading: string): string {
  const words = heading.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').match(/\p{L}+|\d+/gu) ?? [];
  return words.join(' ').toLowerCase();
}
