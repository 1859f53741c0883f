/** Puts each change of a run's condition into one line. */

import { isDigest } from '../../core/kernel/form.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { PRETENCE_RULE } from '../../core/kernel/lie.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import { fill } from '../../core/text/fill.ts';
import { endpointNames, joinWithAnd, plural, pluralOf, wholeSentence } from '../../core/text/names.ts';
import type { Violation } from '../frames/outcome.ts';
import { taskOf } from '../frames/task.ts';
import { valueNameAt } from '../history/block-names.ts';
import { formatTime } from '../outcome/text/outcome.ts';
import type { Change, Loss, Strain, Trouble } from './changes.ts';
import {
  about,
  countWord,
  inSlot,
  inView,
  nameReplicas,
  nameRequest,
  nameValue,
  nameValues,
  nameView,
  type Source,
} from './names.ts';

type Of<Kind> = Extract<Change, { kind: Kind }>;

export const NOTHING_CHANGED = 'So far, the faults have not changed the course of the run.';

/** What a replica with each trouble is, or what its messages are. */
const TROUBLES: Readonly<Record<Trouble['kind'], { readonly state: string; readonly ofMessages?: true }>> = {
  down: { state: 'down' },
  paused: { state: 'paused' },
  silent: { state: 'silent' },
  muted: { state: 'dropped', ofMessages: true },
  'cut-off': { state: 'cut off' },
  delayed: { state: 'delayed', ofMessages: true },
  lying: { state: 'lying' },
  behind: { state: 'behind' },
  deposed: { state: 'no longer in office' },
};

export function describeChange(change: Change, source: Source): string {
  return wholeSentence(describe(change, source));
}

function describe(change: Change, source: Source): string {
  const { manifest } = source.run.assembly;
  switch (change.kind) {
    case 'harm':
    case 'invariant':
      return describeViolation(change.violation, source);
    case 'no-quorum':
      return describeNoQuorum(change);
    case 'quorum':
      return 'a quorum can form again';
    case 'unsafe':
      return `safety is no longer guaranteed, because ${describeTroubles(change.causes)}`;
    case 'strain':
      return `every quorum now needs ${nameNeeded(change)}`;
    case 'lost-candidate':
      return `${describeTroubles([change.cause])} in the middle of its election`;
    case 'isolated-leader':
      return describeIsolation(change.cause);
    case 'timeout':
      return describeTimeout(change, source);
    case 'empty-view':
      return describeEmptyView(change, source);
    case 'leader':
      return describeTakeover(change, source);
    case 'deposed':
      return describeDeposition(change, source);
    case 'unstable':
      return 'the leader is replaced yet again';
    case 'rule':
      return describeRule(change, source);
    case 'equivocation':
      return describeEquivocation(change, source);
    case 'lie':
      return describeLie(change);
    case 'lie-fails':
      return describeFailedLie(change, source);
    case 'proposal':
      return `R${change.replica} proposes ${nameValue(change.value, source, false)}`;
    case 'decision':
      return describeDecision(change, source);
    case 'lone-decision':
      return describeLoneDecision(change, source);
    case 'all-decided':
      return `every honest replica that runs has now ${taskOf(manifest)?.did}`;
    case 'behind':
      return describeLag(change, source);
    case 'caught-up':
      return about(
        change.who,
        `{who} {catches|catch} up${change.isCopied ? ' by copying the state of the others' : ''}`,
      );
    case 'corrupted':
      return about(
        change.who,
        '{who} goes on with its corrupted ledger, so its state hash differs from the others',
      );
    case 'repaired':
      return about(change.who, '{who} {has|have} a sound state again');
    case 'ignored':
      return `R${change.replica} gets ${nameRequest(change.request, source)}, but ignores it`;
    case 'held-back':
      return `R${change.replica} holds back its proposal of ${nameRequest(change.request, source)}`;
    case 'resent':
      return describeResend(change);
    case 'unheard':
      return describeUnheard(change);
    case 'discarded':
      return describeDiscard(change, source);
    case 'abandoned':
      return describeAbandoned(change, source);
    case 'answer':
      return `${nameRequest(change.request, source)} is answered after ${formatTime(change.wait)}`;
    case 'stall':
      return `a quorum is left, but no payment has been answered for ${formatTime(change.wait)}`;
    case 'late':
      return describeLateness(change, source);
  }
}

function describeViolation({ headline, property, isHarm }: Violation, source: Source): string {
  const words = headline ?? (isHarm ? 'a guarantee is violated' : 'an invariant of the protocol fails');
  if (property !== 'agreement') return words;
  const verdict = source.run.assembly.engine.state.monitor.violationOf(property);
  const { first, second, value, other } = verdict?.template?.because ?? {};
  if (!isDigest(value) || !isDigest(other)) return words;
  const [one, another] = [value, other].map((digest) => nameValue(digest, source));
  return one === another ? words : `${words}: R${first} has ${one}, but R${second} has ${another}`;
}

function describeNoQuorum({ causes, needed }: Of<'no-quorum'>): string {
  const reason = causes.length === 0 ? '' : `, because ${describeTroubles(causes)}`;
  return `no quorum of ${needed} can form${reason}`;
}

function describeTroubles(troubles: readonly Trouble[]): string {
  const clauses = [...groupBy(troubles, ({ kind }) => kind)].map(([kind, alike]) => {
    if (kind === 'cut-off' && alike.length > 1) return 'the network is split';
    const who = alike.map(({ replica }) => replica);
    return describeTrouble(kind, nameReplicas(who), { isPlural: who.length > 1 });
  });
  return joinWithAnd(clauses);
}

function nameNeeded({ needed }: Strain): string {
  const [first, second] = needed;
  if (first?.kind === 'behind') return `${second ? 'a replica that' : `R${first.replica}, which`} is behind`;
  const isLiar = first?.kind === 'lying';
  if (first && !second) return isLiar ? `the liar R${first.replica}` : `the slow R${first.replica}`;
  if (needed.some(({ kind }) => kind !== first?.kind)) return 'a liar or a slow replica';
  return isLiar ? 'a liar' : 'a slow replica';
}

/** @param subject the replicas that the line is about */
function describeLoss({ type, to, isLasting, isOver }: Loss, subject: readonly ReplicaId[] = []): string {
  const isSubject = subject.length === 1 && subject[0] === to;
  const receiver = typeof to === 'number' ? ` to ${isSubject ? 'it' : `R${to}`}` : '';
  return isLasting
    ? `${pluralOf(type)}${receiver} ${isOver ? 'were' : 'are'} lost`
    : `${withArticle(type)}${receiver} was lost`;
}

function withArticle(type: string): string {
  return `${/^[AEIOU]/.test(type) ? 'an' : 'a'} ${type}`;
}

function describeLag({ who, value, cause }: Of<'behind'>, source: Source): string {
  switch (cause?.kind) {
    case undefined:
      return about(who, `{who} {is|are} behind, and {has|have} not executed ${nameValue(value, source)} yet`);
    case 'loss':
      return about(who, `{who} falls behind, because ${describeLoss(cause, who)}`);
    case 'muted':
      return about(who, `{who} falls behind, because ${describeTrouble(cause.kind, 'it', {})}`);
    case 'lying':
      return about(who, `{who} falls behind, because the liar R${cause.replica} gave it the other version`);
    default:
      return about(who, '{who} is back, but still behind');
  }
}

function describeIsolation({ kind, replica }: Trouble): string {
  return `the leader R${replica} cannot reach a quorum, because ${describeTrouble(kind, 'it', {})}`;
}

function describeTimeout(change: Of<'timeout'>, source: Source): string {
  const { who, reach, cause, leader, isOver = false } = change;
  const place = inView(change, source);
  const isOwn = cause !== undefined && 'replica' in cause && who.includes(cause.replica);
  // A line cannot know whether the others will time out too.
  const isAlone = isOwn || (cause?.kind === 'loss' && reach === 'lone' && who.some((id) => id === cause.to));
  const verb = change.areFirst && !isAlone ? '{is|are} the first to time out' : '{times|time} out';
  const timeout = about(who, `{who} ${verb} ${place}`);
  if (reach === 'futile') return `${timeout}, while there is still no quorum`;
  if (cause?.kind === 'shortfall')
    return `${timeout}, because ${about(cause.away, '{who} {was|were}')} away during the wait`;
  if (cause?.kind === 'strain') return `${timeout}, while every quorum needs ${nameNeeded(cause)}`;
  if (cause?.kind === 'loss') return `${timeout}, because ${describeLoss(cause, who)}`;
  if (isOwn) {
    const why = describeTrouble(cause.kind, who.length === 1 ? 'it' : `R${cause.replica}`, { isOver });
    return `${timeout}, because ${why}`;
  }
  if (reach === 'lone' && cause === undefined) return timeout;
  if (leader === undefined)
    return about(who, `{who} {knows|know} of no leader ${place}, and {starts|start} another election`);
  if (cause === undefined) return timeout;
  if (cause.kind === 'lying' && cause.replica === leader)
    return `${timeout}, which the liar R${leader} leads`;
  const role = cause.replica === leader ? 'leader' : 'next leader';
  return `${timeout}, because ${describeTrouble(cause.kind, `the ${role} R${cause.replica}`, { isOver })}`;
}

function describeTrouble(
  kind: Trouble['kind'],
  subject: string,
  { isPlural = false, isOver = false },
): string {
  const { state, ofMessages } = TROUBLES[kind];
  const [is, are] = isOver ? ['was', 'were'] : ['is', 'are'];
  if (!ofMessages) return `${subject} ${isPlural ? are : is} ${state}`;
  return `${subject === 'it' ? 'its messages' : `the messages of ${subject}`} ${are} ${state}`;
}

function describeEmptyView(change: Of<'empty-view'>, source: Source): string {
  const { kind, replica } = change.cause;
  const cause = describeTrouble(kind, `the leader R${replica}`, change);
  return `${nameView(change, source)} is wasted, because ${cause}`;
}

function describeDeposition({ leader }: Of<'deposed'>, { run }: Source): string {
  const { viewWord = 'view' } = run.assembly.manifest;
  return `the leader R${leader.replica} hears of a later ${viewWord}, and steps down`;
}

function describeTakeover({ leader, isFirst, carried }: Of<'leader'>, source: Source): string {
  const view = nameView(leader, source);
  if (isFirst) return `R${leader.replica} is elected as the leader of ${view}`;
  const before = nameView({ view: leader.view - 1 }, source);
  if (leader.slot > 0) return `${before} decides nothing, so R${leader.replica} takes over in ${view}`;
  const hasName = carried !== undefined && valueNameAt(source.run, carried, source.cursor) !== null;
  const again = hasName ? `, and must propose ${nameValue(carried, source)} again` : '';
  return `R${leader.replica} takes over as the leader of ${view}${again}`;
}

function describeRule({ says, who, because }: Of<'rule'>, source: Source): string {
  // Only a caption knows these blanks of a rule.
  const general = { value: because.digest ?? 'a value', lockedOn: 'a value', sender: 'a replica', sends: '' };
  const blanks = { ...general, ...because };
  return fill(about(who, says), blanks, (digest) => nameValue(digest, source));
}

function describeEquivocation({ liar, type, versions }: Of<'equivocation'>, source: Source): string {
  const [one, other] = versions.map(({ value, receivers, isUnheard }) => {
    const isMadeUp = valueNameAt(source.run, value, source.cursor) === null;
    const name = isMadeUp ? 'a made-up value' : nameValue(value, source, type !== null);
    const version = `${name} to ${nameReplicas(receivers)}`;
    return isUnheard ? `${version} (down)` : version;
  });
  if (type === null) return `R${liar} lies: it proposes ${one}, but ${other}`;
  return `R${liar} lies: it sends a ${type} for ${one}, but for ${other}`;
}

function describeFailedLie({ winner, slot }: Of<'lie-fails'>, source: Source): string {
  if (winner === null) return 'the lie causes no fork: neither version is decided in that place';
  const decision = `${nameValue(winner, source)} is decided${inSlot(winner, slot, source)}`;
  return `the lie causes no fork: only ${decision}`;
}

function describeLie({ liar, rule, because }: Of<'lie'>): string {
  if (rule === PRETENCE_RULE)
    return `R${liar} acts as the leader of ${because.claim}, although nobody has elected it`;
  const to = Array.isArray(because.to) ? endpointNames(because.to) : because.to;
  return rule === 'lie/told'
    ? `R${liar} lies: it sends a false ${because.type} to ${to}`
    : `R${liar} withholds its ${because.type} from ${to}`;
}

function describeDecision({ who, value, slot, without }: Of<'decision'>, source: Source): string {
  const { manifest } = source.run.assembly;
  const name = value === null ? 'on no value' : nameValue(value, source);
  const task = taskOf(manifest);
  if (task)
    return about(who, `{who} ${task.did === 'decided' ? '{decides|decide}' : '{delivers|deliver}'} ${name}`);
  const verb = manifest.cluster.work ? 'confirmed' : 'decided';
  const decision = `${name} is ${verb}${inSlot(value, slot, source)}`;
  const others = without.length === 0 ? '' : `the others go on without ${nameReplicas(without)}: `;
  return `${others}${decision}`;
}

function describeLoneDecision({ value, cause }: Of<'lone-decision'>, source: Source): string {
  const trouble = describeTrouble(cause.kind, 'it', {});
  return `R${cause.replica} confirms ${nameValue(value, source)} on a chain of its own, because ${trouble}`;
}

function describeResend({ requests, isExecuted, cause, isOver = false }: Of<'resent'>): string {
  const [first] = requests;
  const who =
    first && requests.length === 1 ? `client ${first.client}` : `${countWord(requests.length)} clients`;
  const [has, asks] = requests.length === 1 ? ['has', 'asks'] : ['have', 'ask'];
  const loss = cause?.kind === 'loss' ? describeLoss(cause) : undefined;
  if (isExecuted) {
    const payments = plural(requests.length, 'the payment is', 'the payments are');
    return `${who} ${asks} again, although ${payments} executed${loss ? `, because ${loss}` : ''}`;
  }
  if (cause?.kind === 'deposed')
    return `${who} ${has} asked R${cause.replica}, which is not the leader, and now ${asks} all replicas`;
  const absence =
    cause && cause.kind !== 'loss' && describeTrouble(cause.kind, `the leader R${cause.replica}`, { isOver });
  const why = loss ?? absence;
  return `${who} ${has} no answer${why ? `, as ${why}` : ''}, and now ${asks} all replicas`;
}

function describeUnheard({ request, cause }: Of<'unheard'>): string {
  const trouble = describeTrouble(cause.kind, `R${cause.replica}`, {});
  return `client ${request.client} asks only R${cause.replica}, and has no answer, because ${trouble}`;
}

function describeDiscard({ who, values }: Of<'discarded'>, source: Source): string {
  const entries = `${plural(values.length, 'entry', 'entries')} ${nameValues(values, source)}`;
  return about(who, `{who} {discards|discard} {its|their} ${entries}`);
}

function describeAbandoned({ block, holder, cause }: Of<'abandoned'>, source: Source): string {
  const left = `${nameValue(block, source)} is passed over by a later proposal`;
  if (cause?.kind === 'strain') return `${left}, while every quorum needs ${nameNeeded(cause)}`;
  if (cause !== undefined) {
    const trouble = describeTrouble(cause.kind, `its proposer R${cause.replica}`, { isOver: true });
    return `${left}, because ${trouble}`;
  }
  if (holder === undefined) return `${left}, with a payment that is still waiting`;
  return `${left}, so its payment is proposed again in ${nameValue(holder, source)}`;
}

function describeLateness({ request, wait, count, cause }: Of<'late'>, source: Source): string {
  const late =
    count === 1
      ? `${nameRequest(request, source)} is answered late, after ${formatTime(wait)}`
      : `the last of ${countWord(count)} late payments is answered, and the slowest took ${formatTime(wait)}`;
  if (cause === undefined) return late;
  if (cause.kind === 'loss') return `${late}, because ${describeLoss(cause)}`;
  if (cause.kind === 'delayed') return `${late}, because a message from R${cause.replica} was delayed`;
  return `${late}, because ${describeTrouble(cause.kind, `the leader R${cause.replica}`, { isOver: true })}`;
}
