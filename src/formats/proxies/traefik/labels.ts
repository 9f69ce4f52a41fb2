// Reads Traefik's labels. Traefik ignores the case of a key, except in the names that the user chooses.

export const traefikLabelPrefix = 'traefik.';

const protocols = ['http', 'tcp', 'udp', 'tls'] as const;
const namedKinds = ['routers', 'services', 'middlewares', 'serverstransports', 'options'] as const;

/** The parts of a key such as `traefik.http.routers.shop.tls.certResolver`. */
export interface TraefikKey {
  /** The whole key, as it is written. */
  readonly key: string;
  readonly protocol: (typeof protocols)[number] | undefined;
  /** `docker` and `swarm` say how a provider reaches the service. `frontend` and `backend` belong to Traefik 1. */
  readonly kind: (typeof namedKinds)[number] | 'docker' | 'swarm' | 'frontend' | 'backend' | 'general';
  /** The name of the router, service or middleware, or that of a segment in Traefik 1. Other keys have an empty one. */
  readonly name: string;
  /** The rest of the key in lower case, such as `tls.certresolver`, `network` or `enable`. */
  readonly option: string;
}

export interface TraefikLabel extends TraefikKey {
  readonly value: string;
}

export const isTraefikKey = (key: string): boolean =>
  key.slice(0, traefikLabelPrefix.length).toLowerCase() === traefikLabelPrefix;

/** Captures the segment of a key of Traefik 1, and then either its side and option, or the word `port`. */
const keyOfFirstVersion = /^(?:([\w-]+)\.)?(?:(frontend|backend)\.(.+)|port)$/i;

/** Returns undefined for a label of another program. */
export function parseTraefikKey(key: string): TraefikKey | undefined {
  if (!isTraefikKey(key)) return undefined;

  const written = key.slice(traefikLabelPrefix.length);
  const words = written.toLowerCase().split('.');
  const [first, second] = words;
  const protocol = protocols.find((known) => known === first);
  const kind = namedKinds.find((known) => known === second);
  if (protocol && kind)
    return { key, protocol, kind, name: written.split('.', 3)[2] ?? '', option: words.slice(3).join('.') };
  if (first === 'docker' || first === 'swarm')
    return { key, protocol, kind: first, name: '', option: words.slice(1).join('.') };

  const [isOld, name = '', side = '', option = 'port'] = keyOfFirstVersion.exec(written) ?? [];
  if (!isOld) return { key, protocol, kind: 'general', name, option: words.join('.') };

  const oldKind = side.toLowerCase() === 'frontend' ? 'frontend' : 'backend';
  return { key, protocol, kind: oldKind, name, option: option.toLowerCase() };
}

/** Keeps the pairs that are labels for Traefik, and adds the parts of their keys. */
export function readTraefikPairs<Pair extends { readonly key: string; readonly value: string }>(
  pairs: readonly Pair[],
): (Pair & TraefikLabel)[] {
  return pairs.flatMap((pair) => {
    const parts = parseTraefikKey(pair.key);
    return parts ? [{ ...pair, ...parts }] : [];
  });
}

export const readTraefikLabels = (labels: Readonly<Record<string, string>> = {}): TraefikLabel[] =>
  Object.entries(labels).flatMap(([key, value]) => {
    const parts = parseTraefikKey(key);
    return parts ? Object.assign(parts, { value }) : [];
  });

const trueValue = /^(?:1|t|true)$/i;

export const isEnableLabel = ({ kind, option }: TraefikKey): boolean => kind === 'general' && option === 'enable';

/** Returns true if `traefik.enable` has any value other than true. Without that label, the proxy's default decides. */
export const disablesTraefik = (label: TraefikLabel): boolean => isEnableLabel(label) && !trueValue.test(label.value);

export const isRuleLabel = ({ kind, option }: TraefikKey): boolean =>
  (kind === 'routers' || kind === 'frontend') && option === 'rule';

export const isPortLabel = ({ kind, option }: TraefikKey): boolean =>
  (kind === 'services' && option === 'loadbalancer.server.port') || (kind === 'backend' && option === 'port');

export const isServerUrlLabel = ({ kind, option }: TraefikKey): boolean =>
  kind === 'services' && option === 'loadbalancer.server.url';

const isForProvider = ({ kind }: TraefikKey): boolean => kind === 'docker' || kind === 'swarm';

export const isNetworkLabel = (label: TraefikKey): boolean => isForProvider(label) && label.option === 'network';

/** Returns true for a label that sends requests to the service's virtual IP, and not to its tasks. */
export const choosesVirtualIP = (label: TraefikLabel): boolean =>
  label.option === (isForProvider(label) ? 'lbswarm' : 'loadbalancer.swarm') && trueValue.test(label.value);

const stickySwitches = ['loadbalancer.sticky', 'loadbalancer.stickiness', 'loadbalancer.sticky.cookie'];

/** Returns true for a label that keeps each client on one server. */
export const pinsClients = ({ option, value }: TraefikLabel): boolean =>
  option.startsWith('loadbalancer.sticky.cookie.') ||
  (stickySwitches.includes(option) && value.toLowerCase() !== 'false');

/** A name in a label's value, such as `auth` in `gzip, auth@file`. */
export interface TraefikReference {
  /** The section of the settings that has to define the name. */
  readonly kind: 'entrypoints' | 'certificatesresolvers' | 'middlewares' | 'services';
  readonly name: string;
  readonly provider: string | undefined;
  /** The name's offset in the value. */
  readonly offset: number;
}

const referringOptions = new Map<string, TraefikReference['kind']>([
  ['routers entrypoints', 'entrypoints'],
  ['routers tls.certresolver', 'certificatesresolvers'],
  ['routers middlewares', 'middlewares'],
  ['routers service', 'services'],
  ['middlewares chain.middlewares', 'middlewares'],
  ['middlewares errors.service', 'services'],
]);
/** Matches the options in which a service names the services that it consists of. */
const memberOption = /^(?:weighted|mirroring|failover)\.(?:service|fallback|(?:services|mirrors)\b.*\.name)$/;
const listedName = /([^\s,@]+)(?:@([^\s,]*))?/g;

/** Returns the entry points, resolvers, middlewares or services that a label names. */
export function findTraefikReferences({ kind: owner, option, value }: TraefikLabel): TraefikReference[] {
  const kind = memberOption.test(option) ? 'services' : referringOptions.get(`${owner} ${option}`);
  if (!kind) return [];

  return [...value.matchAll(listedName)].map(({ 1: name = '', 2: provider, index: offset }) => ({
    kind,
    name,
    provider,
    offset,
  }));
}
