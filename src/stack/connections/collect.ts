// Collects the connections that specs declare. The running proxies of a copy add their upstreams (`try.ts`).
import type { Service } from '../../api';
import { stackOf } from '../../diagnosis/observation';
import type { Reference } from '../checks/discovery/references';
import { referencesIn } from '../checks/discovery/references';
import type { ServiceText } from '../checks/discovery/texts';
import type { Connection } from './connection';
import { keyOf } from './connection';
import type { SwarmNames } from './names';

export interface Declared extends Connection {
  /** True if the service may not connect to this name at all, so that a failure would be a guess. */
  readonly isDoubtful?: boolean;
  readonly isUdp?: boolean;
}

export const isOwnHost = (host: string): boolean => /^(?:localhost$|127\.|0\.0\.0\.0$)|\.localhost$/i.test(host);

/** Keeps the first of equal connections. */
export function distinct<T extends Connection>(connections: readonly T[]): T[] {
  const seen = new Set<string>();
  return connections.filter((connection) => !seen.has(keyOf(connection)) && seen.add(keyOf(connection)));
}

/** Returns a service's published ports, routes and references. `earlier` holds the names from before a change. */
export function connectionsOf(service: Service, names: SwarmNames, earlier?: SwarmNames): Declared[] {
  return distinct([...portsOf(service), ...routesOf(service), ...referencesOf(service, names, earlier)]);
}

function portsOf({ Spec, Endpoint }: Service): Declared[] {
  const ports = Endpoint?.Ports ?? Spec.EndpointSpec?.Ports ?? [];
  return ports.map(({ PublishedPort, TargetPort, Protocol = 'tcp' }) => ({
    kind: 'port',
    service: Spec.Name,
    declaredAt: 'ports',
    host: Spec.Name,
    port: PublishedPort || undefined,
    targetPort: TargetPort,
    ...(Protocol !== 'tcp' && { isUdp: true }),
  }));
}

const routerLabel = /^traefik\.(?:(?:http|tcp|udp)\.routers\.([^.]+)\.|(?:([\w-]+)\.)?frontend\.rule$)/i;

function routesOf({ Spec: { Name, Labels = {} } }: Service): Declared[] {
  const labels = Object.keys(Labels).filter((label) => /^traefik\./i.test(label));
  if (labels.some((label) => /^traefik\.enable$/i.test(label) && !/^(?:1|t|true)$/i.test(Labels[label]!))) return [];
  // The rule stands for its router, so it comes first.
  labels.sort((a, b) => Number(/\.rule$/i.test(b)) - Number(/\.rule$/i.test(a)));
  return labels.flatMap((label): Declared[] => {
    const match = routerLabel.exec(label);
    const router = match?.[1] ?? match?.[2] ?? Name;
    return match ? [{ kind: 'route', service: Name, declaredAt: label, host: Name, router }] : [];
  });
}

const schemePorts: Readonly<Record<string, number>> = {
  ...{ http: 80, https: 443, ws: 80, wss: 443, amqp: 5672, mongodb: 27_017, mysql: 3306, redis: 6379 },
  ...{ postgres: 5432, postgresql: 5432 },
};

/** Matches variables that a build puts into pages, or that name a server's own address. */
const passiveKey = /^(?:REACT_APP|VUE_APP|VITE|GATSBY)_|listen|bind/i;
/** Matches the start of a shell command that only prints or edits its arguments. */
const printing = /(?:^|[;&|\n]|\s(?:do|then|else|-c)\s)\s*['"]?(?:echo|printf|sed|yq|storeconfig)\b[^;&|\n]*$|<</;

function referencesOf(service: Service, names: SwarmNames, earlier: SwarmNames | undefined): Declared[] {
  const { Env, Command, Args } = service.Spec.TaskTemplate.ContainerSpec ?? {};
  const variables = new Map((Env ?? []).map((pair) => pair.split(/=(.*)/s) as [string, string | undefined]));
  const texts = [...variables].map(([key, text = '']) => textOf('environment', key, text));
  let before = '';
  for (const word of [...(Command ?? []), ...(Args ?? [])]) {
    texts.push(textOf('command', '', word, before));
    before += `${word} `;
  }
  const known = {
    isKnown: (host: string) =>
      names.meant(service, host).length > 0 ||
      (earlier?.meant(service, host).length ?? 0) > 0 ||
      hasStackPrefix(service, host),
    suggestName: () => undefined,
  };
  return texts
    .flatMap((text) => referencesIn(text, known))
    .flatMap((reference): Declared[] => {
      const { in: text, host, start, certainty, scheme } = reference;
      const owners = names.meant(service, host);
      const isOwn = isOwnHost(host) || (owners.length === 1 && owners[0] === service);
      // A password with a slash ends a URL's authority early, and its parts look like a host and a port.
      if (isOwn || /^[^\s,;@]*@/.test(text.text.slice(start))) return [];
      const isDoubtful =
        certainty === 'likely' ||
        passiveKey.test(text.key) ||
        (text.place === 'command' && printing.test(text.before + text.text.slice(0, start)));
      const port = scheme === 'udp' ? undefined : portOf(reference, variables);
      const declaredAt = text.key || 'command';
      return [{ kind: 'reference', service: service.Spec.Name, declaredAt, host, port, isDoubtful }];
    })
    .sort((a, b) => Number(a.isDoubtful) - Number(b.isDoubtful));
}

const textOf = (place: ServiceText['place'], key: string, text: string, before = ''): ServiceText => ({
  ...{ place, key, text, before },
  ...{ path: [], offset: 0 },
});

/** Returns true for a name such as `shop_db` or `tasks.shop_db` in a service of the stack `shop`. */
export const hasStackPrefix = (service: Service, host: string): boolean =>
  stackOf(service) !== undefined && host.replace(/^tasks\./, '').startsWith(`${stackOf(service)}_`);

/** Returns the port beside a name, else in the matching variable (`DB_PORT` for `DB_HOST`), else of the scheme. */
function portOf(
  { in: { key }, port, scheme = '' }: Reference,
  variables: ReadonlyMap<string, string | undefined>,
): number | undefined {
  const sibling = key.replace(/(?:host(?:name)?|addr(?:ess)?|server|ur[il])$/i, (word) =>
    word === word.toLowerCase() ? 'port' : 'PORT',
  );
  // A bare PORT is the service's own.
  const given = sibling !== key && sibling.length > 'port'.length ? variables.get(sibling) : undefined;
  const number = port ?? Number(given ?? (Object.hasOwn(schemePorts, scheme) && schemePorts[scheme]));
  return Number.isInteger(number) && number > 0 && number < 65_536 ? number : undefined;
}
