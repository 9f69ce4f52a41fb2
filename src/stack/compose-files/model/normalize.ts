import type { Lookup } from '../../compose/template';
import { goText } from '../../yaml/scalars';
import type { YamlMap, YamlValue } from '../../yaml/values';
import { isList, isMap, newMap } from '../../yaml/values';
import { mapYamlValues } from '../merge';

/**
 * Returns a service's implicit dependencies, from links, shared namespaces and `volumes_from`, each with its `restart`
 * flag.
 */
function impliedBy(service: YamlMap): [string, boolean][] {
  const links = isList(service.links) ? service.links.map((link) => goText(link).split(':')[0]!) : [];
  const shared = ['network_mode', 'ipc', 'pid', 'uts', 'cgroup'].flatMap((key) => {
    const value = service[key];
    return typeof value === 'string' && value.startsWith('service:') ? [value.slice('service:'.length)] : [];
  });
  const volumes = (isList(service.volumes_from) ? service.volumes_from.map(goText) : []).filter(
    (from) => !from.startsWith('container:'),
  );
  return [
    ...[...links, ...shared].map((name): [string, boolean] => [name, true]),
    ...volumes.map((from): [string, boolean] => [from.split(':')[0]!, false]),
  ];
}

function normalService(service: YamlMap, lookup: Lookup, isBare: boolean): YamlMap {
  const result: Record<string, YamlValue> = Object.assign(newMap(), service);
  const valued = (variables: YamlValue | undefined) =>
    mapYamlValues(variables, (value, name) => value ?? lookup(name) ?? null);
  if (result.environment !== undefined) result.environment = valued(result.environment);
  if (isBare) return result;
  if (isMap(result.build)) {
    const { dockerfile, dockerfile_inline: inline, args, ...rest } = result.build;
    result.build = {
      ...rest,
      ...(inline ? { dockerfile_inline: inline } : {}),
      ...(dockerfile || !inline ? { dockerfile: dockerfile ?? 'Dockerfile' } : {}),
      ...(args ? { args: valued(args) } : {}),
    };
  }
  if (result.pull_policy === 'if_not_present') result.pull_policy = 'missing';
  const needs = Object.assign(newMap(), isMap(result.depends_on) ? result.depends_on : {});
  for (const [name, restart] of impliedBy(service))
    needs[name] ??= { condition: 'service_started', restart, required: true };
  if (Object.keys(needs).length > 0) result.depends_on = needs;
  const joined = isMap(result.networks) && Object.keys(result.networks).length > 0;
  if (!('network_mode' in result) && !joined) result.networks = { default: null };
  return result;
}

/**
 * Fills in a Compose file's defaults: the network `default`, implicit dependencies and the engine's name of each
 * object. With `isBare`, it only fills in the values of environment variables.
 */
export function normalize(file: YamlMap, project: string, lookup: Lookup, isBare = false): YamlMap {
  const services = mapYamlValues(file.services, (service) =>
    isMap(service) ? normalService(service, lookup, isBare) : service,
  );
  const usesDefault = Object.values(services).some(
    (service) => isMap(service) && isMap(service.networks) && 'default' in service.networks,
  );
  const named = (section: YamlValue | undefined) =>
    mapYamlValues(section, (object, key) => {
      const own = isMap(object) ? object : newMap();
      return isBare ? own : { ...own, name: own.name ?? (own.external === true ? key : `${project}_${key}`) };
    });
  const networks = isMap(file.networks) ? file.networks : newMap();
  return {
    ...file,
    services,
    networks: named(usesDefault && !('default' in networks) ? { ...networks, default: null } : networks),
    volumes: named(file.volumes),
    secrets: named(file.secrets),
    configs: named(file.configs),
  };
}
