import { sha256 } from '../../../simulation/swarm/ca/sha256';
import { printExtras, printObjects } from '../../../stack/compose/print';
import type { Printed, Shape } from '../../../stack/compose/shape';
import type { Network, Objects, Project, Service, Volume } from '../../../stack/compose-files/model/project';
import * as shapes from '../../../stack/compose-files/model/shapes';
import { printYaml } from '../../../stack/yaml/print';

type Entry = [string, Printed];

/** Returns a project's sections in the order in which Compose prints them, leaving out empty ones. */
function sections(project: Project): Entry[] {
  const others: readonly (readonly [string, Objects<object>, Shape<never>])[] = [
    ['networks', project.networks, shapes.network as Shape<never>],
    ['volumes', project.volumes, shapes.volume as Shape<never>],
    ['secrets', project.secrets, shapes.fileObject as Shape<never>],
    ['configs', project.configs, shapes.fileObject as Shape<never>],
  ];
  return [
    ['services', printObjects(project.services, shapes.service as Shape<never>)],
    ...others.flatMap(([key, objects, shape]): Entry[] =>
      Object.keys(objects).length > 0 ? [[key, printObjects(objects, shape)]] : [],
    ),
  ];
}

/** Formats a project as `docker compose config` prints it. */
export function projectYaml(project: Project): string {
  const name: Entry[] = project.name === '' ? [] : [['name', project.name]];
  return printYaml(new Map([...name, ...sections(project), ...printExtras(project)]));
}

const isMap = (value: Printed): value is ReadonlyMap<string, Printed> => value instanceof Map;

/**
 * Converts Maps to plain objects in the same order: the specification's for fixed keys, sorted for user-defined keys.
 */
function plain(value: Printed): unknown {
  if (isMap(value)) return Object.fromEntries([...value].map(([key, item]) => [key, plain(item)]));
  return Array.isArray(value) ? value.map(plain) : value;
}

/** Returns a service key's position in the printed order. `x-` keys come last. */
const placeOf = (key: string): number => (shapes.serviceKeys.indexOf(key) + 1 || Number.POSITIVE_INFINITY) - 1;

/** Adds `resources` and `placement` to a `deploy` section, since Compose's JSON has them even when they are empty. */
function wholeDeploy(deploy: unknown): object | undefined {
  if (!deploy) return undefined;
  const { resources = {}, restart_policy, placement = {}, endpoint_mode, ...first } = deploy as Record<string, unknown>;
  return { ...first, resources, restart_policy, placement, endpoint_mode };
}

/** Formats a project as `docker compose config --format json` does, including a null `command` and an empty `ipam`. */
export function projectJson(project: Project): string {
  const whole = plain(
    new Map<string, Printed>([['name', project.name], ...sections(project), ...printExtras(project)]),
  );
  const { services, networks, ...rest } = whole as Record<string, Record<string, Record<string, unknown>>>;
  const told = Object.fromEntries(
    Object.entries(services ?? {}).map(([name, service]) => {
      const entries = Object.entries({
        command: null,
        entrypoint: null,
        ...service,
        deploy: wholeDeploy(service.deploy),
      });
      return [name, Object.fromEntries(entries.sort(([a], [b]) => placeOf(a) - placeOf(b)))];
    }),
  );
  const pools = Object.entries(networks ?? {}).map(([name, network]) => {
    const { name: own, driver, driver_opts: options, ipam = {}, ...others } = network;
    const first = { name: own, driver, driver_opts: options, ipam };
    return [name, { ...first, ...others }];
  });
  const all = { ...rest, services: told, ...(pools.length > 0 ? { networks: Object.fromEntries(pools) } : {}) };
  const sorted = Object.fromEntries(Object.entries(all).sort(([a], [b]) => (a < b ? -1 : 1)));
  return goJson(sorted, 2);
}

const goJson = (value: unknown, indent?: number): string =>
  JSON.stringify(value, null, indent).replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);

/**
 * Computes the hash for an object's config-hash label. It must equal the real Compose's, because both recreate an
 * object whose hash differs.
 */
function hashOf(
  section: 'services' | 'networks' | 'volumes',
  { extras: _, ...one }: Service | Network | Volume,
): string {
  const empty = { name: '', services: {}, networks: {}, volumes: {}, secrets: {}, configs: {} };
  return sha256(goJson(JSON.parse(projectJson({ ...empty, [section]: { one } } as Project))[section].one));
}

export const networkHash = (network: Network): string => hashOf('networks', network);
export const volumeHash = (volume: Volume): string =>
  hashOf('volumes', { ...volume, driver: volume.driver || 'local' });

/** Hashes a service, leaving out the keys that only decide how many containers run and when. */
export function serviceHash(service: Service): string {
  const { build, pull_policy, scale, depends_on, profiles, deploy, ...own } = service;
  const { replicas: _, ...rest } = deploy ?? {};
  return hashOf('services', { ...own, ...(deploy && { deploy: rest }) } as Service);
}
