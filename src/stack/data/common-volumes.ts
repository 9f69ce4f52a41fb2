// Finds the local volumes through which several services exchange files. That works only on one node.
import type { ContainerSpec, Mount } from '../../api';
import type { VolumeSummary } from '../../client/engine-client';
import { dataPlaceOf } from '../../observation/data/mounts';
import { isDatabase, runsDatabaseServer } from '../../observation/data/servers';
import { containerFacts } from '../../simulation/daemon/images/facts';

export interface VolumeUse {
  readonly service: string;
  readonly container: ContainerSpec;
  readonly mount: Mount;
}

/** Returns the uses of each such volume, by its name. */
export function findCommonVolumes<Use extends VolumeUse>(
  uses: readonly Use[],
  volumes?: readonly VolumeSummary[],
  images?: string,
): [name: string, uses: Use[]][] {
  // A template gives each service or task a volume of its own.
  const named = uses.filter(({ mount: { Type, Source } }) => Type === 'volume' && Source && !Source.includes('{{'));

  return [...Map.groupBy(named, ({ mount }) => mount.Source ?? '')].filter(([, same]) => {
    if (new Set(same.map(({ service }) => service)).size < 2) return false;

    const isWritten = same.some(({ mount, container }) => dataPlaceOf(mount, container, volumes, images) === 'node');
    return isWritten && !same.every(({ container }) => needsOwnFiles(container, images));
  });
}

/** The members of a database cluster may use one name for their separate volumes. */
function needsOwnFiles(container: ContainerSpec, images?: string): boolean {
  const role = containerFacts(container, images).role?.value;
  return role === 'database'
    ? runsDatabaseServer(container, images)
    : role !== 'application' && isDatabase(container, images);
}
