import type { Mount, NetworkResource, Service, ServiceSpec } from '../../api';
import type { ClusterView } from '../checks';
import { comparable, withoutFalseDifferences } from '../compare/comparable';
import { differingMembers } from '../compare/differing-members';
import { printConfig } from '../compose/print';
import type { ComposeConfig, ComposeFileObject, ComposeNetwork, ComposeService, ComposeVolume } from '../compose/types';
import { withoutUndefined } from '../convert/container';
import { scopedName, shortName, stackLabel } from '../convert/namespace';
import { defaultNetwork } from '../convert/objects';
import { wantedSpec } from '../convert/wanted-spec';
import { keepReadTexts } from '../snapshot/kept-fields';
import { nonEmptyObject } from './compose-deploy';
import { composeService } from './compose-service';
import { HiddenParts, mapStrings, withVariables } from './variables';

export interface ExportedStack {
  readonly config: ComposeConfig;
  /** The spec fields that a stack file can't express, by service. */
  readonly lost: readonly { readonly service: string; readonly member: string }[];
}

export interface ExportedFile extends Pick<ExportedStack, 'lost'> {
  readonly text: string;
  /** The variables that stand for hidden values. One that a snapshot has hidden has no value. */
  readonly variables: ReadonlyMap<string, string | undefined>;
}

type Writable<T> = Record<string, T>;

/** Assigns each object of one kind a unique key in the file. */
class KeyAllocator {
  readonly #keys = new Map<string, string>();

  constructor(private readonly stack: string) {}

  of(name: string): string {
    const known = this.#keys.get(name);
    if (known !== undefined) return known;
    const short = shortName(this.stack, name).replace(/[^\w.-]/g, '-');
    const taken = new Set(this.#keys.values());
    let key = short;
    for (let count = 2; taken.has(key); count++) key = `${short}-${count}`;
    this.#keys.set(name, key);
    return key;
  }
}

/** Describes a stack's services as a file, with all defaults. `ids` maps the IDs of networks and configs to their names. */
function describeStack({ services = [], networks = [], configs = [] }: ClusterView, stack: string) {
  const own = services.filter(({ Spec }) => (Spec.Labels?.[stackLabel] ?? '') === stack);
  const ids = new Map<string, string>([
    ...networks.map(({ Id, Name }) => [Id, Name] as const),
    ...configs.map(({ ID, Spec }) => [ID, Spec.Name] as const),
  ]);
  const byName = new Map(networks.map((network) => [network.Name, network]));
  const file = {
    services: {} as Writable<ComposeService>,
    networks: {} as Writable<ComposeNetwork>,
    volumes: {} as Writable<ComposeVolume>,
    secrets: {} as Writable<ComposeFileObject>,
    configs: {} as Writable<ComposeFileObject>,
  };
  const keys = {
    networks: new KeyAllocator(stack),
    volumes: new KeyAllocator(stack),
    secrets: new KeyAllocator(stack),
    configs: new KeyAllocator(stack),
  };
  const external = (section: 'secrets' | 'configs') => (name: string) => {
    const key = keys[section].of(name);
    file[section][key] = { name, external: true };
    return key;
  };
  const names = {
    ids,
    service: (name: string) => shortName(stack, name),
    network: (name: string) => {
      const key = keys.networks.of(name);
      file.networks[key] ??= composeNetwork(stack, key, name, byName.get(name));
      return key;
    },
    volume: (mount: Mount) => {
      const key = keys.volumes.of(mount.Source!);
      file.volumes[key] ??= composeVolume(stack, key, mount);
      return key;
    },
    secret: external('secrets'),
    config: external('configs'),
  };
  for (const { Spec } of own.sort(alphabetically))
    file.services[names.service(Spec.Name)] = composeService(Spec, names);
  const config: ComposeConfig = { version: '3.13', ...file };
  return { config, own, ids };
}

/**
 * Returns the same configuration as `exportStack`, but skips the costly search for fields that the file can't express.
 */
export const exportConfig = (cluster: ClusterView, stack: string): ComposeConfig =>
  omitDefaults(describeStack(cluster, stack).config);

/**
 * Exports a running stack as a stack file that deploys without changes. An empty name selects the services outside any
 * stack. Secrets and configs become external, because a secret's contents can't be read.
 */
export function exportStack(cluster: ClusterView, stack: string): ExportedStack {
  const { config, own, ids } = describeStack(cluster, stack);
  const lost = own.flatMap(({ Spec }) =>
    lostFields(Spec, config, stack, ids).map((member) => ({ service: shortName(stack, Spec.Name), member })),
  );
  return { config: omitDefaults(config), lost };
}

/**
 * Writes the file that a user gets. Its images keep their digests. Whatever `hide` takes out becomes a required variable,
 * and by default that is all that a snapshot hides.
 */
export function exportFile(
  cluster: ClusterView,
  stack: string,
  hide = (objects: ClusterView) => keepAsSnapshot(objects, cluster),
): ExportedFile {
  const services = cluster.services?.filter(({ Spec }) => (Spec.Labels?.[stackLabel] ?? '') === stack) ?? [];
  const objects = {
    services: services.map((service) => ({ ...service, PreviousSpec: undefined })),
    networks: cluster.networks ?? [],
  };
  const parts = new HiddenParts();
  const shown = parts.number(objects, hide(objects));
  const { config, lost } = exportStack({ ...cluster, ...shown }, stack);

  const pinned = { ...config.services };
  for (const { Spec } of services) {
    const key = shortName(stack, Spec.Name);
    const image = Spec.TaskTemplate.ContainerSpec?.Image;
    if (image?.includes('@')) pinned[key] = { ...pinned[key], image };
  }

  const written = withVariables(escapeDollars({ ...config, services: pinned }));
  const variables = new Map([...written.variables].map(([name, placeholder]) => [name, parts.valueFor(placeholder)]));
  return { text: printConfig(written.config), variables, lost };
}

/** A snapshot keeps the names of all objects of its swarm, so those follow the exported ones. */
function keepAsSnapshot({ services = [] }: ClusterView, cluster: ClusterView): ClusterView {
  return keepReadTexts({ ...cluster, tasks: [], services: [...services, ...(cluster.services ?? [])] });
}

const alphabetically = (a: Service, b: Service) => (a.Spec.Name < b.Spec.Name ? -1 : 1);

/** Returns the spec fields that don't survive a round trip through the stack file. */
function lostFields(
  spec: ServiceSpec,
  config: ComposeConfig,
  stack: string,
  ids: ReadonlyMap<string, string>,
): string[] {
  const name = shortName(stack, spec.Name);
  const back = wantedSpec(name, config, stack);
  // A deployment adds each service's name as a network alias. That difference is harmless if the original spec lacked
  // the alias.
  const own = spec.TaskTemplate.Networks?.some(({ Aliases }) => Aliases?.includes(name));
  const Networks = back.TaskTemplate.Networks!.map((attachment) =>
    own ? attachment : { ...attachment, Aliases: attachment.Aliases?.filter((alias) => alias !== name) },
  );
  const after = { ...comparable({ ...back, TaskTemplate: { ...back.TaskTemplate, Networks } }), Name: '' };
  return differingMembers({ ...withoutFalseDifferences(comparable(spec, ids), after), Name: '' }, after);
}

/** Matches the subnets that Swarm assigns by default. */
const usualSubnet = /^10\.\d+\.\d+\.0\/24$/;

function composeNetwork(
  stack: string,
  key: string,
  name: string,
  network: NetworkResource | undefined,
): ComposeNetwork {
  const label = network?.Labels?.[stackLabel];
  const isNamed = name !== scopedName(stack, key);
  const isOwn = network ? label === stack : !isNamed;
  if (!isOwn) return { name, external: true };
  const { [stackLabel]: _, ...labels } = network?.Labels ?? {};
  const options = Object.entries(network?.Options ?? {}).filter(([option]) => !option.endsWith('vxlanid_list'));
  const subnets = (network?.IPAM.Config ?? []).flatMap(({ Subnet }) =>
    Subnet && !usualSubnet.test(Subnet) ? [{ subnet: Subnet }] : [],
  );
  return withoutUndefined<ComposeNetwork>({
    name: isNamed ? name : undefined,
    driver: network?.Driver === 'overlay' ? undefined : network?.Driver,
    driver_opts: nonEmptyObject(Object.fromEntries(options)),
    ipam: subnets.length > 0 ? { config: subnets } : undefined,
    internal: network?.Internal || undefined,
    attachable: network?.Attachable || undefined,
    labels: nonEmptyObject(labels),
  });
}

function composeVolume(stack: string, key: string, { Type, Source = '', VolumeOptions }: Mount): ComposeVolume {
  const name = Source === scopedName(stack, key) ? undefined : Source;
  const { Labels, DriverConfig } = VolumeOptions ?? {};
  const isOwn = Type === 'cluster' ? name === undefined : Labels?.[stackLabel] !== undefined || DriverConfig?.Name;
  if (!isOwn) return { name: Source, external: true };
  const { [stackLabel]: _, ...labels } = Labels ?? {};
  return withoutUndefined<ComposeVolume>({
    name,
    driver: DriverConfig?.Name || undefined,
    driver_opts: nonEmptyObject(DriverConfig?.Options),
    labels: nonEmptyObject(labels),
  });
}

/** Omits `replicas: 1`, and a service's `networks` if it joins only `default`. */
function omitDefaults(config: ComposeConfig): ComposeConfig {
  const { [defaultNetwork]: usual, ...networks } = config.networks;
  const joinsUsual = ({ networks: joined = {} }: ComposeService) =>
    usual?.external !== true && Object.keys(joined).length === 1 && joined[defaultNetwork] === null;
  const services = Object.entries(config.services).map(([name, service]) => {
    const { networks: joined, deploy, ...rest } = service;
    const { replicas, ...others } = deploy ?? {};
    const tidy = nonEmptyObject(replicas === 1 ? others : deploy);
    return [
      name,
      { ...rest, ...(joinsUsual(service) ? {} : { networks: joined }), ...(tidy && { deploy: tidy }) },
    ] as const;
  });
  const isPlain = usual !== undefined && Object.keys(usual).length === 0;
  return { ...config, services: Object.fromEntries(services), networks: isPlain ? networks : config.networks };
}

/** Prints a stack file with dollar signs escaped. Values hidden by a snapshot become required variables. */
export const stackText = (config: ComposeConfig): string => printConfig(withVariables(escapeDollars(config)).config);

export const escapeDollars = <T>(value: T): T => mapStrings(value, (text) => text.replaceAll('$', '$$$$'));
