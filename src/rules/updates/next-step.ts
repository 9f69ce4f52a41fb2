// Names the next step towards an update in which no request to a route fails.

import type { ServiceSpec } from '../../api/service';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isDatabase } from '../../observation/data/servers';
import { isGlobal } from '../../observation/observation';
import type { PlannedRollout } from '../../observation/rollout';
import { candidatesFor } from '../../observation/room';
import type { TrialService } from '../../stack/change/changed-service';
import { hasTraefikRoute } from '../../stack/change/specs';
import { storedDataOf } from '../../stack/data/stored-data';
import type { ChangeFacts } from '../on-copy';

/** Yields the services that lose a task while they serve a route. */
export function* findRoutedUpdates(facts: ChangeFacts) {
  for (const service of facts.services) {
    const { name, wanted, rollout } = service;
    if (!rollout?.delays || rollout.isJob || !(facts.routed?.has(name) || hasTraefikRoute(wanted))) continue;

    yield { service, proxy: rollout.delays.proxy, step: adviseOnUpdate(service, rollout, facts) };
  }
}

export const startsFirst = ({ UpdateConfig }: ServiceSpec): boolean => UpdateConfig?.Order === 'start-first';

export const hasHostPort = ({ EndpointSpec }: ServiceSpec): boolean =>
  (EndpointSpec?.Ports ?? []).some(({ PublishMode, PublishedPort }) => PublishMode === 'host' && PublishedPort);

function adviseOnUpdate(
  service: TrialService,
  { updates, lowest, delays }: PlannedRollout,
  facts: ChangeFacts,
): Message | undefined {
  const { name, wanted } = service;
  if (updates.length === 0) return undefined;

  const losesRequests = lowest === 0 || delays?.proxy !== undefined;
  if (losesRequests && !startsFirst(wanted) && canStartFirst(service, facts))
    return say(
      'Set update_config.order of {0} to start-first, so that the old task serves until the new one runs.',
      name,
    );

  // A health check only prolongs the time without any task.
  if (lowest === 0 || !delays?.lacksHealthCheck) return undefined;
  return say('Give {0} a health check. Without one, a new task gets requests before its application listens.', name);
}

/** True if a new task can run beside the old one: they share no files and no host port, and a node has room. */
function canStartFirst({ before, wanted, running }: TrialService, { cluster, images }: ChangeFacts): boolean {
  const container = wanted.TaskTemplate.ContainerSpec ?? {};
  const hasData = storedDataOf(container, cluster?.volumes, images).some(
    ({ place }) => place !== 'shared' || isDatabase(container, images),
  );
  if (hasData || hasHostPort(wanted) || !before) return false;

  const swarm = { now: 0, nodes: cluster?.nodes, tasks: cluster?.tasks };
  const placed = { service: { ...before, Spec: wanted }, slots: [{ tasks: running }], swarm };
  const replaced = isGlobal(before) ? running : running.slice(0, 1).map((task) => ({ ...task, NodeID: undefined }));
  return replaced.every((task) =>
    candidatesFor({ ...task, Spec: wanted.TaskTemplate }, placed).candidates.some(({ failed }) => failed.size === 0),
  );
}
