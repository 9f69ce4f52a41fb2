// Names the next step towards an update in which no request to a route fails.
import type { Service, ServiceSpec } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { TraefikLabel } from '../../formats/proxies/traefik/labels';
import { pinsClients, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { isDatabase } from '../../observation/data/servers';
import { isGlobal } from '../../observation/observation';
import { candidatesFor } from '../../observation/room';
import { storedDataOf } from '../../stack/data/stored-data';
import type { TriedConnection } from '../connections/connection';
import { imageOf } from './deployment';
import type { ChangeContext, TrialService } from './evidence';
import type { PlannedRollout } from './plan';
import { hasTraefikRoute } from './rollouts';
import type { Warning } from './warnings';

/** `all` holds the copy's services after the change. */
export function* adviseOnOutages(
  context: ChangeContext,
  services: readonly TrialService[],
  all: ReadonlyMap<string, Pick<Service, 'Spec'>>,
  connections: readonly TriedConnection[] = [],
): Generator<Warning> {
  const routed = new Set(connections.flatMap(({ kind, leadsTo = [] }) => (kind === 'reference' ? [] : leadsTo)));

  for (const service of services) {
    const { name, wanted, rollout } = service;
    if (!rollout?.delays || rollout.isJob || !(routed.has(name) || hasTraefikRoute(wanted))) continue;

    const { proxy } = rollout.delays;
    const step = adviseOnUpdate(service, rollout, context);
    if (proxy) {
      const image = imageOf(all.get(proxy.service)?.Spec.TaskTemplate);
      yield {
        code: 'stale-proxy',
        services: [name],
        message: step ?? adviseOnProxy(wanted, proxy.refresh / 1_000, image),
      };
    } else if (step) yield { code: 'update-outage', services: [name], message: step };
  }
}

const startsFirst = ({ UpdateConfig }: ServiceSpec): boolean => UpdateConfig?.Order === 'start-first';

function adviseOnUpdate(
  service: TrialService,
  { updates, lowest, delays }: PlannedRollout,
  context: ChangeContext,
): Message | undefined {
  const { name, wanted } = service;
  if (updates.length === 0) return undefined;

  const losesRequests = lowest === 0 || delays?.proxy !== undefined;
  if (losesRequests && !startsFirst(wanted) && canStartFirst(service, context))
    return say(
      'Set update_config.order of {0} to start-first, so that the old task serves until the new one runs.',
      name,
    );

  // A health check only prolongs the time without any task.
  if (lowest === 0 || !delays?.lacksHealthCheck) return undefined;
  return say('Give {0} a health check. Without one, a new task gets requests before its application listens.', name);
}

/** True if a new task can run beside the old one: they share no files and no host port, and a node has room. */
function canStartFirst({ before, wanted, running }: TrialService, { cluster, images }: ChangeContext): boolean {
  const container = wanted.TaskTemplate.ContainerSpec ?? {};
  const hasData = storedDataOf(container, cluster?.volumes, images).some(
    ({ place }) => place !== 'shared' || isDatabase(container, images),
  );
  const hasHostPort = wanted.EndpointSpec?.Ports?.some(
    ({ PublishMode, PublishedPort }) => PublishMode === 'host' && PublishedPort,
  );
  if (hasData || hasHostPort || !before) return false;

  const swarm = { now: 0, nodes: cluster?.nodes, tasks: cluster?.tasks };
  const placed = { service: { ...before, Spec: wanted }, slots: [{ tasks: running }], swarm };
  const replaced = isGlobal(before) ? running : running.slice(0, 1).map((task) => ({ ...task, NodeID: undefined }));
  return replaced.every((task) =>
    candidatesFor({ ...task, Spec: wanted.TaskTemplate }, placed).candidates.some(({ failed }) => failed.size === 0),
  );
}

/** The seconds that an old task needs beyond the proxy's refresh, to finish its requests. */
const spareTime = 5;
const defaultGracePeriod = 10;

/** `refresh` is in seconds. */
function adviseOnProxy(spec: ServiceSpec, refresh: number, image: string): Message {
  const cause = say('Traefik sends requests to a stopped task of {0} for up to {1}s.', spec.Name, refresh);
  const step = chooseProxyStep(spec, refresh, image);
  return step ? say('{0} {1}', [cause], [step]) : cause;
}

function chooseProxyStep(spec: ServiceSpec, refresh: number, image: string): Message | undefined {
  const labels = readTraefikLabels(spec.Labels);
  // A service in the mode dnsrr has no virtual IP, and a cookie can't choose a task behind one.
  if (spec.EndpointSpec?.Mode !== 'dnsrr' && !labels.some(pinsClients))
    return say(
      'Add the label traefik.{0}=true, which makes Traefik use the virtual IP instead.',
      nameVirtualIPSetting(labels, image),
    );

  if (!startsFirst(spec))
    return refresh > 1
      ? say('To shorten that time, lower the setting refreshSeconds of Traefik’s provider.')
      : undefined;

  const serving = Math.ceil(refresh) + spareTime;
  const { StopGracePeriod } = spec.TaskTemplate.ContainerSpec ?? {};
  const gracePeriod = StopGracePeriod === undefined ? defaultGracePeriod : Number(StopGracePeriod) / 1e9;
  return gracePeriod >= serving
    ? say('No request fails if the application keeps serving for {0}s after SIGTERM.', serving)
    : say(
        'Let the application keep serving for {0}s after SIGTERM, and set stop_grace_period to {1}s.',
        serving,
        serving + spareTime,
      );
}

const firstVersion = /:v?1\./;
const beforeSwarmLabels = /:v?(?:2\b|3\.[01]\b|3\.2\.[01]\b)/;

function nameVirtualIPSetting(labels: readonly TraefikLabel[], image: string): string {
  if (firstVersion.test(image)) return 'backend.loadbalancer.swarm';

  // Traefik skips a service that has labels with both prefixes.
  return beforeSwarmLabels.test(image) || labels.some(({ kind }) => kind === 'docker')
    ? 'docker.lbswarm'
    : 'swarm.lbswarm';
}
