import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** Hashes contents so that they can be compared without being revealed. */
export const fingerprint = (bytes: Uint8Array): string => `sha256:${bytesToHex(sha256(bytes))}`;

/** A snapshot may have only the start of a fingerprint. */
export const fitsFingerprint = (bytes: Uint8Array, known: string): boolean => fingerprint(bytes).startsWith(known);
