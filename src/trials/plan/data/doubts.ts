// Doubts about the data that a service's new tasks open.

import { say } from '../../../formats/message';
import { isPerSlot } from '../../../observation/data/mounts';
import { isDatabase } from '../../../observation/data/servers';
import { shortList } from '../../../observation/finding';
import { replicasOf } from '../../../observation/slots';
import { withImageRecords } from '../../../simulation/daemon/images/images-text';
import { findIgnoredSettings } from '../../../stack/data/first-start';
import { mayHoldDatabase, storedDataOf } from '../../../stack/data/stored-data';
import type { Doubt } from '../doubts';
import type { ChangeContext, ChangedService } from '../evidence';
import { nodesFor } from '../evidence';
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

/** Yields doubts about the changed settings that the image reads only while it creates its data. */
export function* firstStartDoubts(
  { name, before, wanted }: ChangedService,
  { cluster, images, isPresumedWorking }: ChangeContext,
): Generator<Doubt> {
  const container = wanted.TaskTemplate.ContainerSpec;
  if (!before || !cluster || !container?.Mounts?.length) return;

  const tasks = cluster.tasks?.filter(({ ServiceID }) => ServiceID === before.ID) ?? [];
  const lastSpec = isPresumedWorking ? before.Spec.TaskTemplate : lastHoldersOf(before, tasks, cluster)[0]?.spec;
  const old = lastSpec?.ContainerSpec;
  const ignored = old && findIgnoredSettings(old, container, images);
  if (!ignored) return;

  if (ignored.settings.length > 0) {
    const message = say(
      '{0} reads {1} only at its first start, and already has data in {2}. The change has no effect, unless you also make it in the server by hand.',
      name,
      shortList(ignored.settings),
      ignored.storage,
    );
    yield { kind: 'specific', code: 'first-start-setting', services: [name], message };
  }
  if (ignored.passwords.length === 0) return;

  const message = say(
    'Swarmscope doesn’t know whether {0} accepts the new {1}. The service’s image reads the password only at the first start, and the existing data in {2} keeps the old password. If the old and new passwords differ, change the password in the database first.',
    name,
    shortList(ignored.passwords),
    ignored.storage,
  );
  yield { kind: 'specific', code: 'first-start-password', services: [name], message };
}
