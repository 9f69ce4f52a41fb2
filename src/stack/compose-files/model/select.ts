import type { Objects, Project, Service } from './project';

const chosen = (services: Objects<Service>, test: (name: string, service: Service) => boolean): Objects<Service> =>
  Object.fromEntries(Object.entries(services).filter(([name, service]) => test(name, service)));

/** Enables the services that have no profile or one of the given profiles. `*` matches every profile. */
export function withProfiles(project: Project, profiles: readonly string[]): Project {
  const all = { ...project.services, ...project.disabled };
  const has = (_: string, service: Service): boolean =>
    !service.profiles?.length || service.profiles.some((one) => profiles.includes(one) || profiles.includes('*'));
  const services = chosen(all, has);
  return { ...project, profiles, services, disabled: chosen(all, (name) => !(name in services)) };
}

/** Enables the profiles of the services that are named on the command line. */
export function withEnabled(project: Project, names: readonly string[]): Project {
  const more = names.flatMap((name) => (name in project.services ? [] : (project.disabled[name]?.profiles ?? [])));
  return more.length === 0 ? project : withProfiles(project, [...project.profiles, ...more]);
}

/**
 * Keeps only the named services (all if none is named) and, unless `alone`, their dependencies. Throws for an unknown
 * service.
 */
export function withSelected(project: Project, names: readonly string[], alone = false): Project {
  if (names.length === 0) return project;
  const wanted = new Set<string>();
  const add = (name: string, required: boolean): void => {
    const service = project.services[name];
    if (!service) {
      if (!required) return;
      throw new Error(`no such service: ${name}`);
    }
    if (wanted.has(name)) return;
    wanted.add(name);
    if (!alone) for (const [next, one] of Object.entries(service.depends_on ?? {})) add(next, one.required !== false);
  };
  for (const name of names) add(name, true);
  const all = { ...project.services, ...project.disabled };
  const services = Object.fromEntries(
    Object.entries(chosen(project.services, (name) => wanted.has(name))).map(([name, service]) => {
      const { depends_on: needs, ...rest } = service;
      const left = Object.fromEntries(Object.entries(needs ?? {}).filter(([one]) => wanted.has(one)));
      return [name, Object.keys(left).length > 0 ? { ...rest, depends_on: left } : rest];
    }),
  );
  return { ...project, services, disabled: chosen(all, (name) => !wanted.has(name)) };
}

/** Removes the networks, volumes, secrets and configs that no enabled service uses. */
export function withoutUnused(project: Project): Project {
  const services = Object.values(project.services);
  const used = {
    networks: services.flatMap(({ networks }) => Object.keys(networks ?? {})),
    volumes: services.flatMap(({ volumes }) =>
      (volumes ?? []).flatMap(({ type, source }) => (type === 'volume' && source ? [source] : [])),
    ),
    secrets: services.flatMap(({ secrets, build }) =>
      [...(secrets ?? []), ...(build?.secrets ?? [])].map((one) => one.source),
    ),
    configs: services.flatMap(({ configs }) => (configs ?? []).map((one) => one.source)),
  };
  const kept = <T>(objects: Objects<T>, names: readonly (string | undefined)[]): Objects<T> =>
    Object.fromEntries(Object.entries(objects).filter(([name]) => names.includes(name)));
  return {
    ...project,
    networks: kept(project.networks, used.networks),
    volumes: kept(project.volumes, used.volumes),
    secrets: kept(project.secrets, used.secrets),
    configs: kept(project.configs, used.configs),
  };
}
