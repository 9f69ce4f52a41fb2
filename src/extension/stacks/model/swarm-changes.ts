import type { ClusterView } from '../../../stack/checks';
import type { ClusterModel } from '../../../views/model/cluster-model';

/**
 * Returns true if the model's swarm differs from the one that a plan read. Tasks don't count: with one crash loop, every
 * plan would be outdated at once.
 */
export function hasSwarmChanged(read: ClusterView, { objects, data }: Pick<ClusterModel, 'objects' | 'data'>): boolean {
  const differs = <T>(before: readonly T[] = [], now: readonly T[], keyOf: (item: T) => string) => {
    const keys = new Set(before.map(keyOf));
    return before.length !== now.length || now.some((item) => !keys.has(keyOf(item)));
  };
  const overlays = (networks: ClusterView['networks'] = []) => networks.filter(({ Driver }) => Driver === 'overlay');
  const dataDiffers = (type: 'secret' | 'config') =>
    data.isRead &&
    data.failures[type] === undefined &&
    differs(
      read[`${type}s`]?.map(({ ID }) => ID),
      data.named(type).map(({ id }) => id),
      String,
    );
  return (
    differs(read.services, objects.services.values(), ({ ID, Version }) => `${ID} ${Version.Index}`) ||
    // Compare nodes by content, not version: a node's version also changes with each new session of its agent.
    differs(read.nodes, objects.nodes.values(), ({ ID, Spec, Status }) => JSON.stringify([ID, Spec, Status?.State])) ||
    differs(overlays(read.networks), overlays(objects.networks.values()), ({ Id }) => Id) ||
    dataDiffers('secret') ||
    dataDiffers('config')
  );
}
