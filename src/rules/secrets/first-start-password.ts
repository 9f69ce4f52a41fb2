import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { isVersionOf } from '../../stack/releases/version-names';
import type { Cause } from '../cause';
import { findIgnoredChanges } from '../data/first-start';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, effectOf } from '../on-copy';

export const firstStartPassword: Cause = {
  code: 'first-start-password',
  level: 'doubt',
  clause: 'a database keeps its old password',
  isAboutExistingData: true,
  page: {
    title: 'A database ignores its new password',
    what: 'The image reads this password only when it creates a new database. An existing database keeps its old password.',
    details: [
      'If `deploy` has found other contents in the password’s file, the new password is certain, and that is harm.',
    ],
    fix: 'Change the password inside the database too.',
  },
  onCopy: findLatePasswords,
};

function* findLatePasswords(facts: ChangeFacts): Generator<Problem> {
  for (const { name, passwords, passwordFiles, storage } of findIgnoredChanges(facts)) {
    const isEdited = passwordFiles.some(({ old, now }) =>
      facts.versions?.some((version) => version.name === now && isVersionOf(old, version.declared)),
    );
    if (passwords.length > 0) yield (isEdited ? describeEdit : describeDoubt)(name, passwords, storage);
  }
}

function describeEdit(name: string, passwords: readonly string[], storage: string): Problem {
  const message = say(
    'The file with {1} has changed, but {0} reads it only at the first start. The existing data in {2} keeps the old password, so its clients couldn’t log in with the new one.',
    name,
    shortList(passwords),
    storage,
  );
  const fix = say('Change the password inside the database first, and then accept this problem.');
  return { ...effectOf(firstStartPassword, [name], message, fix), level: 'harm' };
}

function describeDoubt(name: string, passwords: readonly string[], storage: string): Problem {
  const message = say(
    'Swarmscope doesn’t know whether {0} accepts the new {1}. The service’s image reads the password only at the first start, and the existing data in {2} keeps the old password. If the old and new passwords differ, change the password in the database first.',
    name,
    shortList(passwords),
    storage,
  );
  return doubtOf(firstStartPassword, [name], message);
}
