// SwarmKit keeps a service's login for its registry in `PullOptions`, which the Engine API doesn't show. Stored swarms keep no
// passwords, so ours only says whether there was a login. Those of earlier releases lack it, and pull as if there was one.
import type { ContainerSpec, TaskSpec } from '../api';

type StoredContainerSpec = ContainerSpec & { readonly PullOptions?: { readonly isAnonymous: boolean } };

export const pullsAnonymously = (spec: { readonly ContainerSpec?: StoredContainerSpec }): boolean =>
  spec.ContainerSpec?.PullOptions?.isAnonymous === true;

export function withPullOptions(spec: TaskSpec, isAnonymous: boolean): TaskSpec {
  const ContainerSpec: StoredContainerSpec = { ...spec.ContainerSpec, PullOptions: { isAnonymous } };
  return spec.ContainerSpec ? { ...spec, ContainerSpec } : spec;
}
