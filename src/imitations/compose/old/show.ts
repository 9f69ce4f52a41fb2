import type { ContainerInspect, ContainerSummary } from '../../../api';
import { encodePathSegment } from '../../../terminal/docker/api';
import type { Own } from '../engine/containers';
import { eventsOf } from '../engine/events';
import type { Arguments } from './arguments';
import type { Compose } from './compose';

/** Formats a table as `docker-compose` 1 does, with centred headers above a line of dashes. */
function table(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = titles.map((title, column) => Math.max(title.length, ...rows.map((row) => row[column]!.length)));
  const centred = (text: string, width: number): string => {
    const left = Math.floor((width - text.length) / 2);
    return `${' '.repeat(left)}${text}`.padEnd(width);
  };
  const head = titles.map((title, column) => centred(title, widths[column]!)).join('   ');
  const lines = rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column]!)).join('   '));
  return `${[head, '-'.repeat(head.length), ...lines].join('\n')}\n`;
}

const shorter = (text: string): string => (text.length > 30 ? `${text.slice(0, 26)} ...` : text);

function stateOf({ State }: ContainerInspect): string {
  if (State.Paused) return 'Paused';
  if (State.Restarting) return 'Restarting';
  if (!State.Running) return `Exit ${State.ExitCode}`;
  return State.Health ? `Up (${State.Health.Status === 'starting' ? 'health: starting' : State.Health.Status})` : 'Up';
}

function portsOf({ Ports = [] }: ContainerSummary): string {
  const text = ({ IP, PublicPort, PrivatePort, Type }: (typeof Ports)[number]) =>
    PublicPort ? `${IP === '::' ? '::' : IP}:${PublicPort}->${PrivatePort}/${Type}` : `${PrivatePort}/${Type}`;
  return [...new Set(Ports.map(text))].join(',');
}

/** Implements `docker-compose ps`. */
export async function ps(compose: Compose, given: Arguments): Promise<number> {
  const { stdout, api } = compose;
  compose.services(given.words, false);
  const all = await compose.containers({ services: given.words, oneoff: given.has('all') });
  if (given.has('services')) {
    stdout.write([...new Set(all.map(({ service }) => service))].map((name) => `${name}\n`).join(''));
    return 0;
  }
  if (given.has('quiet')) {
    stdout.write(all.map(({ id }) => `${id}\n`).join(''));
    return 0;
  }
  const rows = await Promise.all(
    all.map(async ({ id, name, summary }) => {
      const inspect = await api.get<ContainerInspect>(`/containers/${encodePathSegment(id)}/json`);
      return [name, shorter([inspect.Path, ...inspect.Args].join(' ')), stateOf(inspect), portsOf(summary)];
    }),
  );
  stdout.write(table(['Name', 'Command', 'State', 'Ports'], rows));
  return 0;
}

/** Implements `docker-compose images`. */
export async function images(compose: Compose, given: Arguments): Promise<number> {
  const all = await compose.containers({ services: given.words });
  const rows = await Promise.all(
    all.map(async ({ name, summary }) => {
      const { Size, RepoTags = [] } = await compose.api.get<{ Size: number; RepoTags?: string[] }>(
        `/images/${encodePathSegment(summary.ImageID)}/json`,
      );
      const tagged = RepoTags[0] ?? '<none>:<none>';
      const colon = tagged.lastIndexOf(':');
      const id = summary.ImageID.replace(/^sha256:/, '').slice(0, 12);
      return [name, tagged.slice(0, colon), tagged.slice(colon + 1), id, humanSize(Size)];
    }),
  );
  if (given.has('quiet')) compose.stdout.write([...new Set(rows.map((row) => `${row[3]}\n`))].join(''));
  else compose.stdout.write(table(['Container', 'Repository', 'Tag', 'Image Id', 'Size'], rows));
  return 0;
}

/** Formats a size such as `887 MB`, in powers of 1000 and with at most four digits. */
function humanSize(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  const step = bytes < 1 ? 0 : Math.min(units.length - 1, Math.floor(Math.log10(bytes) / 3));
  return `${Number((bytes / 1_000 ** step).toPrecision(4))} ${units[step]}`;
}

/** Implements `docker-compose port`, which prints the host address of a service's port. */
export async function port(compose: Compose, given: Arguments): Promise<number> {
  const [service = '', wanted = ''] = given.words;
  compose.services([service], false);
  const own = await compose.containers({ services: [service] });
  const container = own.find(({ number }) => number === (given.number('index') ?? 1));
  if (!container) {
    compose.process.stderr.write(`No container found for ${compose.nameOf(service, given.value('index') ?? '1')}\n`);
    return 1;
  }
  const protocol = given.value('protocol') ?? 'tcp';
  const found = (container.summary.Ports ?? []).find(
    ({ PrivatePort, Type, PublicPort }) => String(PrivatePort) === wanted && Type === protocol && PublicPort,
  );
  compose.stdout.write(found ? `${found.IP}:${found.PublicPort}\n` : '\n');
  return 0;
}

/** Implements `docker-compose top`, which lists each container's processes. */
export async function top(compose: Compose, given: Arguments): Promise<number> {
  const running = (await compose.containers({ services: given.words })).filter(
    (one: Own) => one.summary.State === 'running',
  );
  const texts = await Promise.all(
    running.map(async ({ id, name }) => {
      const { Titles, Processes } = await compose.api.get<{ Titles: string[]; Processes: string[][] }>(
        `/containers/${encodePathSegment(id)}/top`,
      );
      return `${name}\n${table(Titles, Processes)}`;
    }),
  );
  compose.stdout.write(texts.join('\n'));
  return 0;
}

/** Implements `docker-compose events`. */
export async function events(compose: Compose, given: Arguments): Promise<number> {
  for await (const event of eventsOf(compose.api, compose.project.name, given.words)) {
    const { time, action, id, service, attributes } = event;
    const moment = new Date(time / 1e6).toISOString().replace(/\d{3}Z$/, '');
    const exact = `${moment}${String(Math.floor(time / 1_000) % 1_000_000).padStart(6, '0')}`;
    const kept = Object.fromEntries(Object.entries(attributes).filter(([name]) => name === 'image' || name === 'name'));
    const pairs = Object.entries(attributes).map(([name, value]) => `${name}=${value}`);
    compose.stdout.write(
      given.has('json')
        ? `${JSON.stringify({ action, attributes: kept, id, service, time: exact, type: 'container' })}\n`
        : `${exact.replace('T', ' ')} container ${action} ${id} (${pairs.sort().join(', ')})\n`,
    );
  }
  return 0;
}
