// Finds databases whose running replicas each have their own data, and volumes whose services run apart.

import type { Service } from '../../api';
import type { Finding } from '../../diagnosis';
import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import { isPerSlot } from '../../observation/data/mounts';
import { aboutService, shortList } from '../../observation/finding';
import { isGlobal, isJob, isRunning, nodeNameOf, tasksByService } from '../../observation/observation';
import { describeSplitData } from '../../rules/data/split-data';
import { describeSplitVolume } from '../../rules/data/split-volume';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import { findCommonVolumes } from '../../stack/data/common-volumes';
import { unreplicatedDataOf } from '../../stack/data/stored-data';
import type { ExaminedSwarm } from './report';

export function splitDatabases(swarm: ExaminedSwarm, services: readonly Service[]): Finding[] {
  return services.flatMap((service): Finding[] => {
    const data = unreplicatedDataOf(
      service.Spec.TaskTemplate.ContainerSpec,
      swarm.volumes,
      withImageRecords(undefined, swarm.images),
    );
    if (!data || isJob(service)) return [];

    // During an update with start-first, one slot has two tasks.
    const running = tasksByService(swarm).get(service.ID)?.filter(isRunning) ?? [];
    const slots = new Set(running.map((task) => (isGlobal(service) ? task.NodeID : task.Slot)));
    const nodes = [...new Set(running.map((task) => nodeNameOf(swarm, task)))].sort();
    const isApart = nodes.length > 1 || !data.mount.Source || isPerSlot(data.mount);
    if (slots.size < 2 || !isApart) return [];

    const evidence = running
      .slice(0, 3)
      .map((task) => say('Task {0} writes to {1} on {2}.', task.ID.slice(0, 12), data.name, nodeNameOf(swarm, task)));
    if (data.place === 'unknown')
      evidence.push(
        say('If the nodes share {0}, the database servers write to the same files, which corrupts them.', data.name),
      );

    const cause = describeSplitData(service.Spec.Name, shortList(nodes));
    return [{ ...cause, severity: 'warning', subject: aboutService(service), evidence, services: [service.ID] }];
  });
}

/** Returns the volumes of the `services` whose users, in any stack, run on different nodes. */
export function findSplitVolumes(swarm: ExaminedSwarm, services: readonly Service[]): Finding[] {
  const uses = (swarm.services ?? []).flatMap((owner) => {
    const running = isGlobal(owner) ? [] : (tasksByService(swarm).get(owner.ID)?.filter(isRunning) ?? []);

    return running.flatMap((task) => {
      const container = task.Spec.ContainerSpec ?? {};
      return (container.Mounts ?? []).map((mount) => ({ service: owner.Spec.Name, owner, container, mount, task }));
    });
  });

  return findCommonVolumes(uses, swarm.volumes).flatMap(([volume, same]): Finding[] => {
    const owners = [...new Set(same.map(({ owner }) => owner))];
    const subject = owners.find((owner) => services.includes(owner));
    const byNode = groupBy(same, ({ task }) => nodeNameOf(swarm, task));
    if (!subject || byNode.size < 2) return [];

    const listServices = (some: typeof same) => shortList(some.map(({ service }) => service).sort());
    const evidence = [...byNode].slice(0, 3).map(([node, there]) => say('{0} on {1}', listServices(there), node));
    const cause = describeSplitVolume(listServices(same), volume);
    return [
      { ...cause, severity: 'warning', subject: aboutService(subject), evidence, services: owners.map(({ ID }) => ID) },
    ];
  });
}
