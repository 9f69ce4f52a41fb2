// Finds volumes whose services run apart.
import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import { aboutService, shortList } from '../../observation/finding';
import { isGlobal, isRunning, nodeNameOf, tasksByService } from '../../observation/observation';
import { findCommonVolumes } from '../../stack/data/common-volumes';
import type { ExaminedSwarm, Sign, SwarmScope } from '../in-swarm';

/** Returns the volumes of the `services` whose users, in any stack, run on different nodes. */
export function findSplitVolumes(swarm: ExaminedSwarm, { services }: SwarmScope): Sign[] {
  const uses = (swarm.services ?? []).flatMap((owner) => {
    const running = isGlobal(owner) ? [] : (tasksByService(swarm).get(owner.ID)?.filter(isRunning) ?? []);

    return running.flatMap((task) => {
      const container = task.Spec.ContainerSpec ?? {};
      return (container.Mounts ?? []).map((mount) => ({ service: owner.Spec.Name, owner, container, mount, task }));
    });
  });

  return findCommonVolumes(uses, swarm.volumes).flatMap(([volume, same]): Sign[] => {
    const owners = [...new Set(same.map(({ owner }) => owner))];
    const subject = owners.find((owner) => services.includes(owner));
    const byNode = groupBy(same, ({ task }) => nodeNameOf(swarm, task));
    if (!subject || byNode.size < 2) return [];

    const listServices = (some: typeof same) => shortList(some.map(({ service }) => service).sort());
    const evidence = [...byNode].slice(0, 3).map(([node, there]) => say('{0} on {1}', listServices(there), node));
    return [
      {
        message: say(
          'The services {0} mount the volume {1} on different nodes, so they don’t see each other’s files.',
          listServices(same),
          volume,
        ),
        fix: say(
          'Copy the files to one node, and constrain all these services to it. Or use storage that all nodes share.',
        ),
        severity: 'warning',
        subject: aboutService(subject),
        evidence,
        serviceIDs: owners.map(({ ID }) => ID),
      },
    ];
  });
}
