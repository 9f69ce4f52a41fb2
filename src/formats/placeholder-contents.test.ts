import { expect, it } from 'vitest';
import { findPlaceholderContents } from './placeholder-contents';

it.each([
  ['\r\n', 'blank'],
  ['\ufeff \n', 'blank'],
  ['\0GITCRYPT\0\x9f<z', 'encrypted'],
  ['$ANSIBLE_VAULT;1.1;AES256\n6231', 'encrypted'],
  ['token: ENC[AES256_GCM,data:Zq7x,iv:a,tag:b,type:str]', 'encrypted'],
  ['-----BEGIN PGP MESSAGE-----\n', 'encrypted'],
  ['version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12\n', 'pointer'],
  ['0\n', undefined],
  ['-----BEGIN ENCRYPTED PRIVATE KEY-----\n', undefined],
  ['-----BEGIN PGP PUBLIC KEY BLOCK-----\n', undefined],
  ['# see version https://git-lfs.github.com/spec/v1', undefined],
])('%j is %s', (text, kind) => {
  expect(findPlaceholderContents(new TextEncoder().encode(text))).toBe(kind);
});
