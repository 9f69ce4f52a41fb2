// Finds databases whose running replicas each have their own data.

import type { Service } from '../../api';
import type { Finding } from '../../diagnosis';
import { causeOf } from '../../diagnosis/causes';
import { isPerSlot } from '../../diagnosis/data/mounts';
import { aboutService, shortList } from '../../diagnosis/finding';
import { isGlobal, isJob, isRunning, nodeNameOf, tasksByService } from '../../diagnosis/observation';
import { say } from '../../formats/message';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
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

    const cause = causeOf('split-data', service.Spec.Name, shortList(nodes));
    return [{ ...cause, severity: 'warning', subject: aboutService(service), evidence, services: [service.ID] }];
  });
}
