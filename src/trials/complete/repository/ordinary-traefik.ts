// Writes the stack of an ordinary Traefik that fits the labels of other stacks.
import type { TraefikLabel, TraefikReference } from '../../../formats/proxies/traefik/labels';
import {
  findTraefikReferences,
  isEnableLabel,
  isNetworkLabel,
  readTraefikLabels,
} from '../../../formats/proxies/traefik/labels';
import { closestSpelling } from '../../../formats/spelling';
import type { ComposeService } from '../../../stack/compose/types';
import { scopedName } from '../../../stack/convert/namespace';
import { networkName, networksOf } from '../../../stack/convert/objects';
import { rarerSpellings, wantsTraefik } from '../../../stack/project/proxy-networks';
import type { NamedStack } from '../../../stack/project/together';
import { assumedProxyLabel } from '../fitting/assumption';

export interface OrdinaryTraefik {
  readonly major: 2 | 3;
  /** The first is the default for services that name none. */
  readonly networks: readonly string[];
  readonly entryPoints: readonly string[];
  /** The middlewares that routers use and no service defines, so that the proxy's own labels must have them. */
  readonly middlewares: readonly string[];
  /** The stack file, as JSON. */
  readonly text: string;
}

export interface ProxyHints {
  /** The version of the repository's own Traefik, which doesn't run. */
  readonly major?: 2 | 3 | undefined;
  /** The full names of the services whose labels Traefik doesn't get to see. */
  readonly absent: ReadonlySet<string>;
}

interface Member {
  readonly named: NamedStack;
  readonly service: ComposeService;
  readonly labels: readonly TraefikLabel[];
}

const ofVersion3 = /@swarm\b|\b(?:Header|HeaderRegexp|PathRegexp|QueryRegexp)\(|HostRegexp\(`[^`{]*[\\^+]/;
const ofVersion2 =
  /@docker\b|\b(?:Headers|HeadersRegexp|HostHeader)\(|\.rule=.*(?:\{\w+(?::[^`]*)?\}|\b(?:Host|Path|PathPrefix|Method)\(`[^`]*`\s*,)/;
const secureName = /secure|https|tls|ssl|443/i;
const plainName = /^(?:web|http)$|insecure|80$/i;

const listed = (value: string): string[] =>
  value
    .split(',')
    .map((item) => item.trim())
    .filter(Boolean);
const referencesTo = (kind: TraefikReference['kind'], labels: readonly TraefikLabel[]): TraefikReference[] =>
  labels.flatMap(findTraefikReferences).filter((reference) => reference.kind === kind);

/** Returns undefined if no service asks for a route. */
export function ordinaryTraefik(
  stacks: readonly NamedStack[],
  { major: own, absent }: ProxyHints,
): OrdinaryTraefik | undefined {
  const members = stacks.flatMap((named) =>
    Object.entries(named.loaded.config.services)
      .filter(([key]) => !absent.has(scopedName(named.stack, key)))
      .map(([, service]): Member => ({ named, service, labels: readTraefikLabels(service.deploy?.labels) })),
  );
  const routed = members.filter(({ service }) => wantsTraefik(service));
  if (routed.length === 0) return undefined;

  const labels = members.flatMap((member) => member.labels);
  const major = own ?? majorFor(routed);
  const provider = major === 3 ? 'swarm' : 'docker';
  const networks = networksFor(routed);
  const entryPoints = entryPointsFor(routed.flatMap((member) => member.labels));
  const middlewares = undefinedMiddlewares(labels, provider);
  const hasFiles = needsFiles(labels);
  const exposesAll = routed.some((member) => !member.labels.some(isEnableLabel));

  const command = [
    major === 3 ? '--providers.swarm=true' : '--providers.docker.swarmmode=true',
    `--providers.${provider}.exposedbydefault=${exposesAll}`,
    `--providers.${provider}.network=${networks[0]}`,
    ...(hasFiles ? ['--providers.file.directory=/rules'] : []),
    ...entryPoints.flatMap(entryPointFlags),
    ...[...new Set(referencesTo('certificatesresolvers', labels).map(({ name }) => name))].flatMap(resolverFlags),
    ...internalServiceFlags(labels),
  ];
  const traefik = {
    image: major === 3 ? 'traefik:v3.6' : 'traefik:v2.11',
    command,
    ports: publishedPorts(entryPoints, stacks),
    networks,
    volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro', ...(hasFiles ? ['rules:/rules'] : [])],
    deploy: {
      labels: [`${assumedProxyLabel}=true`, ...middlewareLabels(middlewares)],
      placement: { constraints: ['node.role==manager'] },
    },
  };
  const file = {
    services: { traefik },
    networks: Object.fromEntries(networks.map((name) => [name, { external: true }])),
    volumes: { rules: {} },
  };

  const text = JSON.stringify(file).replaceAll('$', '$$$$');
  return { major, networks, entryPoints: entryPoints.map(({ name }) => name), middlewares, text };
}

/** Returns the version that more services are written for. */
function majorFor(routed: readonly Member[]): 2 | 3 {
  const count = (isSign: (label: TraefikLabel) => boolean) => routed.filter(({ labels }) => labels.some(isSign)).length;
  const forSecond = count(({ key, value }) => ofVersion2.test(`${key}=${value}`));
  const forThird = count(({ kind, value }) => kind === 'swarm' || ofVersion3.test(value));
  return forSecond > forThird ? 2 : 3;
}

/** Returns the networks that a proxy of another stack would share with the services, the most common first. */
function networksFor(routed: readonly Member[]): string[] {
  const fullName = ({ named }: Member, key: string) => networkName(named.stack, key, named.loaded.config.networks[key]);
  const offeredBy = (member: Member) => {
    const joined = networksOf(member.service);
    const wanted = member.labels.find(isNetworkLabel)?.value.trim();
    const labelled = joined.filter((key) => key === wanted || fullName(member, key) === wanted);
    if (labelled.length > 0) return labelled;

    const { networks } = member.named.loaded.config;
    const external = joined.filter((key) => networks[key]?.external);
    return external.length > 0 ? external : joined.filter((key) => networks[key]?.name || networks[key]?.attachable);
  };

  // A service that shares no network has forgotten the proxy's, unless no service shows which that is.
  let uses = routed.flatMap((member) => offeredBy(member).map((key) => fullName(member, key)));
  if (uses.length === 0)
    uses = routed.flatMap((member) => networksOf(member.service).map((key) => fullName(member, key)));

  const misspelt = rarerSpellings(uses);
  const counted = [...Map.groupBy(uses, (name) => name)].filter(([name]) => !misspelt.has(name));
  return counted.sort(([, a], [, b]) => b.length - a.length).map(([name]) => name);
}

interface EntryPoint {
  readonly name: string;
  readonly port: number;
  readonly protocol: 'tcp' | 'udp';
  readonly isTls: boolean;
}

const firstOtherPort = 8_100;
/** Shorter names, such as `http` and `https`, are close on purpose. */
const shortestMisspeltName = 6;

function entryPointsFor(labels: readonly TraefikLabel[]): EntryPoint[] {
  const uses = labels.flatMap((label) =>
    referencesTo('entrypoints', [label]).map(({ name }) => ({ name, kind: label.protocol })),
  );
  const misspelt = rarerSpellings(uses.map(({ name }) => name).filter(({ length }) => length >= shortestMisspeltName));
  const named = new Map(uses.filter(({ name }) => !misspelt.has(name)).map(({ name, kind }) => [name, kind]));

  // A router that names no entry point listens on all, and expects the usual two.
  const isSecure = (name: string) => secureName.test(name) && !plainName.test(name);
  if (![...named.keys()].some((name) => plainName.test(name))) named.set('web', 'http');
  if (![...named.keys()].some(isSecure)) named.set('websecure', 'http');

  const taken = new Set<number>();
  return [...named].map(([name, kind], index) => {
    let port = firstOtherPort + index;
    if (plainName.test(name) && !taken.has(80)) port = 80;
    if (isSecure(name) && !taken.has(443)) port = 443;
    taken.add(port);
    return { name, port, protocol: kind === 'udp' ? 'udp' : 'tcp', isTls: isSecure(name) && kind === 'http' };
  });
}

const entryPointFlags = ({ name, port, protocol, isTls }: EntryPoint): string[] => [
  `--entrypoints.${name}.address=:${port}${protocol === 'udp' ? '/udp' : ''}`,
  ...(isTls ? [`--entrypoints.${name}.http.tls=true`] : []),
];

const resolverFlags = (name: string): string[] =>
  ['tlschallenge=true', 'email=admin@example.com', 'storage=/acme.json'].map(
    (setting) => `--certificatesresolvers.${name}.acme.${setting}`,
  );

const internalServices = {
  api: '--api=true',
  dashboard: '--api=true',
  ping: '--ping=true',
  prometheus: '--metrics.prometheus=true',
};

function internalServiceFlags(labels: readonly TraefikLabel[]): string[] {
  const used = Object.entries(internalServices).filter(([name]) =>
    labels.some(({ value }) => value === `${name}@internal`),
  );
  return [...new Set(used.map(([, flag]) => flag))];
}

/** The proxy takes no port from a stack, so that it is never the reason for a refusal. */
function publishedPorts(entryPoints: readonly EntryPoint[], stacks: readonly NamedStack[]): string[] {
  const services = stacks.flatMap(({ loaded }) => Object.values(loaded.config.services));
  const taken = new Set(services.flatMap(({ ports = [] }) => ports.map(({ published }) => Number(published))));

  return entryPoints.map(({ port, protocol }) => {
    let published = port;
    while (taken.has(published)) published += 10_000;
    return `${published}:${port}/${protocol}`;
  });
}

const definedBy = (labels: readonly TraefikLabel[], ...kinds: TraefikLabel['kind'][]): Set<string> =>
  new Set(labels.flatMap(({ kind, name }) => (kinds.includes(kind) ? name : [])));

/** Leaves out a name that is close to that of a middleware which nothing uses, because that is a misspelling. */
function undefinedMiddlewares(labels: readonly TraefikLabel[], provider: string): string[] {
  const ofHttp = labels.filter(({ protocol }) => protocol === 'http');
  const defined = definedBy(ofHttp, 'middlewares');
  const references = referencesTo('middlewares', ofHttp).filter(
    (reference) => (reference.provider ?? provider) === provider,
  );
  const used = new Set(references.map(({ name }) => name));
  const unused = [...defined].filter((name) => !used.has(name));

  return [...used].filter((name) => !defined.has(name) && !closestSpelling(name, unused));
}

/** True if a label names something of the file provider, other than an unused thing that the labels define. */
function needsFiles(labels: readonly TraefikLabel[]): boolean {
  const defined = definedBy(labels, 'middlewares', 'services');
  const used = new Set(labels.flatMap(({ value }) => listed(value)));

  return [...used].some((reference) => {
    const [name = '', provider] = reference.split('@');
    return provider === 'file' && (!defined.has(name) || used.has(name));
  });
}

function middlewareLabels(middlewares: readonly string[]): string[] {
  if (middlewares.length === 0) return [];

  const definitions = middlewares.map((name) => `traefik.http.middlewares.${name}.compress=true`);
  return ['traefik.enable=true', 'traefik.http.services.assumed-traefik.loadbalancer.server.port=80', ...definitions];
}
