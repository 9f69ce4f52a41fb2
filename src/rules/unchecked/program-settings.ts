import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';
import { findOpenSettings } from './open-settings';

export const programSettings: Cause = {
  code: 'program-settings',
  level: 'doubt',
  isUsualDoubt: true,
  page: {
    title: 'An application gets untested settings',
    what: 'The change sets a new command, user, health check, limit or similar setting. No running task shows that the application works with it.',
    details: [
      'The plan reports a limit only if the change lowers it. It reports a health check even if the change only gives the application less time.',
    ],
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
  onCopy: findNewSettings,
};

function* findNewSettings(facts: ChangeFacts): Generator<Problem> {
  for (const { service, ofProgram } of findOpenSettings(facts)) {
    if (ofProgram.length === 0) continue;

    const { name, image } = service;
    const message = say(
      'Swarmscope doesn’t know whether {0} (image {1}) works with {2}.',
      name,
      image,
      ofProgram.join('; '),
    );
    yield doubtOf(programSettings, [name], message);
  }
}
