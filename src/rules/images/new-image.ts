import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';
import { imageLookupsOf } from './lookups';

export const newImage: Cause = {
  code: 'new-image',
  level: 'doubt',
  page: {
    title: 'The registry gave no clear answer about an image',
    what: 'The swarm asked the registry about a new image, but didn’t learn whether the image exists.',
    fix: 'Check that the manager reaches the registry and that your login is valid. Then plan again.',
  },
  onCopy: findFailedLookups,
};

function* findFailedLookups(facts: ChangeFacts): Generator<Problem> {
  for (const { service, image, answer, open } of imageLookupsOf(facts)) {
    if (open !== 'other-image' || answer?.kind !== 'unknown') continue;

    const message = say(
      'Swarmscope doesn’t know whether the registry has {0} for {1}. The lookup failed: "{2}".',
      image,
      service.name,
      answer.why,
    );
    yield doubtOf(newImage, [service.name], message);
  }
}
