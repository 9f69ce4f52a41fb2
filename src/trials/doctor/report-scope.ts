// Collects the facts that the rules of the full report can't read from the swarm themselves.

import type { Service } from '../../api';
import { byID } from '../../observation/observation';
import type { ExaminedSwarm, ReportScope } from '../../rules/in-swarm';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { PlainContainer } from '../../stack/checks/cluster/manager-facts';
import { dependenciesOf } from '../../stack/checks/discovery/health';
import { StackNames } from '../../stack/checks/discovery/names';
import { StackView } from '../../stack/checks/stack-view';
import type { RunningStack } from '../analysis/running';
import { hasMountedSettings } from '../connections/manager/proxy-files';
import { proxyFamilyOf, readsLabels } from '../connections/manager/proxy-settings';
import { isFileProxy } from '../connections/roles';

export const findEdgeProxies = ({ onManager, services = [] }: ExaminedSwarm): ReportScope['proxies'] => ({
  containers: onManager?.containers.filter(isProxyContainer) ?? [],
  services: services.filter(isProxyService),
});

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

/** Returns a function that lists the services of its stack that a service's health check or command waits for. */
export function readDeclaredWaits(swarm: ExaminedSwarm, stacks: readonly RunningStack[]): ReportScope['awaitedBy'] {
  const places = new Map(stacks.flatMap((stack) => [...stack.byKey].map(([key, { ID }]) => [ID, { stack, key }])));
  const read = memoizeByObject(({ loaded, stack }: RunningStack) => {
    const view = new StackView(loaded, stack || undefined);
    return { view, names: new StackNames(view) };
  });

  return ({ ID }) => {
    const place = places.get(ID);
    if (!place) return [];

    const { stack, key } = place;
    const { view, names } = read(stack);
    return dependenciesOf(view, key, names).flatMap(
      ({ target }) => byID(swarm.services, stack.byKey.get(target)?.ID) ?? [],
    );
  };
}
