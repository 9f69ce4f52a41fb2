import type { YamlMap } from '../yaml/values';
import { isMap } from '../yaml/values';

/** Service keys that `docker stack deploy` ignores with a notice. */
export const unsupported: readonly string[] = [
  'build',
  'cgroupns_mode',
  'cgroup_parent',
  'devices',
  'domainname',
  'external_links',
  'ipc',
  'links',
  'mac_address',
  'network_mode',
  'pid',
  'privileged',
  'restart',
  'security_opt',
  'shm_size',
  'userns_mode',
];

/** Obsolete service keys that `docker stack deploy` ignores, with its messages. */
export const deprecated: Readonly<Record<string, string>> = {
  container_name: 'Setting the container name is not supported.',
  expose:
    "Exposing ports is unnecessary - services on the same network can access each other's containers on any port.",
};

const useResources = 'Set resource limits using deploy.resources';

/** Service keys for which `docker stack deploy` rejects the file, with its messages. */
export const forbidden: Readonly<Record<string, string>> = {
  extends: 'Support for `extends` is not implemented yet.',
  volume_driver:
    'Instead of setting the volume driver on the service, define a volume using the top-level `volumes` option and specify the driver there.',
  volumes_from:
    'To share a volume between services, define it using the top-level `volumes` option and reference it from each service that shares it using the service-level `volumes` option.',
  cpu_quota: useResources,
  cpu_shares: useResources,
  cpuset: useResources,
  mem_limit: useResources,
  memswap_limit: useResources,
};

/** Returns the keys among `names` that any service of the file uses, sorted. */
export function propertiesIn(file: YamlMap, names: readonly string[]): string[] {
  const services = isMap(file.services) ? Object.values(file.services).filter(isMap) : [];
  return names.filter((name) => services.some((service) => name in service)).sort();
}

/** Lists keys with their messages, in Docker's format. */
export function propertyNotes(names: readonly string[], words: Readonly<Record<string, string>>): string {
  return names.map((name) => `${name}: ${words[name]}`).join('\n\n');
}
