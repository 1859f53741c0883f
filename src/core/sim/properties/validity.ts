/**
 * VALIDITY: only requested operations are decided. A client sent every command of a decided slot earlier in
 * the trace, with the same timestamp and operation. The slot's digest is that of its commands, and only these
 * are executed.
 */
import type { Commit } from '../../kernel/effect.ts';
import { clientNumber, type Digest, type Hex } from '../../kernel/ids.ts';
import { copyOwned, type IntMap, lookUp, type Owner, withEntry } from '../../kernel/maps/int-map.ts';
import { type Request, sameRequest } from '../../kernel/message.ts';
import type { ReplicaEvent, TraceEvent } from '../../kernel/trace.ts';
import { sign } from '../event-flags.ts';
import { alwaysProperty, type PropertyFinding, type SafetyRule, type SharedProperty } from './shared.ts';
import { requestName, shortDigest } from './words.ts';

/** Recomputes the digest of a decided value; null if the protocol does not say how. */
export type ValueDigest = ((commands: readonly Request[]) => Digest) | null;

interface Memory {
  owner: Owner;
  /** By client number and timestamp: the operation sent. */
  submitted: IntMap<IntMap<Hex>> | undefined;
}

export function validity(valueDigest: ValueDigest): SharedProperty {
  const rule: SafetyRule<Memory> = {
    id: 'validity',
    wants: sign.client | sign.decided,
    promise: 'Every executed command had been sent by its client.',
    copy: copyOwned,
    judge(memory, event, world) {
      if (event.kind === 'client') remember(memory, event);
      if (event.kind !== 'replica') return null;
      for (const { commit } of world.decided) {
        const because =
          foreignCommand(memory, commit) ?? wrongDigest(valueDigest, commit) ?? strangeExecution(commit);
        if (because !== null) return finding(event, commit, because);
      }
      return null;
    },
  };
  return alwaysProperty(rule, { owner: {}, submitted: undefined });
}

function finding({ replica }: ReplicaEvent, { slot }: Commit, because: string): PropertyFinding {
  return { replicas: [replica], because: `R${replica} executed slot ${slot}, but ${because}.` };
}

function remember(memory: Memory, event: TraceEvent & { readonly kind: 'client' }): void {
  const { client, action } = event;
  if (action.kind !== 'submitted') return;
  const number = clientNumber(client);
  const own = withEntry(lookUp(memory.submitted, number), action.timestamp, action.operation, memory.owner);
  memory.submitted = withEntry(memory.submitted, number, own, memory.owner);
}

function foreignCommand({ submitted }: Memory, { commands }: Commit): string | null {
  for (const command of commands) {
    const sent = lookUp(lookUp(submitted, clientNumber(command.client)), command.timestamp);
    if (sent === command.operation) continue;
    const what = requestName(command);
    return sent === undefined
      ? `${what} in it was never sent by ${command.client}`
      : `${what} in it is not the operation that ${command.client} sent`;
  }
  return null;
}

function wrongDigest(valueDigest: ValueDigest, { digest, commands }: Commit): string | null {
  if (digest === null) return commands.length === 0 ? null : 'a null request holds no commands';
  if (valueDigest === null) return null;
  const found = valueDigest(commands);
  if (found === digest) return null;
  return `its commands have the digest ${shortDigest(found)} and not the decided ${shortDigest(digest)}`;
}

function strangeExecution({ commands, execute }: Commit): string | null {
  for (const command of execute) {
    const held = commands.some((other) => other === command || sameRequest(other, command));
    if (!held) return `${requestName(command)}, which it executed, is not in it`;
  }
  return null;
}
