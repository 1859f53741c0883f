/** The digests that clients and replicas sign in REQUEST and REPLY, and the checks of their form. */
import { hasOnly, isClientId, isCount, isHex, isRecord } from '../form.ts';
import type { Digest } from '../ids.ts';
import { limits } from '../limits.ts';
import { hasOnlyWithMembers } from '../members.ts';
import type { Reply, Request } from '../message.ts';
import { digestText, fingerprint } from './hash.ts';

export { hasOnly, isClientId, isCount, isDigest, isHex, isRecord } from '../form.ts';

const digests = new WeakMap<object, Digest>();

/** The digest of a request. Its client signs it, and votes name the request by it. */
export function requestDigest(request: Omit<Request, 'signature'>): Digest {
  let digest = digests.get(request);
  if (digest === undefined) {
    digest = digestText(`REQUEST|${request.client}|${request.timestamp}|${request.operation}`);
    digests.set(request, digest);
  }
  return digest;
}

/** The digest that a replica signs in a REPLY. */
export function replyDigest(reply: Omit<Reply, 'signature'>): Digest {
  const { view, timestamp, client, replica, result, tentative, members } = reply;
  const news = members === undefined ? '' : `|${members.from}|${members.weights.join()}`;
  return digestText(`REPLY|${view}|${timestamp}|${client}|${replica}|${result}|${tentative}${news}`);
}

/** The digest of a whole message, signature included. The trace records it. */
export function messageDigest(message: object): Digest {
  return fingerprint(message).digest;
}

/** True exactly when `value` has the shape of a REQUEST. Does not check the signature. */
export function isRequest(value: unknown): value is Request {
  if (!isRecord(value) || value.type !== 'REQUEST') return false;
  const { client, timestamp, operation, signature } = value;
  return (
    isClientId(client) &&
    isCount(timestamp) &&
    timestamp > 0 &&
    isHex(operation, limits.operationDigits) &&
    isHex(signature, limits.signatureDigits) &&
    hasOnly(value, 5)
  );
}

/** True exactly when `value` has the shape of a REPLY. Does not check the signature. */
export function isReply(value: unknown): value is Reply {
  if (!isRecord(value) || value.type !== 'REPLY') return false;
  const { view, timestamp, client, replica, result, tentative, signature } = value;
  return (
    isCount(view) &&
    isCount(timestamp) &&
    isClientId(client) &&
    isCount(replica) &&
    isHex(result, limits.operationDigits) &&
    typeof tentative === 'boolean' &&
    isHex(signature, limits.signatureDigits) &&
    hasOnlyWithMembers(value, 8)
  );
}
