import type { NodeRole } from '../../../api';
import type { Random } from '../../runtime';
import type { StoredCluster } from '../objects';
import { StatusError } from '../status-error';
import { randomBase64 } from './root';
import { sha256 } from './sha256';

/**
 * Thrown for a join token that is malformed or belongs to another cluster. The engine returns the bare message
 * (CTRL-41).
 */
export class JoinTokenError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'JoinTokenError';
  }
}

export interface ParsedJoinToken {
  /** SHA-256 of the root certificate, 64 hexadecimal digits. */
  readonly digest: string;
  readonly secret: string;
}

/**
 * Creates a token `SWMTKN-1-<digest>-<secret>`: the root's SHA-256 in 50 base-36 digits, and a secret of 25 (CTRL-40).
 */
export function newJoinToken(random: Random, trustRoot: string): string {
  return random.given.give('token', `SWMTKN-1-${digestOf(trustRoot)}-${random.base36(25)}`);
}

/** Parses a join token. Throws JoinTokenError if it is malformed (CTRL-41). */
export function parseJoinToken(token: string): ParsedJoinToken {
  const match = /^SWMTKN-(?:1|2-[01])-([0-9a-z]{50})-([0-9a-z]{25})$/.exec(token);
  if (!match) throw new JoinTokenError('invalid join token');
  let digest = 0n;
  // Ten base-36 digits fit in a safe integer.
  for (const digits of match[1]!.match(/.{10}/g)!) digest = digest * 36n ** 10n + BigInt(Number.parseInt(digits, 36));
  if (digest >= 1n << 256n) throw new JoinTokenError('invalid join token');
  return { digest: digest.toString(16).padStart(64, '0'), secret: match[2]! };
}

/**
 * Returns the role that a token grants (CTRL-40). Throws JoinTokenError if it is malformed or has another root, and
 * StatusError if its secret isn't a current one (CTRL-41).
 */
export function roleOfToken(cluster: StoredCluster, token: string): NodeRole {
  if (token === cluster.JoinTokens.Manager) return 'manager';
  if (token === cluster.JoinTokens.Worker) return 'worker';
  const { digest } = parseJoinToken(token);
  if (digest !== sha256(cluster.TLSInfo.TrustRoot ?? '')) {
    throw new JoinTokenError(`remote CA does not match fingerprint. Expected: ${digest}`);
  }
  throw new StatusError('InvalidArgument', 'A valid join token is necessary to join this cluster');
}

/** Creates an unlock key: `SWMKEY-1-` and 32 random bytes in unpadded base64 (CTRL-50). */
export function newUnlockKey(random: Random): string {
  return `SWMKEY-1-${randomBase64(random, 32).replace(/=+$/, '')}`;
}

function digestOf(trustRoot: string): string {
  return BigInt(`0x${sha256(trustRoot)}`)
    .toString(36)
    .padStart(50, '0');
}
