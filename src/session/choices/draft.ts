/** A liar's message on which edits can be tried out. Trying them does not change the run. */

import type { MessageShape } from '../../core/kernel/grammar.ts';
import type { ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import type { LieChoice, LieEdits, LieField, LieRefusal } from '../../core/kernel/lie.ts';
import type { Message, Request } from '../../core/kernel/message.ts';
import type { ReplicaState } from '../../core/replica/replica.ts';
import { collectSeen, findRequests, requestName } from '../../core/replica/say/seen.ts';
import type { PageRun } from '../run/page-run.ts';

/** The liar at the moment at which it signs. */
export interface Signer {
  readonly liar: ReplicaId;
  readonly state: ReplicaState;
  readonly at: TimeUs;
}

export interface Draft {
  readonly message: Message;
  readonly shape: MessageShape | undefined;
  readonly fields: readonly LieField[];
  /** The requests that the liar holds, by the names that edits use for them. */
  readonly requests: ReadonlyMap<unknown, Request>;
  hasExecuted(request: Request): boolean;
  edit(edits: LieEdits): Message | LieRefusal;
}

export function createDraft(run: PageRun, { liar, state, at }: Signer, message: Message): Draft {
  const { manifest, host, plan } = run.assembly;
  const ctx = { ...run.contextOf(liar), bugs: new Set(plan.bugs) };
  const requests = findRequests(collectSeen([state, message]));
  // A protocol need not keep its last replies.
  const { replies } = state.protocol as { readonly replies?: Record<string, { readonly timestamp: number }> };
  return {
    message,
    shape: manifest.grammar?.types.find(({ type }) => type === message.type),
    fields: manifest.lies?.fields(message, state.protocol, ctx) ?? [],
    requests: new Map(requests.map((request) => [requestName(request), request])),
    hasExecuted: ({ client, timestamp }) => timestamp <= (replies?.[client]?.timestamp ?? 0),
    edit: (edits) => host.rehearseEdits(liar, state, at, message, edits),
  };
}

/** What a list or a choice offers. */
export function listOffered({ edit }: LieField): readonly LieChoice[] {
  if (edit?.kind === 'choice') return edit.choices;
  return edit?.kind === 'subset' ? edit.members : [];
}
