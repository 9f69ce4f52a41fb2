import type { Node, Platform, Task } from '../api';
import { normalizeArchitecture } from '../simulation/swarm/scheduler/filters';
import { shortList } from './swarm-problem';

const textOf = ({ OS, Architecture }: Platform): string =>
  [OS, normalizeArchitecture(Architecture)].filter(Boolean).join('/');

/**
 * Returns the platforms that the registry listed for a task's image, except build attestations, whose OS is `unknown`.
 */
export const imagePlatforms = ({ Spec }: Task): string[] =>
  (Spec.Placement?.Platforms ?? []).filter(({ OS }) => OS !== 'unknown').map(textOf);

export const nodePlatform = ({ Description }: Node): string => textOf(Description?.Platform ?? {});

/**
 * Names the platforms that an image must be built for. Omits "linux", unless the image is for another operating system.
 */
export function buildTargets(task: Task, nodes: readonly Node[]): string {
  const isLinux = imagePlatforms(task).every((platform) => !platform.startsWith('windows'));
  return shortList(
    nodes.map((node) => (isLinux ? nodePlatform(node).replace('linux/', '') : nodePlatform(node))).sort(),
  );
}
