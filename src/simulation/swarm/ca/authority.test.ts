import { describe, expect, it } from 'vitest';
import { parseTimestamp } from '../../runtime';
import { normalizedPEM, readAuthority } from './authority';
import * as given from './testing/certificates';

const now = parseTimestamp('2026-12-17T10:00:00Z');
const decade = parseTimestamp('2036-01-01T00:00:00Z');

function refusal(certificate: string, key: string, at = now): string {
  try {
    readAuthority(normalizedPEM(certificate), key, at);
  } catch (error) {
    return (error as Error).message;
  }
  return 'none';
}

const pem = (label: string, body: string): string => `-----BEGIN ${label}-----\n${body}\n-----END ${label}-----\n`;

describe('a user-supplied root CA', () => {
  it('a supplied root CA is parsed into the TLSInfo that the engine shows', () => {
    expect(readAuthority(given.certificateOne, given.keyOne, now)).toMatchObject({
      TrustRoot: given.certificateOne,
      CertIssuerSubject: 'MAwxCjAIBgNVBAMMAWE=',
      CertIssuerPublicKey: expect.stringMatching(/^MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE.{86}==$/),
    });
  });

  it('a root CA is accepted with its own key in each openssl format, and refused with another key', () => {
    const { certificateOne, certificateTwo, certificateRSA, keyOne, keyTwo, keyRSA, wrappedKeyTwo } = given;
    expect([
      refusal(certificateTwo, keyTwo),
      refusal(certificateTwo, wrappedKeyTwo),
      refusal(certificateRSA, keyRSA),
      refusal(certificateOne, given.silentKeyOne),
    ]).toEqual(['none', 'none', 'none', 'none']);
    for (const [certificate, key] of [
      [certificateOne, keyTwo],
      [certificateOne, wrappedKeyTwo],
      [certificateRSA, keyOne],
      [certificateOne, keyRSA],
    ] as const)
      expect(refusal(certificate, key)).toContain('certificate key mismatch');
  });

  it("an invalid root CA is refused with the engine's error messages", () => {
    const { certificateOne, certificateTwo, keyOne } = given;
    const texts = [
      refusal(pem('CERTIFICATE', 'Zm9v'), keyOne),
      refusal(certificateOne, 'garbage'),
      refusal(certificateOne, pem('EC PRIVATE KEY', 'Zm9v')),
      refusal(certificateOne + certificateTwo, keyOne),
      refusal(certificateOne, keyOne, decade),
      refusal(certificateOne, keyOne, decade + 1e6 * 86_400 * 400),
      refusal(certificateOne, ''),
    ].map((text) => text.replace(/^.* desc = /, ''));
    expect(texts).toEqual([
      'invalid root certificates: {"code":1003,"message":"Failed to parse certificate"}',
      'malformed private key: {"code":2002,"message":"Failed to decode private key"}',
      'malformed private key: {"code":2003,"message":"Failed to parse private key"}',
      'the desired CA certificate cannot contain multiple certificates',
      'CA certificate expires too soon',
      'error while validating Root CA Certificate: x509: certificate has expired or is not yet valid: ' +
        'current time 2037-02-04T00:00:00Z is after 2036-12-14T10:02:47Z',
      'there must be at least one valid, reachable external CA corresponding to the desired CA certificate',
    ]);
  });

  it('normalizedPEM strips carriage returns and any text around the certificate', () => {
    const untidy = `subject=/CN=a\n${given.certificateOne.replace(/\n/g, '\r\n')}\nthe end`;
    expect(normalizedPEM(untidy)).toBe(given.certificateOne);
    expect(normalizedPEM('garbage')).toBe('');
  });
});
