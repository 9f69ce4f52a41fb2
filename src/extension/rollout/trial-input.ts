import type { ProfileName, Service } from '../../api';
import type { ClusterView } from '../../stack/checks';
import { readManagerImages } from '../../stack/images/manager-images';
import { mayBeTraefik } from '../../trials/connections/roles';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { profileOf } from '../cluster/profile';

/**
 * The update preview ignores the swarm's other services if they have more tasks than this, so that it stays fast while
 * the user edits a setting.
 */
const maxOtherTasks = 500;

/** Collects the data from which a trial copies the active cluster, with notes on the copy's limits. */
export async function trialInputOf(
  app: App,
  service: Service,
): Promise<{
  readonly cluster: ClusterView;
  /** The cluster's full state, if it is simulated and small. */
  readonly state: readonly string[] | undefined;
  readonly profile: ProfileName;
  readonly notes: readonly string[];
}> {
  const { nodes, networks } = app.model.objects;
  const others = app.model.objects.services.values().filter(({ ID }) => ID !== service.ID);
  const otherTasks = others.reduce((sum, { ServiceStatus }) => sum + (ServiceStatus?.DesiredTasks ?? 0), 0);
  const alone = otherTasks > maxOtherTasks;
  // Traefik's refresh is a part of the outage.
  const services = [...(alone ? others.filter(mayBeTraefik) : others), service];
  const uses = (kind: 'Secrets' | 'Configs') =>
    services.some(({ Spec }) => (Spec.TaskTemplate.ContainerSpec?.[kind] ?? []).length > 0);
  const [secrets, configs, tasks, images] = await Promise.all([
    uses('Secrets') ? app.client.secrets.list() : [],
    uses('Configs') ? app.client.configs.list() : [],
    app.real === undefined ? undefined : app.client.tasks.list(alone ? { service: services.map(({ ID }) => ID) } : {}),
    app.real === undefined ? [] : readManagerImages(app.client, [service]),
  ]);
  return {
    cluster: { nodes: nodes.values(), networks: networks.values(), services, tasks, secrets, configs, images },
    state: app.real === undefined && !alone ? await app.client.lab.state() : undefined,
    profile: await profileOf(app.client),
    notes: [
      ...(alone
        ? [t('This simulated update leaves out the other services, so the real swarm may have less free capacity.')]
        : []),
      ...(app.real === undefined
        ? []
        : [
            t(
              'The simulated update runs its steps in the same order as Docker. The times to pull images and start tasks are estimates.',
            ),
          ]),
    ],
  };
}
