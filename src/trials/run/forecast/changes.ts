import type { ClusterView } from '../../../stack/checks';
import type { Change } from '../prepared/changes';
import { changesOf as changesOfSteps } from '../prepared/changes';
import { storedObject } from '../prepared/objects';
import { stepOf } from '../prepared/prepare';
import type { WriteRequest } from './requests';
import { subjectOf } from './requests';

/** Describes each request's change. Only those to services get their names and fields from the cluster. */
export function changesOf(cluster: ClusterView, requests: readonly WriteRequest[]): Change[] {
  const services = new Map(cluster.services?.map((service) => [service.ID, service]));
  const steps = requests.map((request) => stepOf(request, storedObject(services.get(subjectOf(request).id ?? ''))));
  return changesOfSteps(steps, cluster);
}
