/**
 * Replays a scenario of Twins (Bano et al. 2020), as relab/hotstuff publishes them, on a certified chain.
 * Each view has a leader and partitions, and "1a" and "1b" are two copies with one key. Only the committed
 * chains are compared, and not the messages.
 */
import type { Message } from '../../../src/core/kernel/message.ts';
import type { Manifest } from '../../../src/core/kernel/protocol.ts';
import { type CertifiedState, membersOf } from '../../../src/protocols/kit/index.ts';
import { LoneReplica, requestOf } from '../replicas/lone-replica.ts';
import { Mismatch } from './published.ts';

export interface Twins {
  readonly views: readonly { readonly leader: number; readonly partitions: readonly (readonly string[])[] }[];
  readonly safe: boolean;
  readonly commits?: number;
}

export const twinsFiles = /relab-twins\/.*\.json$/;

interface Node {
  readonly name: string;
  readonly id: number;
  readonly replica: LoneReplica<CertifiedState>;
}

/** Throws unless the replicas without a twin end as the file says. */
export function replayTwins(manifest: Manifest<CertifiedState>, file: Twins): readonly string[] {
  const chains = chainsAfter(manifest, file).sort((a, b) => b.length - a.length);
  const [longest = []] = chains;
  const isSafe = chains.every((chain) => chain.every((digest, at) => digest === longest[at]));
  if (isSafe !== file.safe) throw new Mismatch('safe', file.safe, isSafe);
  if (longest.length !== (file.commits ?? longest.length))
    throw new Mismatch('commits', file.commits, longest.length);
  return [];
}

function nodesOf(manifest: Manifest<CertifiedState>, { views }: Twins): readonly Node[] {
  const named = [...new Set(views.flatMap(({ partitions }) => partitions.flat()))];
  const own = { leaders: views.map(({ leader }) => leader - 1).join() };
  const replicas = Math.max(4, ...named.map((name) => Number.parseInt(name, 10)));
  return Array.from({ length: replicas }, (_, id) => {
    const copies = named.filter((name) => Number.parseInt(name, 10) === id + 1).sort();
    return (copies.length > 0 ? copies : [`${id + 1}`]).map((name) => ({
      name,
      id,
      replica: new LoneReplica(manifest, { self: id, replicas, own }),
    }));
  }).flat();
}

function chainsAfter(manifest: Manifest<CertifiedState>, file: Twins): (readonly string[])[] {
  const nodes = nodesOf(manifest, file);
  const inFlight: (readonly [from: Node, to: Node, message: Message])[] = [];
  const take = (node: Node, input: Parameters<Node['replica']['take']>[0]): void => {
    for (const effect of node.replica.take(input)) {
      if (effect.kind !== 'send' && effect.kind !== 'broadcast') continue;
      const group = partitionOf(file, node, effect.message);
      const isMeant = (to: Node) => (effect.kind === 'send' ? to.id === effect.to : to.id !== node.id);
      for (const to of nodes.filter(isMeant))
        if (group.includes(to.name)) inFlight.push([node, to, effect.message]);
    }
    // There is always work, and each copy has its own.
    const { waiting, lastExec } = node.replica.state;
    const message = requestOf(nodes.indexOf(node), lastExec + 1);
    if (waiting.length === 0 && input.kind !== 'start')
      take(node, { kind: 'message', from: message.client, message });
  };
  for (const node of nodes) take(node, { kind: 'start' });
  for (const node of nodes) take(node, { kind: 'timer', timer: 'status' });
  // Timers run out only when no message is left.
  for (let round = 0; round < 3 * file.views.length; round++) {
    for (const [from, to, message] of inFlight) take(to, { kind: 'message', from: from.id, message });
    inFlight.length = 0;
    for (const node of nodes)
      take(node, { kind: 'timer', timer: node.replica.state.mode.phase === 'timed-out' ? 'again' : 'view' });
  }
  const single = nodes.filter(({ name }) => /^\d+$/.test(name));
  return single.map(({ replica }) => membersOf(replica.state.chain).map(({ digest }) => digest));
}

/**
 * As in the source, a replica that has given up on a view speaks in the next one. The last votes are lost.
 */
function partitionOf(
  { views }: Twins,
  { name, replica: { state } }: Node,
  message: Message,
): readonly string[] {
  const { view = state.view } = message as { readonly view?: number };
  const isOfView = message.type === 'PROPOSE' || message.type === 'VOTE';
  if (message.type === 'VOTE' && view >= views.length) return [];
  const now = isOfView ? view : Math.max(state.view, state.timedOut + 1);
  return views[now - 1]?.partitions.find((group) => group.includes(name)) ?? [];
}
