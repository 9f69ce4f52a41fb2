// Lists the routes that Docker Flow Proxy has from the services' labels, for the connection checks.
import { inLabel } from '../../formats/place';
import { settingList } from '../../formats/proxies/known-settings';
import type { Labelled } from '../../simulation/daemon/containers/network/neighbours';
import { askedHost, askedPath } from '../../simulation/daemon/guests/site';
import type { ProxyRoute } from '../../simulation/daemon/proxy-routes';
import type { Process } from '../../simulation/unix';
import { RequestParts } from '../trial/requests';
import type { ProxyService } from './proxy-service';
import { matchesProxyService } from './proxy-service';
import { isImitatedRouteVariable } from './variables';

/** The labels and variables that the simulation imitates, or that can't affect a route. */
const isListed = settingList(`
  com.df.{notify,distribute,port,servicePath,serviceDomain,aclName,outboundHostname,alert*,scrape*,scale*}
  com.df.pathType=path(?:_beg|_end|_sub|_dir)? com.df.reqMode=http com.df.srcPort=80
  PATH HOME HOSTNAME TZ MODE LISTENER_ADDRESS CONSUL_ADDRESS SERVICE_NAME DEBUG* STATS_{USER,PASS}*`);

export function unknownFlowSettings({ env }: Process, labels: Labelled['labels']): string[] {
  const own = Object.entries(labels).filter(([label]) => label.startsWith('com.df.'));
  return [...env, ...own].flatMap(([name, value]) =>
    isListed(name, value) || isImitatedRouteVariable(name) ? [] : name,
  );
}

export function flowRoute(service: ProxyService): ProxyRoute {
  const { serviceName: name, serviceDomain, servicePath, outboundHostname: host, port, srcPort } = service;
  const parts = new RequestParts();
  parts.hosts.push(...serviceDomain);
  for (const path of servicePath) parts.addPathPattern(path);

  const isImitated = srcPort === 0 || srcPort === 80;
  const requests = parts.requests([{ port: 80, isTls: false }], (request) =>
    matchesProxyService(service, 80, askedHost(request), askedPath(request)),
  );
  const label = servicePath.length > 0 ? 'com.df.servicePath' : 'com.df.serviceDomain';
  const obstacle = isImitated ? label : 'com.df.srcPort';
  return {
    id: name,
    name,
    declaredIn: inLabel(label),
    owner: name,
    intended: host === name ? [name] : undefined,
    requests,
    servers: [{ host, port }],
    unknown: requests.length > 0 ? undefined : [obstacle],
  };
}
