/** Copies a link for somebody else, and warns if the link works only on this machine. */

import { isLocalAddress } from '../../core/scenario/links/local-address.ts';
import { COPY_REFUSED, copyText } from './copy.ts';

const LOCAL_WARNING = 'It works on this machine only. To share links, put the page on a web server.';

export interface CopiedLink {
  readonly isCopied: boolean;
  /** What to tell the user, including the warning. */
  readonly message: string;
}

/** @param address a link to this page, or just its hash */
export async function copyLink(address: string, ifRefused: string = COPY_REFUSED): Promise<CopiedLink> {
  const isCopied = await copyText(new URL(address, location.href).href);
  return { isCopied, message: isCopied ? describeCopiedLink() : ifRefused };
}

/** For a caller that copies the link itself, because it is not ready yet or is part of a text. */
export function describeCopiedLink(): string {
  const copied = 'The link has been copied.';
  return isLocalAddress(location.href) ? `${copied} ${LOCAL_WARNING}` : copied;
}
