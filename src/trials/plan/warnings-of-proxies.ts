// Warns that Traefik may send requests to stopped tasks, because it routes directly to tasks and polls their list.
import type { Service, ServiceSpec } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { TraefikLabel } from '../../formats/proxies/traefik/labels';
import {
  choosesVirtualIP,
  disablesTraefik,
  isEnableLabel,
  isRuleLabel,
  isServerUrlLabel,
  pinsClients,
  readTraefikLabels,
} from '../../formats/proxies/traefik/labels';
import { mayBeTraefik } from '../connections/roles';
import type { TrialService } from './evidence';
import type { Warning } from './warnings';

const refreshSetting = /refreshseconds[= ](\w+)/i;
const firstVersion = /:v?1\./;
const beforeSwarmLabels = /:v?(?:2\b|3\.[01]\b|3\.2\.[01]\b)/;

const hasLabel = ({ Labels }: ServiceSpec, test: (label: TraefikLabel) => boolean): boolean =>
  readTraefikLabels(Labels).some(test);

/** `all` holds the copy's services after the change. */
export function* staleProxies(
  services: readonly TrialService[],
  all: ReadonlyMap<string, Pick<Service, 'Spec'>>,
): Generator<Warning> {
  if (!services.some(({ stopped, isReplaced }) => isReplaced || stopped.length > 0)) return;
  const proxies = [...all.values()].filter(mayBeTraefik).map(({ Spec }) => Spec);

  for (const { name, after, rollout } of services) {
    const stopsTask = rollout?.tasks.some(
      ({ states, stopAt }) => states[0]?.state === 'running' && stopAt !== undefined,
    );
    if (!stopsTask || !isRoutedToTasks(after.Spec)) continue;

    const networks = new Set(after.Spec.TaskTemplate.Networks?.map(({ Target }) => Target));
    const proxy = proxies.find(({ TaskTemplate }) => TaskTemplate.Networks?.some(({ Target }) => networks.has(Target)));
    if (!proxy || proxy.Name === name) continue;

    const { Image = '', Args = [], Env = [] } = proxy.TaskTemplate.ContainerSpec ?? {};
    const period = refreshSetting.exec([...Args, ...Env].join(' '))?.[1] ?? '15';
    const message = say(
      'Requests to {0} can fail during the update: Traefik ({1}) refreshes its task list every {2}, and sends requests to stopped tasks until then. {3}',
      name,
      proxy.Name,
      period.replace(/\d$/, '$&s'),
      [adviceFor(after.Spec, Image)],
    );
    yield { code: 'stale-proxy', message };
  }
}

function isRoutedToTasks(spec: ServiceSpec): boolean {
  const isRouted = hasLabel(spec, isEnableLabel) || hasLabel(spec, isRuleLabel);
  return isRouted && ![disablesTraefik, choosesVirtualIP, isServerUrlLabel].some((test) => hasLabel(spec, test));
}

/** The virtual IP avoids stopped tasks. But a service in the mode dnsrr has none, and a cookie can't choose a task there. */
function adviceFor(spec: ServiceSpec, image: string): Message {
  if (spec.EndpointSpec?.Mode === 'dnsrr' || hasLabel(spec, pinsClients))
    return say('To shorten that time, lower the setting refreshSeconds of Traefik’s provider.');

  return say(
    'To avoid that, add the label traefik.{0}=true, which makes Traefik use the virtual IP.',
    virtualIPSetting(spec, image),
  );
}

function virtualIPSetting(spec: ServiceSpec, image: string): string {
  if (firstVersion.test(image)) return 'backend.loadbalancer.swarm';

  // Traefik skips a service that has labels with both prefixes.
  return beforeSwarmLabels.test(image) || hasLabel(spec, ({ kind }) => kind === 'docker')
    ? 'docker.lbswarm'
    : 'swarm.lbswarm';
}
