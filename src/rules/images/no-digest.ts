import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { nodesFor } from '../../stack/change/changed-service';
import { imageOf } from '../../stack/change/specs';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { limitOf, namesOf } from '../on-copy';

export const noDigest: Cause = {
  code: 'no-digest',
  errorTexts: [/could not be accessed on a registry to record/i],
  isRemark: true,
  isUsualDoubt: true,
  page: {
    title: 'An image has no digest',
    what: 'The service’s image has no digest, so it may never have been pushed to a registry. A task that moves to another node may not find the image there.',
    fix: 'Push the image to a registry, and deploy the service again.',
  },
  onCopy: findUnpinnedImages,
};

/** A running image without a digest may exist only on the nodes that have run it. */
function findUnpinnedImages({ cluster, state, registry, services }: ChangeFacts): Problem[] {
  const doubted = services.filter(({ starts, before, after, wanted }) => {
    const image = imageOf(after.Spec.TaskTemplate);
    if (state || !starts || image.includes('@') || registry?.has(image)) return false;
    if (!cluster?.tasks || image !== imageOf(before?.Spec.TaskTemplate)) return false;

    const ran = cluster.tasks.filter(
      ({ Spec, Status }) => imageOf(Spec) === image && Status.ContainerStatus?.ContainerID,
    );
    return nodesFor(wanted, cluster).some(({ ID }) => !ran.some(({ NodeID }) => NodeID === ID));
  });
  if (doubted.length === 0) return [];

  const message = say(
    'Swarmscope doesn’t know whether each node can pull the image {0}, which has no digest.',
    shortList(doubted.map(({ image }) => image)),
  );
  return [limitOf(noDigest, namesOf(doubted), message)];
}
