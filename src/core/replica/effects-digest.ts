/**
 * A digest over the effects of one event, without `cite`, which is only for readers. Each host computes it
 * where the replica runs, so two hosts can be compared without sending all effects. The trace hash includes
 * it.
 */
import type { Application, Snapshot } from '../kernel/application.ts';
import { unreachable } from '../kernel/assert.ts';
import { canonicalText, label, sortedKeys } from '../kernel/crypto/canonical.ts';
import { digestOnce, fingerprint } from '../kernel/crypto/hash.ts';
import type { Effect, Send, SendReply } from '../kernel/effect.ts';
import type { Digest, Hex } from '../kernel/ids.ts';
import type { Applied } from '../kernel/input.ts';

/** The first 32 hex digits; an empty string when there are no effects. */
export function effectsDigest(
  effects: readonly Effect[],
  applied: readonly Applied[],
  { traced }: Pick<Application, 'traced'> = {},
): Hex {
  let text = '';
  for (const effect of effects) {
    if (effect.kind === 'cite' || (effect.kind === 'persist' && effect.derived)) continue;
    text += `${line(effect, traced)}\n`;
  }
  for (const { slot, cause, root, receipts } of applied)
    text += `applied ${slot} ${cause} ${half(root)} ${shortDigest(receipts)}\n`;
  return text === '' ? '' : half(digestOnce(text));
}

/** The first 128 bits of a digest. That is enough for the trace hash and halves the text to hash. */
function half(digest: Digest): Hex {
  return digest.slice(0, 32);
}

function line(effect: Exclude<Effect, { kind: 'cite' }>, traced: Application['traced']): string {
  switch (effect.kind) {
    case 'send':
    case 'reply':
      return (
        `${effect.kind} ${effect.to} ${shortDigest(effect.message)} ` +
        `${effect.resend === true}${waits(effect)}`
      );
    case 'broadcast':
      return `broadcast ${shortDigest(effect.message)} ${effect.resend === true}`;
    case 'arm':
      return `arm ${effect.timer} ${effect.after}`;
    case 'disarm':
      return `disarm ${effect.timer}`;
    case 'persist':
      return `persist ${effect.key} ${record(effect.value, 0, traced)}`;
    case 'commit':
      return (
        `commit ${effect.slot} ${effect.view} ${effect.digest} ${formatCommit(effect)} ` +
        `${digests(effect.certificate)}`
      );
    case 'execute':
      return `execute ${effect.slot} ${digests(effect.commands)}`;
    case 'rollback':
      return 'rollback';
    case 'restore':
      return `restore ${effect.slot}`;
    case 'stable':
      return `stable ${effect.slot} ${effect.root} ${digests(effect.certificate)}`;
    case 'refuse':
      return `refuse ${effect.why} ${canonicalText(effect.because)}`;
    default:
      return unreachable(effect);
  }
}

/** Adds nothing for an honest replica, which sets neither field. */
function waits({ late, held }: Send | SendReply): string {
  return `${late === undefined ? '' : ` late ${late}`}${held === true ? ' held' : ''}`;
}

function shortDigest(value: object): string {
  return half(fingerprint(value).digest);
}

/**
 * A record of stable storage. Each replica builds its own record, but the messages in it are shared objects
 * with known digests. So are the deeper parts, such as those of a snapshot, unless its root stands for it.
 */
function record(value: unknown, depth: number, traced: Application['traced']): string {
  if (typeof value !== 'object' || value === null) return canonicalText(value);
  if (Array.isArray(value)) {
    let list = '[';
    for (const item of value as readonly unknown[]) list += `${record(item, depth + 1, traced)},`;
    return `${list}]`;
  }
  const members = value as Readonly<Record<string, unknown>>;
  if (depth >= recordDepth || typeof members['type'] === 'string') return shortDigest(value);
  let text = '{';
  for (const key of sortedKeys(members)) {
    const member = members[key];
    const isTraced = traced !== undefined && key === 'snapshot';
    const held = isTraced ? half(traced(member as Snapshot)) : record(member, depth + 1, traced);
    text += `${label(key)}${held},`;
  }
  return `${text}}`;
}

/** Depth of `{ content: { snapshot: { left`. Only the parts below it are shared objects. */
const recordDepth = 4;

/** The decided requests, followed by the executed ones if they differ. */
function formatCommit({ commands, execute }: Effect & { kind: 'commit' }): string {
  const all = digests(commands);
  const executed = digests(execute);
  return executed === all ? all : `${all} ${executed}`;
}

function digests(messages: readonly object[]): string {
  let text = '';
  for (const message of messages) text += `${shortDigest(message)},`;
  return text;
}
