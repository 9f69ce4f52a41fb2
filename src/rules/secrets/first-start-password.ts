import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import { findIgnoredChanges } from '../data/first-start';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';

export const firstStartPassword: Cause = {
  code: 'first-start-password',
  level: 'doubt',
  isAboutExistingData: true,
  page: {
    title: 'A database ignores its new password',
    what: 'The image reads this password only when it creates a new database. An existing database keeps its old password.',
    fix: 'Change the password inside the database too.',
  },
  onCopy: findLatePasswords,
};

function* findLatePasswords(facts: ChangeFacts): Generator<Problem> {
  for (const { name, passwords, storage } of findIgnoredChanges(facts)) {
    if (passwords.length === 0) continue;

    const message = say(
      'Swarmscope doesn’t know whether {0} accepts the new {1}. The service’s image reads the password only at the first start, and the existing data in {2} keeps the old password. If the old and new passwords differ, change the password in the database first.',
      name,
      shortList(passwords),
      storage,
    );
    yield doubtOf(firstStartPassword, [name], message);
  }
}
