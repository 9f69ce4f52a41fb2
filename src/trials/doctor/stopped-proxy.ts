// Finds a proxy in a plain container that has stopped. The swarm doesn't know it, so no task shows the outage.
import type { Service } from '../../api';
import type { Finding } from '../../diagnosis';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { theSwarm } from '../../observation/finding';
import { attachmentsOf, runsNow, tasksByService } from '../../observation/observation';
import { describeProxyStopped } from '../../rules/routes/proxy-stopped';
import type { PlainContainer } from '../../stack/checks/cluster/manager-facts';
import { hasMountedSettings } from '../connections/manager/proxy-files';
import { proxyFamilyOf, readsLabels } from '../connections/manager/proxy-settings';
import { isFileProxy } from '../connections/roles';
import type { ExaminedSwarm } from './report';

/** `services` are the examined ones. A proxy that shares no network with them isn't reported. */
export function stoppedProxies(swarm: ExaminedSwarm, services: readonly Service[]): Finding[] {
  const proxies = swarm.onManager?.containers.filter(isProxyContainer) ?? [];
  if (proxies.length === 0 || proxies.some(({ isRunning }) => isRunning)) return [];

  const runs = ({ ID }: Service) =>
    tasksByService(swarm)
      .get(ID)
      ?.some((task) => runsNow(task, swarm));
  if (swarm.services?.some((service) => runs(service) && isProxyService(service))) return [];

  return proxies.flatMap(({ name, status, overlays }): Finding[] => {
    const isBehind = (service: Service) =>
      attachmentsOf(service).some(({ Target }) => overlays.some(({ id }) => id === Target));
    const behind = services.filter(isBehind);
    if (behind.length === 0) return [];

    return [
      {
        ...describeProxyStopped(name),
        severity: 'error',
        subject: { ...theSwarm, name },
        evidence: [say('It is a standalone container on the manager, with this status: {0}', status)],
        command: `docker start ${quoteIfNeeded(name)}`,
        services: behind.map(({ ID }) => ID),
      },
    ];
  });
}

/** An nginx or a Caddy is a proxy for the outside only with its own settings and a published port. */
function isProxyContainer({ image, overlays, settings, isRunning }: PlainContainer): boolean {
  if (overlays.length === 0 || !proxyFamilyOf(image)) return false;
  if (readsLabels(image)) return true;
  if (!settings) return isRunning;

  return settings.ports.length > 0 && (isRunning || hasMountedSettings({ spec: settings.spec, configs: new Map() }));
}

function isProxyService(service: Service): boolean {
  const { TaskTemplate, EndpointSpec } = service.Spec;
  return (
    readsLabels(TaskTemplate.ContainerSpec?.Image) || (isFileProxy(service) && Boolean(EndpointSpec?.Ports?.length))
  );
}
