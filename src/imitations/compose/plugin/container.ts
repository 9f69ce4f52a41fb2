import { writeTar } from '../../../simulation/unix/archive/tar';
import type { Project, Service } from '../../../stack/compose-files/model/project';
import { encodePathSegment } from '../../../terminal/docker/api';
import { CliError } from '../../../terminal/docker/errors';
import type { ContainerPlan } from '../engine/body';
import { withSharedContainers } from '../engine/body';
import type { Own } from '../engine/containers';
import { createPlannedContainer } from '../engine/create';
import { label } from '../engine/labels';
import { secretOrConfigPath } from '../engine/mounts';
import { serviceHash } from '../model/print';
import { version } from './command';
import { imageOf } from './images';
import type { Session } from './session';

export interface NewContainer {
  readonly service: string;
  /** The container's name in the engine. */
  readonly name: string;
  readonly number: number;
  /** The image's ID, used to detect outdated containers. */
  readonly image: string;
  /** All containers of the project, for resolving links, shared namespaces and shared volumes. */
  readonly all: readonly Own[];
  readonly labels?: Readonly<Record<string, string>>;
  readonly oneoff?: boolean;
  readonly replaces?: Own;
  readonly inherited?: readonly string[];
  readonly withoutAliases?: boolean;
  readonly autoRemove?: boolean;
}

/** Returns a container's links as `container:alias`, from the service's `links` and `external_links`. */
function linksOf(session: Session, project: Project, service: Service, { all, number }: NewContainer): string[] {
  const inside = (service.links ?? []).flatMap((link) => {
    const [target = '', alias = target] = link.split(':');
    const numbered = [target, Math.max(1, number)].join(session.separator);
    return all
      .filter((one) => one.service === target && !one.oneoff)
      .flatMap(({ name }) =>
        [alias, numbered, [project.name, numbered].join(session.separator)].map((as) => `${name}:${as}`),
      );
  });
  const outside = (service.external_links ?? []).map((link) => (link.includes(':') ? link : `${link}:${link}`));
  return [...inside, ...outside];
}

/** Returns the labels that Compose puts on a service's container. */
function labelsOf(session: Session, project: Project, wanted: NewContainer): Readonly<Record<string, string>> {
  const service = project.services[wanted.service]!;
  const needs = Object.entries(service.depends_on ?? {}).map(
    ([name, one]) => `${name}:${one.condition}:${one.restart ?? false}`,
  );
  const envFiles = session.globals.all('env-file');
  return {
    ...wanted.labels,
    [label.hash]: serviceHash(withSharedContainers(service, wanted.all)),
    [label.needs]: needs.join(','),
    [label.image]: wanted.image,
    [label.oneoff]: wanted.oneoff ? 'True' : 'False',
    [label.project]: project.name,
    [label.files]: project.files.join(','),
    [label.folder]: project.folder,
    ...(envFiles.length > 0 ? { [label.envFile]: envFiles.join(',') } : {}),
    [label.service]: wanted.service,
    [label.version]: version,
    ...(wanted.number > 0 ? { [label.number]: String(wanted.number) } : {}),
    ...(wanted.replaces ? { [label.replaces]: wanted.replaces.id } : {}),
  };
}

/** Creates a container for a service, connects it to all its networks and returns its ID. */
export async function createContainer(session: Session, project: Project, wanted: NewContainer): Promise<string> {
  const api = await session.api();
  const service = project.services[wanted.service]!;
  const { name, all, replaces } = wanted;
  const plan: ContainerPlan = {
    project,
    service: withSharedContainers(service, all),
    image: imageOf(session, project, wanted.service),
    labels: labelsOf(session, project, wanted),
    aliases: [replaces?.name ?? name, ...(wanted.withoutAliases ? [] : [wanted.service])],
    usualCondition: '',
    links: linksOf(session, project, service, wanted),
    oneoff: wanted.oneoff ?? false,
    autoRemove: wanted.autoRemove ?? false,
    ...(wanted.inherited ? { inherited: wanted.inherited } : {}),
  };
  for (const kind of ['secrets', 'configs'] as const)
    for (const { source = '', uid, gid, mode } of service[kind] ?? []) {
      const { external, file, name: given = source } = project[kind][source] ?? {};
      if (external) throw new CliError(`unsupported external ${kind.slice(0, -1)} ${given}`);
      if (file && (uid || gid || mode !== undefined))
        session.cli.warn(
          `${kind === 'secrets' ? kind : 'config'} \`uid\`, \`gid\` and \`mode\` are not supported, they will be ignored`,
        );
      if (file && kind === 'secrets' && !(await session.cli.process.files.kind(file)))
        session.cli.warn(`secret file ${given} does not exist`);
    }
  const id = await createPlannedContainer(api, plan, { name, platform: service.platform });
  await writeFiles(session, project, service, id);
  return id;
}

/** Writes into the container the secrets and configs that come from inline content or a variable instead of a file. */
async function writeFiles(session: Session, project: Project, service: Service, id: string): Promise<void> {
  const api = await session.api();
  const entries = (['secrets', 'configs'] as const).flatMap((kind) =>
    (service[kind] ?? []).flatMap(({ source = '', target, mode, uid = '0', gid = '0' }) => {
      const { file, content, environment = '', name } = project[kind][source] ?? {};
      if (file) return [];
      const text = content ?? project.environment[environment];
      if (text === undefined)
        throw new CliError(
          `environment variable "${environment}" required by ${kind.slice(0, -1)} "${name}" is not set`,
        );
      const path = secretOrConfigPath(kind, target ?? source).slice(1);
      const data = new TextEncoder().encode(text);
      return [
        {
          name: path,
          kind: 'file' as const,
          mode: mode ?? 0o444,
          uid: Number(uid),
          gid: Number(gid),
          time: Math.floor(session.cli.now() / 1_000),
          data,
        },
      ];
    }),
  );
  if (entries.length === 0) return;
  const headers = { 'Content-Type': 'application/x-tar' };
  await api.put(`/containers/${encodePathSegment(id)}/archive`, {
    query: { path: '/' },
    body: writeTar(entries),
    headers,
  });
}
