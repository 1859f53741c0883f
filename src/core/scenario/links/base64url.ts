/**
 * Encodes and decodes base64url (RFC 4648 §5) without padding. The decoder also accepts the standard
 * alphabet, padding and white space.
 */

/** Browsers and Node have both, but pure code is compiled without their types. */
declare function btoa(binary: string): string;
declare function atob(text: string): string;

export function toBase64Url(bytes: Uint8Array): string {
  const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Throws if the text is not base64. */
export function fromBase64Url(text: string): Uint8Array {
  const unpadded = text.replace(/[\t\n\f\r ]/g, '').replace(/={1,2}$/, '');
  const binary = atob(unpadded.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
}
