/**
 * Finds the facts in one step of a replica, from its input and its effects. The replica itself knows all of
 * them, so a local view may tell them too.
 */

import { votesTo } from '../../core/kernel/cluster.ts';
import { type Because, type Effect, findRefusal } from '../../core/kernel/effect.ts';
import type { Endpoint, ReplicaId } from '../../core/kernel/ids.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import { weightOf } from '../../core/kernel/members.ts';
import { listMessageStyles, type MessageStyle, type MessageSummary } from '../../core/kernel/present.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import type { RuleNarration } from '../../core/kernel/shown/narration.ts';
import type { Envelope, ReplicaEvent } from '../../core/kernel/trace.ts';
import { asideStyle } from '../../core/replica/aside.ts';
import { cachedSummary } from '../frames/frame-of.ts';
import type { Fact } from '../frames/narration.ts';
import { membersAtCursor } from '../run/members-at.ts';
import type { PageRun } from '../run/page-run.ts';

export type Cite = Extract<Effect, { readonly kind: 'cite' }>;
/** A fact without its event and its replica. */
type Found = Omit<Fact, 'event' | 'who'>;

/** Who has voted so far, by receiver and vote. */
export type Tallies = Map<string, Set<ReplicaId>>;

/** One message with all its receivers. */
export interface Sending {
  readonly message: MessageSummary;
  readonly others: readonly Endpoint[];
}

export function replicaFacts(run: PageRun, event: ReplicaEvent, tallies: Tallies): readonly Fact[] {
  const { manifest } = run.assembly;
  const sendings = listSendings(manifest, event.sent);
  const quorums = countVotes(run, event, sendings, tallies);
  // A lying leader whose proposals are all malformed has proposed nothing.
  const proposals = sendings.filter(({ message }) => styleOf(manifest, message)?.hue === 'proposal');
  const isGarbled = proposals.length > 0 && proposals.every(({ message }) => isMalformed(message));
  const rules = ruleFacts(manifest, event, sendings).filter(({ kind }) => !isGarbled || kind !== 'takeover');
  const changes = [
    ...stateFacts(manifest, event),
    ...gapFacts(run, event),
    ...(rules.length > 0 ? rules : quorums),
  ];
  const sent = sendings
    .map((sending) => sentFact(manifest, event, sending))
    .filter(({ kind }) =>
      kind === 'proposal' ? rules.every((rule) => rule.kind !== kind) : rules.length === 0,
    );
  const found = [...changes, ...sent, ...refusalFacts(manifest, event)];
  const input = inputFacts(manifest, event).filter(({ kind }) => kind === 'refusal' || found.length === 0);
  return [...found, ...input].map((fact) => ({ ...fact, event: event.index, who: [event.replica] }));
}

function isMalformed({ view, slot, digest }: MessageSummary): boolean {
  return view === null && slot === null && digest === null;
}

/** The protocol's words for a rule, for the case of it that the blanks name, or for the code of a refusal. */
export function narrationOf(
  { narration, id }: Manifest,
  rule = '',
  because: Because = {},
): RuleNarration | undefined {
  if (!rule.includes('/')) return refusalWords(narration, rule);

  const words = rule.startsWith(`${id}/`) ? narration?.[rule.slice(id.length + 1)] : undefined;
  if (!words) return undefined;
  return words.cases?.[String(because.case)] ?? (words.says === undefined ? undefined : words);
}

/** The protocol's words for the timers that a step with this rule may start. */
export function timerWordsOf(
  { narration, id }: Manifest,
  rule: string,
): Readonly<Record<string, string>> | undefined {
  const row = narration?.[rule.slice(id.length + 1)];
  return row?.says === undefined ? row?.timers : undefined;
}

/** The protocol's words for a refusal. They stand in the row of the rule that refuses. */
function refusalWords(narration: Manifest['narration'], code: string): RuleNarration | undefined {
  for (const row of Object.values(narration ?? {})) {
    // Nothing checks the rows of a user's protocol, so one may be empty.
    const words = row?.refusals?.[code];
    if (words !== undefined) return { kind: 'step', ...words };
  }
  return undefined;
}

export function styleOf(manifest: Manifest, message: MessageSummary | undefined): MessageStyle | undefined {
  // Twins send asides also in a protocol that does not list them.
  return [...listMessageStyles(manifest), asideStyle].find(({ type }) => type === message?.type);
}

/** True for a message that proposes a value or votes for one. */
export function isOrdering(manifest: Manifest, message: MessageSummary): boolean {
  return !['neutral', 'change', undefined].includes(styleOf(manifest, message)?.hue);
}

export function messageKey({ type, view, slot, digest, answer }: MessageSummary): string {
  return `${type} ${view} ${slot} ${digest} ${answer}`;
}

/** Leaves out resends, idle traffic, and what only forwards the messages of others. */
export function listSendings(manifest: Manifest, envelopes: readonly Envelope[]): readonly Sending[] {
  if (envelopes.length === 0) return [];
  const fresh = envelopes.filter(
    ({ resend, duplicate, held, message }) =>
      !resend && !duplicate && !held && !manifest.idleTypes.includes(message.type),
  );
  const byMessage = groupBy(fresh, ({ message }) => messageKey(cachedSummary(message, manifest)));
  return [...byMessage.values()].flatMap((copies) => {
    const message = cachedSummary(copies[0].message, manifest);
    const { small, amongLiars } = styleOf(manifest, message) ?? {};
    return small || amongLiars ? [] : { message, others: [...new Set(copies.map(({ to }) => to))] };
  });
}

export function citesOf({ effects }: ReplicaEvent): readonly Cite[] {
  return effects.filter((effect) => effect.kind === 'cite');
}

function ruleOf(manifest: Manifest, event: ReplicaEvent, cite: Cite | undefined): Partial<Found> {
  if (cite === undefined) return {};
  const { rule, because } = cite;
  const isKey = narrationOf(manifest, rule, because)?.isKey;
  return { code: rule, because, effect: event.effects.indexOf(cite), ...(isKey && { isKey }) };
}

/** The rules for which the protocol has words. Their value is the one that the step sends, or received. */
function ruleFacts(manifest: Manifest, event: ReplicaEvent, sendings: readonly Sending[]): readonly Found[] {
  const { input } = event;
  return citesOf(event).flatMap((cite) => {
    const { kind, says } = narrationOf(manifest, cite.rule, cite.because) ?? {};
    if (kind === undefined || kind === 'decision' || kind === 'restored') return [];
    const received = input.kind === 'message' ? [cachedSummary(input.envelope.message, manifest)] : [];
    const about = [...sendings.map(({ message }) => message), ...received].find(
      (message) => isOrdering(manifest, message) && message.slot === (cite.because.slot ?? message.slot),
    );
    const vote = kind === 'timeout' && sendsItself(manifest, event, cite) && sendings[0]?.message;
    const sent = vote && styleOf(manifest, vote)?.hue !== 'proposal' && { message: vote };
    const slot = cite.because.slot ?? about?.slot;
    return {
      kind,
      ...ruleOf(manifest, event, cite),
      ...sent,
      ...(input.kind === 'message' && says?.includes('{sender}') && { others: [input.envelope.from] }),
      ...(typeof slot === 'number' && { slot }),
      ...(about && { values: [about.digest] }),
    };
  });
}

/** False if the step goes on to another rule with words before it sends, for example in the next round. */
function sendsItself(manifest: Manifest, { effects }: ReplicaEvent, cite: Cite): boolean {
  const later = effects.slice(effects.indexOf(cite) + 1);
  const next = later.find((effect) =>
    effect.kind === 'cite'
      ? narrationOf(manifest, effect.rule, effect.because) !== undefined
      : effect.kind === 'send' || effect.kind === 'broadcast',
  );
  return next?.kind !== 'cite';
}

function stateFacts(manifest: Manifest, event: ReplicaEvent): readonly Found[] {
  const ruleFor = (kind: RuleNarration['kind']): Partial<Found> => {
    const cite = citesOf(event).findLast(({ rule }) => narrationOf(manifest, rule)?.kind === kind);
    return ruleOf(manifest, event, cite);
  };
  const restored = event.effects.flatMap((effect): readonly Found[] =>
    effect.kind === 'restore' && event.input.kind === 'message' && !manifest.cluster.work
      ? [{ kind: 'restored', weight: 'essential', slot: effect.slot, ...ruleFor('restored') }]
      : [],
  );
  const commits = event.effects.filter((effect) => effect.kind === 'commit');
  const slot = commits.at(-1)?.slot;
  if (slot === undefined) return restored;
  const values = commits.map(({ digest }) => digest);
  return [...restored, { kind: 'decision', slot, values, ...ruleFor('decision') }];
}

/** A rule decides a slot, but an earlier one is still open, so nothing is executed. */
function gapFacts(run: PageRun, event: ReplicaEvent): readonly Found[] {
  const { manifest } = run.assembly;
  const cite = citesOf(event).findLast(({ rule }) => narrationOf(manifest, rule)?.kind === 'decision');
  if (cite === undefined || event.effects.some(({ kind }) => kind === 'commit')) return [];
  const state = run.recording.stateAt(event.replica, event.index + 1);
  if (!state) return [];
  const { slots, executedSlot } = manifest.glyph(state.protocol, run.contextOf(event.replica));
  const open = executedSlot + 1;
  const decided = slots.find(({ slot }) => slot === cite.because.slot && slot > open);
  if (decided === undefined) return [];
  const effect = event.effects.indexOf(cite);
  return [{ kind: 'gap', slot: decided.slot, values: [decided.digest], because: { open }, effect }];
}

function sentFact(manifest: Manifest, event: ReplicaEvent, sending: Sending): Found {
  const { input } = event;
  const { message, others } = sending;
  const hue = styleOf(manifest, message)?.hue;
  // A replica that has fallen behind gets old proposals in answer to its idle messages.
  const isAnswer = input.kind === 'message' && manifest.idleTypes.includes(input.envelope.message.type);
  if (hue === 'proposal' && !(isAnswer && others.length === 1))
    return { kind: 'proposal', ...sending, ...citeBefore(event, message.type) };
  // The words for a refusal say more than the message that carries it.
  const isRefusal = refusalFacts(manifest, event).length > 0;
  const isMinor = isRefusal || (hue === 'neutral' && message.type !== 'REQUEST');
  if (manifest.narration !== undefined)
    return { kind: 'sent', ...sending, ...(isMinor && { weight: 'minor' }) };
  const rule = ruleOf(manifest, event, citesOf(event).at(-1));
  return input.kind === 'timer'
    ? { kind: 'timeout', timer: input.timer, ...sending, ...rule }
    : { kind: 'sent', ...sending, ...rule };
}

/** The refusals for which the protocol has words, also those of a message that came early and was kept. */
function refusalFacts(manifest: Manifest, { input, effects }: ReplicaEvent): readonly Found[] {
  const received = input.kind === 'message' ? input.envelope : undefined;
  return effects.flatMap((refusal, effect): readonly Found[] => {
    if (refusal.kind !== 'refuse') return [];
    const { why: code, because, kept } = refusal;
    const words = refusalWords(manifest.narration, code);
    const refused = kept ?? received?.message;
    if (words === undefined || refused === undefined) return [];
    const message = cachedSummary(refused, manifest);
    const others = kept === undefined && received ? [received.from] : [];
    const { isKey } = words;
    const values = [message.digest];
    return [{ kind: 'refusal', message, values, others, code, because, effect, ...(isKey && { isKey }) }];
  });
}

/** The rule that made the replica send this type of message. The step may go on to others, such as a vote. */
function citeBefore({ effects }: ReplicaEvent, type: string): Pick<Found, 'effect'> {
  const sent = effects.findIndex((effect) => 'message' in effect && effect.message.type === type);
  const effect = effects.findLastIndex(({ kind }, index) => kind === 'cite' && index < sent);
  return effect < 0 ? {} : { effect };
}

function inputFacts(manifest: Manifest, { input, effects }: ReplicaEvent): readonly Found[] {
  if (input.kind !== 'message') return [];
  const others = [input.envelope.from];
  const refusal = findRefusal(effects);
  return listSendings(manifest, [input.envelope]).flatMap(({ message }): Found | readonly Found[] => {
    const isRequest = message.type === 'REQUEST';
    if (refusal?.why.startsWith('duplicate')) return [];
    if (refusal && refusalWords(manifest.narration, refusal.why)) return [];
    if (refusal) {
      const { why: code, because } = refusal;
      return { kind: 'refusal', message, others, code, because, effect: effects.indexOf(refusal) };
    }
    const isNews = isRequest || isOrdering(manifest, message);
    return isNews ? { kind: 'received', message, others, weight: 'minor' } : [];
  });
}

/**
 * Finds the quorums that no rule reports: those for nil, and all those of a protocol without words. The
 * replica must have equal votes from a quorum, and act on the last one.
 */
function countVotes(
  run: PageRun,
  { input, effects, replica, index }: ReplicaEvent,
  sendings: readonly Sending[],
  tallies: Tallies,
): readonly Found[] {
  const { manifest } = run.assembly;
  const count = (message: MessageSummary, voter: Endpoint): readonly Found[] => {
    if (typeof voter !== 'number' || (manifest.narration && !message.forNone)) return [];
    const key = `${replica} ${messageKey(message)}`;
    const voters = tallies.get(key) ?? new Set();
    const members = membersAtCursor(run, index).now;
    const needed = votesTo(message.type === manifest.certificate?.phase ? 'decide' : 'prepare', members);
    const isQuorum = (): boolean => weightOf(members, [...voters]) >= needed;
    if (isQuorum()) return [];
    tallies.set(key, voters.add(voter));
    const acts = effects.some(({ kind }) => kind !== 'cite');
    return isQuorum() && acts ? [{ kind: 'quorum', message, others: [...voters] }] : [];
  };
  const received = input.kind === 'message' && !findRefusal(effects) ? [input.envelope] : [];
  return [
    ...received
      .filter(({ message }) => message.type !== 'REQUEST' && !manifest.idleTypes.includes(message.type))
      .flatMap(({ message, from }) => count(cachedSummary(message, manifest), from)),
    ...sendings.flatMap(({ message, others }) => (others.length > 1 ? count(message, replica) : [])),
  ];
}
