import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';
import { imageMissing } from './image-missing';
import { imageLookupsOf } from './lookups';

export const localImage: Cause = {
  code: 'local-image',
  level: 'doubt',
  isCaseOf: imageMissing,
  isAboutFile: true,
  page: {
    title: 'The image exists only on the node that built it',
    what: 'Nodes without the image reject the tasks with "No such image". A global service never runs on those nodes, and all replicas of a replicated service end up on the node that has the image.',
    rule: 'A swarm doesn’t copy images between nodes. If an image name has no slash, each node looks for the image among the official images of Docker Hub.',
    details: ['A plan has this doubt if one node has the image, but its registry doesn’t.'],
    fix: 'Push the image to a registry, and use the image’s full name in that registry. Or load the image on each node, or keep the service on the node that has the image.',
    example: 'image: registry.example.com/agent:1.0',
  },
  onCopy: findUnpushedImages,
};

function* findUnpushedImages(facts: ChangeFacts): Generator<Problem> {
  for (const { service, image, answer } of imageLookupsOf(facts)) {
    if (!service.starts || answer?.kind !== 'local') continue;

    const message = say(
      'The registry doesn’t have the image {0} for {1}, and Swarmscope doesn’t know whether each node already has it.',
      image,
      service.name,
    );
    yield doubtOf(localImage, [service.name], message);
  }
}
