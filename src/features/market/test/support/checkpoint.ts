/** Checkpoints for tests. The keys of the validators are those of test/vectors/commitments.json. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { commitments } from '../../../../../test/support/vectors.ts';
import { bytesToHex, digestText, hexToBytes } from '../../../../core/kernel/crypto/hash.ts';
import { decode } from '../../../../core/ledger/bytes/encoding.ts';
import {
  type Certificate,
  type Header,
  headerCodec,
  headerHash,
  type ValidatorVerifier,
  validatorSetHash,
} from '../../model/proofs/checkpoint.ts';

const { checkpoint } = commitments();

export const validatorVerifier: ValidatorVerifier = {
  verify: ({ key, digest, signature }) =>
    ed25519.verify(hexToBytes(signature), hexToBytes(digest), hexToBytes(key), { zip215: false }),
};

export function publishedCertificate(): Certificate {
  const decoded = decode(headerCodec, checkpoint.header_hex);
  if ('refused' in decoded) throw new Error(decoded.refused);
  const signatures = checkpoint.signatures.map(({ validator, sig }) => [validator, sig] as const);
  return { header: decoded.ok, validators: checkpoint.validators, signatures };
}

/** `prefix` names the validators: others than those of the vectors have other keys. */
export function certify(header: Header, signers: readonly number[], prefix = 'val'): Certificate {
  const secrets = [0, 1, 2, 3].map((validator) =>
    hexToBytes(digestText(`clr/test/seed/${prefix}/${validator}`)),
  );
  const validators = secrets.map((secret) => bytesToHex(ed25519.getPublicKey(secret)));
  const signed = { ...header, validatorSet: validatorSetHash(validators) };
  const digest = hexToBytes(headerHash(signed));
  const signatures = signers.map(
    (validator) => [validator, bytesToHex(ed25519.sign(digest, secrets[validator] ?? digest))] as const,
  );
  return { header: signed, validators, signatures };
}
