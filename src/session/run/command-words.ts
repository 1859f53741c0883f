/** Describes commands for the user. Messages appear with their content and receiver, not their id. */

import type { Assembly } from '../../assembly/assemble.ts';
import type { SimCommand } from '../../core/kernel/commands/types.ts';
import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import { isReply } from '../../core/kernel/crypto/signed.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Message } from '../../core/kernel/message.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import type { CommandEvent, Envelope, ReplicaEvent } from '../../core/kernel/trace.ts';
import { describeCommand, describeSides } from '../../core/text/commands.ts';
import { formatText, type NameOf } from '../../core/text/fill.ts';
import { endpointName, endpointNames, fieldName, joinWithAnd, shortDigest } from '../../core/text/names.ts';
import { NO_OP } from '../frames/letters.ts';
import { sentWords, shortResult, type Wording } from '../frames/text/explain.ts';
import { valueNameAt } from '../history/block-names.ts';
import type { Recording } from '../history/recording.ts';
import type { RecordedRun } from './on-disk.ts';

export function createWording(run: RecordedRun): Wording {
  const { application, manifest } = run.assembly;
  return {
    manifest,
    describeOperation: application.describeOperation,
    messageOf: (event) =>
      event.command.do === 'duplicate'
        ? copiedWords(run, event)
        : messageWords(run, event, namesAt(run, event.index)),
    effectOf: (event) =>
      describeSilencing(run.assembly, event.command) ??
      describePartition(run.assembly, event.command) ??
      describeSending(run, event) ??
      describeAlteration(run, event),
    isForced: (event) => isForced(run, event),
    readReceipt: application.readReceipt,
  };
}

function isForced({ recording }: RecordedRun, { input, replica, at, index }: ReplicaEvent): boolean {
  if (input.kind !== 'timer') return false;
  return recording.log.commands
    .slice()
    .filter((event) => event.at === at && event.index < index && event.refused === null)
    .some(
      ({ command }) =>
        command.do === 'expire' && command.replica === replica && command.timer === input.timer,
    );
}

/** "R3's COMMIT v0 n1 to R0 is dropped" */
export function commandWords(run: RecordedRun, event: CommandEvent): string {
  const { command } = event;
  const about = command.do === 'duplicate' ? copiedWords(run, event) : messageWords(run, event);
  return describeAlteration(run, event) ?? describe(run.assembly, command, about);
}

/** "the APPENDED from R0 to R2". A copy leaves the content as it is, so its type is enough. */
function copiedWords({ recording, assembly }: RecordedRun, event: CommandEvent): string | null {
  const envelope = known.get(event) ?? findCommandMessage(recording, event);
  known.set(event, envelope);
  if (envelope === null) return null;
  const { type } = assembly.manifest.summary(envelope.message);
  return `the ${type} from ${endpointName(envelope.from)} to ${endpointName(envelope.to)}`;
}

function describe(assembly: Assembly, command: SimCommand, about: string | null): string {
  const { behaviours, viewWord } = assembly.manifest;
  return (
    describeSilencing(assembly, command) ??
    describePartition(assembly, command) ??
    describeCommand(command, assembly.application.describeOperation, about, behaviours, viewWord)
  );
}

/** True if commands send messages in this replica's name. */
export function isScripted({ plan }: Assembly, replica: ReplicaId): boolean {
  return plan.commands.some((command) => command.do === 'say' && command.replica === replica);
}

/** A script silences a liar's own code in order to speak for it. Null for any other command. */
function describeSilencing(assembly: Assembly, command: SimCommand): string | null {
  if (command.do !== 'behave' || command.as !== 'silent' || !isScripted(assembly, command.replica))
    return null;
  return `R${command.replica} lies: it sends only the messages that suit its plan`;
}

/** A replica that a partition leaves out of its groups is a side of its own. Null for any other command. */
function describePartition({ plan }: Assembly, command: SimCommand): string | null {
  if (command.do !== 'partition' || command.groups.length === 0) return null;
  const grouped = new Set(command.groups.flat());
  const replicas = Array.from({ length: plan.replicas }, (_, replica) => replica);
  const alone = replicas.filter((replica) => !grouped.has(replica));
  return describeSides([...command.groups, ...alone.map((replica) => [replica])]);
}

/** The commands `say` and `deliver`. Null in a protocol with inputs, whose messages name their own values. */
function describeSending(run: RecordedRun, event: CommandEvent): string | null {
  const { command, refused, sent, index } = event;
  if (command.do !== 'say' && command.do !== 'deliver') return null;
  if (refused !== null || run.assembly.manifest.spec?.values) return null;
  const envelope =
    command.do === 'say' ? sent[0] : (known.get(event) ?? findCommandMessage(run.recording, event));
  if (!envelope) return null;
  const from = endpointName(envelope.from);
  const message = nameByValue(run, envelope.message, index + 1);
  return command.do === 'say'
    ? `the liar ${from} sends ${message} to ${endpointNames(command.to)}`
    : `the network delivers ${from}’s ${message} to ${endpointName(envelope.to)} next`;
}

/** "PRE-PREPARE for B" */
function nameByValue(run: RecordedRun, message: Message, cursor: number): string {
  const { type, digest, forNone, answer } = run.assembly.manifest.summary(message);
  if (forNone) return `${type} for ${answer ?? 'nil'}`;
  if (digest === null) return type;
  const name = valueNameAt(run, digest, cursor);
  return name ? `${type} for ${name}` : type;
}

/** What the command `alter` has changed; null for any other, and for one that was refused. */
function describeAlteration(run: RecordedRun, event: CommandEvent): string | null {
  const [after] = event.sent;
  if (event.command.do !== 'alter' || after === undefined) return null;
  const before = known.get(event) ?? findCommandMessage(run.recording, event);
  if (isReply(before?.message) && isReply(after.message) && before.message.result !== after.message.result) {
    const wording = createWording(run);
    const now = shortResult(after.message.result, wording);
    const was = shortResult(before.message.result, wording);
    return `${endpointName(after.from)} now tells the client “${now}” instead of “${was}”`;
  }
  return before && alterWords(run.assembly.manifest, before.message, after, namesAt(run, event.index + 1));
}

/** The message that a command refers to; null when there is none or it was not in flight. */
export function messageWords(run: RecordedRun, event: CommandEvent, nameOf?: NameOf): string | null {
  const envelope = known.get(event) ?? findCommandMessage(run.recording, event);
  known.set(event, envelope);
  return describeSaid(run.assembly, event) ?? envelopeWords(run.assembly, envelope, nameOf);
}

/** "value A", or "block 5′ (B)". */
export function namesAt(run: RecordedRun, cursor: number): NameOf {
  return (digest, noun) => {
    const { blocks } = run.recording.log;
    if (digest === NO_OP && run.assembly.manifest.board?.kind === 'tree') return 'genesis';
    const name = valueNameAt(run, digest, cursor) ?? undefined;
    return name === undefined || noun === undefined || blocks.find(digest, cursor) ? name : `${noun} ${name}`;
  };
}

/** What a liar has made up, where values have names: "SEND attack". */
function describeSaid({ manifest }: Assembly, { command, sent: [first] }: CommandEvent): string | null {
  return command.do === 'say' && manifest.spec?.values && first
    ? formatText(manifest.summary(first.message).text)
    : null;
}

/** A command in short, for its mark. It needs no look at the message before it. */
export function shortCommandWords(assembly: Assembly, event: CommandEvent): string {
  const [lie] = event.sent;
  if (event.command.do === 'alter' && lie) return `a lie: ${envelopeWords(assembly, lie)}`;
  return describe(assembly, event.command, describeSaid(assembly, event));
}

/** Cached, because looking up an old event may mean simulating it again. */
const known = new WeakMap<CommandEvent, Envelope | null>();

/** The message that a command refers to, as it was just before the command. */
export function findCommandMessage(recording: Recording, { index, command }: CommandEvent): Envelope | null {
  return flyingAt(recording, index, command);
}

/** Describes a command that is about to happen at a cursor. */
export function planWords(run: RecordedRun, cursor: number, command: SimCommand): string {
  const envelope = flyingAt(run.recording, cursor, command);
  // The edits themselves name requests and digests, which the page calls by their letters.
  if (command.do === 'alter' && envelope !== null)
    return `${envelopeWords(run.assembly, envelope, namesAt(run, cursor))} is edited`;
  return describe(run.assembly, command, envelopeWords(run.assembly, envelope));
}

function flyingAt(recording: Recording, cursor: number, command: SimCommand): Envelope | null {
  if (!('message' in command) || typeof command.message !== 'string') return null;
  return recording.pictureAt(cursor).flights.get(command.message) ?? null;
}

export function envelopeWords(assembly: Assembly, envelope: Envelope | null, nameOf?: NameOf): string | null {
  if (envelope === null) return null;
  const text = sentWords(envelope.from, formatText(assembly.manifest.summary(envelope.message).text, nameOf));
  return `${text} to ${endpointName(envelope.to)}`;
}

/**
 * Says what the command `alter` has changed in a message, from the message before and after it. "R1 lies to
 * R3: its NEW-VIEW puts B into slot 1"
 */
function alterWords(manifest: Manifest, before: Message, after: Envelope, nameOf: NameOf): string {
  const { from, to, message } = after;
  const value = valueWords(manifest, before, message, nameOf);
  // An input is a number in its message, and has been named already.
  const fields = value !== null && manifest.spec?.values ? [] : fieldWords(before, message, value === null);
  const changes = joinWithAnd([...(value === null ? [] : [value]), ...fields]) || 'stays as it was';
  const { type } = manifest.summary(message);
  return `${endpointName(from)} lies to ${endpointName(to)}: its ${type} ${changes}`;
}

/** The first value that the message did not name before; null for none. */
function valueWords(manifest: Manifest, before: Message, after: Message, nameOf: NameOf): string | null {
  const hasSlots =
    manifest.board?.kind !== 'tree' && manifest.board?.kind !== 'graph' && !manifest.spec?.values;
  const claimsOf = (message: Message) => [manifest.summary(message), ...manifest.votes(message)];
  const old = new Set(claimsOf(before).map(({ digest }) => digest));
  const { digest, slot } = claimsOf(after).find((claim) => claim.digest && !old.has(claim.digest)) ?? {};
  if (digest == null) return null;
  const name = /^0+$/.test(digest) ? 'no value' : (nameOf(digest, 'value') ?? `value ${shortDigest(digest)}`);
  const short = name.replace(/^value (?=[A-Z]\d*$)/, '');
  return hasSlots && slot != null ? `puts ${short} into slot ${slot}` : `names ${short}`;
}

function fieldWords(before: Message, after: Message, withOthers: boolean): readonly string[] {
  const old = new Map<string, unknown>(Object.entries(before));
  return Object.entries(after).flatMap(([name, now]: [string, unknown]) => {
    const was = old.get(name) ?? null;
    if (name === 'signature' || isSameData(was, now)) return [];
    const words = fieldName(name);
    if (typeof now === 'number') return `has ${words} ${now} instead of ${was}`;
    if (typeof now === 'boolean') return `says ${now ? '' : 'not '}${words}`;
    if (Array.isArray(now) && Array.isArray(was) && now.length !== was.length)
      return `has ${now.length} ${words} instead of ${was.length}`;
    return withOthers ? `changes its ${words}` : [];
  });
}
