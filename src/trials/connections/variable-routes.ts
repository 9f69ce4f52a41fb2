// Lists the routes that nginx-proxy makes from the variable VIRTUAL_HOST of other services.
import type { Service } from '../../api';
import { inVariable } from '../../formats/place';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { Connection } from './connection';
import type { CopyView } from './copy-view';
import { readsVirtualHosts } from './roles';

const hostVariable = 'VIRTUAL_HOST';
const hostName = /[^,\s]+/g;

export const listVirtualHostProxies = memoizeByObject((copy: CopyView) =>
  copy.names.services.filter(readsVirtualHosts),
);

export const readVariable = ({ Spec }: Service, name: string): string | undefined =>
  Spec.TaskTemplate.ContainerSpec?.Env?.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1);

export const hasVirtualHost = (service: Service): boolean => Boolean(readVariable(service, hostVariable));

/** Other programs use the variable too, so it is a route only beside such a proxy. */
export function listVariableRoutes(copy: CopyView, service: Service): Connection[] {
  if (![copy, copy.earlier].some((view) => view && listVirtualHostProxies(view).length > 0)) return [];

  const { Name } = service.Spec;
  const hosts = readVariable(service, hostVariable)?.match(hostName) ?? [];
  const path = readVariable(service, 'VIRTUAL_PATH') ?? '';
  return hosts.map((host) => ({
    kind: 'route',
    service: Name,
    declaredIn: inVariable(hostVariable),
    host: Name,
    router: host + path,
  }));
}

export const isVariableRoute = ({ kind, declaredIn }: Connection): boolean =>
  kind === 'route' && declaredIn.kind === 'variable' && declaredIn.name === hostVariable;
