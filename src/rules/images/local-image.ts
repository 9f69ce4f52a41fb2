import { officialImages } from '../../formats/image-names';
import { isImageReference, parseReference } from '../../formats/reference';
import type { Problem } from '../../problems/problem';
import { constraintText } from '../../simulation/swarm/constraint';
import { capacityFor, demandOf, isPinned } from '../../stack/checks/cluster/capacity';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { say } from '../../stack/checks/file-problem';
import type { ComposeService } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { taggedImage } from '../../stack/deploy/image';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';
import { imageMissing } from './image-missing';
import { imageLookupsOf } from './lookups';

export const localImage: Cause = {
  code: 'local-image',
  level: 'doubt',
  isCaseOf: imageMissing,
  isAboutFile: true,
  inFiles: checkLocalImages,
  page: {
    title: 'The image exists only on the node that built it',
    what: 'Nodes without the image reject the tasks with "No such image". A global service never runs on those nodes, and all replicas of a replicated service end up on the node that has the image.',
    rule: 'A swarm doesn’t copy images between nodes. If an image name has no slash, each node looks for the image among the official images of Docker Hub.',
    details: ['A plan reports this if one node has the image, but the registry doesn’t.'],
    fix: 'Push the image to a registry, and use the image’s full name in that registry. Or load the image on each node, or keep the service on the node that has the image.',
    example: 'image: registry.example.com/agent:1.0',
  },
  onCopy: findUnpushedImages,
};

/**
 * Reports an image that no registry can have, if its service must run on nodes other than the one that built the image.
 */
function checkLocalImages({ view, cluster }: FileFacts, report: Report): void {
  let holders: ReadonlySet<string> | undefined;
  for (const [name, service] of view.services) {
    const { image = '' } = service;
    if (!isImageReference(image)) continue;
    const { repository } = parseReference(image);
    if (repository.includes('/') || officialImages.has(repository) || hasUnknownPart(repository)) continue;
    holders ??= imagesOnNodes(cluster);
    const hasImage = (node: string) => holders!.has(`${node} ${taggedImage(image)}`);
    if (!needsOtherNodes(service, view.replicasOf(service), cluster?.nodes, hasImage)) continue;
    const message = say(
      '"{0}" names no registry and isn’t an official image, so other nodes can’t pull it and reject the tasks of "{1}". Push it to a registry, and use that name.',
      repository,
      name,
    );
    report.add(view, ['services', name, 'image'], 'warning', message);
  }
}

/** Returns `NODE IMAGE` for each running task, which proves that its node has the image. */
const imagesOnNodes = ({ tasks = [] }: ClusterView = {}): ReadonlySet<string> =>
  new Set(
    tasks
      .filter(({ Status }) => Status.State === 'running')
      .map(({ NodeID, Spec }) => `${NodeID} ${Spec.ContainerSpec?.Image?.replace(/@.*/, '')}`),
  );

/** Returns true if a service spreads over nodes or stays off the managers. `replicas` is undefined for a global one. */
function needsOtherNodes(
  service: ComposeService,
  replicas: number | undefined,
  nodes: ClusterView['nodes'],
  hasImage: (node: string) => boolean,
): boolean {
  const demand = demandOf(service);
  if (!demand || isPinned(demand) || replicas === 0) return false;
  const constraints = demand.constraints.map(constraintText);
  if (hasUnknownPart(constraints)) return false;
  const avoidsManagers = constraints.some((text) => /^node\.role *(== *worker|!= *manager)$/i.test(text));
  // A constraint on a role or a label may select exactly the node that has the image.
  const mayChooseOne = constraints.some((text) => /^(?!node\.platform).*==|!= *worker$/i.test(text));
  if (!nodes) return avoidsManagers || (replicas !== 1 && !mayChooseOne);
  const rooms = capacityFor(demand, nodes);
  const usable = nodes.filter((_, index) => rooms[index]!.tasks > 0);
  return usable.some(({ ID }) => !hasImage(ID)) && (avoidsManagers || (replicas !== 1 && usable.length > 1));
}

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
