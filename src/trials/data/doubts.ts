// Doubts about the data that a service's new tasks open.

import type { ContainerSpec } from '../../api';
import { isPerSlot } from '../../diagnosis/data/mounts';
import { isDatabase } from '../../diagnosis/data/servers';
import { shortList } from '../../diagnosis/finding';
import { replicasOf } from '../../diagnosis/slots';
import { say } from '../../formats/message';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import { mayHoldDatabase, storedDataOf } from '../../stack/data/stored-data';
import { imageDefinitionOf } from '../fitting/assumed-images';
import type { Doubt } from '../plan/doubts';
import type { ChangeContext, ChangedService } from '../plan/evidence';
import { nodesFor } from '../plan/evidence';
import { lastHoldersOf } from './holders';

/** Matches the targets of mounts that hold settings or a single file, which programs rarely lock. */
const unlockedTarget = /^\/etc\/|\.\w+$/;

/** Yields a doubt if the change lets two tasks write to the same files, which a database doesn't allow. */
export function* writerDoubts(
  { name, before, running, wanted }: ChangedService,
  { cluster, images }: Pick<ChangeContext, 'cluster' | 'images'>,
  isReplaced: boolean,
): Generator<Doubt> {
  const sharesNode = new Set(running.map(({ NodeID }) => NodeID)).size < running.length;
  if (!before || !cluster || sharesNode) return;

  const { ContainerSpec: container = {}, Placement } = wanted.TaskTemplate;
  const replicas = wanted.Mode?.Replicated?.Replicas ?? 0;
  const overlaps = isReplaced && running.length > 0 && wanted.UpdateConfig?.Order === 'start-first';
  const grows = replicas > Math.max(1, replicasOf(before));
  if (!overlaps && !grows) return;

  const meetOnNode = Placement?.MaxReplicas !== 1 && (overlaps || replicas > nodesFor(wanted, cluster).length);
  const contested = storedDataOf(container, cluster.volumes).filter(({ mount, place }) => {
    // The old and the new task of an update have the same slot.
    if (!mount.Source || (isPerSlot(mount) && !overlaps)) return false;
    if (place !== 'node' && isDatabase(container, withImageRecords(images, cluster.images)))
      return mayHoldDatabase(mount);
    if (mount.Type === 'bind' && unlockedTarget.test(mount.Target ?? '')) return false;
    return place !== 'shared' && meetOnNode;
  });
  if (contested.length === 0) return;

  const sources = shortList(contested.map((data) => data.name));
  const message = overlaps
    ? say(
        'With start-first, the old and the new task run at the same time. Swarmscope doesn’t know whether the new task of {0} can use {1} while the old one still does.',
        name,
        sources,
      )
    : say('Swarmscope doesn’t know whether two tasks of {0} can use {1} at the same time.', name, sources);
  yield { kind: 'specific', code: 'shared-data', services: [name], message };
}

/** Yields a doubt if the change sets a password that the image reads only while it creates its data. */
export function* passwordDoubts(
  { name, before, wanted }: ChangedService,
  { cluster, images }: Pick<ChangeContext, 'cluster' | 'images'>,
): Generator<Doubt> {
  const container = wanted.TaskTemplate.ContainerSpec;
  if (!before || !cluster || !container?.Mounts?.length) return;
  const variables = imageDefinitionOf(container.Image ?? '', images)?.firstStartPasswords;
  if (!variables) return;

  const tasks = cluster.tasks?.filter(({ ServiceID }) => ServiceID === before.ID) ?? [];
  const old = lastHoldersOf(before, tasks, cluster)[0]?.spec.ContainerSpec;
  const existing = storedDataOf(container, cluster.volumes).find(
    ({ mount }) => mount.Source && mayHoldDatabase(mount) && old?.Mounts?.some(({ Source }) => Source === mount.Source),
  );
  if (!old || !existing) return;

  // A value that only moves to another spelling of its variable, as from MYSQL_ to MARIADB_, isn't new.
  const renamed = variables.filter((variable) => !passwordOf(container, variable)).map((gone) => passwordOf(old, gone));
  const changed = variables.filter((variable) => {
    const password = passwordOf(container, variable);
    return password && password !== passwordOf(old, variable) && !renamed.includes(password);
  });
  if (changed.length === 0) return;

  const message = say(
    'Swarmscope doesn’t know whether {0} accepts the new {1}. The service’s image reads the password only at the first start, and the existing data in {2} keeps the old password. If the old and new passwords differ, change the password in the database first.',
    name,
    shortList(changed),
    existing.name,
  );
  yield { kind: 'specific', code: 'first-start-password', services: [name], message };
}

/** Returns a text that changes whenever a password may change. A secret never changes, so its name stands for it. */
function passwordOf({ Env, Secrets, Configs }: ContainerSpec, variable: string): string | undefined {
  const read = (key: string) => Env?.findLast((pair) => pair.startsWith(`${key}=`))?.slice(key.length + 1);
  const path = read(`${variable}_FILE`);
  if (!path) return read(variable);

  const secret = Secrets?.find(({ File }) => [File?.Name, `/run/secrets/${File?.Name}`].includes(path));
  const config = Configs?.find(({ File }) => [File?.Name, `/${File?.Name}`].includes(path));
  return `file ${secret?.SecretName ?? config?.ConfigName ?? path}`;
}
