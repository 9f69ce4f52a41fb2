import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { differingKeys } from '../../stack/change/specs';
import { scopedName } from '../../stack/convert/namespace';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';

export const ignoredVolumeEdit: Cause = {
  code: 'ignored-volume-edit',
  isRemark: true,
  page: {
    title: 'Nodes ignore changes to an existing volume',
    what: 'A node that already has a volume of that name keeps its old driver and options.',
    fix: 'Give the volume a new name, and copy the data into the new volume.',
  },
  onCopy: findVolumeEdits,
};

/**
 * Warns of volume edits that Docker ignores. Only the manager's volumes can be listed, so other nodes' options are
 * inferred from the current mounts.
 */
function* findVolumeEdits({ stack = '', loaded, cluster, isTried, services }: ChangeFacts): Generator<Problem> {
  if (!loaded || !isTried) return;
  const mounts = services.flatMap(({ before }) => before?.Spec.TaskTemplate.ContainerSpec?.Mounts ?? []);
  const present = Map.groupBy(
    [
      ...(cluster?.volumes ?? []),
      ...mounts.map(({ Source, VolumeOptions: { DriverConfig } = {} }) => ({
        Name: Source,
        Driver: DriverConfig?.Name || 'local',
        Options: DriverConfig?.Options,
      })),
    ],
    ({ Name }) => Name,
  );
  const plain = (driver = 'local') => driver.replace(/:latest$/, '');
  for (const [key, { external, driver, driver_opts, name = scopedName(stack, key) }] of Object.entries(
    loaded.config.volumes,
  )) {
    const [volume] = present.get(name) ?? [];
    if (external || !volume) continue;
    const edits = [
      ...(plain(volume.Driver) === plain(driver) ? [] : ['driver']),
      ...differingKeys('driver_opts', volume.Options, driver_opts),
    ];
    if (edits.length === 0) continue;
    const message = say(
      'Nodes that already have the volume {0} ignore changes to these settings: {1}. Give the volume a new name to apply the changes.',
      name,
      edits.join(', '),
    );
    yield effectOf(ignoredVolumeEdit, [], message);
  }
}
