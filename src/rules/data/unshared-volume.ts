import type { Service, Task } from '../../api';
import type { VolumeSummary } from '../../client/engine-client';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { mountsFileServer } from '../../observation/data/mounts';
import { byID, isRunning, nodeNameOf, tasksByService } from '../../observation/observation';
import { aboutService, hostnameOf, shortList } from '../../observation/swarm-problem';
import { isNamedVolume } from '../../stack/data/node-volumes';
import type { Cause } from '../cause';
import type { ExaminedSwarm, Sign } from '../in-swarm';

export const unsharedVolume: Cause = {
  code: 'unshared-volume',
  page: {
    title: 'A network volume may exist on one node only',
    what: '`docker volume create` defines a volume on one node. A service that only names that volume gets an empty local one on each other node, without an error.',
    details: [
      '`doctor` compares the volumes of the nodes that run the service. If it can’t reach one on which you have created the volume, ignore this code.',
    ],
    fix: 'Put the driver’s options into the service’s mount, so that each node creates the same volume. A node keeps a volume that it already has, so use a new name.',
    example: 'volumes:\n  photos-nfs:\n    driver_opts: {type: nfs, o: "addr=192.0.2.10", device: ":/photos"}',
    manual: 'doctor.md#problems',
  },
  inReport: (swarm, { services }) => services.flatMap((service) => findUnsharedVolumes(service, swarm)),
};

const isOnFileServer = (volume: VolumeSummary | undefined): boolean =>
  volume?.Driver === 'local' && mountsFileServer(volume.Options ?? {});

function findUnsharedVolumes(service: Service, swarm: ExaminedSwarm): Sign[] {
  const { self, volumes = [], nodeVolumes = new Map<string, readonly VolumeSummary[]>() } = swarm;
  const mounts = service.Spec.TaskTemplate.ContainerSpec?.Mounts?.filter(isNamedVolume) ?? [];
  if (!self || mounts.length === 0) return [];

  const lists = new Map([[self.NodeID, volumes], ...nodeVolumes]);
  const running = (tasksByService(swarm).get(service.ID) ?? []).filter(isRunning);
  const namesOf = (tasks: readonly Task[]) => shortList(tasks.map((task) => nodeNameOf(swarm, task)).sort());

  return mounts.flatMap(({ Source = '', VolumeOptions }): Sign[] => {
    const volumeOn = (nodeID = '') => lists.get(nodeID)?.find(({ Name }) => Name === Source);
    const sharing = [...lists.keys()].filter((nodeID) => isOnFileServer(volumeOn(nodeID)));
    if (sharing.length === 0) return [];

    const about = { level: 'warning', subject: aboutService(service), serviceIDs: [service.ID] } as const;
    const local = running.filter(
      ({ NodeID }) => volumeOn(NodeID)?.Driver === 'local' && !isOnFileServer(volumeOn(NodeID)),
    );
    if (local.length > 0) {
      const others = sharing.flatMap((id) => byID(swarm.nodes, id) ?? []).map(hostnameOf);
      return [{ ...about, ...describeLocalVolume(service, Source, namesOf(local), shortList(others.sort())) }];
    }

    const hasOptions = Object.keys(VolumeOptions?.DriverConfig?.Options ?? {}).length > 0;
    const unseen = running.filter(({ NodeID = '' }) => !lists.has(NodeID));
    if (hasOptions || unseen.length === 0) return [];
    return [{ ...about, ...describeUnseenVolume(service, Source, namesOf(unseen)) }];
  });
}

const describeLocalVolume = ({ Spec }: Service, volume: string, nodes: string, sharing: string) => ({
  message: say(
    '{0} uses a local volume on {1}, although the volume {2} is on a file server on {3}.',
    Spec.Name,
    nodes,
    volume,
    sharing,
  ),
  evidence: [],
  fix: say(
    "Save the volume's files on {0}, and mount a volume with a new name and with the options in the service's spec.",
    nodes,
  ),
});

const describeUnseenVolume = ({ Spec }: Service, volume: string, nodes: string) => ({
  message: say(
    'The volume {0} is on a file server only where it was created with its options. Unless you did that on {1} too, {2} uses an empty local volume there.',
    volume,
    nodes,
    Spec.Name,
  ),
  evidence: [say("Another node's volume has the options of a file server, and the service's mount has none.")],
  fix: say(
    "Inspect the volume on {0}. If it lacks the options, save its files, and mount a volume with a new name and with the options in the service's spec.",
    nodes,
  ),
  command: `docker volume inspect ${quoteIfNeeded(volume)}`,
});
