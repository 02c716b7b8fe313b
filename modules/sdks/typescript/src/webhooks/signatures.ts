// Signatures according to Standard Webhooks 1.0: `v1` is HMAC-SHA256, and `v1a` is Ed25519.
import { createHmac, createPublicKey, timingSafeEqual, verify } from 'node:crypto';
import type { SigningKeys } from '../api/schemas.js';

/** A call has at most ten signatures for secrets, and one for each private key. */
const MAX_SIGNATURES = 32;

/** A secret (`whsec_…`), a public key (`whpk_…`), or the result of `signingKeys()`. */
export type VerificationKey = string | SigningKeys;

/** Returns whether one of the signatures in a `webhook-signature` header is valid for `content`. */
export type SignatureCheck = (content: Uint8Array, header: string) => boolean;

export function signatureChecks(key: VerificationKey | undefined): SignatureCheck[] {
  if (typeof key === 'object' && Array.isArray(key?.keys)) {
    return key.keys.flatMap(({ whpk }) => (whpk ? signatureChecks(whpk) : []));
  }
  const [, prefix, base64 = ''] = /^(whsec_|whpk_)?([A-Za-z0-9+/_-]+={0,2})$/.exec(String(key ?? '').trim()) ?? [];
  const bytes = Buffer.from(base64, 'base64');
  if (prefix === 'whpk_' && bytes.length === 32) {
    const jwk = { kty: 'OKP', crv: 'Ed25519', x: bytes.toString('base64url') };
    const publicKey = createPublicKey({ key: jwk, format: 'jwk' });
    return [(content, header) => signatures(header, 'v1a,').some((each) => verify(null, content, publicKey, each))];
  }
  if (prefix === 'whpk_' || bytes.length < 24) {
    throw new TypeError(
      `A webhook key is ${key ? 'malformed' : 'missing'}; expected whsec_ and at least 24 bytes in base64, or a public key`,
    );
  }
  return [
    (content, header) => {
      const expected = createHmac('sha256', bytes).update(content).digest();
      return signatures(header, 'v1,').some((each) => each.length === 32 && timingSafeEqual(each, expected));
    },
  ];
}

function signatures(header: string, version: string): Buffer[] {
  return header
    .split(' ', MAX_SIGNATURES)
    .filter((each) => each.startsWith(version))
    .map((each) => Buffer.from(each.slice(version.length), 'base64'));
}
