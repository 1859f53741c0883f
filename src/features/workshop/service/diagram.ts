/**
 * Lays a run out as a space-time diagram. An event stands one moment after its causes, so that each phase of
 * the protocol gets one column.
 */
import { describeMessage, readMessage } from '../../../assembly/custom/small-messages.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { type Envelope, envelopeId, type ReplicaEvent } from '../../../core/kernel/trace.ts';
import { type Blame, findBlame, type RunFailure } from '../../../explore/explain/blame/blame.ts';
import { getReceived } from '../../../explore/explain/causes.ts';
import { valueNames } from '../../../protocols/kit/small/messages.ts';
import { judgementLimits, type ReplayArrow, type ReplayMark, type StageReplay } from '../model/judgement.ts';
import { limits } from '../model/limits.ts';
import type { StageVerdict, WorkshopStage } from '../model/stage.ts';
import {
  findCounted,
  listDecisions,
  listHonestSteps,
  listLatest,
  listRoles,
  listSupport,
  listWaiting,
} from './facts.ts';
import type { StageRun } from './run.ts';
import { tabulateRun } from './table.ts';

/** The run behind each replay, with the moment of each event. The one on display is recorded later. */
export const drawnRuns = new WeakMap<StageReplay, { run: StageRun; moments: readonly number[] }>();

export function buildReplay(run: StageRun, verdict: StageVerdict | null, stage: WorkshopStage): StageReplay {
  const isStall = verdict === 'termination';
  const decisive = verdict === null || isStall ? run : untilViolation(run, verdict);
  const moments = placeEvents(run);
  const decisions = listDecisions(decisive);
  const shown = decisions.filter(
    (_, at) => verdict !== 'agreement' || at === 0 || at === decisions.length - 1,
  );
  const counted =
    isStall || run.thrown || shown.length === 0
      ? null
      : findCounted(
          run,
          shown.map(({ event }) => event),
        );
  const [arrows, marks] = [listArrows(run, moments, counted, verdict === null), listMarks(run, moments)];
  const latest = Math.max(
    1,
    ...marks.map(({ at }) => at),
    ...arrows.map(({ sent, arrived }) => arrived ?? sent),
  );
  const afterDecisions = decisions.map(({ event }) => (moments[event.index] ?? 0) + limits.afterDecision);
  const blame = blameRun(decisive, verdict, stage);
  const blamed =
    blame?.trail
      .slice(1)
      .map(({ event }) => moments[event] ?? 0)
      .filter((at) => at <= limits.blamedMoments) ?? [];
  const last = Math.min(
    latest,
    limits.events,
    isStall ? Math.max(limits.stalledMoments, ...afterDecisions, ...blamed) : latest,
  );
  const end = isStall ? last + 1 : last;
  const waits = (isStall ? listWaiting(run) : []).map((replica): ReplayMark => {
    // A truncated diagram gets no count, because it does not show the last votes.
    const votes = last === latest ? countVotes(listLatest(run, replica)) : 0;
    return { kind: 'waits', replica, at: end, value: null, votes, label: 'waits', line: null };
  });
  const replicas = listRoles(run).map((role, replica) => ({
    role,
    input: valueNames[run.inputs[replica] ?? 0] ?? null,
  }));
  const table = tabulateRun(decisive, verdict, blame);
  const entries = table.entries.map((entry) => ({ ...entry, at: Math.min(moments[entry.event] ?? 0, end) }));
  const replay: StageReplay = {
    replicas,
    end,
    arrows: arrows
      .filter(({ sent }) => sent < (last < latest ? last : end))
      .map((arrow) => ((arrow.arrived ?? 0) > last ? { ...arrow, arrived: null } : arrow))
      .slice(0, judgementLimits.drawn),
    marks: [...waits, ...marks.filter(({ at }) => at <= last)].slice(0, judgementLimits.drawn),
    table: { ...table, entries },
    trail: blame?.trail.map((entry) => ({ ...entry, at: Math.min(moments[entry.event] ?? 0, end) })) ?? [],
    fatal: blame?.line
      ? { line: blame.line, text: blame.text, isCause: blame.isCause, isTypo: blame.kind === 'typo' }
      : null,
  };
  drawnRuns.set(replay, { run, moments });
  return replay;
}

function blameRun(run: StageRun, verdict: StageVerdict | null, stage: WorkshopStage): Blame | null {
  const violation: RunFailure =
    verdict === 'termination' ? { kind: 'stall', waiting: listWaiting(run) } : { kind: 'decision' };
  const failure = run.thrown ? ({ kind: 'exception', mistake: run.thrown } as const) : verdict && violation;
  const hasGivenRoles = Object.keys(stage.messages).length > 0;
  return failure && findBlame({ ...run, honest: listHonestSteps(run), hasGivenRoles }, failure);
}

function untilViolation(run: StageRun, verdict: StageVerdict): StageRun {
  const decisions = listDecisions(run);
  const right = verdict === 'agreement' ? decisions[0]?.value : valueNames[run.inputs[0] ?? 0];
  const wrong = decisions.find(({ value }) => value !== right);
  return wrong ? { ...run, events: run.events.slice(0, wrong.event.index + 1) } : run;
}

/** The moment of each event. Timeouts in a row share a new column. */
function placeEvents(run: StageRun): readonly number[] {
  const roles = listRoles(run);
  const clocks = run.inputs.map(() => 0);
  const clock = (replica: number | string): number => clocks[Number(replica)] ?? 0;
  const moments: number[] = [];
  let column = 0;
  let timedOut: number[] = [];

  function place(event: ReplicaEvent): number {
    const { replica, input } = event;
    if (input.kind === 'message') {
      if (roles[replica] !== 'liar') timedOut = [];
      return Math.max(
        clock(replica),
        (moments[input.envelope.cause] ?? 0) + phaseInStep(run, input.envelope) + 1,
      );
    }
    if (input.kind !== 'timer' || (roles[replica] === 'liar' && event.sent.length === 0))
      return clock(replica);
    const [first] = timedOut.includes(replica) ? [] : timedOut;
    timedOut = first === undefined ? [replica] : [...timedOut, replica];
    if (first === undefined) column = Math.max(...clocks) + 1;
    return Math.max(column, clock(replica));
  }

  for (const event of run.events) {
    if (event.kind === 'replica') {
      const moment = place(event);
      moments.push(moment);
      clocks[event.replica] = moment + phaseInStep(run, event.sent.at(-1));
    } else if (event.sent.length > 0) {
      // A lie depends on what the liar has heard only if it shows the signature of another replica.
      const quotes = ({ message, from }: Envelope) => listSigners(message).some((signer) => signer !== from);
      moments.push(
        Math.max(...event.sent.map((sent) => Math.max(clock(sent.to), quotes(sent) ? clock(sent.from) : 0))),
      );
    } else moments.push(Math.max(...clocks));
  }
  return moments;
}

/** Counts matching votes. A message without value and view is a proof, so the votes inside it count. */
function countVotes(messages: readonly Envelope['message'][], decided?: string): number {
  const [first] = messages;
  if (first === undefined) return 0;
  const { value, view } = readMessage(first);
  if (value !== null) return messages.length;
  const inside = listVotes(first).find((votes) => decided === undefined || votes.value === decided);
  return view === null ? (inside?.signers ?? 0) : 0;
}

function listSigners(message: Envelope['message']): readonly number[] {
  const { signer, carried } = readMessage(message);
  return [signer, ...carried.flatMap((inner) => listSigners(inner.message))];
}

function listVotes(message: Envelope['message']): ReplayArrow['carries'] {
  const { carried } = readMessage(message);
  const votes = carried.filter(({ value }) => value !== null);
  const own = [...groupBy(votes, ({ label }) => label).values()].map((group) => {
    const [{ value, view }] = group;
    return { value, view, signers: new Set(group.map(({ signer }) => signer)).size };
  });
  return [...own, ...carried.flatMap((inner) => listVotes(inner.message))].slice(0, judgementLimits.carried);
}

/** A step may send several types, such as a proposal and the vote for it. Each gets its own moment. */
function phaseInStep(run: StageRun, envelope: Envelope | undefined): number {
  const types = new Set(run.events[envelope?.cause ?? -1]?.sent.map(({ message }) => message.type));
  return Math.max(0, [...types].indexOf(envelope?.message.type ?? ''));
}

/** A message to a liar is drawn only if it was counted. With `counted` null, all that arrive matter. */
function listArrows(
  run: StageRun,
  moments: readonly number[],
  counted: ReadonlySet<Envelope> | null,
  showsAllLies: boolean,
): readonly ReplayArrow[] {
  const roles = listRoles(run);
  // A command may change a message in flight, so the last copy with an id is the true one.
  const copies = new Map<string, { readonly envelope: Envelope } & Pick<ReplayArrow, 'arrived' | 'event'>>();
  for (const event of run.events.slice(0, limits.events)) {
    const received = getReceived(event);
    if (received)
      copies.set(envelopeId(received), {
        envelope: received,
        arrived: moments[event.index] ?? 0,
        event: event.index,
      });
    for (const envelope of event.sent) copies.set(envelopeId(envelope), { envelope, arrived: null });
  }
  return [...copies.values()].flatMap(({ envelope, arrived, event }) => {
    const { from, to, message, cause } = envelope;
    if (typeof from !== 'number' || typeof to !== 'number') return [];
    if (roles[to] === 'liar' && !counted?.has(envelope)) return [];
    const { type, view, value } = readMessage(message);
    const [sent, carries] = [(moments[cause] ?? 0) + phaseInStep(run, envelope), listVotes(message)];
    const label = describeMessage(readMessage(message), run.manifest.grammar).slice(0, judgementLimits.text);
    const said = { type, view, value, label, line: run.lines.get(message) ?? null };
    const isLie = roles[from] === 'liar';
    const matters = arrived !== null && ((showsAllLies && isLie) || (counted?.has(envelope) ?? true));
    return { from, to, sent, arrived, event, carries, ...said, isLie, matters };
  });
}

function listMarks(run: StageRun, moments: readonly number[]): readonly ReplayMark[] {
  const marks: ReplayMark[] = [];
  function add(kind: ReplayMark['kind'], replica: number, event: number, label: string, more = {}): void {
    marks.push({ kind, replica, at: moments[event] ?? 0, label, value: null, line: null, ...more });
  }
  const views = run.inputs.map(() => 0);
  for (const { index, replica, input } of listHonestSteps(run)) {
    const view = run.views[index] ?? 0;
    const label = view === views[replica] ? null : `view ${view}`;
    if (input.kind === 'timer') add('timeout', replica, index, label ?? 'times out');
    else if (label !== null) add('view', replica, index, label);
    views[replica] = view;
  }
  for (const event of run.events)
    if (event.kind === 'command' && event.command.do === 'crash' && event.refused === null)
      add('crash', event.command.replica, event.index, 'crashes');
  for (const decision of listDecisions(run)) {
    const { replica, event, value, line } = decision;
    add('decide', replica, event.index, run.solves === 'broadcast' ? 'delivers' : 'decides', {
      value,
      line,
      votes: countVotes(listSupport(run, decision), value),
      at: (moments[event.index] ?? 0) + phaseInStep(run, event.sent.at(-1)),
    });
  }
  return marks.sort((a, b) => a.at - b.at);
}
