import type { YamlMap } from '../../yaml/values';
import { isList, isMap } from '../../yaml/values';
import type { Project, Service } from './project';
import { scaleOf } from './project';

const invalid = 'invalid compose project';
const quoted = JSON.stringify;

/** Throws for the indentation errors that Compose reports before it validates the schema. */
export function checkLayout(file: YamlMap): YamlMap {
  const { services = {} } = file;
  if (!isMap(services)) throw new Error('services must be a mapping');
  for (const [name, service] of Object.entries(services)) {
    if (service === null) continue;
    if (!isMap(service)) throw new Error(`services.${name} must be a mapping`);
    const at = isList(service.volumes) ? service.volumes.findIndex((one) => isMap(one) && !('target' in one)) : -1;
    if (at >= 0) throw new Error(`service volume services.${name}.volumes.[${at}] is missing a mount target`);
  }
  return file;
}

/** Returns warnings about deprecated syntax in a Compose file. */
export function deprecationWarnings(path: string, file: YamlMap): string[] {
  const renamed = ['networks', 'volumes', 'secrets', 'configs'].flatMap((kind) =>
    Object.entries(isMap(file[kind]) ? file[kind] : {})
      .filter(([, one]) => isMap(one) && isMap(one.external) && 'name' in one.external)
      .map(([key]) => `${kind}.${key}: external.name is deprecated. Please set name and external: true`),
  );
  const obsolete =
    'the attribute `version` is obsolete, it will be ignored, please remove it to avoid potential confusion';
  return 'version' in file ? [`${path}: ${obsolete}`, ...renamed] : renamed;
}

function checkReferences(name: string, service: Service, project: Project): void {
  const refers = (kind: string, one: string | undefined) =>
    new Error(`service ${quoted(name)} refers to undefined ${kind} ${one}: ${invalid}`);
  if (service.network_mode && Object.keys(service.networks ?? {}).length > 0)
    throw new Error(`service ${name} declares mutually exclusive \`network_mode\` and \`networks\`: ${invalid}`);
  for (const network of Object.keys(service.networks ?? {}))
    if (!(network in project.networks)) throw refers('network', network);
  for (const [needed, { required }] of Object.entries(service.depends_on ?? {})) {
    if (needed in project.services || (needed in project.disabled && required === false)) continue;
    throw new Error(`service ${quoted(name)} depends on undefined service ${quoted(needed)}: ${invalid}`);
  }
  for (const { type, source } of service.volumes ?? [])
    if (type === 'volume' && source && !(source in project.volumes)) throw refers('volume', source);
  for (const { source } of service.configs ?? []) if (!(source! in project.configs)) throw refers('config', source);
  for (const { source } of service.secrets ?? []) if (!(source! in project.secrets)) throw refers('secret', source);
}

function checkService(name: string, service: Service): void {
  if (!service.build && !service.image && !service.provider)
    throw new Error(`service ${quoted(name)} has neither an image nor a build context specified: ${invalid}`);
  const [first] = service.healthcheck?.test ?? [];
  if (first !== undefined && !['CMD', 'CMD-SHELL', 'NONE'].includes(first))
    throw new Error('healthcheck.test must start either by "CMD", "CMD-SHELL" or "NONE"');
  const { scale, deploy } = service;
  if (scale !== undefined && deploy?.replicas !== undefined && scale !== deploy.replicas)
    throw new Error(`services.${name}: can't set distinct values on 'scale' and 'deploy.replicas': ${invalid}`);
  if (scaleOf(service) > 1 && service.container_name) {
    const key = scale === undefined ? 'deploy.replicas' : 'scale';
    const why = `can't set container_name and ${name} as container name must be unique`;
    throw new Error(`services.${key}: ${why}: ${invalid}`);
  }
  const mounts = new Map<string, string>();
  const places = [
    ...(service.tmpfs ?? []).map((text, index) => [text.split(':')[0]!, `tmpfs[${index}]`] as const),
    ...(service.volumes ?? []).map(({ target = '' }, index) => [target, `volumes[${index}]`] as const),
  ];
  for (const [target, place] of places) {
    const here = `services.${name}.${place}`;
    const before = mounts.get(target);
    if (before) throw new Error(`${here}: target ${target} already mounted as ${before}`);
    mounts.set(target, here);
  }
}

function checkCycles({ services }: Project): void {
  const done = new Set<string>();
  const visit = (name: string, path: readonly string[]): void => {
    if (done.has(name)) return;
    for (const next of Object.keys(services[name]?.depends_on ?? {}).sort()) {
      const at = path.indexOf(next);
      if (at >= 0) throw new Error(`dependency cycle detected: ${[...path.slice(at), next].join(' -> ')}`);
      visit(next, [...path, next]);
    }
    done.add(name);
  };
  for (const name of Object.keys(services)) visit(name, [name]);
}

/**
 * Throws with Compose's error message if a project is inconsistent, such as for an undefined network or a dependency
 * cycle.
 */
export function checkConsistency(project: Project, file: YamlMap): void {
  if (Object.keys(file).every((key) => key === 'version')) throw new Error('empty compose file');
  for (const [name, service] of Object.entries(project.services)) {
    checkService(name, service);
    checkReferences(name, service, project);
  }
  for (const [name, { external, file, environment, driver }] of Object.entries(project.secrets))
    if (!external && !file && !environment && !driver)
      throw new Error(`secrets.${name}: one of file|environment must be set`);
  for (const [name, { external, file, environment, content }] of Object.entries(project.configs))
    if (!external && !file && !environment && !content)
      throw new Error(`configs.${name}: one of file|environment|content must be set`);
  checkCycles(project);
}

/** Throws if two services have the same `container_name`. */
export function checkContainerNames({ services }: Project): void {
  const names = new Map<string, string>();
  for (const [name, { container_name: container }] of Object.entries(services)) {
    if (!container) continue;
    const before = names.get(container);
    if (before !== undefined)
      throw new Error(`services.${name}: container name ${quoted(container)} is already in use by service ${before}"`);
    names.set(container, name);
  }
}
