// Builds Traefik's routers, middlewares and services from labels and files.

import type { TraefikLabel } from '../../formats/proxies/traefik/labels';
import { parseTraefikKey, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import type { RuleSyntax } from '../../formats/proxies/traefik/rules';
import { decodedInFile, traefikLabels } from '../../formats/proxies/traefik/sources';
import type { Labelled, Neighbours } from '../../simulation/daemon/containers/network/neighbours';
import type { DroppedRoute } from '../../simulation/daemon/proxy-routes';
import { stripPrefixLength } from '../../simulation/network/address';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { Store } from '../../simulation/swarm/store';
import type { Process } from '../../simulation/unix';
import { hostAddresses } from '../../simulation/unix';
import type { Seen } from './containers';
import { containersSeen, taskOf } from './containers';
import { engineAccess } from './engine-access';
import { splitCommaList } from './fields';
import type { RoutesFile } from './files';
import { providerPaths, readRoutesFile, routesInFiles, unreadRoutesPath } from './files';
import { withFrontends } from './frontends';
import type { Refusal } from './refusals';
import { refusalOf } from './refusals';
import type { Rule } from './rule';
import {
  convertV1Rule,
  defaultPriority,
  defaultRule,
  normalizeTraefikName,
  readConstraints,
  readRule,
  serviceName,
} from './rule';
import type { Options, Setup } from './setup';
import { hasTraefikOption, isTraefikOptionOn, ownLabels } from './setup';
import type { Discovery, Host } from './tasks';
import { hostsInSwarm } from './tasks';
import { apiRefusal, refusesMixedLabels } from './version';

export type Protocol = 'http' | 'tcp';

/** A Traefik router. All names in it end with their provider, as in `web@docker`. */
export interface Router {
  readonly name: string;
  /** The declared name, which the router's copies for its entry points share. */
  readonly id: string;
  /** The service or container whose labels declare the router, or else the file. */
  readonly owner: string | undefined;
  readonly file: string | undefined;
  readonly rule: string;
  /** The original rule from a Traefik 1 label. */
  readonly firstRule?: string | undefined;
  /** The syntax of the rule, or undefined if both are accepted. */
  readonly syntax: RuleSyntax | undefined;
  /** The compiled rule, or the error message if the rule is invalid. */
  readonly fits: Rule | string;
  readonly options: Options;
  readonly priority: number;
  readonly entryPoints: readonly string[];
  readonly middlewares: readonly string[];
  readonly tls: boolean;
  readonly service: string;
}

export interface Service {
  readonly options: Options;
  readonly urls: readonly string[];
  readonly hosts?: readonly Host[];
  /** The swarm services whose tasks are the servers, or else the file that names the servers. */
  readonly owners?: readonly string[] | undefined;
  readonly file?: string;
  /** True if the service's tasks run but have no address that Traefik can use. */
  readonly isOutOfReach?: boolean;
}

/** A router in a file that Traefik doesn't serve as the file says. */
export interface LostRouter {
  readonly id: string;
  readonly file: string;
  readonly error: string;
}

export interface Routes {
  readonly protocol: Protocol;
  readonly routers: readonly Router[];
  readonly middlewares: ReadonlyMap<string, Options>;
  readonly services: ReadonlyMap<string, Service>;
  /** The errors that Traefik logs about labels it ignores. */
  readonly complaints: readonly Complaint[];
  /** The reason why Traefik ignores all labels of a service or its containers, by `SERVICE@PROVIDER`. */
  readonly skipped: ReadonlyMap<string, DroppedRoute>;
  /** The settings for which Traefik may ignore a router, middleware or service, by its name. */
  readonly doubts: ReadonlyMap<string, readonly string[]>;
  readonly lost: readonly LostRouter[];
  /** The reason why Traefik sees none of the swarm's services. */
  readonly swarmFault: DroppedRoute | undefined;
  /** The providers that may have more than the simulation can read, each with the setting or path that causes this. */
  readonly unread: ReadonlyMap<string, string>;
  /** The `serversTransports`, which only files can define. */
  readonly transports: ReadonlyMap<string, Options>;
  /** The sets of TLS options, which only files can define. `default@file` serves the routers that name none. */
  readonly tlsOptions: ReadonlyMap<string, Options>;
  /** True if the routes are for trial requests, which pass whatever the simulation doesn't know. */
  readonly isTrial: boolean;
}

/** The fields of an error in Traefik's log. Version 3 puts some errors in `message` and others in a separate field. */
export type Complaint = Readonly<Record<string, string>>;

/** Qualifies a name that has no `@provider` with the provider of `user`, the name of the object that refers to it. */
export const withProviderSuffix = (name: string, user: string): string =>
  name.includes('@') ? name : name + user.slice(user.lastIndexOf('@'));

/** Each look at the swarm reads the same labels again, and several times. */
export const parseLabels = memoizeByObject((labels: Labelled['labels']): readonly TraefikLabel[] =>
  readTraefikLabels(labels),
);

/** Returns the routers, middlewares or services that labels define. Traefik ignores case in label keys. */
function groupsOf(
  protocol: Protocol,
  labels: Labelled['labels'],
  kind: string,
  provider: string,
): Map<string, Map<string, string>> {
  const found = new Map<string, Map<string, string>>();
  for (const label of parseLabels(labels)) {
    if (label.protocol !== protocol || label.kind !== kind || label.name === '' || label.option === '') continue;

    const id = label.name + provider;
    found.set(id, (found.get(id) ?? new Map()).set(label.option, label.value));
  }
  return found;
}

/**
 * Returns one address of a container: on the `wanted` network if possible, else preferably on a network shared with
 * Traefik.
 */
function addressOf(process: Process, neighbours: Neighbours, name: string, wanted?: string): readonly string[] {
  const endpoints = wanted ? neighbours.settings().find((one) => one.name === name)?.endpoints : [];
  const { address } = endpoints?.find(({ networkName }) => networkName === wanted) ?? {};
  if (address) return [stripPrefixLength(address)];
  return [
    ...hostAddresses(process, name).filter((one) => neighbours.addressesOf(name).includes(one)),
    ...neighbours.addressesOf(name),
  ].slice(0, 1);
}

/** Returns the address of a container. Traefik picks a task's address as it does for the swarm's services. */
function hostsOfContainer(
  process: Process,
  neighbours: Neighbours,
  name: string,
  task: ReturnType<typeof taskOf>,
  discovery: Discovery,
): readonly Host[] {
  const store = task && neighbours.swarm('a manager');
  const ofTask = { ...discovery, task: task?.id, isVirtual: false, isAhead: true };
  const hosts = store ? hostsInSwarm(process, store, task.service, ofTask) : [];
  return hosts.length > 0
    ? hosts
    : addressOf(process, neighbours, name, discovery.network).map((address) => ({ address }));
}

/** Returns the prefix of the labels that select a service's network and load balancer. */
export const labelPrefix = ({ version, tag }: Setup): string =>
  `traefik.${version >= 300 && refusesMixedLabels(tag) ? 'swarm' : 'docker'}`;

const otherProvider = /^providers\.(?!docker|swarm|file|providersthrottle)(\w+)/;

type Provider = '@docker' | '@swarm';

/**
 * Returns the services or containers that a provider sees: the swarm's services through a manager, or the containers on
 * its node.
 */
function seenBy(
  process: Process,
  neighbours: Neighbours,
  provider: Provider,
  setting: (name: string) => string,
  found: Gathered,
): { readonly seen: readonly Seen[]; readonly store?: Store | undefined } {
  const name = provider.slice(1);
  const isSwarm = provider === '@swarm' || /^true$/i.test(setting('swarmmode'));
  const { asked, isSure } = engineAccess(process, neighbours, setting('endpoint'), isSwarm, found.setup.tag);
  if (!isSure) found.unread.set(name, `providers.${name}.endpoint`);
  if (!asked) return { seen: [] };

  const error = apiRefusal(found.setup.tag, neighbours.minApiVersion);
  if (isSwarm || error) found.swarmFault = error ? { reason: 'error', error } : undefined;
  if (error) return { seen: [] };
  return isSwarm
    ? { seen: neighbours.services(asked), store: neighbours.swarm(asked) }
    : { seen: containersSeen(neighbours, found.isTrial) };
}

/**
 * Normalizes a definition to a string, so that equivalent definitions compare equal. A service's servers are ignored.
 */
const meaningOf = (options: Options): string =>
  [...options]
    .map(([key, value]) => `${key}=${splitCommaList(value.toLowerCase())}`)
    .filter((one) => !/^loadbalancer\.(?:server\.|passhostheader=true)|(?<!passhostheader)=false$/.test(one))
    .sort()
    .join();

const definedKinds = ['routers', 'middlewares', 'services'];

/** Collects the routers, middlewares and services of all providers. */
class Gathered {
  readonly routers = new Map<string, Router>();
  readonly middlewares = new Map<string, Options>();
  readonly services = new Map<string, Service>();
  readonly complaints: Complaint[] = [];
  readonly skipped = new Map<string, DroppedRoute>();
  readonly unread = new Map<string, string>();
  readonly doubts = new Map<string, readonly string[]>();
  readonly lost: LostRouter[] = [];
  readonly transports = new Map<string, Map<string, string>>();
  readonly tlsOptions = new Map<string, Map<string, string>>();
  swarmFault: DroppedRoute | undefined = { reason: 'no access' };
  /** The definitions that different services and containers gave to each name, by kind and name. */
  readonly #meanings = new Map<string, Map<string, string>>();

  constructor(
    readonly setup: Setup,
    readonly protocol: Protocol,
    readonly isTrial: boolean,
  ) {}

  groups(labels: Labelled['labels'], kind: string, provider: string) {
    return groupsOf(this.protocol, labels, kind, provider);
  }

  #note(kind: string, name: string, owner: string | undefined, meaning: string): void {
    const key = `${kind} ${name}`;
    if (this.setup.isKnown) this.#meanings.set(key, (this.#meanings.get(key) ?? new Map()).set(owner ?? '', meaning));
  }

  /** Records settings for which Traefik may ignore all that some labels define. */
  doubt(labels: Labelled['labels'], provider: string, settings: readonly string[], ...more: string[]): void {
    if (settings.length === 0) return;

    const names = definedKinds.flatMap((kind) => [...this.groups(labels, kind, provider).keys()]);
    for (const name of [...names, ...more]) this.doubts.set(name, settings);
  }

  addService(name: string, owner: string, service: Service): void {
    this.#note('Service', name, owner, meaningOf(service.options));
    this.services.set(name, service);
  }

  /**
   * Adds the middlewares and routers that labels define. `usual` has the defaults for a router without a rule or
   * service.
   */
  add(
    labels: Labelled['labels'],
    provider: string,
    usual: { owner?: string; container?: string; file?: string; rule?: string; service?: string } = {},
    own = this.groups(labels, 'routers', provider),
  ): void {
    const { options: settings, isKnown, syntax, version } = this.setup;
    const isTcp = this.protocol === 'tcp';
    const all = [...this.setup.entryPoints.keys()].filter((one) => one !== 'traefik').sort();
    const preferred = all.filter((one) => isTraefikOptionOn(settings, `entrypoints.${one.toLowerCase()}.asdefault`));
    for (const [name, options] of this.groups(labels, 'middlewares', provider)) {
      this.#note('Middleware', name, usual.container, meaningOf(options));
      this.middlewares.set(name, options);
    }
    for (const [name, options] of own) {
      const rule = options.get('rule') || (isTcp ? '' : (usual.rule ?? ''));
      if (isTcp && rule === '') continue;
      const named = splitCommaList(isKnown ? options.get('entrypoints') : options.get('entrypoints')?.toLowerCase());
      const form = /^v[23]$/.exec(options.get('rulesyntax') ?? '')?.[0] as RuleSyntax | undefined;
      const known = {
        rule,
        priority: Number(options.get('priority')) || (isTcp && rule === 'HostSNI(`*`)' ? -1 : defaultPriority(rule)),
        entryPoints: [named, preferred].find((list) => list.length > 0) ?? all,
        middlewares: splitCommaList(options.get('middlewares')).map((one) => withProviderSuffix(one, name)),
        tls: hasTraefikOption(options, 'tls'),
        service: withProviderSuffix(options.get('service')?.trim() || (usual.service ?? ''), name),
      };
      this.#note('Router', name, usual.container, JSON.stringify(known));
      const fits = readRule(rule, form ?? syntax, version);
      const { owner, file } = usual;
      this.routers.set(name, {
        ...known,
        name,
        id: name,
        owner,
        file,
        options,
        fits,
        syntax: form ?? syntax,
        firstRule: options.get('firstrule'),
      });
    }
  }

  /** Drops each name that has conflicting definitions, as Traefik does. */
  dropConflicts(): void {
    const lists = { Router: this.routers, Middleware: this.middlewares, Service: this.services };
    const { version } = this.setup;
    for (const [key, meanings] of this.#meanings) {
      if (new Set(meanings.values()).size === 1) continue;
      const [, kind, full, name, providerName] = /^(\w+) ((.*)@(.*))$/s.exec(key)!;
      lists[kind as keyof typeof lists].delete(full!);
      const what = version < 307 ? kind : `HTTP ${kind!.toLowerCase()}`;
      const owners = version < 300 ? ` in [${[...meanings.keys()].sort().join(' ')}]` : '';
      const message = `${what} defined multiple times with different configurations${owners}`;
      this.complaints.push({ message, providerName: providerName!, [`${kind!.toLowerCase()}Name`]: name! });
    }
  }
}

/**
 * Applies the TLS settings and middlewares of a router's entry points. If the router has several entry points, each one
 * with such settings gets its own copy of the router.
 */
function atEntryPoints(router: Router, { options }: Setup): Router[] {
  const copies = router.entryPoints.flatMap((entryPoint) => {
    const prefix = `entrypoints.${entryPoint.toLowerCase()}.http.`;
    const first = splitCommaList(options.get(`${prefix}middlewares`)).map((one) =>
      withProviderSuffix(one, router.name),
    );
    const secures = hasTraefikOption(options, `${prefix}tls`);
    if (first.length === 0 && !secures) return [];
    const ofTls = [...options].filter(([key]) => !router.tls && key.startsWith(`${prefix}tls`));
    return {
      ...router,
      name: router.entryPoints.length > 1 ? `${entryPoint}-${router.name}` : router.name,
      options: new Map([...router.options, ...ofTls.map(([key, value]) => [key.slice(prefix.length), value] as const)]),
      entryPoints: [entryPoint],
      middlewares: [...first, ...router.middlewares],
      tls: router.tls || secures,
    };
  });
  const entryPoints = router.entryPoints.filter((one) => !copies.some((copy) => copy.entryPoints[0] === one));
  return entryPoints.length > 0 ? [{ ...router, entryPoints }, ...copies] : copies;
}

/** Judges the labels that a provider decodes. */
function refusalOfLabels(labels: Labelled['labels'], engine: Provider, { setup, isTrial }: Gathered): Refusal {
  const read = Object.entries(labels).filter(([key]) => engine === '@swarm' || parseTraefikKey(key)?.kind !== 'swarm');
  // A simulated swarm has to decide, so there an unlisted version refuses what all listed ones refuse.
  const version =
    isTrial || setup.table.isInTable ? setup.table : { release: undefined, isInTable: true, isAtLeast: false };
  return refusalOf('labels', setup.isKnown ? traefikLabels(read, version.release) : [], version);
}

/** Adds the routes from the labels of the services or containers that a provider sees. */
function addLabelled(
  process: Process,
  neighbours: Neighbours,
  setup: Setup,
  protocol: Protocol,
  engine: Provider,
  found: Gathered,
): void {
  const { options: settings, isKnown, version } = setup;
  const [isTcp, providerName] = [protocol === 'tcp', engine.slice(1)];
  const setting = (name: string) =>
    settings.get(`providers.${providerName}.${name}`) ?? settings.get(`docker.${name}`) ?? '';
  const [, amount, unit = ''] =
    /^([\d.]+)(m?s|m|h)?$/.exec(setting('refreshseconds') || setting('swarmmoderefreshseconds')) ?? [];
  const seconds = Number(amount) * ({ ms: 0.001, m: 60, h: 3_600 }[unit] ?? 1) || 15;
  const { seen, store } = seenBy(process, neighbours, engine, setting, found);
  const constraints = settings.get(`providers.${providerName}.constraints`) ?? '';
  const meetsConstraints = readConstraints(constraints);
  if (!meetsConstraints) found.unread.set(providerName, `providers.${providerName}.constraints`);
  const readsSwarmLabels = engine === '@swarm' && refusesMixedLabels(setup.tag);
  const usualPrefix = labelPrefix(setup);

  for (const { name, labels: written, port: exposed, runs, isUnwell, isElsewhere } of seen) {
    const task = store ? undefined : taskOf(written);
    const owner = task?.service ?? name;
    const skip = (reason: DroppedRoute) => found.skipped.set(owner + engine, reason);
    const usual = normalizeTraefikName(serviceName(name, written));
    const labels = isKnown ? written : withFrontends(written, usual, convertV1Rule);
    const label = (wanted: string) =>
      Object.entries(labels).find(([one]) => one.toLowerCase() === `traefik.${wanted}`)?.[1];
    const ofFirst = (wanted: string) => (isKnown ? undefined : label(wanted));
    const parsed = parseLabels(labels);
    const isFor = (wanted: Protocol) => parsed.some((one) => one.protocol === wanted);
    const hasDockerLabels = parsed.some(({ kind }) => kind === 'docker');
    if (readsSwarmLabels && hasDockerLabels && parsed.some(({ kind }) => kind === 'swarm')) {
      const error = 'both Docker and Swarm labels are defined';
      found.complaints.push({ message: `Skip container ${name}`, error, providerName });
      skip({ reason: 'error', error });
      continue;
    }
    if (meetsConstraints?.(written) === false) {
      skip({ reason: 'constraints', constraints });
      continue;
    }
    if (!/^(?:1|t|true|)$/i.test(label('enable') ?? setting('exposedbydefault'))) {
      skip({ reason: 'not enabled' });
      continue;
    }
    const isHttp = parsed.every(
      (one) => one.protocol === 'http' || (one.kind !== 'routers' && one.kind !== 'services'),
    );
    // A service with only TCP or UDP labels gets no HTTP router.
    if (isTcp ? !isFor('tcp') : !isHttp && !isFor('http')) continue;
    const extra = (key: string) => (readsSwarmLabels && label(`swarm.${key}`)) || label(`docker.${key}`);
    const network = extra('network') || setting('network') || undefined;
    const isVirtual = /^true$/i.test(extra('lbswarm') ?? ofFirst('backend.loadbalancer.swarm') ?? '');
    // A fix keeps the prefix that the service uses, because Traefik skips a service that has both.
    const prefix = hasDockerLabels || !store ? 'traefik.docker' : usualPrefix;
    const discovery = { network, isVirtual, seconds, prefix, usualNetwork: setting('network'), isAhead: found.isTrial };
    if (isVirtual && store?.named('service', name)?.Spec.EndpointSpec?.Mode === 'dnsrr') {
      skip({ reason: 'error', error: `Ignored dnsrr endpoint-mode not supported, service name: ${name}` });
      continue;
    }
    let hosts: readonly Host[] = [];
    if (store) hosts = hostsInSwarm(process, store, name, discovery);
    else if (!isUnwell) hosts = hostsOfContainer(process, neighbours, name, task, discovery);
    const isOutOfReach = hosts.length === 0 && !isUnwell && (runs?.() ?? true);
    if (hosts.length === 0 && !isOutOfReach && setting('allowemptyservices') !== 'true') continue;
    const own = usual + engine;
    const named = found.groups(labels, 'services', engine);
    const sticks = /^true$/i.test(
      ofFirst('backend.loadbalancer.stickiness') ?? ofFirst('backend.loadbalancer.sticky') ?? '',
    );
    if (named.size === 0) named.set(own, new Map(sticks ? [['loadbalancer.sticky.cookie', 'true']] : []));
    const portOf = (options: Options) => Number(options.get('loadbalancer.server.port') ?? ofFirst('port') ?? exposed);
    const [lacking] =
      [...named].find(([, options]) => Number.isNaN(portOf(options)) && !options.has('loadbalancer.server.url')) ?? [];
    const refusal = refusalOfLabels(labels, engine, found);
    // Only its own node knows which port a container's image exposes.
    if (isElsewhere && lacking && !refusal.error) continue;
    const error =
      refusal.error ||
      (lacking && (isHttp || isTcp) && `service "${lacking.replace(engine, '')}" error: port is missing`);
    if (error) {
      // Traefik 1 skips a service without a port, and logs that below error level.
      if (version >= 200) found.complaints.push({ error, container: usual, providerName });
      skip({ reason: 'error', error: refusal.explained ?? error });
      continue;
    }
    for (const [service, options] of named) {
      const port = portOf(options);
      const scheme = isTcp ? '' : `${options.get('loadbalancer.server.scheme') ?? 'http'}://`;
      // Containers that use the same Traefik service name share its requests.
      const urls = [
        ...(found.services.get(service)?.urls ?? []),
        ...hosts.map((host) => `${scheme}${host.address}:${port}`),
      ];
      const url = options.get('loadbalancer.server.url');
      if (url) found.addService(service, name, { options, urls: [url] });
      else if (port > 0)
        found.addService(service, name, {
          options,
          urls,
          isOutOfReach,
          owners: (store ?? task) && [...new Set([...(found.services.get(service)?.owners ?? []), owner])],
          hosts: [...(found.services.get(service)?.hosts ?? []), ...hosts],
        });
    }
    const given = found.groups(labels, 'routers', engine);
    const isUnclear = isKnown && named.size > 1;
    if (given.size === 0 && !isUnclear) given.set(own, new Map());
    for (const [router, options] of isUnclear ? given : []) {
      if (options.get('service')) continue;
      given.delete(router);
      const [routerName = '', ...names] = [router, ...[...named.keys()].sort()].map((one) => one.replace(engine, ''));
      const message =
        version < 301
          ? 'Could not define the service name for the router: too many services'
          : `Router ${routerName} cannot be linked automatically with multiple Services: ["${names.join('" "')}"]`;
      found.complaints.push({ message, providerName, routerName });
    }
    const rule = defaultRule(setting('defaultrule') || undefined, setting('domain') || undefined, name, labels);
    const doubts = refusal.doubts.map((key) => key.replace(/^http\./i, '').toLowerCase());
    found.doubt(labels, engine, doubts, own);
    found.add(labels, engine, { owner, container: name, rule, service: [...named.keys()][0]! }, given);
  }
}

const serverAddress = /^loadbalancer\.servers\.\d+\.(?:url|address)$/;

/** Records that Traefik serves none of a file's routers. */
function loseFile({ name: file, labels }: RoutesFile, error: string, found: Gathered): void {
  for (const id of found.groups(labels, 'routers', '@file').keys())
    if (!found.routers.has(id)) found.lost.push({ id, file, error });
}

/** Adds the routes of a file. If an earlier file has defined a name, Traefik keeps that definition. */
function addFile({ name: file, labels }: RoutesFile, found: Gathered): void {
  const replaced = new Map<string, string>();
  for (const [name, options] of found.groups(labels, 'services', '@file')) {
    const urls = [...options].flatMap(([key, url]) => (serverAddress.test(key) ? url : []));
    const first = found.services.get(name);
    if (!first) found.services.set(name, { options, urls, file });
    else if (String(first.urls) !== String(urls))
      replaced.set(name, `service "${name}" is already configured in ${first.file}, and the first file wins`);
  }

  const routers = found.groups(labels, 'routers', '@file');
  for (const [id, options] of routers) {
    const first = found.routers.get(id);
    if (first) routers.delete(id);

    const isOther = first && meaningOf(first.options) !== meaningOf(options);
    const error = isOther
      ? `router "${id}" is already configured in ${first.file}, and the first file wins`
      : replaced.get(withProviderSuffix(options.get('service') ?? '', id));
    if (error) found.lost.push({ id, file, error });
  }

  const earlier = [...found.middlewares];
  found.add(labels, '@file', { file }, routers);
  for (const [name, options] of earlier) found.middlewares.set(name, options);

  for (const { kind, name, option, value } of parseLabels(labels)) {
    if ((kind !== 'options' && kind !== 'serverstransports') || name === '') continue;

    const sets = kind === 'options' ? found.tlsOptions : found.transports;
    const settings = sets.get(`${name}@file`) ?? new Map<string, string>();
    if (option) settings.set(option, value);
    sets.set(`${name}@file`, settings);
  }
}

/** Adds the routes of the file provider. Traefik drops all its files if it refuses one. */
function addFiles(process: Process, found: Gathered): void {
  const { options, table, version } = found.setup;
  const files = routesInFiles(process, options);
  // Traefik 2.2 and earlier ignore unknown names in these files.
  const judged = files.filter(({ isUnderstood }) => isUnderstood && version >= 203);
  const refusals = judged.map(({ name, entries }) => ({
    name,
    ...refusalOf('routes', decodedInFile('routes', entries, table.release), table),
  }));

  const refused = refusals.find(({ error }) => error);
  if (refused) {
    const error = `${refused.name}: ${refused.error}`;
    const message = 'Error while building configuration (for the first time)';
    found.complaints.push({ message, error, providerName: 'file' });
    for (const file of files) loseFile(file, `${refused.name}: ${refused.explained}`, found);
    return;
  }

  const doubted = [
    ...refusals.filter(({ doubts }) => doubts.length > 0),
    ...files.filter((file) => !file.isUnderstood),
  ];
  for (const file of files) {
    addFile(file, found);
    found.doubt(
      file.labels,
      '@file',
      doubted.map(({ name }) => name),
    );
  }

  const unread = found.isTrial && unreadRoutesPath(process, options, files);
  if (unread) found.unread.set('file', unread);

  const { folder, file } = providerPaths(process, options);
  if (folder && file && !unread && !files.some(({ name }) => name === file)) {
    const error = `providers.file.directory is set, so Traefik doesn't read ${file}`;
    loseFile(readRoutesFile(process, file), error, found);
  }
}

/** Returns Traefik's internal routes and those from its files and providers. */
export function routesOf(
  process: Process,
  neighbours: Neighbours,
  setup: Setup,
  protocol: Protocol,
  isTrial = false,
): Routes {
  const found = new Gathered(setup, protocol, isTrial);
  for (const name of setup.options.keys()) {
    const [, provider] = otherProvider.exec(name) ?? [];
    if (provider) found.unread.set(provider, name);
  }

  found.add(ownLabels(setup), '@internal');
  addFiles(process, found);
  for (const engine of ['@docker', '@swarm'] as const)
    if (setup.isKnown ? hasTraefikOption(setup.options, `providers.${engine.slice(1)}`) : engine === '@docker')
      addLabelled(process, neighbours, setup, protocol, engine, found);
  found.dropConflicts();
  const routers = [...found.routers.values()].flatMap((one) => (protocol === 'http' ? atEntryPoints(one, setup) : one));
  return { ...found, routers: routers.sort((a, b) => b.priority - a.priority) };
}
