/** Compares the state of every request with the raw trace, in both directions. */
import { isRequest } from '../../../src/core/kernel/crypto/signed.ts';
import { requestName } from '../../../src/core/replica/say/seen.ts';
import { withBoard } from '../../../src/session/board/board-of.ts';
import { RequestReader } from '../../../src/session/board/requests/reader.ts';
import { readRow } from '../../../src/session/board/requests/rows.ts';
import { createBoardSource } from '../../../src/session/board/source.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import type { RequestRow, StateAtReplica } from '../../../src/session/frames/requests.ts';
import { visibleFrame } from '../../../src/session/local-view/visible.ts';
import type { PageRun } from '../../../src/session/run/page-run.ts';
import type { Audit } from '../narration/audit.ts';
import { type RequestFacts, TraceFacts } from './trace-facts.ts';

interface Moment {
  readonly run: PageRun;
  readonly frame: Frame;
  readonly trace: TraceFacts;
  readonly audit: Audit;
}

const DONE = ['executed', 'refused'];
const ABSENT = ['unheard', 'on-its-way'];

/** @param every the events between two moments that are checked */
export function checkRequests(run: PageRun, audit: Audit, every: number): void {
  const trace = new TraceFacts(run.assembly.manifest, run.assembly.plan.replicas);
  for (const event of run.recording.slice(0)) {
    trace.add(event);
    const cursor = event.index + 1;
    if (cursor % every !== 0) continue;
    const moment = { run, frame: withBoard(run, run.frame(cursor)), trace, audit };
    const reader = new RequestReader(createBoardSource(run, moment.frame));
    for (const facts of trace.requests.values()) {
      const row = readRow(reader, facts.request);
      checkRow(moment, facts, row);
      for (const [replica, state] of row.states.entries()) checkState(moment, facts, replica, state);
    }
    checkList(moment);
    checkLocalView(moment, (cursor / every) % trace.replicas.length);
  }
  audit.count('runs');
}

function checkState(moment: Moment, facts: RequestFacts, replica: number, state: StateAtReplica): void {
  const { run, frame, trace, audit } = moment;
  const { request } = facts;
  const name = requestName(request);
  const { kind, since, place } = state;
  const claim = (what: string, isTrue: boolean): void =>
    audit.claim(what, isTrue, `at ${frame.cursor}: ${name} at R${replica} is ${JSON.stringify(state)}`);
  const own = trace.replicas[replica];
  const { heardAt, arrivals, isUndone } = trace.contactOf(replica, request);
  const isMeant = (other): boolean => isRequest(other) && requestName(other) === name;
  audit.count('states');
  audit.count(`is ${kind}`);
  claim('a replica is down exactly when it has crashed', (kind === 'down') === own.isDown);
  if (own.isDown) return;

  const commit = own.log.values().find(({ execute }) => execute.some(isMeant));
  if (commit) {
    const receipt = run.assembly.application.readReceipt(commit.receipts[commit.execute.findIndex(isMeant)]);
    claim('an execution is shown, with its result', kind === (receipt?.code ? 'refused' : 'executed'));
    claim('an execution has its slot and time', place?.number === commit.slot && since === commit.at);
  } else if (DONE.includes(kind)) {
    claim('without a commit, only a copied or stored state is executed', own.hasJumped);
    if (place) claim('its place was committed', own.commits.has(`${since} ${place.number} ${place.value}`));
  }
  if (isUndone && run.assembly.manifest.board?.longestWins && !commit)
    claim('an undone execution is shown', kind === 'discarded' || state.hasReturned === true);

  if (['held', 'received', 'ignored'].includes(kind))
    claim('it has arrived by the time that is named', heardAt[0] <= since && since <= frame.at);
  if (
    kind === 'held' &&
    !own.hasJumped &&
    !own.hasLied &&
    arrivals[0]?.isTaken &&
    arrivals[0].at === heardAt[0]
  )
    claim('it is held since it arrived', since === arrivals[0].at);
  if (arrivals.length > 0) claim('a request that has arrived is not absent', !ABSENT.includes(kind));
  // A replica keeps one request for each client, so the client's next one takes its place.
  const next = trace.requests.get(requestName({ ...request, timestamp: request.timestamp + 1 }));
  if (!own.hasLied && next === undefined && arrivals.some(({ isTaken }) => isTaken))
    claim('a request that was taken is kept', !['ignored', 'received'].includes(kind));
  if (kind === 'ignored') claim('only a liar ignores a request', own.hasLied);
  if (
    arrivals.length === heardAt.length &&
    arrivals.length > 0 &&
    arrivals.every(({ isDropped }) => isDropped)
  )
    if (!DONE.includes(kind) && kind !== 'proposed' && kind !== 'discarded')
      claim('a dropped request is ignored since it arrived', kind === 'ignored' && since === arrivals[0].at);
  if (ABSENT.includes(kind)) {
    const isComing = trace.flights.values().some(({ to, message }) => to === replica && isMeant(message));
    claim('it is on its way exactly while a copy is', (kind === 'on-its-way') === isComing);
  }

  if (kind === 'proposed' || kind === 'discarded') {
    // A liar may keep its block to itself, and a single replica has nobody to send it to.
    const maySayNothing = own.hasLied || trace.replicas.length === 1;
    claim('its place holds the request', facts.values.has(place.value) || maySayNothing);
  }
  if (kind === 'discarded')
    claim('a discarded value is not in the log', own.log.get(place.number)?.digest !== place.value);
  const last = run.recording.event(frame.cursor - 1);
  const proposes = ({ message, resend }): boolean =>
    !resend && trace.isProposal(message) && trace.carriedBy(message).includes(facts);
  if (last.replica === replica && !own.hasLied && last.sent.some(proposes))
    claim('a request that it has just proposed has a place', kind === 'proposed' || DONE.includes(kind));
}

function checkRow({ frame, trace, audit }: Moment, facts: RequestFacts, row: RequestRow): void {
  const { state } = row;
  const claim = (what: string, isTrue: boolean): void =>
    audit.claim(what, isTrue, `at ${frame.cursor}: ${requestName(row)} is ${JSON.stringify(state)}`);
  audit.count(`row is ${state.kind}`);
  claim('the client’s times are right', row.sentAt === facts.sentAt && row.resentAt === facts.resentAt);
  claim('the answer has its time', row.answer?.at === facts.answeredAt);
  if (state.kind === 'answered') claim('an answered request was answered', state.since === facts.answeredAt);
  if (state.kind === 'held-back') {
    const isKept = facts.keptBack.some(
      ({ replica, at }) => replica === row.replicas[0] && at === state.since,
    );
    claim('a liar holds the proposal back', isKept && frame.at < (state.until ?? Number.POSITIVE_INFINITY));
  }
  if (state.kind !== 'lost') return;
  const isTravelling = trace.flights.values().some(({ message }) => trace.carriedBy(message).includes(facts));
  const isStored = trace.replicas.some((_, id) => trace.contactOf(id, facts.request).arrivals.length > 0);
  claim('a lost request is nowhere', !isTravelling && !isStored);
}

function checkList({ frame, trace, audit }: Moment): void {
  const { rows, more } = frame.requests;
  const where = `at ${frame.cursor}: ${rows.map(requestName)} and ${JSON.stringify(more)}`;
  const waiting = [...trace.requests.values()].filter(({ answeredAt }) => answeredAt === undefined);
  const shown = rows.filter(({ answer }) => answer === undefined).map(requestName);
  const longest = waiting.slice(0, shown.length).map(({ request }) => requestName(request));
  audit.claim(
    'the list has or counts all',
    rows.length + more.waiting + more.answered === trace.requests.size,
    where,
  );
  audit.claim('the list counts those that wait', shown.length + more.waiting === waiting.length, where);
  audit.claim('the list keeps those that wait longest', String(shown) === String(longest), where);
}

function checkLocalView({ run, frame, trace, audit }: Moment, replica: number): void {
  const view = { run, replica, hidesLiar: false, keepsLetters: false };
  const { rows } = withBoard(run, visibleFrame(view, run.frame(frame.cursor))).requests;
  for (const row of rows) {
    const where = `at ${frame.cursor}: R${replica} lists ${JSON.stringify(row)}`;
    const { heardAt } = trace.contactOf(replica, trace.requests.get(requestName(row)).request);
    const others = row.states.filter((state, id) => id !== replica && state !== null);
    const ofClient = [row.sentAt, row.resentAt, row.answer, row.onlyReplica].filter(
      (part) => part !== undefined,
    );
    audit.claim('a local view lists only what has reached it', heardAt.length > 0, where);
    audit.claim('a local view knows nothing of others', others.length + ofClient.length === 0, where);
  }
}
