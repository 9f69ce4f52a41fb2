import { officialImages } from '../../../formats/image-names';
import { isImageReference, parseReference } from '../../../formats/reference';
import type { Report } from '../../../rules/check/report';
import { constraintText } from '../../../simulation/swarm/constraint';
import { unsetText } from '../../compose/interpolate';
import type { ComposeService } from '../../compose/types';
import { taggedImage } from '../../deploy/image';
import { capacityFor, demandOf, isPinned } from '../cluster/capacity';
import type { ClusterView } from '../cluster/cluster-view';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';

/**
 * Reports an image that no registry can have, if its service must run on nodes other than the one that built the image.
 */
export function checkLocalImages(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  let holders: ReadonlySet<string> | undefined;
  for (const [name, service] of view.services) {
    const { image = '' } = service;
    if (!isImageReference(image)) continue;
    const { repository } = parseReference(image);
    if (repository.includes('/') || officialImages.has(repository)) continue;
    holders ??= imagesOnNodes(cluster);
    const hasImage = (node: string) => holders!.has(`${node} ${taggedImage(image)}`);
    if (!needsOtherNodes(service, view.replicasOf(service), cluster?.nodes, hasImage)) continue;
    const message = say(
      '"{0}" names no registry and isn’t an official image, so other nodes can’t pull it and reject the tasks of "{1}". Push it to a registry, and use that name.',
      repository,
      name,
    );
    report.add(view, ['services', name, 'image'], 'warning', 'local-image', message);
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
  if (constraints.some((text) => text.includes(unsetText))) return false;
  const avoidsManagers = constraints.some((text) => /^node\.role *(== *worker|!= *manager)$/i.test(text));
  // A constraint on a role or a label may select exactly the node that has the image.
  const mayChooseOne = constraints.some((text) => /^(?!node\.platform).*==|!= *worker$/i.test(text));
  if (!nodes) return avoidsManagers || (replicas !== 1 && !mayChooseOne);
  const rooms = capacityFor(demand, nodes);
  const usable = nodes.filter((_, index) => rooms[index]!.tasks > 0);
  return usable.some(({ ID }) => !hasImage(ID)) && (avoidsManagers || (replicas !== 1 && usable.length > 1));
}
