// Reads what a stack brings to a swarm, and what it asks of others.

import { isRuleLabel, isTraefikKey, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import type { Condition, MatcherCall } from '../../formats/proxies/traefik/rules';
import { callsIn, parseRule } from '../../formats/proxies/traefik/rules';
import { decodeTextFile } from '../../formats/text';
import { imageFacts, likelySoftware } from '../../simulation/daemon/images/facts';
import { holdsNoHost } from '../../stack/checks/discovery/references';
import { emptyConfig } from '../../stack/compose/load';
import type { StackPort } from '../../stack/compose/port-clash';
import { listStackPorts } from '../../stack/compose/port-clash';
import type { ComposeConfig, ComposeService } from '../../stack/compose/types';
import { shortName } from '../../stack/convert/namespace';
import type { NamedStack } from '../../stack/project/together';
import { combinedConfig, listSharedObjects, sharedObjects } from '../../stack/project/together';
import { withBigints } from '../../stack/yaml/values';
import { findOwnMounts } from '../complete/fitting/fitting-cluster';
import { traefikServicesOf } from '../complete/repository/traefik-services';
import { mountedFiles } from '../copy/mounted-files';
import type { StackContext } from '../plan/context';
import type { StackInput, TrialSettings } from '../plan/inputs';

/** The facts that come from the stack files alone, so they are quick to read for a whole repository. */
export interface Outline {
  /** The networks, secrets and configs that it creates, and the external ones that it needs. */
  readonly creates: readonly string[];
  readonly needs: readonly string[];
  readonly ports: readonly StackPort[];
  readonly subnets: readonly string[];
  readonly isTraefik: boolean;
  readonly hasTraefikLabels: boolean;
  /** The middlewares and services that its labels or its Traefik's flags may refer to. */
  readonly references: ReadonlySet<string>;
  /** The words in its settings and files that may be hosts, each with its callers' networks. */
  readonly words: ReadonlyMap<string, ReadonlySet<string>>;
  /** The names of its services, each with the service's networks. */
  readonly names: readonly { readonly name: string; readonly networks: readonly string[] }[];
  /** The names of its volumes, and the names and rules that it defines in Traefik. */
  readonly claims: readonly string[];
}

export interface Footprint extends Outline {
  readonly stack: string;
  /** Everything that a trial reads of the stack. */
  readonly text: string;
  /** The other texts by which a stack may refer to it: hosts, ports, and names in Traefik. */
  readonly handles: readonly string[];
  readonly folders: readonly string[];
  readonly hasRoutes: boolean;
  /** True if its routes depend on its callers, which may use a port that it doesn't publish. */
  readonly isProxy: boolean;
  /** True for a proxy that reads labels, for what may stand in front of one, and for a route that any host matches. */
  readonly affectsAll: boolean;
  /** True for a proxy that makes one file of all labels, and for a network with few addresses. */
  readonly dependsOnAll: boolean;
}

/** Only the first part of a dotted name, or the part after `tasks.`, can name a service. */
const wordSeparator = /\\[nrt]|(?<!\btasks)\.[\w.-]*|[^\w-]/;
/** The tasks and services for which a network of the default size surely has addresses. */
const roomOfNetwork = 200;
const webPorts = [':80', ':443'];

const referenceSeparator = /[^\w.-]+/;

/** Only a combination of stacks has full names. */
const withFullNames = (named: NamedStack): ComposeConfig =>
  combinedConfig([named, { stack: named.stack, loaded: { ...named.loaded, config: emptyConfig } }]);

const labelsOf = (services: readonly ComposeService[]) =>
  services.flatMap(({ labels, deploy }) => readTraefikLabels({ ...labels, ...deploy?.labels }));

/** `files` has the contents of the files that the stack's services may read. */
export function readOutline(named: NamedStack, images?: string, files: unknown = []): Outline {
  const config = withFullNames(named);
  const services = Object.values(config.services);
  const labels = labelsOf(services);
  const referring = [
    ...labels.filter((label) => !isRuleLabel(label)).map(({ value }) => value),
    ...services.flatMap(({ command = [] }) => command.filter((word) => word.includes('middlewares'))),
  ];

  return {
    creates: sharedObjects(named, 'creates'),
    needs: sharedObjects(named, 'needs'),
    ports: listStackPorts(config),
    subnets: Object.values(config.networks).flatMap(
      ({ ipam }) => ipam?.config?.flatMap(({ subnet }) => subnet ?? []) ?? [],
    ),
    isTraefik: traefikServicesOf(named.loaded, images).length > 0,
    hasTraefikLabels: services.some(({ labels, deploy }) =>
      Object.keys({ ...labels, ...deploy?.labels }).some(isTraefikKey),
    ),
    references: new Set(referring.join(',').split(referenceSeparator)),
    words: indexWords(services, withoutComments(files)),
    names: Object.entries(config.services).flatMap(([name, service]) => listNames(named.stack, name, service)),
    claims: [
      ...labels.flatMap(({ kind, name }) => (name === '' ? [] : `${kind} ${name}`)),
      ...labels.filter(isRuleLabel).map(({ value }) => `rule ${value}`),
      ...Object.keys(config.volumes).map((name) => `volumes ${name}`),
    ],
  };
}

export async function readFootprints(settings: TrialSettings, stacks: readonly StackInput[]): Promise<Footprint[]> {
  const services = stacks.flatMap(({ loaded }) => Object.values(loaded.config.services));
  const addresses = services.reduce((sum, { deploy }) => sum + 1 + (deploy?.replicas ?? 1), 0);
  const needed = new Set(stacks.flatMap((stack) => sharedObjects(stack, 'needs')));

  const mayLackAddresses = (stack: StackInput) =>
    listSharedObjects(stack, 'creates')
      .filter(({ section, name }) => section === 'networks' && needed.has(`networks ${name}`))
      .some(({ key }) => addresses > countSureAddresses(stack.loaded.config.networks[key]));
  return Promise.all(stacks.map((stack) => readFootprint({ ...settings, ...stack }, mayLackAddresses(stack))));
}

const ipv4Prefix = /^[\d.]+\/(\d+)$/;

/** Returns for how many tasks and services a network surely has room. The nodes alone may fill a small one. */
function countSureAddresses(network: ComposeConfig['networks'][string] | undefined): number {
  const prefixes = network?.ipam?.config?.flatMap(({ subnet = '' }) => ipv4Prefix.exec(subnet)?.[1] ?? []) ?? [];
  const spareBits = 24 - Number(prefixes[0] ?? 24);
  return spareBits < 0 ? 0 : roomOfNetwork * 2 ** spareBits;
}

async function readFootprint(options: StackContext, mayLackAddresses: boolean): Promise<Footprint> {
  const { stack, images } = options;
  const { text, files } = await readInputs(options);
  const outline = readOutline(options, images, files);
  const config = withFullNames(options);
  const services = Object.values(config.services);

  const labels = labelsOf(services);
  const rules = labels.filter(isRuleLabel).map(({ value }) => value);
  const ports = outline.ports.map(({ published }) => `:${published}`);
  const named = labels.filter(({ name }) => name !== '');
  const software = services.map(({ image }) => likelySoftware(imageFacts(image, images)));
  const isOtherProxy = software.some(({ family, traits }) => family !== 'traefik' && traits?.includes('reads-labels'));
  const isEntrance = software.some(({ role }) => role === 'tunnel') || ports.some((port) => webPorts.includes(port));

  return {
    ...outline,
    stack,
    text,
    handles: [
      ...new Set([
        ...rules.flatMap(callsIn).flatMap(findHosts),
        ...ports,
        ...named.filter(({ kind }) => kind !== 'routers').map(({ name }) => name),
      ]),
    ],
    folders: findOwnMounts(config),
    hasRoutes: rules.length > 0,
    isProxy: outline.isTraefik || (ports.length > 0 && software.some(({ role }) => role === 'proxy')),
    affectsAll: outline.isTraefik || isOtherProxy || isEntrance || rules.some(mayMatchAnyHost),
    dependsOnAll: isOtherProxy || mayLackAddresses,
  };
}

/** Matches the literal end of a pattern for hosts, such as `.shop.test`. */
const domainOfPattern = /(?:\.[\w-]+){2}(?=\$?$)/;

/** Returns the hosts, or the ends of hosts, to which a matcher limits a route. */
function findHosts({ name, values }: MatcherCall): string[] {
  if (name === 'Host' || name === 'HostSNI') return values.some((host) => host.includes('*')) ? [] : [...values];

  const isOnePattern = name === 'HostRegexp' && values.length === 1 && !values[0]?.includes('|');
  return (isOnePattern && values[0]?.replaceAll('\\.', '.').match(domainOfPattern)) || [];
}

function needsHost(condition: Condition): boolean {
  if ('call' in condition) return findHosts(condition.call).length > 0;
  if ('not' in condition) return false;

  const sides = [condition.left, condition.right];
  return condition.operator === '&&' ? sides.some(needsHost) : sides.every(needsHost);
}

function mayMatchAnyHost(rule: string): boolean {
  const parsed = parseRule(rule);
  return 'step' in parsed || !needsHost(parsed.condition);
}

async function readInputs(options: StackContext) {
  const { stack, loaded, read, disk, env, examples, missing, imageRecords, desktopServices } = options;
  const { config, refusal, sources } = loaded;
  const files = [...Object.values(config.configs), ...Object.values(config.secrets)].flatMap(({ file }) => file ?? []);
  const contents = await Promise.all(files.map((file) => read(file).then(decodeTextFile, () => null)));
  const mounted = [...mountedFiles(config, disk)];
  const templates = sources.map((source) => source.templates);
  const values = examples?.variables.map((name) => env?.[name]);

  const named = [contents, mounted, imageRecords];
  const all = [named, stack, config, refusal, templates, examples, values, missing, desktopServices];
  return { files: named, text: JSON.stringify(all, withBigints) };
}

const commentLine = /^[ \t]*#.*/gm;
const bareWord = /^[\w-]*$/;

const withoutComments = (data: unknown): string =>
  JSON.stringify(data, (key, value) =>
    typeof value === 'string' ? value.replace(commentLine, '') : withBigints(key, value),
  );

/** Maps each word that may be a host to the networks of the services that may call it. */
function indexWords(services: readonly ComposeService[], inFiles: string): Footprint['words'] {
  const index = new Map<string, Set<string>>();
  function add(text: string, callers: readonly ComposeService[]): void {
    const networks = new Set(callers.flatMap(({ networks = {} }) => Object.keys(networks)));
    for (const word of new Set(text.toLowerCase().split(wordSeparator))) {
      const known = index.get(word);
      index.set(word, known && known !== networks ? new Set([...known, ...networks]) : networks);
    }
  }

  add(inFiles, services);
  for (const service of services) {
    const { command, entrypoint, healthcheck, extras, environment = {}, labels, deploy } = service;
    const scripts = withoutComments([command, entrypoint, healthcheck, extras]);
    // A script or a template may use any variable as a host.
    const variables = Object.entries(environment).filter(
      ([name, value]) =>
        !holdsNoHost(name) || !bareWord.test(value ?? '') || scripts.includes(name) || inFiles.includes(name),
    );
    const addresses = Object.values({ ...labels, ...deploy?.labels }).filter((value) => String(value).includes(':'));
    add(scripts + JSON.stringify([variables, addresses]), [service]);
  }
  return index;
}

function listNames(stack: string, full: string, { networks = {}, hostname, container_name }: ComposeService) {
  const aliases = Object.values(networks).flatMap((joined) => joined?.aliases ?? []);
  const names = [full, shortName(stack, full), hostname, container_name, ...aliases].flatMap((name) => name ?? []);
  return names.map((name) => ({ name: name.toLowerCase().split('.')[0] ?? '', networks: Object.keys(networks) }));
}
