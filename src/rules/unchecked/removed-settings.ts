import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';
import { findOpenSettings } from './open-settings';

export const removedSettings: Cause = {
  code: 'removed-settings',
  level: 'doubt',
  page: {
    title: 'An application loses a setting',
    what: 'The change removes a variable, a file or a mount that the application may need.',
    details: ['The plan also reports a secret or a mount that moves to another path.'],
    fix: 'Make sure that the application no longer uses it.',
  },
  onCopy: findRemovedSettings,
};

function* findRemovedSettings(facts: ChangeFacts): Generator<Problem> {
  for (const { service, removed } of findOpenSettings(facts)) {
    if (removed.length === 0) continue;

    const { name, image } = service;
    const message = say(
      'Swarmscope doesn’t know whether {0} (image {1}) works without {2}.',
      name,
      image,
      removed.join('; '),
    );
    yield doubtOf(removedSettings, [name], message);
  }
}
