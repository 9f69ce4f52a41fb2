// Recognizes what a tool or a failed script leaves in place of a file's real contents.
import { decodeTextFile } from './text';

export type Placeholder = 'blank' | 'encrypted' | 'pointer';

const lfsPointer = /^version https:\/\/git-lfs\.github\.com\/spec\/v\d/;
const annexPointer = /^(?:\/|(?:\.\.\/)*\.git\/)annex\/objects\/\S+\s*$/;

/** The starts of the files of git-crypt, Ansible Vault, age, GnuPG, and OpenSSL, which transcrypt uses. */
const cipherStart =
  /^(?:\0GITCRYPT\0|\s*\$ANSIBLE_VAULT;|age-encryption\.org\/v\d|-----BEGIN (?:AGE ENCRYPTED FILE|PGP MESSAGE)-----|Salted__|U2FsdGVkX1)/;
/** SOPS and eyaml encrypt the values, and leave the keys readable. */
const cipherValue = /\bENC\[(?:AES256_GCM,data:|PKCS7,)/;

/** Returns undefined for a text that may be real contents. */
export function findPlaceholderText(text: string): Placeholder | undefined {
  if (text.trim() === '') return 'blank';
  if (lfsPointer.test(text) || annexPointer.test(text)) return 'pointer';
  return cipherStart.test(text) || cipherValue.test(text) ? 'encrypted' : undefined;
}

export const findPlaceholderContents = (bytes: Uint8Array): Placeholder | undefined =>
  findPlaceholderText(decodeTextFile(bytes));
