/**
 * Reads and compares the times of submissions and deadlines. A text is a time only if every word and number
 * in it is understood, because a skipped "p.m." or time zone would change who is late.
 */
import { withoutAccents } from '../class/spelling.ts';
import { LANGUAGES, ZONE_HOURS } from './calendar.ts';

export const MAX_TIME_LENGTH = 80;

const YEAR = String.raw`(?<year>(?:19|20)\d\d)`;
const DAY = String.raw`(?<day>\d\d?)(?:st|nd|rd|th|er)?`;
const MONTH = String.raw`(?<month>\d\d?)`;
const MONTH_NAME = String.raw`(?<name>[\p{L}\p{M}]{3,})`;
const GAP = "[ .,-]+(?:(?:del?|of) |d['’])?";

const DATES = [
  `${YEAR} ?[-/.年년] ?${MONTH} ?[-/.月월] ?${DAY}(?: ?[日일])?`,
  `${DAY}[.] ?${MONTH}[.] ?${YEAR}`,
  `${DAY}(?<eitherOrder>[-/])${MONTH}[-/]${YEAR}`,
  `${DAY}${GAP}${MONTH_NAME}${GAP}${YEAR}`,
  `${MONTH_NAME}${GAP}${DAY}${GAP}${YEAR}`,
  `${YEAR}${GAP}${MONTH_NAME}${GAP}${DAY}`,
].map((pattern) => new RegExp(String.raw`(?<![\d:])${pattern}(?![\d:])`, 'u'));

/** Brightspace writes 10:05 as 1005, Blackboard as 10-05-00, and a French site as 10 h 05. */
const CLOCK =
  /(?<![\d+:]|[a-z]-)(\d\d?)(?:([:.-]| ?[h時时시] ?|)([0-5]\d)(?:\2[0-5]\d(?:\.\d+)?|[分분])?)?(?!\d)/;
const OFFSET = /(?:gmt|utc)? ?([+-])(0?\d|1[0-4])(?::?(00|30|45))?(?!\d)/;

const wholeWord = (pattern: string): RegExp => new RegExp(`(?<![a-z])(?:${pattern})(?![a-z])`);
const AM = wholeWord('a[.]? ?m|vorm(?:ittags)?|π[.]?μ|上午|凌晨|午前|오전|ص');
const PM = wholeWord('p[.]? ?m|nachm(?:ittags)?|μ[.]?μ|下午|午後|오후| م(?= |$)');

/** Words such as "at" and "o'clock", which do not change a time. */
const FILLERS =
  't at um uhr den a as la las les alle ore om u uur kl klo o v ob h pukul г р в о ч στις'.split(' ');

/**
 * Returns a time such as "2026-10-01 13:05" or "2026-10-01 13:05 UTC+01:00", to the minute.
 * @param wholeDay the time of day for a date without one
 */
export function readTime(text: string, wholeDay = '23:59'): string | undefined {
  if (text.length > MAX_TIME_LENGTH) return undefined;
  const plain = withoutAccents(text)
    .replace(/\p{Cf}/gu, '')
    .replaceAll('−', '-')
    .replace(/\s+/g, ' ');
  const date = DATES.map((pattern) => pattern.exec(plain)).find(Boolean);
  const clock = date && readClock(plain.replace(date[0], ' '), wholeDay);
  if (!date || !clock) return undefined;
  const { zone, words } = readZone(clock.rest);
  const day = readDate(date.groups ?? {}, words);
  return day && `${day} ${clock.time} ${zone}`.trim();
}

const padTwo = (value: string | number): string => String(value).padStart(2, '0');

function readClock(text: string, wholeDay: string): { time: string; rest: string } | undefined {
  const [found, hour, , minute] = CLOCK.exec(text) ?? [];
  if (found === undefined) return { time: wholeDay, rest: text };
  const [hours, rest] = [Number(hour), text.replace(found, ' ')];
  const half = [AM, PM].find((pattern) => pattern.test(rest));
  if (half === undefined)
    return minute !== undefined && hours < 24 ? { time: `${padTwo(hours)}:${minute}`, rest } : undefined;
  // Some of Moodle's translations write "22:30 PM".
  if (hours > (half === PM ? 23 : 12)) return undefined;
  const time = `${padTwo((hours % 12) + (half === PM ? 12 : 0))}:${minute ?? '00'}`;
  return { time, rest: rest.replace(half, ' ') };
}

/** Also returns the words that are still not explained. */
function readZone(text: string): { zone: string; words: readonly string[] } {
  const [offset = '', sign, hours = '', minutes = '00'] = OFFSET.exec(text) ?? [];
  const words = text
    .replace(offset, ' ')
    .split(/[ ,،.()-]+/)
    .filter((word) => word !== '' && !FILLERS.includes(word));
  if (sign !== undefined) return { zone: `UTC${sign}${padTwo(hours)}:${minutes}`, words };
  const name = words.find((word) => ZONE_HOURS.has(word)) ?? '';
  return { zone: name === 'z' ? 'UTC' : name.toUpperCase(), words: words.filter((word) => word !== name) };
}

function readDate(parts: Readonly<Record<string, string>>, words: readonly string[]): string | undefined {
  let [year, month, day] = [Number(parts.year), readMonth(parts, words), Number(parts.day)];
  if (month === undefined) return undefined;
  if (parts.eitherOrder !== undefined) {
    // "10/1/2026" is in October in America, and in January in Europe.
    if (day <= 12 && month <= 12 && day !== month) return undefined;
    [month, day] = [Math.min(month, day), Math.max(month, day)];
  }
  const length = countDays(year, month + 1) - countDays(year, month);
  const exists = month >= 1 && month <= 12 && day >= 1 && day <= length;
  return exists ? `${year}-${padTwo(month)}-${padTwo(day)}` : undefined;
}

/**
 * The remaining words must name a weekday. That also tells languages apart: "listopada" is November in
 * Polish, but October in Croatian.
 */
function readMonth(
  { month, name }: Readonly<Record<string, string>>,
  words: readonly string[],
): number | undefined {
  if (name === undefined && words.length === 0) return Number(month);
  const isAmong = (names: readonly string[], word: string): boolean =>
    names.some((known) => (word.length < 3 ? known === word : known.startsWith(word)));
  const [only, other] = new Set(
    LANGUAGES.filter(({ weekdays }) => words.every((word) => isAmong(weekdays, word))).flatMap(
      ({ months }) =>
        name === undefined
          ? Number(month)
          : months.flatMap((names, at) => (isAmong(names, name) ? at + 1 : [])),
    ),
  );
  return other === undefined ? only : undefined;
}

/** The days before a month, from a fixed origin. Years are counted from March, so a leap day comes last. */
function countDays(year: number, month: number): number {
  const [years, months] = month < 3 ? [year - 1, month + 9] : [year, month - 3];
  return Math.floor(365.25 * years) + Math.floor((153 * months + 2) / 5);
}

/** The zone of a result of {@link readTime}. Empty if it states none. */
export const getZone = (time: string): string => time.split(' ')[2] ?? '';

/**
 * Compares two results of {@link readTime}. A deadline without a zone is in the zone of the time.
 * @returns undefined if the answer depends on a zone that is not known
 */
export function isAfter(time: string, deadline: string): boolean | undefined {
  const difference = countMinutes(time) - countMinutes(deadline);
  if (['', getZone(time)].includes(getZone(deadline))) return difference > 0;
  const [only, other] = new Set(
    possibleOffsets(time).flatMap((own) => possibleOffsets(deadline).map((due) => difference > own - due)),
  );
  return other === undefined ? only : undefined;
}

function countMinutes(time: string): number {
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0] = time.split(/\D/).map(Number);
  return ((countDays(year, month) + day) * 24 + hour) * 60 + minute;
}

/** The zone's offset from UTC in minutes, or the two extremes on Earth if it is not known. */
function possibleOffsets(time: string): readonly number[] {
  const zone = getZone(time).toLowerCase();
  const [, sign, hours, minutes] = OFFSET.exec(zone) ?? [];
  if (sign !== undefined) return [(sign === '-' ? -1 : 1) * (60 * Number(hours) + Number(minutes))];
  const known = ZONE_HOURS.get(zone);
  return typeof known === 'number' ? [60 * known] : [-12 * 60, 14 * 60];
}
