import type { TLSInfo } from '../../../api';
import type { Random } from '../../runtime';

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** The issuer `CN=swarm-ca` of every swarm's root, as DER in base64. */
const issuerSubject = 'MBMxETAPBgNVBAMTCHN3YXJtLWNh';

/** The DER prefix of a P-256 public key, in base64. The point's 64 bytes follow it. */
const publicKeyHead = 'MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE';

/** The prefix of a swarm's root certificate: version, serial number and signature algorithm. */
export const certificateHead = 'MIIBajCCARCgAwIBAgIU';

/** Returns `bytes` random bytes in padded base64. */
export function randomBase64(random: Random, bytes: number): string {
  const digits = Math.ceil((bytes * 8) / 6);
  let text = '';
  for (let index = 0; index < digits; index++) {
    // The last base64 digit holds only the remaining bits.
    const spare = index === digits - 1 ? digits * 6 - bytes * 8 : 0;
    text += alphabet[(random.integer(0, 63) >> spare) << spare]!;
  }
  return text + '='.repeat((4 - (digits % 4)) % 4);
}

/**
 * Creates a fake root of trust that looks real: PEM text, issuer and public key. Only the text matters, as join tokens
 * contain its digest (CTRL-40).
 */
export function newTrustRoot(random: Random): Required<TLSInfo> {
  const body = `${certificateHead}${randomBase64(random, 351)}`;
  const lines = body.match(/.{1,64}/g)!.join('\n');
  // Join tokens contain the root's digest, so a replay that reuses them needs the same root.
  return {
    TrustRoot: random.given.give('root', `-----BEGIN CERTIFICATE-----\n${lines}\n-----END CERTIFICATE-----\n`),
    CertIssuerSubject: issuerSubject,
    CertIssuerPublicKey: random.given.give('root key', `${publicKeyHead}${randomBase64(random, 64)}`),
  };
}
