/** A new self-signed certificate, because browsers speak HTTP/2 only over TLS. */
import { createHash, createPublicKey } from 'node:crypto';
import { generate } from 'selfsigned';

/** @returns {Promise<{ key: string, cert: string, flag: string }>} `flag` makes Chromium trust this key */
export async function createCertificate() {
  const pems = await generate([{ name: 'commonName', value: '127.0.0.1' }], {
    keyType: 'ec',
    algorithm: 'sha256',
  });
  const keyInfo = createPublicKey(pems.public).export({ type: 'spki', format: 'der' });
  const digest = createHash('sha256').update(keyInfo).digest('base64');
  return { key: pems.private, cert: pems.cert, flag: `--ignore-certificate-errors-spki-list=${digest}` };
}
