// SwarmKit keeps a service's registry login in `PullOptions`, which the Engine API hides. The simulation stores no
// passwords, so its `PullOptions` records only whether there was a login. Swarms stored by earlier releases lack the
// field, and pull as if logged in.
import type { ContainerSpec, TaskSpec } from '../../api';

type StoredContainerSpec = ContainerSpec & { readonly PullOptions?: { readonly isAnonymous: boolean } };

export const pullsAnonymously = (spec: { readonly ContainerSpec?: StoredContainerSpec }): boolean =>
  spec.ContainerSpec?.PullOptions?.isAnonymous === true;

export function withPullOptions(spec: TaskSpec, isAnonymous: boolean): TaskSpec {
  const ContainerSpec: StoredContainerSpec = { ...spec.ContainerSpec, PullOptions: { isAnonymous } };
  return spec.ContainerSpec ? { ...spec, ContainerSpec } : spec;
}
