/**
 * Tells an attack in a table, and names its fatal step. If the run changes a rule of a built-in protocol,
 * that step is computed by comparison with the original rules. Otherwise it is guessed from the shape of the
 * run.
 */

import { invariant } from '../../core/kernel/assert.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { templateText } from '../../core/kernel/message-template.ts';
import type { ReplicaEvent, TraceEvent } from '../../core/kernel/trace.ts';
import { commitsIn } from '../../core/kernel/verdicts/facts.ts';
import { isHarm } from '../../core/kernel/verdicts/harm.ts';
import type { Verdict } from '../../core/kernel/verdicts/property.ts';
import { noCause } from '../../core/run/stall/explain.ts';
import type { SessionFile } from '../../core/scenario/types.ts';
import { endpointNames, wholeSentence } from '../../core/text/names.ts';
import { replicaWaits } from '../../core/text/waiting.ts';
import { isSmallProtocol } from '../../protocols/kit/small/protocol.ts';
import { brokenWords } from '../../session/frames/text/verdicts.ts';
import { alarmHeadline } from '../../session/history/text/alarms.ts';
import { explainFork } from '../../session/narration/reasons/fork.ts';
import { PageRun } from '../../session/run/page-run.ts';
import { readSession } from '../../session/run/page-session.ts';
import { describeAdversary, inputWords, isFault } from './adversary-acts.ts';
import { findCauses, getReceived } from './causes.ts';
import { findCountedTwice } from './counted-twice.ts';
import { type Blamed, findFatalStep } from './fatal.ts';
import { limits } from './limits.ts';
import { Namer } from './namer.ts';
import { blameChanges } from './original/blame-changes.ts';
import { type Deviation, findDeviation } from './original/deviation.ts';
import { listChanges, restoreRules } from './original/shadow.ts';
import { describeDeviation } from './original/words.ts';
import { listActions, type ReplicaAction } from './replica-actions.ts';
import { isLiar, lockAfter, viewAt } from './replica-state.ts';
import { blameSmallProtocol, type LineOf, locateSourceLines, replayWithSource } from './source-lines.ts';
import { describeStall } from './stall.ts';
import { type ExplanationLine, listSteps, withRemarks } from './steps.ts';
import type { TableRun } from './table/acts.ts';
import { buildTable, INPUT, type TableFocus } from './table/build.ts';
import { type ExplainedAttack, explanationWords, type FatalStep } from './text/explanation.ts';

/**
 * @param violated the verdict that the session violates, and at which event
 * @param markedStep a step that the table marks in place of a fatal one that has to be guessed
 */
export async function explainAttack(
  session: SessionFile,
  violated: Verdict & { readonly event: number },
  markedStep: TableFocus['fatal'] = null,
): Promise<ExplainedAttack> {
  const opened = readSession({ kind: 'json', value: session });
  invariant(!('problem' in opened), 'expected an attack that the page can open');
  const run = await PageRun.begin(opened, null, null);
  await run.extend(() => run.length > violated.event);
  const all = run.recording.slice(0, violated.event + 1);
  const frame = run.frame(all.length);
  const namer = new Namer(run, all);
  const isByAction = isCausedByAction(violated, all.at(-1));
  const events = isByAction ? findCauses(all, violated) : all;
  const remarks = isByAction ? [] : describeStall(run, namer, all);
  const honest = events
    .filter((event) => event.kind === 'replica')
    .filter((step) => !isLiar(run, step.replica, step.index));
  const { manifest } = run.assembly;
  const actions = listActions(honest, manifest);
  const [slot, trustsProposers] = [violated.slot ?? null, manifest.cluster.model === 'crash'];
  const isSmall = isSmallProtocol(manifest);
  const replay = await replayWithSource(run, violated.event);
  const lineOf = locateSourceLines(replay, actions);
  const isBlamable = isByAction && !isSmall;
  const duplicate = isBlamable ? findCountedTwice(honest, manifest, lineOf) : null;
  const lyingSender = (event: number) => findLyingSender(run, all[event]);
  const blamed =
    isBlamable && !duplicate
      ? findFatalStep({ ...violated, slot, actions, trustsProposers, lyingSender })
      : null;
  const traced = isSmall && replay ? blameSmallProtocol(run, replay, isByAction) : null;
  const guessedMark = blamed?.action ?? traced ?? (duplicate && { event: duplicate.event, effect: INPUT });
  const guessedActions = [
    blamed?.action ?? actions.find(({ event }) => event === traced?.event),
    blamed?.against ?? actions.find(({ event }) => event === traced?.earlier?.event),
  ];
  const culprits = isBlamable ? await blameChanges(run, violated) : null;
  const original = culprits && restoreRules(run.assembly, culprits.changes);
  const stateBefore = ({ replica, index }: ReplicaEvent) => run.recording.stateAt(replica, index);
  const rival = blamed?.kind === 'proposal' && blamed.against ? blamed.action.value : null;
  const deviation =
    original && findDeviation(original, { events: all, causes: events, honest, slot, stateBefore, rival });
  const keepsGuess = original === null || isSameStep(deviation, guessedMark);
  const mark = keepsGuess ? guessedMark : deviation && markDeviation(deviation);
  const marked = (keepsGuess ? guessedActions : [deviation?.action]).flatMap((action) => action ?? []);
  const otherMark = isByAction && original === null ? markedStep : null;
  // A silent replica causes no event, and yet the attack needs it.
  const needed = [...new Set([...events, ...all.filter(isFault)])].sort((a, b) => a.index - b.index);
  const acts = limitActs(describeAdversary(run, namer, needed));
  const tableRun = toTableRun(run, namer, all);
  const words = frame.broken?.property === violated.property ? brokenWords(frame.broken, frame) : null;
  const built = buildTable(tableRun, {
    isStall: !isByAction,
    slot,
    headline: words?.title ?? null,
    replicas: violated.replicas,
    fatal: otherMark ?? mark,
    pinned: otherMark ? [] : marked.map(({ event }) => event),
    remarks: remarks.map(({ text }) => text),
    circumstances: acts.map(({ text }) => text),
  });
  const inputs = inputWords(run);
  const opening = inputs === null ? [] : [{ event: -1, text: inputs }];
  const lines = withRemarks([...opening, ...listSteps(tableRun, built, marked)], [...acts, ...remarks]);
  const guessed =
    blamed && keepsGuess ? toFatalStep(blamed, run, namer, violated, lineOf) : (traced ?? duplicate);
  const kept = keepsGuess ? guessed : null;
  const named = listChanges(run.assembly).length > 1 ? culprits : null;
  const untested = kept && !isSmall ? markUntested(kept) : kept;
  const fatal = deviation
    ? describeDeviation({ ...tableRun, onlySlot: slot }, deviation, built.table, kept, named)
    : untested;
  const reason = isSmall ? withoutGuessedWait(violated) : reasonWithDigests(violated);
  const facts = built.isLocked ? reason.replace(noCause, '').trim() : reason;
  const told = {
    headline: words?.title ?? `It violates ${violated.property}`,
    facts: wholeSentence(namer.inLetters(facts, { withPayments: true })),
    ...(isOnlyLemma(run, violated) && { isOnlyLemma: true }),
    promise: words?.promise ?? null,
    cause: words?.faults ?? null,
    values: namer.key,
    table: traced?.isCause === false ? { ...built.table, isCauseUnknown: true } : built.table,
    skipped: built.skipped,
    steps: lines.map(({ event, text, origin }) => ({ event, text, source: origin ? lineOf(origin) : null })),
  };
  return { told, fatal };
}

function findLyingSender(run: PageRun, step: TraceEvent | undefined): ReplicaId | undefined {
  const sender = step && getReceived(step)?.from;
  return step && typeof sender === 'number' && isLiar(run, sender, step.index) ? sender : undefined;
}

/** Without original rules that prevent the violation, no experiment establishes a cause. */
function markUntested(step: FatalStep): FatalStep {
  return { ...step, why: `${step.why} ${explanationWords.untested}`, isUntested: true };
}

function markDeviation({ step, action }: Deviation): TableFocus['fatal'] {
  return { event: step.index, effect: action?.effect ?? INPUT };
}

function isSameStep(deviation: Deviation | null, mark: TableFocus['fatal']): boolean {
  if (deviation === null || mark?.event !== deviation.step.index) return false;
  return mark.effect === INPUT || mark.effect === deviation.action?.effect;
}

/** The run may have gone on beyond the violation, and later harm is no part of the attack. */
function isOnlyLemma(run: PageRun, violated: Verdict & { readonly event: number }): boolean {
  const verdicts = run.assembly.engine.state.monitor.verdicts(() => null);
  const broken = verdicts.filter(
    ({ verdict, event }) => verdict === 'violated' && (event ?? 0) <= violated.event,
  );
  return broken.length > 0 && broken.every(isLemma);
}

/** Only the properties that we know have a headline. One of a user's own may be their main guarantee. */
function isLemma(verdict: Verdict): boolean {
  return !isHarm(verdict.property) && alarmHeadline(verdict, null) !== null;
}

function toFatalStep(
  blamed: Blamed,
  run: PageRun,
  namer: Namer,
  violated: Verdict,
  lineOf: LineOf,
): FatalStep {
  const { kind, action, against } = blamed;
  const why = whyFatal(blamed, namer) + (kind === 'threshold' ? describeQuorums(run, namer, violated) : '');
  const earlier =
    against?.replica === action.replica ? { event: against.event, source: lineOf(against) } : null;
  return { event: action.event, replica: action.replica, kind, why, source: lineOf(action), earlier };
}

/** The validity of a broadcast waits for a delivery, but a wrong one violates it at once. */
export function isCausedByAction({ kind, property }: Verdict, last: TraceEvent | undefined): boolean {
  const decides = last?.kind === 'replica' && commitsIn(last).length > 0;
  return kind === 'always' || (property === 'validity' && decides);
}

function toTableRun(run: PageRun, namer: Namer, events: readonly TraceEvent[]): TableRun {
  return {
    events,
    manifest: run.assembly.manifest,
    plan: run.assembly.plan,
    nameValue: (digest) =>
      namer.value(digest, run.assembly.manifest.board?.kind === 'tree' ? 'block' : 'value'),
    viewAt: (replica, event) => viewAt(run, replica, event),
    lockAfter: (step) => lockAfter(run, step),
  };
}

/** Keeps the first acts and the last, which may be the one that violates the verdict. */
function limitActs(acts: readonly ExplanationLine[]): readonly ExplanationLine[] {
  const omitted = acts.slice(limits.adversaryActs - 2, -1);
  const [first] = omitted;
  if (first === undefined || omitted.length === 1) return acts;
  const count = { event: first.event, text: `The next ${omitted.length} events of this kind are left out.` };
  return acts.toSpliced(limits.adversaryActs - 2, omitted.length, count);
}

/** The voters behind both values of a fork, as the picture draws them. Empty if it draws none. */
function describeQuorums(run: PageRun, namer: Namer, violated: Verdict): string {
  const fork = explainFork(run, violated);
  if (fork === undefined) return '';
  const { first, second } = fork.part;
  const groups = [first, second].map(({ label, value, members }) => {
    const backed = value === undefined ? '' : ` for ${namer.value(value)}`;
    return `the ${label}${backed} come from ${endpointNames(members)}`;
  });
  return ` ${wholeSentence(groups.join(', and '))} ${wholeSentence(fork.outcome)}`;
}

/** Says why a step is fatal: what the replica does, and what that contradicts. */
function whyFatal({ kind, action, against, liar }: Blamed, namer: Namer): string {
  const words = ({ message, value }: ReplicaAction, send: string, decide: string): string =>
    message ? `${send} ${namer.message(message)}` : `${decide} ${namer.value(value)}`;
  const does = `R${action.replica} ${words(action, 'sends', 'decides')}`;
  if (liar !== undefined) return `${does} on the word of the liar R${liar}, whom it has to trust.`;
  if (kind === 'unfounded') return `${does}. It is the first honest replica to back this value.`;
  if (against === undefined) return `${does}. This step breaks the promise.`;
  const isLater = against.event > action.event;
  const did = isLater ? `later ${words(against, 'sends', 'decides')}` : words(against, 'sent', 'decided');
  const wins = `${namer.value(against.value)} gets decided`;
  if (kind === 'proposal') return `${does}. But R${against.replica} ${did}, and ${wins}.`;
  if (kind === 'both-sides') return `${does}. But it has also ${did}, and ${wins}.`;
  if (kind === 'threshold') return `${does}. But R${against.replica} ${did}.`;
  return `${does}. But it has already ${did}.`;
}

/** A reason of safety names values by their requests, but a story needs their digests to find the letters. */
function reasonWithDigests({ kind, template, because }: Verdict): string {
  return kind === 'always' && template ? templateText(template) : because;
}

/** The small API does not say what a replica waits for, so the kit has guessed a slot and a quorum. */
function withoutGuessedWait(verdict: Verdict): string {
  const { replica = null, waiting = null } = verdict.stall ?? {};
  const reason = reasonWithDigests(verdict);
  if (replica === null || waiting === null) return reason;
  const guess = replicaWaits(replica, waiting);
  return reason.replace(`; the leader ${guess}`, '').replace(`; ${guess}`, '');
}
