/** Reads from a learner's run what has happened since the question, in the words that its step uses. */
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import { weightOf } from '../../../../../core/kernel/members.ts';
import { inMs } from '../../../../../core/kernel/time-text.ts';
import type { ReplicaEvent } from '../../../../../core/kernel/trace.ts';
import { endpointNames, joinWithAnd, pluralOf } from '../../../../../core/text/names.ts';
import type { Frame } from '../../../../../session/frames/frame.ts';
import type { Wait } from '../../../../../session/frames/reason.ts';
import { valueNameAt } from '../../../../../session/history/block-names.ts';
import { receivedMessage } from '../../../../../session/history/taken-in.ts';
import { createTelling } from '../../../../../session/narration/narrate.ts';
import { findUnseenProposal, findWait } from '../../../../../session/narration/reasons/wait.ts';
import { ownerOf } from '../../../script/model/accounts.ts';
import { unlessMistake } from '../../../script/model/mistake.ts';
import { parseClaim } from '../../../script/service/expressions.ts';
import { listPayments } from '../../../script/service/payments.ts';
import { claimHolds, type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import {
  describeActions,
  describeClients,
  describeShortfalls,
  describeUnpaid,
  type ReplicaAction,
  type Shortfall,
} from '../../text/outcome.ts';
import { nameMessage, type Setting } from './words.ts';

interface Outcome {
  readonly setting: Setting;
  readonly end: ScriptState;
  readonly before: Frame;
  readonly after: Frame;
  /** The steps that honest replicas have taken in between. */
  readonly steps: readonly ReplicaEvent[];
}

/** The sentences have no full stops, and some are empty. */
export async function listFacts(setting: Setting, end: ScriptState): Promise<readonly string[]> {
  const { scene, words } = setting;
  const after = end.run.frame(end.cursor);
  if (after.replicas.every(({ status }) => status === 'crashed'))
    return ['No replica was left running, so nothing more could be decided'];
  if (after.replicas.every(({ behaviour }) => behaviour !== 'honest'))
    return ['No honest replica is left, and a protocol makes its promises only to honest replicas'];
  const steps = end.run.recording
    .slice(scene.cursor, end.cursor)
    .filter((event) => event.kind === 'replica')
    .filter(({ replica }) => after.replicas[replica]?.behaviour === 'honest');
  const outcome = { setting, end, before: scene.run.frame(scene.cursor), after, steps };
  const decisions = listDecisions(outcome);
  const results = describePayments(outcome) ?? describeActions(decisions);
  const deciders = decisions.map(({ replica }) => replica);
  const waits = describeShortfalls(listShortfalls(outcome, deciders));
  return [
    ...describeActions(listRefusals(outcome)),
    /lead/i.test(words) ? describeLeader(outcome) : '',
    ...describeActions(listQuorums(outcome, deciders)),
    ...(results.length > 0 ? results : ['Nothing new was decided']),
    ...(waits.length > 0 ? waits : [await describeSurvivors(outcome)]),
    /client/i.test(words) ? describeRequests(outcome) : '',
    /\bms\b/.test(words) ? `The run has lasted ${inMs(Math.round(after.at / 1000) * 1000)}` : '',
    describeViolation(outcome),
  ];
}

function listRefusals({ setting, after, steps }: Outcome): readonly ReplicaAction[] {
  return steps.flatMap((event) => {
    const { from, message } = receivedMessage(event) ?? {};
    const isFromLiar = typeof from === 'number' && after.replicas[from]?.behaviour !== 'honest';
    if (!message || !isFromLiar || !event.effects.some(({ kind }) => kind === 'refuse')) return [];
    return {
      replica: event.replica,
      words: `refused the ${nameMessage(message.type, setting)} from R${from}`,
    };
  });
}

function describeLeader({ before, after }: Outcome): string {
  const leadersIn = ({ replicas }: Frame): readonly ReplicaId[] =>
    replicas.flatMap(({ id, glyph, status }) =>
      status !== 'crashed' && glyph?.leaders.includes(id) && !glyph.change ? id : [],
    );
  const leaders = leadersIn(after);
  const added = leaders.filter((id) => !leadersIn(before).includes(id));
  if (added.length === 1) return `${endpointNames(added)} became the leader`;
  const crashed = leadersIn(before).filter((id) => after.replicas[id]?.status === 'crashed');
  return leaders.length === 0 && crashed.length > 0
    ? 'The leader is down, and nobody has taken its place'
    : '';
}

function listDecisions({ end, after, steps }: Outcome): readonly ReplicaAction[] {
  return after.replicas.flatMap(({ id, decided }) => {
    const commits = steps
      .flatMap(({ replica, effects }) => (replica === id ? effects : []))
      .filter((effect) => effect.kind === 'commit');
    if (commits.length === 0) return [];
    if (decided) return { replica: id, words: `${after.task?.did ?? 'decided'} ${decided}` };
    const letters = commits
      .filter(({ execute }) => execute.length > 0)
      .flatMap(({ digest }) => (digest && valueNameAt(end.run, digest, end.cursor)) || []);
    const words = letters.length > 0 ? `decided ${joinWithAnd([...new Set(letters)])}` : 'reached a decision';
    return { replica: id, words };
  });
}

/** Null unless the lesson has given the accounts names. */
function describePayments({ end, after }: Outcome): readonly string[] | null {
  const range = stretchOf(end);
  const accounts = new Set(listPayments(range).map(({ row }) => Number(row.to)));
  if (end.owners === undefined || accounts.size === 0) return null;
  const actions: ReplicaAction[] = [];
  const unpaid: string[] = [];
  for (const account of accounts) {
    const name = ownerOf(account, end.owners);
    const payers = after.replicas.filter(({ id }) =>
      parseClaim(`R${id} has paid account ${account}`, end)(range),
    );
    actions.push(...payers.map(({ id }) => ({ replica: id, words: `paid ${name}` })));
    if (payers.length === 0) unpaid.push(name);
  }
  return [...describeActions(actions), describeUnpaid(unpaid)];
}

function listShortfalls(
  { setting, end, after }: Outcome,
  deciders: readonly ReplicaId[],
): readonly Shortfall[] {
  const telling = createTelling(end.run, after);
  const types = end.run.assembly.manifest.messages.map(({ type }) => type);
  return after.replicas.flatMap(({ id, behaviour, status }) => {
    if (behaviour !== 'honest' || status === 'crashed' || deciders.includes(id)) return [];
    const wait = findWait(id, telling) ?? findUnseenProposal(id, telling);
    if (wait === undefined || isAboutToEnd(wait, after)) return [];
    const { label, value, needed, voters } = wait;
    const count = weightOf(wait, voters);
    const type = types.find((one) => one === label || pluralOf(one) === label);
    const name = type ? nameMessage(type, setting) : label;
    const letter = value && valueNameAt(end.run, value, end.cursor);
    const what = `${type && needed > 1 ? pluralOf(name) : name}${letter ? ` for ${letter}` : ''}`;
    return { replica: id, what, count, needed, missing: wait.missing.filter(({ from }) => from !== id) };
  });
}

async function describeSurvivors({ end }: Outcome): Promise<string> {
  const claim = { key: 'check', text: 'weight of {who is up} < quorum', line: 0, lines: [] };
  return (await unlessMistake(claimHolds(end, claim))) ? 'Too few replicas are running to form a quorum' : '';
}

/** A wait is not worth telling if the messages that are on their way may end it. */
function isAboutToEnd(wait: Wait, { inFlight, replicas }: Frame): boolean {
  const willAnswer = (id: ReplicaId): boolean =>
    replicas[id]?.behaviour === 'honest' &&
    inFlight.some(({ to, idle, held }) => to === id && !idle && !held);
  const coming = wait.missing
    .filter(({ from, cause }) => !cause || cause === 'in-flight' || (cause === 'unsent' && willAnswer(from)))
    .map(({ from }) => from);
  return weightOf(wait, [...wait.voters, ...coming]) >= wait.needed;
}

/** The replicas that have collected a new quorum, but have not decided yet. */
function listQuorums(
  { setting, end, before, after }: Outcome,
  deciders: readonly ReplicaId[],
): readonly ReplicaAction[] {
  const quorumAt = ({ replicas }: Frame, id: ReplicaId): string | undefined => {
    const slot = replicas[id]?.glyph?.slots[0];
    const ring = slot?.rings.findLast(({ count, threshold, answer }) => count >= threshold && !answer);
    const value = ring?.value ?? slot?.digest;
    const letter = value && valueNameAt(end.run, value, end.cursor);
    if (!ring || !letter) return undefined;
    return `collected enough ${ring.counted ?? pluralOf(nameMessage(ring.label, setting))} for ${letter}`;
  };
  return after.replicas.flatMap(({ id, behaviour }) => {
    const words = behaviour === 'honest' && !deciders.includes(id) && quorumAt(after, id);
    return words && words !== quorumAt(before, id) ? { replica: id, words } : [];
  });
}

function describeRequests({ before, after }: Outcome): string {
  const concerned = after.clients.filter(({ request, submitted }, index) => {
    const earlier = before.clients[index];
    return request !== null && (earlier?.request?.state === 'waiting' || submitted !== earlier?.submitted);
  });
  const waiting = concerned.filter(({ request }) => request?.state === 'waiting');
  return describeClients(waiting.length, concerned.length);
}

function describeViolation({ end, before, after: { broken } }: Outcome): string {
  if (!broken || broken.event < before.cursor) return '';
  if (end.owners !== undefined && broken.property === 'agreement') return 'You have caused a fork';
  return broken.headline ?? 'A guarantee was violated';
}
