// Finds the changed settings that an image reads only while it creates its data.

import { findIgnoredSettings } from '../../stack/data/first-start';
import type { ChangeFacts } from '../on-copy';
import { startingServices } from '../on-copy';
import { lastHoldersOf } from './holders';

export function* findIgnoredChanges(facts: ChangeFacts) {
  const { cluster, images, isPresumedWorking } = facts;

  for (const { name, before, wanted } of startingServices(facts)) {
    const container = wanted.TaskTemplate.ContainerSpec;
    if (!before || !cluster || !container?.Mounts?.length) continue;

    const tasks = cluster.tasks?.filter(({ ServiceID }) => ServiceID === before.ID) ?? [];
    const lastSpec = isPresumedWorking ? before.Spec.TaskTemplate : lastHoldersOf(before, tasks, cluster)[0]?.spec;
    const ignored = lastSpec?.ContainerSpec && findIgnoredSettings(lastSpec.ContainerSpec, container, images);
    if (ignored) yield { name, ...ignored };
  }
}
