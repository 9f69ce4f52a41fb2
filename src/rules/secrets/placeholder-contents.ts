import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Placeholder } from '../../formats/placeholder-contents';
import type { Problem } from '../../problems/problem';
import { scopedName } from '../../stack/convert/namespace';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, effectOf } from '../on-copy';

export const placeholderContents: Cause = {
  code: 'placeholder-contents',
  level: 'harm',
  clause: 'a file lacks its real contents',
  page: {
    title: 'The file of a secret or config lacks its real contents',
    what: 'The file is blank, still encrypted, or only a pointer of Git LFS. `swarmscope deploy` would give the tasks just that.',
    details: [
      'A job leaves a blank file if it runs `echo "$TOKEN" > token.txt` without the variable. Swarmscope knows the cipher texts of git-crypt, SOPS, Ansible Vault, age, GnuPG and OpenSSL.',
      'If your service decrypts the file itself, accept the problem. It comes again only when the file changes.',
    ],
    fix: 'Set the variable from which the file is written, unlock the checkout, or run `git lfs pull`.',
  },
  onCopy: findPlaceholders,
};

const describers: Readonly<Record<Placeholder, (file: string, name: string) => Message>> = {
  blank: (file, name) => say('The file {0} is blank, and {1} would get that as its contents.', file, name),
  encrypted: (file, name) => say('The file {0} is still encrypted, and {1} would get the cipher text.', file, name),
  pointer: (file, name) => say('The file {0} only points to a large file, and {1} would get the pointer.', file, name),
};

function* findPlaceholders({ versions = [], loaded, stack = '' }: ChangeFacts): Generator<Problem> {
  for (const { kind, key, declared, file, placeholder, isAssumed } of versions) {
    if (!placeholder || !file) continue;

    const users = Object.entries(loaded?.config.services ?? {})
      .filter(([, service]) => service[kind]?.some(({ source }) => source === key))
      .map(([service]) => scopedName(stack, service));
    const message = describers[placeholder](file, declared);
    const fix = say('Give the file its real contents: set its variable, unlock the checkout, or run git lfs pull.');
    yield isAssumed ? doubtOf(placeholderContents, users, message) : effectOf(placeholderContents, users, message, fix);
  }
}
