import type { PortConfig, Service, Task } from '../../../api';
import { compareNatural } from '../../../formats/natural';
import type { Api } from '../api';
import { shortImage } from '../cells';
import type { Cli, Handler } from '../cli';
import { CliError } from '../errors';
import type { Listing } from '../listing';
import { expandFormat, printRows } from '../listing';
import { Names, nodeReference } from '../names';
import { printTasks } from '../swarm/tasks';

const listing: Listing = {
  type: '*service.serviceContext',
  headers: { ID: 'ID', Name: 'NAME', Mode: 'MODE', Replicas: 'REPLICAS', Image: 'IMAGE', Ports: 'PORTS' },
  table: '{{.ID}}\t{{.Name}}\t{{.Mode}}\t{{.Replicas}}\t{{.Image}}\t{{.Ports}}',
  raw: 'id: {{.ID}}\\nname: {{.Name}}\\nmode: {{.Mode}}\\nreplicas: {{.Replicas}}\\nimage: {{.Image}}\\nports: {{.Ports}}\\n',
  rawQuiet: 'id: {{.ID}}',
};

export const list: Handler = async ({ cli, flags }) => {
  const api = await cli.api();
  const quiet = flags.is('quiet');
  const services = await api.get<Service[]>('/services', { filters: flags.filters(), status: !quiet });
  await printServices(cli, services, flags.text('format'), quiet);
  return 0;
};

/** Prints a list of services, sorted by name (API-113). */
export async function printServices(
  cli: Cli,
  services: readonly Service[],
  format: string,
  quiet: boolean,
): Promise<void> {
  const configured = (await cli.settings()).servicesFormat;
  const chosen = format || (!quiet && typeof configured === 'string' && configured) || 'table';
  const sorted = [...services].sort((one, other) => compareNatural(one.Spec.Name, other.Spec.Name));
  printRows(
    cli,
    listing,
    expandFormat(listing, chosen, quiet),
    sorted.map((service) => ({ row: row(service) })),
  );
}

function row(service: Service) {
  return {
    ID: service.ID.slice(0, 12),
    Name: service.Spec.Name,
    Mode: modeOf(service),
    Replicas: replicasOf(service),
    Image: shortImage(service.Spec.TaskTemplate.ContainerSpec?.Image ?? ''),
    Ports: portsOf(service.Endpoint?.Ports ?? []),
  };
}

function modeOf({ Spec: { Mode } }: Service): string {
  if (Mode?.Global) return 'global';
  if (Mode?.Replicated) return 'replicated';
  if (Mode?.ReplicatedJob) return 'replicated job';
  return Mode?.GlobalJob ? 'global job' : '';
}

function replicasOf({ Spec, ServiceStatus }: Service): string {
  const { RunningTasks = 0, DesiredTasks = 0, CompletedTasks = 0 } = ServiceStatus ?? {};
  const running = `${RunningTasks}/${DesiredTasks}`;
  const { ReplicatedJob, GlobalJob, Replicated } = Spec.Mode ?? {};
  if (ReplicatedJob) return `${running} (${CompletedTasks}/${ReplicatedJob.TotalCompletions} completed)`;
  if (GlobalJob) return `${running} (${CompletedTasks}/${DesiredTasks + CompletedTasks} completed)`;
  const most = Replicated ? (Spec.TaskTemplate.Placement?.MaxReplicas ?? 0) : 0;
  return most > 0 ? `${running} (max ${most} per node)` : running;
}

interface Range {
  readonly protocol: string | undefined;
  readonly published: readonly [number, number];
  readonly target: readonly [number, number];
}

/** Formats a service's routing-mesh ports, merging consecutive ports into ranges. */
function portsOf(ports: readonly PortConfig[]): string {
  const sorted = [...ports].sort((one, other) =>
    one.Protocol === other.Protocol
      ? (one.PublishedPort ?? 0) - (other.PublishedPort ?? 0)
      : (one.Protocol ?? '') < (other.Protocol ?? '')
        ? -1
        : 1,
  );
  const ranges: Range[] = [];
  for (const { PublishMode, Protocol, PublishedPort: published = 0, TargetPort: target = 0 } of sorted) {
    if (PublishMode !== 'ingress') continue;
    const last = ranges.at(-1);
    // The real CLI subtracts unsigned numbers here, so a target port below the previous one never counts as adjacent.
    const near = (port: number, from: number) => port - from >= 0 && port - from <= 1;
    const grows =
      last !== undefined &&
      last.protocol === Protocol &&
      near(published, last.published[1]) &&
      near(target, last.target[1]) &&
      !(last.target[1] !== last.target[0] && target <= last.target[1]);
    if (grows) {
      ranges[ranges.length - 1] = {
        protocol: Protocol,
        published: [last.published[0], published],
        target: [last.target[0], target],
      };
    } else ranges.push({ protocol: Protocol, published: [published, published], target: [target, target] });
  }
  const text = ([first, last]: readonly [number, number]) => (last > first ? `${first}-${last}` : String(first));
  return ranges
    .filter(({ published }) => published[0] > 0)
    .map(({ protocol, published, target }) => `*:${text(published)}->${text(target)}/${protocol}`)
    .join(', ');
}

export const ps: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const filters = flags.filters();
  const { ids, missing } = await findServices(api, operands);
  filters.service = [...(filters.service ?? []), ...ids];
  if (filters.node) filters.node = await Promise.all(filters.node.map((node) => nodeReference(api, node)));
  const tasks = await api.get<Task[]>('/tasks', { filters });
  const quiet = flags.is('quiet');
  await printTasks(cli, tasks, {
    names: new Names(api, flags.is('no-resolve')),
    truncate: !flags.is('no-trunc') && !quiet,
    quiet,
    format: flags.text('format'),
  });
  if (missing.length > 0) throw new CliError(missing.join('\n'));
  return 0;
};

/** Finds services by ID, name or ID prefix. Throws if none of them exists. */
async function findServices(api: Api, names: readonly string[]) {
  const byID = await api.get<Service[]>('/services', { filters: { id: names } });
  const byName = await api.get<Service[]>('/services', { filters: { name: names } });
  const ids: string[] = [];
  const missing: string[] = [];
  for (const name of names) {
    const exact = byID.find(({ ID }) => ID === name) ?? byName.find(({ Spec }) => Spec.Name === name);
    const begun = exact ? [exact] : byID.filter(({ ID }) => ID.startsWith(name));
    if (begun.length > 1) throw new CliError(`multiple services found with provided prefix: ${name}`);
    if (begun.length === 0) missing.push(`no such service: ${name}`);
    else ids.push(begun[0]!.ID);
  }
  if (ids.length === 0) throw new CliError(missing.join('\n'));
  return { ids, missing };
}
