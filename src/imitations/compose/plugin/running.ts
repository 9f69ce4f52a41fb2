import type { NetworkResource } from '../../../api';
import type { Objects, Project, Service } from '../../../stack/compose-files/model/project';
import type { Own } from '../engine/containers';
import { label } from '../engine/labels';
import type { Session } from './session';

/** Returns the orphans: containers of services that are no longer in the project, and exited containers of `run`. */
export function orphansOf(project: Project, all: readonly Own[]): Own[] {
  const known = new Set([...Object.keys(project.services), ...Object.keys(project.disabled)]);
  return all.filter(({ service, oneoff, summary }) =>
    oneoff ? summary.State === 'exited' || summary.State === 'dead' : !known.has(service),
  );
}

type Labels = Readonly<Record<string, string>> | null | undefined;

/**
 * Parses a label such as `db:service_healthy:false,cache:service_started:true` into `depends_on`, with every dependency
 * optional.
 */
function needsOf(text: string): Service['depends_on'] {
  const pairs = text
    .split(',')
    .filter((one) => one !== '')
    .map((one) => {
      const [name = '', condition = 'running_or_healthy', restart = 'true'] = one.split(':');
      return [name, { condition, restart: restart === 'true', required: false }];
    });
  return Object.fromEntries(pairs);
}

function byKey(
  objects: readonly { readonly Name: string; readonly Labels?: Labels }[],
  kind: string,
): Objects<{ name: string }> {
  return Object.fromEntries(objects.map(({ Name, Labels: all }) => [all?.[kind] ?? Name, { name: Name }]));
}

/** Reconstructs a project from its containers, networks and volumes, for use without Compose files. */
export async function projectOfContainers(session: Session, name: string, all: readonly Own[]): Promise<Project> {
  const api = await session.api();
  const filters = { label: [`${label.project}=${name}`] };
  const networks = await api.get<NetworkResource[]>('/networks', { filters });
  const { Volumes } = await api.get<{
    readonly Volumes?: readonly { readonly Name: string; readonly Labels?: Labels }[] | null;
  }>('/volumes', { filters });
  const own = all.filter(({ oneoff }) => !oneoff);
  const services = Object.fromEntries(
    own.map(({ service, summary }): [string, Service] => [
      service,
      {
        image: summary.Image,
        scale: own.filter((one) => one.service === service).length,
        depends_on: needsOf(summary.Labels?.[label.needs] ?? ''),
      },
    ]),
  );
  return {
    name,
    folder: '',
    files: [],
    services,
    written: [],
    disabled: {},
    networks: byKey(networks, label.network),
    volumes: byKey(Volumes ?? [], label.volume),
    secrets: {},
    configs: {},
    environment: {},
    profiles: [],
  };
}
