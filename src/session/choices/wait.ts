/** A played leader waits for a later request, and proposes that first. */
import { requestDigest } from '../../core/kernel/crypto/signed.ts';
import { addChoice } from '../../core/replica/behaviours/chosen.ts';
import { requestName } from '../../core/replica/say/seen.ts';
import type { Intervention } from '../branches/intervention.ts';
import { requestsFor } from '../history/carried-values.ts';
import type { PageRun } from '../run/page-run.ts';
import type { OpenChoice } from './open-choices.ts';

/** A second copy of the leader would propose at once, so it keeps only one, which tells the truth. */
const TRUTHFUL = 'bribed';

/** The commands. Null if the message is no proposal of requests, or if the leader would send it anyway. */
export function planWait(
  run: PageRun,
  { kind, spoken, receivers }: OpenChoice,
): readonly Intervention[] | null {
  const { liar: replica, about, event, message } = spoken;
  const { host, manifest, plan } = run.assembly;
  const listNames = (sent: typeof message) =>
    requestsFor(manifest.summary(sent).digest, sent).map(requestName);
  const putsOff = listNames(message);
  const before = run.recording.stateAt(replica, event.index);
  const { at, input } = event;
  if (kind !== 'proposal' || putsOff.length === 0 || !before || input.kind === 'recover') return null;

  const versions = [{ to: receivers.map((receiver) => receiver.replica), side: 'a' as const }];
  // The request keeps its letter, so that the new order shows. A block, though, is never proposed again.
  const { digest } = manifest.summary(message);
  const values = requestsFor(digest, message)
    .map(requestDigest)
    .filter((value) => value === digest);
  const choice = { ...about, versions, putsOff, ...(values.length > 0 && { values }) };
  const cluster = { self: replica, replicas: plan.replicas };
  const lie = addChoice({ as: TRUTHFUL, parameters: {} }, { ...choice, at }, cluster);
  const { effects } = host.rehearse(
    replica,
    { ...before, behaviour: { ...lie, memory: null } },
    at,
    input.kind === 'message'
      ? { kind: 'message', from: input.envelope.from, message: input.envelope.message }
      : input,
  );
  const first = effects
    .flatMap((effect) => (effect.kind === 'send' || effect.kind === 'broadcast' ? effect.message : []))
    .filter((sent) => manifest.summary(sent).type === about.type)
    .flatMap(listNames)[0];
  if (first !== undefined && putsOff.includes(first)) return null;
  return [
    { do: 'behave', replica, as: TRUTHFUL },
    { do: 'control', replica },
    { do: 'choose', replica, ...choice },
  ];
}
