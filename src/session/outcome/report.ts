/** Plays the open run with all its faults, with none, and without each of a few. */
import type { TimeUs } from '../../core/kernel/ids.ts';
import { toMicroseconds } from '../../core/scenario/types.ts';
import { isSameProtocol } from '../branches/beside.ts';
import { shareLetters } from '../branches/shared-letters.ts';
import { listFaults, type RunFault } from '../branches/without/faults.ts';
import { simulateWithout } from '../branches/without/run-without.ts';
import type { Outcome } from '../frames/outcome.ts';
import type { EffectOfFault, OutcomePair, OutcomeReport } from '../frames/outcome-report.ts';
import { styleOf } from '../narration/replica-facts.ts';
import type { OpenSession } from '../open/open-session.ts';
import { cursorAt } from '../playback/moves.ts';
import { findCommandMessage } from '../run/command-words.ts';
import type { PageRun } from '../run/page-run.ts';
import { readInParts } from '../story/reader.ts';
import { listPoints } from '../story/tell.ts';
import { loadScript } from '../story/written.ts';
import { type Aspect, isMoreImportant, listDifferences } from './model/aspects.ts';
import { combineFaults, lengthenDelay, pickFaults } from './other-faults.ts';
import { openPassingCopy, type PlayedCopy, playToEnd } from './play-to-end.ts';
import { readOutcome } from './read-outcome.ts';

interface PlayedOpenRun extends PlayedCopy {
  /** All other copies go on from this time too, even if the user plays on meanwhile. */
  readonly seenUntil: TimeUs;
}

/** Why a copy changes nothing. Undefined unless the fault doubles a single message. */
function explainCopy(
  { recording, assembly: { manifest } }: PageRun,
  { source }: RunFault,
): string | undefined {
  const [cause, another] = typeof source === 'string' ? [] : source.causes;
  if (cause?.do !== 'duplicate' || another) return undefined;
  const event = recording.log.commands
    .slice()
    .find(({ command }) => command.do === 'duplicate' && command.message === cause.message);
  const envelope = event && findCommandMessage(recording, event);
  return envelope ? styleOf(manifest, manifest.summary(envelope.message))?.whyHarmless : undefined;
}

function isEndedBy({ source: earlier }: RunFault, { source: later }: RunFault): boolean {
  return typeof earlier !== 'string' && typeof later !== 'string' && earlier.cures.includes(later.causes[0]);
}

function isAfterHarm({ source }: RunFault, { ending, at }: Outcome): boolean {
  return ending === 'violated' && typeof source !== 'string' && toMicroseconds(source.causes[0].atMs) >= at;
}

export async function reportOutcome(session: OpenSession): Promise<OutcomeReport> {
  const script = await loadScript(session);
  const played = await playOpenRun(session);
  const outcome = readOutcome(played);
  // This copy stands in for the open run, which `simulateWithout` would otherwise extend.
  const original = await openPassingCopy(session, session.run.session, findSeenPast(played, session.run));
  const playWithout = async (fault: RunFault): Promise<PlayedCopy> =>
    playBeside(session, played, (await simulateWithout(original, fault)).run);

  const faults = listFaults(original.run);
  const usual = withLettersOf(outcome, readOutcome(await playSound(session, original, played)));

  const effects: EffectOfFault[] = [];
  // Each further copy of a run that has reached the limit would probably take just as long.
  const isTooLong = outcome.ending === 'limit' || usual.ending === 'limit';
  const tried = isTooLong ? [] : pickFaults(original.run, faults);
  for (const fault of tried) {
    const without =
      faults.length === 1 ? usual : withLettersOf(outcome, readOutcome(await playWithout(fault)));
    const isMild = outcome.ending === 'finished' && outcome.leaderChanges === without.leaderChanges;
    const longer = isMild ? lengthenDelay(original.run, fault) : null;
    const withLonger = longer && readOutcome(await playWithout(longer));
    const isTooShort = withLonger !== null && doesLengthMatter(outcome, without, withLonger);
    const whyHarmless = explainCopy(played.run, fault);
    effects.push({
      id: fault.id,
      without,
      isTooShort,
      ...(faults.some((earlier) => isEndedBy(earlier, fault)) && { replacesEarlier: true }),
      ...(isAfterHarm(fault, outcome) && { isAfterHarm: true }),
      ...(whyHarmless && { whyHarmless }),
    });
  }

  // Two faults may each be enough for a consequence. Then neither is harmless, though neither is needed.
  const shared = tried.length === faults.length ? findUnexplained(outcome, usual, effects) : undefined;
  for (const [index, effect] of effects.entries()) {
    const [own] = listDifferences(outcome, effect.without);
    const [first, ...others] = faults.filter(({ id }) => id !== effect.id);
    if (shared === undefined || first === undefined || (own && isMoreImportant(own, shared))) continue;
    const alone = readOutcome(await playWithout(await combineFaults(original, [first, ...others])));
    const isEnough =
      listDifferences(alone, usual).includes(shared) && !listDifferences(alone, outcome).includes(shared);
    effects[index] = { ...effect, overlap: isEnough ? 'enough' : 'spare' };
  }

  await readInParts(played.run, played.run.length);
  return {
    outcome,
    usual,
    effects,
    untried: faults.length - tried.length,
    points: listPoints(played.run, script, played.run.length),
  };
}

/** The picture shows the open run, so the letters that only another run hands out would mean nothing. */
function withLettersOf(shown: Outcome, other: Outcome): Outcome {
  const letters = new Map(shown.requests.map(({ key, name }) => [key, name]));
  const requests = other.requests.map((request) => ({ ...request, name: letters.get(request.key) ?? null }));
  return { ...other, requests };
}

/** How the open run would end without any fault. */
export async function findUsualOutcome(session: OpenSession, played: PlayedOpenRun): Promise<Outcome> {
  const original = await openPassingCopy(session, session.run.session, findSeenPast(played, session.run));
  return readOutcome(await playSound(session, original, played));
}

async function playSound(
  session: OpenSession,
  original: OpenSession,
  played: PlayedOpenRun,
): Promise<PlayedCopy> {
  const [first, ...others] = listFaults(original.run);
  if (first === undefined) return played;
  const { run } = await simulateWithout(original, await combineFaults(original, [first, ...others]));
  return playBeside(session, played, run);
}

/** How the open run ends, and how another one does that stands beside it. */
export async function compareEnds(session: OpenSession, other: PageRun): Promise<OutcomePair> {
  const here = await playOpenRun(session);
  const there = await playBeside(session, here, other);
  const mark = !isSameProtocol(session.run, other) && { hasOwnPayments: true as const };
  return { here: { ...readOutcome(here), ...mark }, there: { ...readOutcome(there), ...mark } };
}

/** The main difference from the usual run that remains whichever single fault is left out. */
function findUnexplained(
  outcome: Outcome,
  usual: Outcome,
  effects: readonly EffectOfFault[],
): Aspect | undefined {
  const explained = effects.flatMap(({ without }) => listDifferences(outcome, without));
  if (explained.includes('harm') || explained.includes('unknown-end')) return undefined;
  return listDifferences(outcome, usual).find((aspect) => !explained.includes(aspect));
}

function isSameOutcome(one: Outcome, other: Outcome): boolean {
  return listDifferences(one, other).length === 0;
}

function doesLengthMatter(outcome: Outcome, without: Outcome, withLonger: Outcome): boolean {
  if (isSameOutcome(outcome, without)) return !isSameOutcome(outcome, withLonger);
  return withLonger.leaderChanges > outcome.leaderChanges;
}

export async function playOpenRun(session: OpenSession): Promise<PlayedOpenRun> {
  const { run, seen } = session.branches.current;
  const cursor = Math.min(seen, run.length);
  const seenUntil = run.recording.log.index.timeOf(cursor - 1);
  return { ...(await playToEnd(session, run.session, { run, cursor })), seenUntil };
}

/** A payment gets the same letter as in the first run. */
async function playBeside(session: OpenSession, first: PlayedOpenRun, run: PageRun): Promise<PlayedCopy> {
  const played = await playToEnd(session, run.session, findSeenPast(first, run));
  shareLetters(first.run, played.run);
  return played;
}

/** The part of a run up to the time that the user has seen of the open one. */
function findSeenPast({ seenUntil }: PlayedOpenRun, run: PageRun) {
  return { run, cursor: cursorAt(run, seenUntil) };
}
