import type { ContainerInspect, ContainerSummary } from '../../../api';
import { marshal } from '../../../formats/json';
import { alignTabs } from '../../../formats/tabs';
import { GoStruct } from '../../../formats/template';
import { strconvError } from '../../../formats/template/literals';
import { humanSize } from '../../../formats/units';
import { encodePathSegment } from '../../../terminal/docker/api';
import type { Cli, Handler } from '../../../terminal/docker/cli';
import { containerListing, containerRow } from '../../../terminal/docker/container/list';
import { CliError } from '../../../terminal/docker/errors';
import type { Listing } from '../../../terminal/docker/listing';
import { expandFormat, printRows } from '../../../terminal/docker/listing';
import type { Own } from '../engine/containers';
import { byName, containersOfServices } from '../engine/containers';
import { eventsOf } from '../engine/events';
import { label } from '../engine/labels';
import { unlessNotFound } from '../engine/requests';
import { version } from './command';
import type { Session } from './session';

type Command = (session: Session) => Handler;

const listing: Listing = {
  ...containerListing,
  headers: { ...containerListing.headers, Name: 'NAME', Project: 'PROJECT', Service: 'SERVICE' },
  table: '{{.Name}}\t{{.Image}}\t{{.Command}}\t{{.Service}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}',
};

const publisherFields = ['URL', 'TargetPort', 'PublishedPort', 'Protocol'].map((name) => ({
  name,
  json: name,
  optional: false,
  embedded: false,
}));

async function rowOf(session: Session, { id, name, summary }: Own, truncate: boolean) {
  const { State } = await (await session.api()).get<ContainerInspect>(`/containers/${encodePathSegment(id)}/json`);
  const { Platform: _, ...row } = containerRow(session.cli, summary, truncate);
  const Publishers = [...(summary.Ports ?? [])]
    .sort((a, b) => a.PrivatePort - b.PrivatePort)
    .map(
      ({ IP = '', PrivatePort, PublicPort = 0, Type }) =>
        new GoStruct('api.PortPublisher', publisherFields, [IP, PrivatePort, PublicPort, Type]),
    );
  const labels = summary.Labels ?? {};
  return {
    ...row,
    Name: name,
    Image: summary.Image,
    Project: labels[label.project] ?? '',
    Service: labels[label.service] ?? '',
    Health: State.Status === 'running' ? (State.Health?.Status ?? '') : '',
    ExitCode: State.Status === 'exited' || State.Status === 'dead' ? State.ExitCode : 0,
    Publishers,
  };
}

/** Implements `docker compose ps`. */
export const ps: Command =
  (session) =>
  async ({ cli, flags, operands }) => {
    const filter = flags.text('filter');
    const [key, value] = /^([^=]*)=(.*)$/s.exec(filter)?.slice(1) ?? [];
    if (filter !== '' && key === undefined) throw new CliError('arguments to --filter should be in form KEY=VAL');
    if (key === 'source') throw new CliError('not implemented');
    if (key !== undefined && key !== 'status') throw new CliError(`unknown filter ${key}`);
    const states = [...flags.all('status'), ...(value === undefined ? [] : [value])];
    const { name, project } = await session.known(operands);
    const declared = Object.keys(project?.services ?? {});
    for (const one of operands) if (project && !declared.includes(one)) throw new CliError(`no such service: ${one}`);
    const onlyDeclared = project && flags.changed('orphans') && !flags.is('orphans');
    const wanted = operands.length > 0 ? operands : onlyDeclared ? declared : undefined;
    const all = flags.is('all') || states.length > 0;
    const containers = (await session.containers(name, { oneoff: all, all }))
      .filter(({ service }) => wanted?.includes(service) ?? true)
      .filter(({ summary }) => states.length === 0 || states.includes(summary.State))
      .sort(byName);
    if (flags.is('quiet')) cli.out(containers.map(({ id }) => `${id}\n`).join(''));
    else if (flags.is('services')) cli.out(`${[...new Set(containers.map(({ service }) => service))].join('\n')}\n`);
    else {
      const rows = await Promise.all(containers.map((one) => rowOf(session, one, !flags.is('no-trunc'))));
      const format = expandFormat(listing, flags.text('format') || 'table', false);
      printRows(
        cli,
        listing,
        format,
        rows.map((row, at) => ({ row, labels: containers[at]!.summary.Labels })),
      );
    }
    return 0;
  };

/** Prints a list as a table or as JSON. */
function print(
  cli: Cli,
  format: string,
  objects: readonly object[],
  titles: readonly string[],
  cells: readonly (readonly string[])[],
) {
  const wanted = format.toLowerCase();
  if (wanted === 'json') cli.out(`${JSON.stringify(objects)}\n`);
  else if (['', 'table', 'pretty'].includes(wanted)) {
    const lines = [titles, ...cells].map((line) => `${line.join('\t')}\n`);
    cli.out(alignTabs(lines.join(''), { least: 20, padding: 3 }));
  } else throw new CliError(`format value ${JSON.stringify(format)} could not be parsed: parsing failed`);
}

/** Counts containers by state, as in `exited(1), running(2)`. */
function statesOf(containers: readonly ContainerSummary[]): string {
  const counts = new Map<string, number>();
  for (const { State } of containers) counts.set(State, (counts.get(State) ?? 0) + 1);
  return [...counts]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([state, count]) => `${state}(${count})`)
    .join(', ');
}

/** Implements `docker compose ls`, which lists the projects that have containers on the engine. */
export const list: Command =
  (session) =>
  async ({ cli, flags }) => {
    const filters = flags.filters();
    const unknown = Object.keys(filters).find((name) => name !== 'name');
    if (unknown !== undefined) throw new CliError(`invalid filter '${unknown}'`);
    const api = await session.api();
    const all = await api.get<ContainerSummary[]>('/containers/json', {
      all: flags.is('all'),
      filters: { label: [label.project, label.hash] },
    });
    const names = [...new Set(all.map(({ Labels }) => Labels?.[label.project] ?? ''))].sort();
    const wanted = names.filter(
      (name) => !filters.name || filters.name.some((one) => new RegExp(escaped(one)).test(name)),
    );
    if (flags.is('quiet')) {
      cli.out(wanted.map((name) => `${name}\n`).join(''));
      return 0;
    }
    const projects = wanted.map((Name) => {
      const own = all.filter(({ Labels }) => Labels?.[label.project] === Name);
      const files = own.flatMap(({ Labels }) => (Labels?.[label.files] ?? '').split(','));
      return { Name, Status: statesOf(own), ConfigFiles: [...new Set(files)].join(',') };
    });
    const cells = projects.map(({ Name, Status, ConfigFiles }) => [Name, Status, ConfigFiles]);
    print(cli, flags.text('format'), projects, ['NAME', 'STATUS', 'CONFIG FILES'], cells);
    return 0;
  };

/** Returns a filter's text as a regular expression, escaping it if it isn't a valid one. */
function escaped(text: string): string {
  try {
    new RegExp(text);
    return text;
  } catch {
    return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  }
}

/** Implements `docker compose images`, which lists the images of the project's containers. */
export const images: Command =
  (session) =>
  async ({ cli, flags, operands }) => {
    const { name } = await session.known();
    const api = await session.api();
    const containers = containersOfServices(await session.containers(name, { oneoff: true }), operands).sort(byName);
    const all = await Promise.all(
      containers.map(async ({ name: ContainerName, summary }) => {
        const image = await unlessNotFound(
          api.get<{ readonly Id: string; readonly Size: number }>(`/images/${encodePathSegment(summary.Image)}/json`),
        );
        if (!image) throw new CliError(`failed to retrieve image for container ${ContainerName}`);
        const colon = summary.Image.lastIndexOf(':');
        const isTagged = colon > summary.Image.lastIndexOf('/');
        const Repository = isTagged ? summary.Image.slice(0, colon) : summary.Image;
        return {
          ID: image.Id,
          ContainerName,
          Repository,
          Tag: isTagged ? summary.Image.slice(colon + 1) : 'latest',
          Size: image.Size,
        };
      }),
    );
    const plain = (id: string) => id.replace(/^sha256:/, '');
    if (flags.is('quiet')) {
      cli.out([...new Set(all.map(({ ID }) => `${plain(ID)}\n`))].join(''));
      return 0;
    }
    const cells = all.map(({ ContainerName, Repository, Tag, ID, Size }) => [
      ContainerName,
      Repository || '<none>',
      Tag || '<none>',
      plain(ID).slice(0, 12),
      humanSize(Size, 3),
    ]);
    print(cli, flags.text('format'), all, ['CONTAINER', 'REPOSITORY', 'TAG', 'IMAGE ID', 'SIZE'], cells);
    return 0;
  };

/** Implements `docker compose port`, which prints the host address of a service's port. */
export const port: Command =
  (session) =>
  async ({ cli, flags, operands }) => {
    const [service = '', wanted = ''] = operands;
    if (!/^\d+$/.test(wanted)) throw new CliError(strconvError('ParseUint', wanted));
    const container = await session.container(service, flags.number('index'));
    const protocol = (flags.text('protocol') || 'tcp').toLowerCase();
    const ports = container.summary.Ports ?? [];
    const there = ports.find(({ PrivatePort, Type }) => PrivatePort === Number(wanted) && Type === protocol);
    if (!there) {
      const others = ports.map(({ PublicPort = 0, Type }) => `${PublicPort}/${Type}`).join(', ');
      throw new CliError(`no port ${wanted}/${protocol} for container ${container.name}: ${others}`);
    }
    cli.out(`${there.IP ?? ''}:${there.PublicPort ?? 0}\n`);
    return 0;
  };

/** Implements `docker compose top`: prints all containers' processes in one table, with the CMD column last. */
export const top: Command =
  (session) =>
  async ({ cli, operands }) => {
    const { name } = await session.known();
    const api = await session.api();
    const containers = containersOfServices(
      await session.containers(name, { oneoff: true, all: false }),
      operands,
    ).sort(byName);
    const lists = await Promise.all(
      containers.map(({ id }) =>
        api.get<{ readonly Titles: readonly string[]; readonly Processes: readonly (readonly string[])[] | null }>(
          `/containers/${encodePathSegment(id)}/top`,
        ),
      ),
    );
    const seen = [...new Set(lists.flatMap(({ Titles }) => Titles))];
    const titles = [...seen.filter((title) => title !== 'CMD'), ...seen.filter((title) => title === 'CMD')];
    const lines = lists.flatMap(({ Titles, Processes }, at) =>
      (Processes ?? []).map((cells) => [
        containers[at]!.service,
        containers[at]!.summary.Labels?.[label.number] ?? '-',
        ...titles.map((title) => cells[Titles.indexOf(title)] ?? '-'),
      ]),
    );
    if (lines.length === 0) return 0;
    const text = [['SERVICE', '#', ...titles], ...lines].map((cells) => `${cells.join('\t')}\n`).join('');
    cli.out(alignTabs(text, { least: 4, padding: 2 }));
    return 0;
  };

/** Implements `docker compose events`. */
export const events: Command =
  (session) =>
  async ({ cli, flags, operands }) => {
    const { name } = await session.known();
    for await (const { time, action, id, service, attributes } of eventsOf(await session.api(), name, operands)) {
      const moment = new Date(time / 1e6).toISOString();
      const exact = `${moment.slice(0, 19)}.${String(Math.floor(time / 1_000) % 1_000_000).padStart(6, '0')}`;
      const pairs = Object.entries(attributes).sort(([a], [b]) => (a < b ? -1 : 1));
      cli.out(
        flags.is('json')
          ? `${marshal({ action, attributes: Object.fromEntries(pairs), id, service, time: `${exact}Z`, type: 'container' })}\n`
          : `${exact.replace('T', ' ')} container ${action} ${id} (${pairs.map(([key, value]) => `${key}=${value}`).join(', ')})\n\n`,
      );
    }
    return 0;
  };

/** Implements `docker compose version`. */
export const versionCommand: Command =
  () =>
  async ({ cli, flags }) => {
    if (flags.is('short')) cli.out(`${version}\n`);
    else
      cli.out(flags.text('format') === 'json' ? `{"version":"v${version}"}\n` : `Docker Compose version v${version}\n`);
    return 0;
  };
