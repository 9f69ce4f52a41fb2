import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';
import { findIgnoredChanges } from './first-start';

export const firstStartSetting: Cause = {
  code: 'first-start-setting',
  level: 'doubt',
  isAboutExistingData: true,
  connectionResult: 'partly checked',
  page: {
    title: 'A server ignores a setting after its first start',
    what: 'The image reads this variable or script only when it creates its data. For example, a new `POSTGRES_DB` creates no database in an existing volume.',
    details: ['The connection of a client that uses such a new database or user is only partly checked.'],
    fix: 'Make the same change in the running server before you deploy, or keep the old value.',
  },
  onCopy: findLateSettings,
};

function* findLateSettings(facts: ChangeFacts): Generator<Problem> {
  for (const { name, settings, storage } of findIgnoredChanges(facts)) {
    if (settings.length === 0) continue;

    const message = say(
      '{0} reads {1} only at its first start, and already has data in {2}. The change has no effect, unless you also make it in the server by hand.',
      name,
      shortList(settings),
      storage,
    );
    yield doubtOf(firstStartSetting, [name], message);
  }
}
