import type { ContainerInspect } from '../../../api';
import { jsonLines } from '../../../client/json-lines';
import { compareNatural } from '../../../formats/natural';
import { alignTabs } from '../../../formats/tabs';
import { strconvError } from '../../../formats/template/literals';
import { humanSize } from '../../../formats/units';
import type { Api, Query } from '../api';
import { DaemonError, encodePathSegment } from '../api';
import { noteAssumedLog } from '../assumed-log';
import type { Cli, Handler, Handlers } from '../cli';
import { forEachCollectingErrors } from '../each';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { splitOnce } from '../flags/lists';
import { inspectAll } from '../inspect';
import { requireNameOrId } from '../names';
import { confirmed } from '../prompt';
import { pruneFilters } from '../prune';
import { copyFrames } from '../streams';
import { sinceQuery } from '../times';
import { toGoValue } from '../types/schema';
import { restartPolicy } from './request';

const pathOf = (name: string) => `/containers/${encodePathSegment(requireNameOrId('container', name))}`;

/**
 * Returns a handler that sends the same action to several containers in parallel, and prints their names in the order
 * given.
 */
function toEach(action: string, query: (flags: FlagValues) => Query = () => ({})): Handler {
  return async ({ cli, flags, operands }) => {
    const api = await cli.api();
    const asked = new Map(
      operands.map((name) => {
        const ask = async () => api.post(`${pathOf(name)}/${action}`, { query: query(flags) });
        const answer = ask();
        // Avoids an unhandled rejection. The error is reported below, in operand order.
        answer.catch(() => {});
        return [name, answer] as const;
      }),
    );
    return forEachCollectingErrors(operands, async (name) => {
      await asked.get(name);
      cli.out(`${name}\n`);
    });
  };
}

function stopQuery(flags: FlagValues): Query {
  if (flags.changed('time') && flags.changed('timeout')) {
    throw new CliError('conflicting options: cannot specify both --timeout and --time');
  }
  const t = flags.last<number>('timeout') ?? flags.last<number>('time');
  return { signal: flags.text('signal'), ...(t !== undefined && { t: String(t) }) };
}

const remove: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const force = flags.is('force');
  return forEachCollectingErrors(operands, async (given) => {
    const name = given.replace(/^\/+|\/+$/g, '');
    if (name === '') throw new CliError('container name cannot be empty');
    try {
      await api.delete(`/containers/${encodePathSegment(name)}`, {
        v: flags.is('volumes'),
        link: flags.is('link'),
        force,
      });
      cli.out(`${given}\n`);
    } catch (error) {
      if (!force || !(error instanceof DaemonError) || error.httpStatus !== 404) throw error;
      cli.error(`${error.message}\n`);
    }
  });
};

const rename: Handler = async ({ cli, operands }) => {
  const [old = '', name = ''] = operands.map((one) => one.trim());
  if (old === '' || name === '') throw new CliError('Error: Neither old nor new names may be empty');
  try {
    await (await cli.api()).post(`${pathOf(old)}/rename`, { query: { name } });
    return 0;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    cli.error(`${error.message}\n`);
    throw new CliError(`Error: failed to rename container named ${old}`);
  }
};

const wait: Handler = async ({ cli, operands }) => {
  const api = await cli.api();
  return forEachCollectingErrors(operands, async (name) => {
    const chunks = await api.stream('POST', `${pathOf(name)}/wait`);
    for await (const { StatusCode } of jsonLines<{ readonly StatusCode: number }>(chunks)) cli.out(`${StatusCode}\n`);
  });
};

const top: Handler = async ({ cli, operands: [name = '', ...words] }) => {
  const query = words.length > 0 ? { ps_args: words.join(' ') } : {};
  const { Titles, Processes } = await (await cli.api()).get<{
    readonly Titles: readonly string[];
    readonly Processes: readonly (readonly string[])[] | null;
  }>(`${pathOf(name)}/top`, query);
  const lines = [Titles, ...(Processes ?? [])].map((cells) => `${cells.join('\t')}\n`);
  cli.out(alignTabs(lines.join(''), { least: 20, padding: 3 }));
  return 0;
};

const port: Handler = async ({ cli, operands: [name = '', wanted] }) => {
  const { NetworkSettings } = await (await cli.api()).get<ContainerInspect>(`${pathOf(name)}/json`);
  const ports = NetworkSettings.Ports ?? {};
  const place = ({ HostIp, HostPort }: { readonly HostIp: string; readonly HostPort: string }) =>
    HostIp.includes(':') ? `[${HostIp}]:${HostPort}` : `${HostIp}:${HostPort}`;
  if (wanted === undefined) {
    const lines = Object.entries(ports).flatMap(([from, places]) =>
      (places ?? []).map((one) => `${from} -> ${place(one)}`),
    );
    if (lines.length > 0) cli.out(`${lines.sort(compareNatural).join('\n')}\n`);
    return 0;
  }
  const [number, protocol] = splitOnce(wanted, '/');
  if (!/^\d+$/.test(number) || Number(number) > 65_535) {
    const why = /^\d+$/.test(number) ? 'value out of range' : 'invalid syntax';
    throw new CliError(`Error: invalid port (${number}): ${strconvError('ParseUint', number, why)}`);
  }
  const places = ports[`${number}/${protocol || 'tcp'}`];
  if (!places?.length) throw new CliError(`Error: No public port '${wanted}' published for ${name}`);
  cli.out(`${places.map(place).sort(compareNatural).join('\n')}\n`);
  return 0;
};

const logs: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const { Id, Config } = await api.get<ContainerInspect>(`${pathOf(operands[0]!)}/json`);
  const query: Query = {
    stdout: true,
    stderr: true,
    since: sinceQuery(flags.text('since'), cli.now()),
    until: sinceQuery(flags.text('until'), cli.now(), 'until'),
    timestamps: flags.is('timestamps'),
    follow: flags.is('follow'),
    tail: flags.changed('tail') ? flags.text('tail') : 'all',
    details: flags.is('details'),
  };
  await noteAssumedLog(cli, `${pathOf(Id)}/logs`, Config.Image);
  const chunks = await api.stream('GET', `${pathOf(Id)}/logs`, { query });
  const { stdout, stderr } = cli.process;
  if (Config.Tty) for await (const chunk of chunks) stdout.write(chunk);
  else await copyFrames(chunks, stdout, stderr);
  return 0;
};

const diff: Handler = async ({ cli, operands }) => {
  if (operands[0] === '') throw new CliError('Container name cannot be empty');
  const changes = await (await cli.api()).get<{ readonly Kind: number; readonly Path: string }[] | null>(
    `${pathOf(operands[0]!)}/changes`,
  );
  cli.out((changes ?? []).map(({ Kind, Path }) => `${['C', 'A', 'D'][Kind] ?? ''} ${Path}\n`).join(''));
  return 0;
};

const inspect: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  await inspectAll(cli, operands, flags.text('format'), (name) => findContainer(api, name, flags.is('size')));
  return 0;
};

/** Fetches a container for `inspect`, both as raw JSON and as a typed value for templates. */
export async function findContainer(api: Api, name: string, size: boolean) {
  const raw = await api.text(`${pathOf(name)}/json`, { size });
  const found = JSON.parse(raw);
  // A missing `GraphDriver` marks a newer engine: since API 1.52 it is omitted for containerd's image store.
  return { raw, value: toGoValue(found, '*container.InspectResponse', !('GraphDriver' in found)) };
}

const update: Handler = async ({ cli, flags, operands }) => {
  if (flags.names().length === 0) {
    throw new CliError('you must provide one or more flags when using this command');
  }
  let policy: ReturnType<typeof restartPolicy>;
  try {
    policy = restartPolicy(flags.text('restart'));
  } catch (error) {
    throw new CliError((error as Error).message);
  }
  const numbers = {
    BlkioWeight: 'blkio-weight',
    CpuShares: 'cpu-shares',
    Memory: 'memory',
    MemoryReservation: 'memory-reservation',
    MemorySwap: 'memory-swap',
    KernelMemory: 'kernel-memory',
    CpuPeriod: 'cpu-period',
    CpuQuota: 'cpu-quota',
    CpuRealtimePeriod: 'cpu-rt-period',
    CpuRealtimeRuntime: 'cpu-rt-runtime',
    NanoCpus: 'cpus',
  };
  const body = {
    ...Object.fromEntries(Object.entries(numbers).map(([field, name]) => [field, flags.number(name)])),
    CpusetCpus: flags.text('cpuset-cpus'),
    CpusetMems: flags.text('cpuset-mems'),
    ...(flags.number('pids-limit') !== 0 && { PidsLimit: flags.number('pids-limit') }),
    RestartPolicy: policy,
  };
  const api = await cli.api();
  const warnings: string[] = [];
  const done = forEachCollectingErrors(operands, async (name) => {
    const answer = await api.post<{ readonly Warnings?: readonly string[] | null }>(`${pathOf(name)}/update`, { body });
    cli.out(`${name}\n`);
    warnings.push(...(answer.Warnings ?? []));
  });
  return done.finally(() => {
    if (warnings.length > 0) cli.out(`${warnings.join('\n')}\n`);
  });
};

export async function pruneContainers(cli: Cli, filters: Record<string, string[]>) {
  const report = await (await cli.api()).post<{
    readonly ContainersDeleted: readonly string[] | null;
    readonly SpaceReclaimed: number;
  }>('/containers/prune', { query: { filters } });
  const deleted = report.ContainersDeleted ?? [];
  return {
    text: deleted.length > 0 ? `Deleted Containers:\n${deleted.join('\n')}\n` : '',
    bytes: deleted.length > 0 ? report.SpaceReclaimed : 0,
  };
}

const prune: Handler = async ({ cli, flags }) => {
  const filters = await pruneFilters(cli, flags.filters());
  const warning = 'WARNING! This will remove all stopped containers.\nAre you sure you want to continue?';
  if (!flags.is('force') && !(await confirmed(cli, warning))) return 0;
  const { text, bytes } = await pruneContainers(cli, filters);
  if (text !== '') cli.out(`${text}\n`);
  cli.out(`Total reclaimed space: ${humanSize(bytes)}\n`);
  return 0;
};

export const lifecycleHandlers: Handlers = {
  'container kill': toEach('kill', (flags) => ({ signal: flags.text('signal') })),
  'container pause': toEach('pause'),
  'container unpause': toEach('unpause'),
  'container stop': toEach('stop', stopQuery),
  'container restart': toEach('restart', stopQuery),
  'container rm': remove,
  'container rename': rename,
  'container wait': wait,
  'container top': top,
  'container port': port,
  'container logs': logs,
  'container diff': diff,
  'container inspect': inspect,
  'container update': update,
  'container prune': prune,
};
