// Finds databases whose running replicas each have their own data.
import { say } from '../../formats/message';
import { isPerSlot } from '../../observation/data/mounts';
import { aboutService, shortList } from '../../observation/finding';
import { isGlobal, isJob, isRunning, nodeNameOf, tasksByService } from '../../observation/observation';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import { unreplicatedDataOf } from '../../stack/data/stored-data';
import type { ExaminedSwarm, Sign, SwarmScope } from '../in-swarm';

export function findSplitDatabases(swarm: ExaminedSwarm, { services }: SwarmScope): Sign[] {
  return services.flatMap((service): Sign[] => {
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

    return [
      {
        message: say(
          'The service {0} runs several database servers under one name, on {1}, and each has its own data. Clients get different answers, because nothing in its spec sets up replication.',
          service.Spec.Name,
          shortList(nodes),
        ),
        fix: say(
          'Back up the data of each task, and merge it. Then run one replica, constrained to the node with the merged data.',
        ),
        severity: 'warning',
        subject: aboutService(service),
        evidence,
        serviceIDs: [service.ID],
      },
    ];
  });
}
