/**
 * Two kinds of signatures behind one contract. `simulated` is a keyed digest whose keys only this module
 * holds. It cannot be forged inside the simulation and proves nothing outside it. `ed25519` uses real
 * signatures (RFC 8032). Both kinds derive test keys from the seed.
 */

import { type Digest, endpointName, type Hex, type Signature, type Signer } from '../ids.ts';
import { memoize } from '../maps/remembered.ts';
import { digestsAfter, digestText } from './hash.ts';

export type AuthenticatorKind = 'simulated' | 'ed25519';

export interface Authenticator {
  readonly kind: AuthenticatorKind;
  /** Signs as `signer`. Hosts give a replica only a function that is bound to its own id. */
  sign(signer: Signer, digest: Digest): Signature;
  /** True exactly when `signature` is the signer's signature on `digest`. Never throws. */
  verify(signer: Signer, digest: Digest, signature: unknown): boolean;
  /** The public key in hex for `ed25519`; an identifier of the secret key for `simulated`. */
  publicKey(signer: Signer): Hex;
}

/** Verified signatures to remember, and as many rejected ones. A full memory is emptied. */
const memoryLimit = 16_384;

/** Loads the curve only for `ed25519`, because it is half of a replica's code. */
export async function createAuthenticator(kind: AuthenticatorKind, seed: number): Promise<Authenticator> {
  if (kind === 'simulated') return createSimulated(seed);
  return createEd25519(seed, await import('./ed25519.ts'));
}

/** For a caller that has loaded the curve already. */
export function createEd25519(seed: number, curve: typeof import('./ed25519.ts')): Authenticator {
  const { derivePublicKey, signEd25519, verifyEd25519 } = curve;
  const secrets = memoize((signer: Signer) => deriveSecret(seed, signer));
  const publicKey = memoize((signer: Signer) => derivePublicKey(secrets(signer)));
  return remember({
    kind: 'ed25519',
    sign: (signer, digest) => signEd25519(secrets(signer), digest),
    verify: (signer, digest, signature) => verifyEd25519(publicKey(signer), digest, signature as Signature),
    publicKey,
  });
}

/**
 * Creates the simulated kind synchronously: it has no code to load. A signature is SHA-256 over the secret,
 * which fills one hash block, and the digest. Both have a fixed length, so there is no length extension for
 * HMAC to prevent.
 */
export function createSimulated(seed: number): Authenticator {
  if (lastSigner?.seed !== seed) lastSigner = { seed, sign: createSigner(seed) };
  const { sign } = lastSigner;
  return {
    kind: 'simulated',
    sign,
    verify: (signer, digest, signature) => signature === sign(signer, digest),
    publicKey: (signer) => digestText(`simulated-key/${deriveSecret(seed, signer)}`),
  };
}

/** The runs of a search have one seed and sign the same messages, so they share their signatures. */
let lastSigner: { readonly seed: number; readonly sign: Authenticator['sign'] } | undefined;

function createSigner(seed: number): Authenticator['sign'] {
  const keys = memoize((signer: Signer) => digestsAfter(deriveSecret(seed, signer)));
  const signed = new Map<Digest, { readonly signer: Signer; readonly signature: Signature }>();
  return (signer, digest) => {
    const known = signed.get(digest);
    if (known !== undefined && known.signer === signer) return known.signature;
    const signature = keys(signer)(digest);
    if (signed.size >= memoryLimit) signed.clear();
    signed.set(digest, { signer, signature });
    return signature;
  };
}

function deriveSecret(seed: number, signer: Signer): Hex {
  return digestText(`quorumscope/test-key/${seed}/${endpointName(signer)}`);
}

/** Remembers results, and checks the shape of a signature so that `verify` never throws. */
function remember(inner: Authenticator): Authenticator {
  const good = new Map<Signature, Statement>();
  const bad = new Set<string>();
  const keep = (signature: Signature, signer: Signer, digest: Digest): void => {
    if (good.size >= memoryLimit) good.clear();
    good.set(signature, { signer, digest });
  };
  return {
    ...inner,
    sign(signer, digest) {
      const signature = inner.sign(signer, digest);
      keep(signature, signer, digest);
      return signature;
    },
    verify(signer, digest, signature) {
      if (typeof signature !== 'string' || signature.length !== 128) return false;
      const known = good.get(signature);
      if (known !== undefined && known.signer === signer && known.digest === digest) return true;
      const statement = `${signer}/${digest}/${signature}`;
      if (!hexDigits.test(signature) || bad.has(statement)) return false;
      const isGenuine = inner.verify(signer, digest, signature);
      if (isGenuine) keep(signature, signer, digest);
      else {
        if (bad.size >= memoryLimit) bad.clear();
        bad.add(statement);
      }
      return isGenuine;
    },
  };
}

/** The signer and the digest of a verified signature. */
interface Statement {
  readonly signer: Signer;
  readonly digest: Digest;
}

const hexDigits = /^[0-9a-f]*$/;
