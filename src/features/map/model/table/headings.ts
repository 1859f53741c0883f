/** What the name of a column, a key or a title says about the values below it. */
export const delayUnits = ['ms', 'µs', 's', 'ns'] as const;
export type DelayUnit = (typeof delayUnits)[number];

export interface DelayMeasure {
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

const quantities =
  'loss|hops|km|miles|distance|jitter|mdev|std|stddev|stdev|dev|sd|deviation|variance' +
  '|bandwidth|throughput|[kmg]bps|[kmg]bits?|bytes|cost|price';

const roles = {
  from: /\b(from|source|src|sender|sending|origin)\b/,
  to: /\b(to|destination|dest|dst|target|receiver|receiving)\b/,
  place: /\b(region|name|city|location|site|place)\b/,
  /** Its values say what each row measures, such as p50 and p99. */
  metric: /\b(metric|stat|statistic|percentile|measure|type|protocol)\b/,
  unit: /^units?$/,
  delay: /\b(delays?|latency|latencies|ping|rtt|owd|trip|way|avg|average|mean|median|min|max|p \d+)\b/,
  /** What else people measure between two places. */
  quantity: new RegExp(`\\b(${quantities})\\b`),
  other: new RegExp(
    '\\b(pings|count|samples|probes|packets|n|num|id|index|sent|received|lost|ttl' +
      `|timestamp|date|year|latitude|longitude|${quantities})\\b`,
  ),
} as const;

export function hasRole(heading: string, role: keyof typeof roles): boolean {
  return roles[role].test(headingWords(heading));
}

export function namesDelays(heading: string): boolean {
  return !hasRole(heading, 'other') && (hasRole(heading, 'delay') || detectUnit(heading) !== undefined);
}

export function unitNamed(word: string): DelayUnit | undefined {
  return delayUnits.find((unit) => spellings[unit].test(word.toLowerCase()));
}

/** The first heading that names a unit decides it, and likewise the ways. */
export function detectMeasure(headings: readonly string[]): DelayMeasure {
  return { unit: headings.map(detectUnit).find(Boolean), ways: headings.map(detectWays).find(Boolean) };
}

/** A unit stands alone, in brackets, after "in" or after a word for delays. "ms" may stand anywhere. */
const unitWords = new RegExp(
  `(?<=^|[_.([]|(?:${roles.delay.source}|time)\\W{1,3})\\p{L}+(?=$|[_)\\],.])` +
    '|(?<=\\bin )\\p{L}+(?![\\p{L}-])|\\bms\\b',
  'giu',
);

/** "US", "us-east-1", "Region(s)", "every 5 s" and "measured by us" name no unit. */
function detectUnit(heading: string): DelayUnit | undefined {
  const text = heading
    .replace(/(region|location|site|zone|host|server|node)\(s\)/gi, '$1')
    .replace(/(?<=[a-z])[A-Z](?![A-Z])/g, (capital) => `_${capital.toLowerCase()}`);
  return [...text.matchAll(unitWords)]
    .map(([word]) => (/^(US|NS|S)$/.test(word) ? undefined : unitNamed(word)))
    .findLast(Boolean);
}

/** The first mention counts: "Round trips (not one-way)". */
function detectWays(heading: string): 1 | 2 | undefined {
  const words = headingWords(heading).replace(
    /half (of )?(the |an? )?(rtt|round ?trip)|rtt (2|half)\b/,
    'one way',
  );
  const found = /\b(?:(one ?ways?|owd)|rtt|round ?trips?)\b/.exec(words);
  if (found === null) return undefined;
  return found[1] === undefined ? 2 : 1;
}

function headingWords(heading: string): string {
  const words = heading.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').match(/\p{L}+|\d+/gu) ?? [];
  return words.join(' ').toLowerCase();
}
