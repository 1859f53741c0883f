/**
 * Names a value by its payment, "25 USD to account 2", or by the first digits of its digest if the payment is
 * unknown. In a local view, only the payments that this replica has read are known.
 */
import type { Digest } from '../../core/kernel/ids.ts';
import type { Text } from '../../core/kernel/message-template.ts';
import { formatText } from '../../core/text/fill.ts';
import type { Frame } from '../../session/frames/frame.ts';
import { shortDigest } from './names.ts';

export function valueName(digest: Digest | null, payments: Frame['payments']): string {
  return (digest === null ? undefined : payments[digest]) ?? shortDigest(digest);
}

/** "PREPARE view 0, slot 3, 25 USD to account 2". Blocks keep their names, which the block tree uses too. */
export function withPayments(text: Text, payments: Frame['payments']): string {
  return formatText(text, (digest, kind) => (kind === 'value' ? payments[digest] : undefined));
}
