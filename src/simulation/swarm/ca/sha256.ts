import { sha256 as digest } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** Returns the SHA-256 of a UTF-8 text as 64 hex digits. */
export const sha256 = (text: string): string => bytesToHex(digest(utf8ToBytes(text)));
