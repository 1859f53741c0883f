/** The QR code of a link, or the reason why a phone could not use one. */
import { renderSVG } from 'uqr';
import { isLocalAddress } from '../../../core/scenario/links/local-address.ts';
import { groupDigits } from '../../../core/text/names.ts';

/** A longer link needs squares that are too small for a phone in a lecture hall. */
export const MAX_QR_CHARACTERS = 1_200;

export type QrCode = { readonly svg: string } | { readonly refusal: 'local' | 'long'; readonly text: string };

/**
 * @param site the page's address up to its `#`
 * @param hash null if the run is too large for a link
 */
export function createQrCode(site: string, hash: string | null): QrCode {
  if (isLocalAddress(site)) {
    const text =
      'This page’s address works only on this machine, so a phone could not open it. ' +
      'To show a QR code, present from a copy on a web server.';
    return { refusal: 'local', text };
  }
  const link = `${site}${hash}`;
  if (hash !== null && link.length <= MAX_QR_CHARACTERS) return { svg: renderSVG(link, { border: 4 }) };
  const text =
    `This run is too long for a QR code, which has room for ${groupDigits(MAX_QR_CHARACTERS)} characters. ` +
    'Share it as a link or a file instead.';
  return { refusal: 'long', text };
}
