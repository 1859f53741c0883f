/** What is special about a timeout: it was forced, it has grown, or the others do not follow. */
import type { Endpoint, ReplicaId, TimerName, TimeUs } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { weightOf } from '../../../core/kernel/members.ts';
import type { ReplicaGlyph } from '../../../core/kernel/present.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { hasChangedRules } from '../../../core/run/changed-thresholds.ts';
import { formatCount, plural } from '../../../core/text/names.ts';
import { fateOfMessages } from '../../frames/fault-tools.ts';
import type { Fact } from '../../frames/narration.ts';
import { membersAtCursor } from '../../run/members-at.ts';
import { sameKey } from '../rank.ts';
import { recordedParts } from '../reasons/recorded.ts';
import { citesOf, narrationOf, timerWordsOf } from '../replica-facts.ts';
import { about, isAbsent } from '../text/replicas.ts';
import { hasSlots, letterOf, type Telling, valueNames } from './facts.ts';

/** Replicas that have timed out, and are too few to make the others follow. */
interface LoneTimeout {
  readonly who: readonly ReplicaId[];
  readonly why: string;
}

/** A timer that a command ends has not waited for its usual time. */
export function earlyTimeoutWords({ run, earlier, start }: Telling): string {
  const isForced = (fact: Fact): boolean => {
    const event = run.recording.glance(fact.event);
    return event?.kind === 'replica' && run.wording.isForced?.(event) === true;
  };
  const timeouts = earlier.filter(({ kind, event }) => kind === 'timeout' && event >= start);
  const early = new Set(timeouts.filter(isForced).flatMap(({ who }) => who));
  if (early.size === 0) return '';
  return about([...early], 'The {timer|timers} of {who} {was|were} made to run out early.');
}

/** The headline of a timeout names one reported value. These sentences name the other undecided ones. */
export function furtherReportWords(top: Fact, telling: Telling): readonly string[] {
  const { run, frame, earlier, start } = telling;
  const named = top.because?.digest;
  if (top.kind !== 'timeout' || !named || !hasSlots(frame) || frame.viewer !== undefined) return [];
  const { manifest } = run.assembly;
  const decided = earlier.flatMap(({ kind, values = [] }) => (kind === 'decision' ? values : []));
  const reports = earlier
    .filter((fact) => fact.event >= start && sameKey(fact, manifest) === sameKey(top, manifest))
    .flatMap(({ who, message }) => {
      const further = (message?.carried ?? []).filter(
        (digest) => digest !== named && !decided.includes(digest) && letterOf(digest, telling) !== null,
      );
      return further.length === 0 ? [] : { who, values: valueNames(further, telling) };
    });
  return [...groupBy(reports, ({ values }) => values)].map(([values, alike]) =>
    about([...new Set(alike.flatMap(({ who }) => who))], `{who} also {reports|report} ${values}.`),
  );
}

/** Compares a timeout with the last one of the same replicas and timer in an earlier view. */
export function longerTimeoutWords(top: Fact, telling: Telling): string {
  const { run, earlier } = telling;
  if (top.kind !== 'timeout') return '';
  const { viewWord = 'view' } = run.assembly.manifest;
  const viewOf = ({ because }: Fact): number => Number(because?.[viewWord]);
  const timer = timerOf(top, telling);
  const own = earlier.filter(({ who }) => who.some((id) => top.who.includes(id)));
  const previous = own.findLast(
    (fact) => fact.kind === 'timeout' && viewOf(fact) < viewOf(top) && timerOf(fact, telling) === timer,
  );
  const before = previous && lengthOf(previous, telling);
  const now = before && lengthOf(top, telling);
  if (!previous || !before || !now || now <= before) return '';
  const grown = now === 2 * before ? 'doubled' : 'grown';
  const view = `${viewWord} ${viewOf(previous)}`;
  return `The timeout has ${grown} since ${view}, from ${inMs(before)} to ${inMs(now)}.`;
}

/** Why a timeout moves nobody else. It is told with the timeout, and whenever nothing else happens. */
export function loneTimeoutWords(telling: Telling): string {
  const lone = findLoneTimeout(telling);
  return lone ? about(lone.who, lone.why) : '';
}

/** What has become of such replicas while the others go on. */
export function unfollowedWords(telling: Telling): string {
  const { run, frame } = telling;
  const who = findLoneTimeout(telling)?.who ?? [];
  const change = frame.replicas.find(({ id }) => who.includes(id))?.glyph?.change;
  if (!change) return '';
  const view = `${run.assembly.manifest.viewWord ?? 'view'} ${change.target}`;
  return about(who, `Nobody has followed {who}, which {is|are} still waiting for ${view}.`);
}

/** A candidate that is cut off gets ahead of a leader whom the others still follow. */
export function cutOffCandidateWords({ kind, who }: Fact, { run, frame }: Telling): string {
  const { replicas, viewer } = frame;
  if (kind !== 'timeout' || viewer !== undefined || hasChangedRules(run.assembly)) return '';
  const leader = replicas.find((one) => !isAbsent(one) && one.glyph?.leaders.includes(one.id));
  const led = leader?.glyph?.view;
  if (leader === undefined || led === undefined) return '';
  const isAhead = (glyph: ReplicaGlyph): boolean =>
    glyph.leaders.length === 0 && glyph.change?.target === glyph.view && glyph.view > led;
  const candidates = replicas.filter(({ id }) => who.includes(id));
  if (!candidates.every(({ away, glyph }) => away && glyph && isAhead(glyph))) return '';
  const { viewWord = 'view' } = run.assembly.manifest;
  return about(
    who,
    `{who} {is|are} cut off, so each attempt only raises {its|their} ${viewWord}, ` +
      `while the leader R${leader.id} stays in ${viewWord} ${led}.`,
  );
}

/** Empty unless the messages of the headline have started a timer for which the protocol has words. */
export function startedTimerWords(top: Fact, telling: Telling): readonly string[] {
  const { run, earlier, start } = telling;
  if (top.kind !== 'received' || hasChangedRules(run.assembly)) return [];
  const wordsAt = (index: number): readonly string[] => {
    const event = run.recording.glance(index);
    if (event?.kind !== 'replica') return [];
    const timers = event.effects.flatMap((effect) => (effect.kind === 'arm' ? effect.timer : []));
    return citesOf(event).flatMap(({ rule }) =>
      timers.flatMap((timer) => timerWordsOf(run.assembly.manifest, rule)?.[timer] ?? []),
    );
  };
  const arrivals = earlier.filter(({ kind, event }) => kind === 'received' && event >= start);
  const [words] = wordsAt(top.event);
  const hasStarted = (id: Endpoint): boolean =>
    arrivals.some(({ who, event }) => who.includes(id) && wordsAt(event)[0] === words);
  if (words === undefined || !top.who.every(hasStarted)) return [];
  return [about(top.who, `${mixedVotesWords(top, telling)} ${words}`.trim())];
}

/** "They have 3 PREVOTEs, of which 2 are for A." Empty unless all receivers count the same mixed votes. */
function mixedVotesWords({ who, message }: Fact, telling: Telling): string {
  const counts = who.map((id) => {
    const slot = telling.frame.replicas[Number(id)]?.glyph?.slots.find((one) => one.slot === message?.slot);
    const ring = slot?.rings.find(({ label }) => label === message?.type);
    if (!ring?.value) return '';
    const all = ring.segments.filter((segment) => segment !== 'none').length;
    const matching = all - ring.segments.filter((segment) => segment === 'other').length;
    if (matching === 0 || matching === all) return '';
    const share = `${matching} ${plural(matching, 'is', 'are')} for ${valueNames([ring.value], telling)}`;
    return `{It has|They have} ${formatCount(all, ring.label)}, of which ${share}.`;
  });
  return new Set(counts).size === 1 ? (counts[0] ?? '') : '';
}

function findLoneTimeout(telling: Telling): LoneTimeout | undefined {
  const { run, frame, earlier, start } = telling;
  const timeouts = earlier.filter(({ kind }) => kind === 'timeout');
  const last = timeouts.at(-1);
  if (last === undefined || frame.viewer !== undefined || hasChangedRules(run.assembly)) return undefined;
  const { manifest } = run.assembly;
  const why = narrationOf(manifest, last.code)?.whyAlone;
  const view = last.because?.[manifest.viewWord ?? 'view'];
  if (why === undefined || typeof view !== 'number' || last.message === undefined) return undefined;

  const alike = timeouts.filter(({ message }) => message?.view === last.message?.view);
  const timedOut = alike.filter(({ slot }) => slot === last.slot).flatMap(({ who }) => who);
  const few = frame.replicas.filter(({ id }) => timedOut.includes(id));
  const others = frame.replicas.filter(({ id }) => !timedOut.includes(id));
  const areWaiting = few.every(({ glyph }) =>
    glyph?.change ? glyph.change.target === view + 1 : glyph?.view === view && last.event >= start,
  );
  const haveOthersLeft = others
    .map(({ glyph, onDisk }) => glyph ?? onDisk)
    .some((glyph) => glyph && (glyph.change !== null || glyph.view > view));
  // Without their leader, the others are about to time out by themselves.
  const leaders = others.flatMap(({ glyph }) => glyph?.leaders ?? []);
  const isLeaderAbsent = frame.replicas.some((one) => leaders.includes(one.id) && isAbsent(one));
  const isUnheard = few.some((one) => isAbsent(one) || fateOfMessages(one.id, frame) === 'dropped');
  if (!areWaiting || haveOthersLeft || isLeaderAbsent || isUnheard) return undefined;

  // A liar's timeouts are no facts, so it may have asked too.
  const who = few.map(({ id }) => id);
  const members = membersAtCursor(run, frame.cursor).now;
  const weight = weightOf(members, [...new Set([...who, ...frame.faulty.liars])]);
  return weight <= members.faults ? { who, why } : undefined;
}

function timerOf(fact: Fact, { run }: Telling): TimerName | undefined {
  const event = run.recording.glance(fact.event);
  return event?.kind === 'replica' && event.input.kind === 'timer' ? event.input.timer : undefined;
}

function lengthOf(fact: Fact, { run }: Telling): TimeUs | undefined {
  return recordedParts(run, fact).find((part) => part.form === 'timeout')?.waited;
}
