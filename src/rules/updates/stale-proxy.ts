import type { ServiceSpec } from '../../api/service';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { TraefikLabel } from '../../formats/proxies/traefik/labels';
import { pinsClients, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import type { Problem } from '../../problems/problem';
import { imageOf } from '../../stack/change/specs';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';
import { findRoutedUpdates, startsFirst } from './next-step';

export const staleProxy: Cause = {
  code: 'stale-proxy',
  isRemark: true,
  decidedBy: ['endpoint_mode', 'healthcheck.test', 'mode', 'replicas', 'stop_grace_period', 'update_config'],
  page: {
    title: 'A proxy may use stopped tasks during an update',
    what: 'Traefik refreshes its list of tasks only at intervals. Until the next refresh, it sends requests to tasks that the update has stopped.',
    fix: 'Update with `order: start-first`, and add a health check. Then set Traefik’s label `lbswarm`, or let the application keep serving after SIGTERM. The report names the next step for your service.',
  },
  onCopy: findPollingProxies,
};

function* findPollingProxies(facts: ChangeFacts): Generator<Problem> {
  for (const { service, proxy, step } of findRoutedUpdates(facts)) {
    if (!proxy) continue;

    const image = imageOf(facts.written?.get(proxy.service)?.Spec.TaskTemplate);
    yield effectOf(staleProxy, [service.name], step ?? adviseOnProxy(service.wanted, proxy.refresh / 1_000, image));
  }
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
