// Collects the connections that a service declares in its spec, or, for a proxy, in its configuration.
import type { Service } from '../../api';
import { groupBy } from '../../formats/collections';
import type { Backend } from '../../simulation/daemon/guest';
import type { Reference } from '../../stack/checks/discovery/references';
import { referencesIn } from '../../stack/checks/discovery/references';
import type { ServiceText } from '../../stack/checks/discovery/texts';
import type { Connection } from './connection';
import { connectionKey } from './connection';
import type { SwarmNames } from './names';

export interface Declared extends Connection {
  /** True if the service may never connect to this name, so that reporting a failure would be a guess. */
  readonly isDoubtful?: boolean;
  readonly isUdp?: boolean;
  readonly backend?: Backend;
}

const isOwnHost = (host: string): boolean => /^(?:localhost$|127\.|0\.0\.0\.0$)|\.localhost$/i.test(host);

/** Returns a service's connections without duplicates. `earlier` holds the swarm's names from before a change. */
export function connectionsOf(
  service: Service,
  names: SwarmNames,
  earlier?: SwarmNames,
  backends: readonly Backend[] = [],
): Declared[] {
  const all = [
    ...portsOf(service),
    ...routesOf(service),
    ...upstreamsOf(service, backends),
    ...referencesOf(service, names, earlier),
  ];
  return [...groupBy(all, connectionKey).values()].map(
    (same) => same.find(({ backend }) => backend?.error) ?? same[0]!,
  );
}

function upstreamsOf({ Spec }: Service, backends: readonly Backend[]): Declared[] {
  return backends
    .filter(({ host }) => /^[\w.-]+$/.test(host) && !isOwnHost(host))
    .map((backend) => {
      const { host, port, declaredAt = 'command' } = backend;
      return { kind: 'upstream', service: Spec.Name, declaredAt, host, port, backend };
    });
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
  // Sort a router's `rule` label first, so that it is the label that messages cite for the router.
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

/** Matches variables that a frontend build embeds in web pages, or that hold a server's own address. */
const passiveKey = /^(?:REACT_APP|VUE_APP|VITE|GATSBY)_|listen|bind/i;
const databases = /^(?:docker\.io\/)?(?:library\/)?(?:mariadb|memcached|mongo|mysql|postgres|redis)(?:[:@]|$)/;
/** Matches the start of a shell command that only prints or edits its arguments. */
const printing = /(?:^|[;&|\n]|\s(?:do|then|else|-c)\s)\s*['"]?(?:echo|printf|sed|yq|storeconfig)\b[^;&|\n]*$|<</;

function referencesOf(service: Service, names: SwarmNames, earlier: SwarmNames | undefined): Declared[] {
  const { Image = '', Env, Command, Args } = service.Spec.TaskTemplate.ContainerSpec ?? {};
  const variables = new Map((Env ?? []).map((pair) => pair.split(/=(.*)/s) as [string, string | undefined]));
  const texts = [...variables].map(([key, text = '']) => textOf('environment', key, text));
  let before = '';
  for (const word of [...(Command ?? []), ...(Args ?? [])]) {
    texts.push(textOf('command', '', word, before));
    before += `${word} `;
  }
  // An env file is often shared by all services, but a database ignores the variables that name other servers.
  const isDatabase =
    databases.test(Image) && !Command?.length && /^(?:-|$|postgres$|\w+d$|redis-server$)/.test(Args?.[0] ?? '');
  const known = {
    isKnown: (host: string) => [names, earlier].some((index) => index?.meant(service, host).length),
    suggestName: () => undefined,
  };
  return texts
    .flatMap((text) => referencesIn(text, known))
    .flatMap((reference): Declared[] => {
      const { in: text, host, start, certainty, scheme } = reference;
      const owners = names.meant(service, host);
      const isOwn = isOwnHost(host) || (owners.length === 1 && owners[0] === service);
      // Skip a match before an `@`: in a URL whose password has a slash, the user and password look like a host and a
      // port.
      if (isOwn || /^[^\s,;@]*@/.test(text.text.slice(start))) return [];
      const isDoubtful =
        certainty === 'likely' ||
        passiveKey.test(text.key) ||
        (isDatabase && text.place === 'environment') ||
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

/**
 * Returns the port written after a host name, or else that of the matching variable (`DB_PORT` for `DB_HOST`), or else
 * the URL scheme's default.
 */
function portOf(
  { in: { key }, port, scheme = '' }: Reference,
  variables: ReadonlyMap<string, string | undefined>,
): number | undefined {
  const sibling = key.replace(/(?:host(?:name)?|addr(?:ess)?|server|ur[il])$/i, (word) =>
    word === word.toLowerCase() ? 'port' : 'PORT',
  );
  // Ignore a variable named just PORT, which holds the service's own port.
  const given = sibling !== key && sibling.length > 'port'.length ? variables.get(sibling) : undefined;
  const number = port ?? Number(given ?? (Object.hasOwn(schemePorts, scheme) && schemePorts[scheme]));
  return Number.isInteger(number) && number > 0 && number < 65_536 ? number : undefined;
}
