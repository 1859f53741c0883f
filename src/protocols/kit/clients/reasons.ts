/** What the stage and the caption show of a request that a replica has executed before, in any protocol. */
import { requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Request } from '../../../core/kernel/message.ts';
import type { ProtocolNarration } from '../../../core/kernel/shown/narration.ts';
import type { Reason } from '../../../core/kernel/shown/reason.ts';

export const clientNarration: ProtocolNarration = {
  'reply-again': {
    kind: 'step',
    says: '{who} {has|have} already executed this request, so {it sends its|they send their} saved reply.',
    why: 'A request is executed only once, however often it arrives.',
  },
};

/**
 * A replica keeps only the number of a client's last request, so that side has no value.
 * @param last the number of the client's last executed request
 */
export function explainOldRequest(request: Request, last: number, isValue = false): Reason {
  const isLast = request.timestamp === last;
  const value = isValue && { value: requestDigest(request) };
  return {
    parts: [
      {
        form: 'comparison',
        left: { label: 'It receives', ...value, text: `request ${request.timestamp}` },
        relation: isLast ? '=' : '<',
        right: { label: 'Last executed', text: `request ${last}` },
      },
    ],
    outcome: isLast ? 'only sends its saved reply again' : 'ignores the old request',
  };
}
