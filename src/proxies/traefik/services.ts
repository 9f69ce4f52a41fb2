// The members and servers of Traefik's services, and their health checks.
import { inFile } from '../../formats/place';
import { healthCheckRequest } from '../../simulation/daemon/guests/site';
import type { Backend, ProxyVisit } from '../../simulation/daemon/proxy-routes';
import { recordCall } from '../../simulation/daemon/proxy-routes';
import type { Process } from '../../simulation/unix';
import { hostAddresses } from '../../simulation/unix';
import { parseUrl } from '../../simulation/unix/programs/http/http-client';
import { noteUnknown } from '../trial/visits';
import { unknownOptions } from './known';
import type { Routes, Service } from './routes';
import { withProviderSuffix } from './routes';
import type { Options } from './setup';
import { isTraefikOptionOn } from './setup';

const memberName = /^weighted\.services\.\d+\.name$/;

/** Returns the members of a weighted service. Other services have none. */
export function membersOf(service: string, { services }: Routes) {
  const options = services.get(service)?.options ?? new Map<string, string>();
  return [...options]
    .filter(([key]) => memberName.test(key))
    .map(([key, name]) => ({
      name: withProviderSuffix(name, service),
      weight: Number(options.get(key.replace(/name$/, 'weight')) ?? 1),
    }));
}

/** Records that a trial request has got to a service, and to the `chosen` member if the service is weighted. */
export function noteService(visit: ProxyVisit, routes: Routes, flags: Options, wanted: string, chosen: string): void {
  // This holds until the request is forwarded.
  visit.end = 'no server';

  for (const name of new Set([wanted, chosen || wanted])) {
    const options = routes.services.get(name)?.options;
    noteUnknown(
      visit,
      options ? unknownOptions('services', name, withoutKnownTransport(name, options, routes, flags)) : [name],
    );
  }
  if (membersOf(chosen, routes).length > 0) visit.unknown.add(chosen);
}

const transportSetting = 'loadbalancer.serverstransport';
const httpsSetting = /^loadbalancer\.(?:server\.scheme=https$|(?:server|servers\.\d+)\.url=https:\/\/.)/;

/**
 * Leaves out of a service's settings a transport that is understood, and HTTPS if Traefik accepts any certificate.
 * Otherwise the certificate decides, which we can't see. A named transport inherits nothing from the static one.
 */
function withoutKnownTransport(service: string, options: Options, { transports }: Routes, flags: Options): Options {
  const name = withProviderSuffix(options.get(transportSetting) ?? 'default@internal', service);
  let skipsCheck = isTraefikOptionOn(flags, 'serverstransport.insecureskipverify');

  if (name !== 'default@internal') {
    const transport = transports.get(name);
    if (!transport || unknownOptions('serverstransports', name, transport).length > 0) return options;

    skipsCheck = isTraefikOptionOn(transport, 'insecureskipverify');
  }

  const isKnown = (key: string, value: string) =>
    key === transportSetting || (skipsCheck && httpsSetting.test(`${key}=${value}`));
  return new Map([...options].filter(([key, value]) => !isKnown(key, value)));
}

/** Describes the server at a URL, or at the `HOST:PORT` of a TCP service. */
export function backendAt(url: string, service?: Service): (Backend & { port: number; authority: string }) | undefined {
  const target = parseUrl(url.replace(/^h2c:/, 'http:'));
  if (!target) return undefined;

  const { host, port, authority } = target;
  const protocol = (['http', 'https', 'h2c'] as const).find((scheme) => url.startsWith(`${scheme}://`)) ?? 'tcp';
  const trouble = service?.hosts?.find(({ address }) => address === host)?.risk;
  return { host, port, authority, protocol, trouble, ...(service?.file && { declaredIn: inFile(service.file) }) };
}

/** Runs a service's health check on one server, on demand. */
export function passesHealthCheck(process: Process, service: Service, url: string, visit?: ProxyVisit): boolean {
  const setting = (name: string) => service.options.get(`loadbalancer.healthcheck.${name}`);
  const path = setting('path')?.replace(/^\/?/, '/');
  const target = backendAt(url, service);
  if (path === undefined || !target) return true;

  const server = { ...target, port: Number(setting('port') ?? target.port) };
  const [address] = hostAddresses(process, server.host);
  const request = healthCheckRequest(path, setting('hostname') ?? server.authority);
  const outcome = recordCall(visit, { purpose: 'health', server, address, path }, (to) =>
    process.http(to, server.port, request),
  );
  if (outcome.kind !== 'answer') return false;

  if (outcome.headers.location) visit?.unknown.add('loadbalancer.healthcheck.followredirects');
  const wanted = Number(setting('status'));
  return wanted && !outcome.assumed ? outcome.status === wanted : outcome.status < 400;
}
