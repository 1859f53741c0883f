/**
 * Compares what the narrator tells with the raw trace. It uses none of the narrator's code: the leaders come
 * from the replicas' states, and everything else from the events and the verdicts.
 */
import { envelopeId } from '../../src/core/kernel/trace.ts';
import type { Frame } from '../../src/session/frames/frame.ts';
import type { Fact } from '../../src/session/frames/narration.ts';
import { alarmHeadline } from '../../src/session/history/text/alarms.ts';
import type { PageRun } from '../../src/session/run/page-run.ts';
import { listPassedSlots } from './narration/log.ts';

/** One Deliver, with the caption after it. */
export interface Told {
  from: number;
  to: number;
  text: string;
  /** The headline and the rest, with marks around the names of values. */
  marked: readonly string[];
  frame: Frame;
  facts: readonly Fact[];
}

/** The replicas that a text names, ranges included. */
function namedIn(text: string, run: PageRun): number[] {
  if (/all replicas/i.test(text)) return [...Array(run.assembly.plan.replicas).keys()];
  const missing = /all but R(\d+)(?: and R(\d+))?/i.exec(text);
  if (missing !== null) {
    const others = [...Array(run.assembly.plan.replicas).keys()].filter(
      (id) => !missing.slice(1).includes(`${id}`),
    );
    return [...others, ...namedIn(text.replace(missing[0], ''), run)];
  }
  const ranges = [...text.matchAll(/(?<!from )R(\d+) to R(\d+)/g)].flatMap(([, first, last]) =>
    last - first < 4 ? [] : Array.from({ length: last - first }, (_, step) => Number(first) + step),
  );
  return [...ranges, ...[...text.matchAll(/\bR(\d+)/g)].map(([, id]) => Number(id))];
}

function glyphAfter(run: PageRun, { replica, index }) {
  const { manifest } = run.assembly;
  const state = run.recording.stateAt(replica, index + 1)?.protocol;
  return (
    state && { ...manifest.glyph(state, run.contextOf(replica)), slot: manifest.slotOfView?.(state) ?? 0 }
  );
}

const violations = (run: PageRun) =>
  run.assembly.engine.state.monitor.verdicts(() => null).filter(({ verdict }) => verdict === 'violated');

/** True if `who` did, between the two cursors, what the fact says. */
function happened(run: PageRun, { from, to }: Told, fact: Fact, who): boolean {
  const { manifest, plan } = run.assembly;
  const [events, past] = [run.recording.slice(from, to), run.recording.slice(0, to)];
  const own = events.filter((event) => (event.replica ?? event.client) === who);
  const effects = own.flatMap((event) => event.effects ?? []);
  const matches = (envelope, digest = fact.message.digest): boolean => {
    const summary = envelope && manifest.summary(envelope.message);
    return summary?.type === fact.message.type && summary.digest === digest;
  };
  const isFrom = (envelope) => matches(envelope) && fact.others.includes(envelope.from);
  const isTo = (envelope) => matches(envelope) && envelope.from === who && fact.others.includes(envelope.to);
  switch (fact.kind) {
    case 'violation':
      return violations(run).some(({ property, event }) => property === fact.code && event === fact.event);
    case 'command':
      return past[fact.event].kind === 'command';
    case 'stable':
      return past[fact.event - 1].at < plan.network.gst.at && past[fact.event].at >= plan.network.gst.at;
    case 'leader':
      return glyphAfter(run, past[fact.event]).leaders.includes(who);
    case 'decision':
      return fact.values.every((value) => effects.some((e) => e.kind === 'commit' && e.digest === value));
    case 'gap':
      return effects.some(({ kind, because }) => kind === 'cite' && because.slot === fact.slot);
    case 'restored':
      return effects.some(({ kind, slot }) => kind === 'restore' && slot === fact.slot);
    case 'equivocation': {
      const sent = past.flatMap((event) => event.sent).filter((envelope) => envelope.from === who);
      return fact.groups.every((group, at) =>
        group.every((end) => sent.some((copy) => copy.to === end && matches(copy, fact.values[at]))),
      );
    }
    case 'refusal': {
      // A protocol's own words for a refusal may join messages of several types.
      const hasWords = Object.values(manifest.narration ?? {}).some(({ refusals }) => refusals?.[fact.code]);
      const isRefused = (envelope) => (hasWords ? fact.others.includes(envelope?.from) : isFrom(envelope));
      return own.some((e) =>
        e.effects.some(({ why, kept }) => why === fact.code && (kept || isRefused(e.input.envelope))),
      );
    }
    case 'received':
      return own.some(({ input }) => isFrom(input.envelope));
    case 'lost':
      return events
        .flatMap((e) => (e.kind === 'lost' ? e.envelope : e.sent.filter((c) => c.lost)))
        .some(isTo);
    case 'missed':
    case 'late':
    case 'spared': {
      const isFault = ({ command }) =>
        ['drop', 'delay'].includes(command?.do) && command.message === fact.messageId;
      const isMeant = (envelope) =>
        envelopeId(envelope) === fact.messageId && envelope.to === who && matches(envelope);
      const meant = past.flatMap(({ sent }) => sent).find(isMeant);
      return meant !== undefined && (meant.rules !== undefined || past.some(isFault));
    }
    case 'repair': {
      const isLost = (envelope) =>
        fact.repair.lostIds.includes(envelopeId(envelope)) &&
        fact.others.includes(envelope.to) &&
        (envelope.rules || past.some(({ command }) => command?.message === envelopeId(envelope)));
      const isOnItsWay = (envelope) => envelope.lost === null && fact.others.includes(envelope.to);
      return past.some(({ sent }) => sent.some(isLost)) && own.some(({ sent }) => sent.some(isOnItsWay));
    }
    case 'ignored':
    case 'copy': {
      const isMeant = ({ message }) =>
        fact.request
          ? message.client === fact.request.client && message.timestamp === fact.request.timestamp
          : matches({ message });
      const isIdle = ({ kind }) => ['cite', 'refuse', 'reply'].includes(kind);
      return own.some((e) => e.input.envelope && isMeant(e.input.envelope) && e.effects.every(isIdle));
    }
    case 'supply':
      return own.some(({ sent }) =>
        sent.some(({ to, message }) => to === fact.others[0] && message.type === fact.message.type),
      );
    case 'held-back':
      return effects.some(
        ({ late, message }) => late > 0 && manifest.summary(message).digest === fact.values[0],
      );
    case 'request':
    case 'retry':
      return own.some(({ action }) => action.kind === (fact.kind === 'retry' ? 'retried' : 'submitted'));
    case 'replies':
      // Its sentences are checked in narration/clients.ts.
      return own.some(({ index }) => index === fact.event);
    case 'answer':
      return own.some(({ action }) => `${action.accepted?.voters}` === `${fact.others}`);
  }
  if (fact.code !== undefined) return effects.some(({ rule }) => rule === fact.code);
  if (fact.kind !== 'quorum') return own.some(({ sent }) => sent.some(isTo));
  const votes = past.flatMap((e) => (e.replica === who ? [e.input.envelope, ...e.sent] : [])).filter(isFrom);
  const { weights, quorum } = run.recording.log.standingAt(fact.event).members.now;
  return [...new Set(votes.map((vote) => vote.from))].reduce((sum, id) => sum + weights[id], 0) >= quorum;
}

/** What the captions claim and the trace does not hold. */
export function findInventions(run: PageRun, captions: readonly Told[]): string[] {
  return captions.flatMap((told) => {
    const untrue = told.facts.filter((fact) => {
      // A message that is still missing was dropped or delayed in an earlier delivery.
      const isInside = (fact.event >= told.from || fact.kind === 'missed') && fact.event < told.to;
      return (
        !isInside || (fact.who.length ? fact.who : [null]).some((who) => !happened(run, told, fact, who))
      );
    });
    const unnamed = told.facts.filter(
      ({ kind, who }) =>
        kind !== 'violation' &&
        // A partition's losses are told by who misses them.
        !(kind === 'lost' && told.text.includes('The partition keeps')) &&
        // In a graph, the blocks of many replicas share one sentence, which counts most of them.
        !(['lost', 'received'].includes(kind) && /\d others (cannot cross|receive blocks)/.test(told.text)) &&
        who.length <= 4 &&
        who.some((id) => typeof id === 'number' && !namedIn(told.text, run).includes(id)),
    );
    return [...untrue, ...unnamed].map(({ kind }) => `${kind}: ${told.text}`);
  });
}

/** Every change of leader, first decision of a slot and violation, and whether its caption mentions it. */
export function listDemands(run: PageRun, captions: readonly Told[]) {
  const demands: { kind: string; isMet: boolean; text: string }[] = [];
  const demand = (kind: string, index: number, test: (sentence: string) => boolean) => {
    const text = captions.find(({ from, to }) => from <= index && index < to)?.text;
    if (text !== undefined) demands.push({ kind, text, isMet: text.split(/(?<=\.) /).some(test) });
  };
  const names = (sentence: string, id: number) =>
    namedIn(sentence, run).includes(id) || /\d others/.test(sentence);
  const hasActs = run.session.interventions.length > 0;
  const formerLeaders = new Set<string>();
  // After an act, Deliver passes over the turns and the empty blocks of a chain. A stuck run tells only that.
  const isPassedBlock = (index: number, isTurn = false): boolean => {
    const { frame, text } = captions.find(({ to }) => index < to);
    const hasBlocks = ['tree', 'graph'].includes(run.assembly.manifest.board?.kind);
    const { start } = frame.narration;
    const isPassed = hasBlocks && hasActs && (isTurn || index < start);
    return isPassed || /^The run (is|seems) stuck/.test(text);
  };
  let led = { slot: run.firstView.slot ?? 0, view: run.firstView.number, leaders: run.firstView.leaders };
  let decided = 0;
  for (const event of run.recording.slice(0, captions.at(-1)?.to ?? 0)) {
    if (event.kind !== 'replica' || event.effects.length === 0) continue;
    const { index, replica, effects } = event;
    const glyph = glyphAfter(run, event);
    if (
      glyph?.leaders.length &&
      ((glyph.slot - led.slot || glyph.view - led.view) > 0 || !led.leaders.length)
    ) {
      // After an act, it also passes over the next in turn, and over a leader that it has told before.
      const isOld =
        hasActs && ((glyph.slot > 0 && glyph.view === 0) || formerLeaders.has(`${glyph.leaders}`));
      const isNews = !isOld && !isRoutineTurn(run, index, glyph.view) && !isPassedBlock(index, true);
      formerLeaders.add(`${glyph.leaders}`);
      if (`${glyph.leaders}` !== `${led.leaders}` && isNews)
        demand(
          'leader',
          index,
          (sentence) =>
            (/lead/.test(sentence) && names(sentence, glyph.leaders[0])) ||
            // Leaders that take turns change with each slot that is summed up.
            (glyph.view === 0 && listPassedSlots(sentence).includes(glyph.slot - 1)),
        );
      led = glyph;
    }
    const isLiar = run.recording.log.standingAt(index + 1).faults.lied.includes(replica);
    const isCopied = effects.some(({ kind }) => kind === 'restore') && event.input.kind === 'message';
    if (isCopied && !isLiar && !run.assembly.manifest.cluster.work)
      demand(
        'state transfer',
        index,
        (sentence) => /catch(es)? up/.test(sentence) && names(sentence, replica),
      );
    const slot = effects.findLast(({ kind }) => kind === 'commit')?.slot ?? 0;
    if (slot <= decided || isLiar) continue;
    decided = slot;
    // The moment of a corruption has a caption of its own, like the moments that a scenario tells.
    if (captions.find(({ to }) => index < to)?.frame.corruption?.moment === 'corrupted') continue;
    const isEmpty = ({ kind, digest }) =>
      kind !== 'commit' || !run.recording.log.values.names.find(digest, index + 1)?.requests?.length;
    if (isPassedBlock(index) && effects.every(isEmpty)) continue;
    const verb = /decide|deliver|commit|execute|finalise|confirm|chosen|back on/;
    // If Deliver has passed over the first replica, the caption may tell the slot with those that follow.
    const isPassed = index < captions.find(({ to }) => index < to)?.frame.narration.start;
    const namesSlot = (sentence: string) => isPassed && new RegExp(`slot ${slot}\\b`).test(sentence);
    demand(
      'decision',
      index,
      (sentence) =>
        (hasActs && /requests are answered/.test(sentence)) ||
        (verb.test(sentence) && (names(sentence, replica) || namesSlot(sentence))) ||
        listPassedSlots(sentence).includes(slot),
    );
  }
  // Of the violations in one delivery, a caption tells one. The Verdicts tab lists them all.
  const { spec, viewWord } = run.assembly.manifest;
  for (const { from, to, frame } of captions) {
    const violated = violations(run).filter(
      ({ event, property }) =>
        from <= event && event < to && !run.assembly.engine.state.monitor.isOutnumbered(property),
    );
    const isFooled = violated.some(({ property }) => property === 'client-sound');
    const headlines = violated.map((verdict) =>
      frame.broken?.property === verdict.property
        ? frame.broken.headline
        : alarmHeadline(verdict, verdict.slot ?? null, spec, viewWord),
    );
    const isTold = (sentence: string) =>
      (run.assembly.manifest.cluster.work && / vanishes at /.test(sentence)) ||
      (isFooled && / is fooled by /.test(sentence)) ||
      headlines.some((headline) => sentence === `${headline}.`);
    if (violated.length > 0) demand('violation', violated[0].event, isTold);
  }
  return demands;
}

/**
 * Deliver passes over the leaders inside an epoch of a clock, and those of a chain for which nobody waits.
 */
function isRoutineTurn(run: PageRun, index: number, view: number): boolean {
  const { kind, slotsPerEpoch = 1 } = run.assembly.manifest.board ?? {};
  if (kind !== 'tree') return false;
  const clients = [...run.recording.pictureAt(index + 1).clients.values()];
  return (
    view % slotsPerEpoch !== 0 || clients.every(({ submitted, result }) => submitted > 0 && result !== null)
  );
}
