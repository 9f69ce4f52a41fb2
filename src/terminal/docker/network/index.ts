import type { NetworkResource } from '../../../api';
import { inKeyOrder } from '../../../api';
import { addressParseError } from '../../../formats/go-addresses';
import { compareNatural } from '../../../formats/natural';
import { GoTime } from '../../../formats/template';
import { DaemonError, encodePathSegment } from '../api';
import { labelText } from '../cells';
import type { Cli, Handler, Handlers } from '../cli';
import { CliError, flagError } from '../errors';
import { splitOnce } from '../flags/lists';
import { inspectAll } from '../inspect';
import type { Listing } from '../listing';
import { chosenFormat, expandFormat, printRows } from '../listing';
import { requireNameOrId } from '../names';
import { confirmed } from '../prompt';
import { pruneFilters } from '../prune';
import { toGoValue } from '../types/schema';
import { buildNetworkRequest } from './request';

const listing: Listing = {
  type: '*network.networkContext',
  headers: {
    ID: 'NETWORK ID',
    Name: 'NAME',
    Driver: 'DRIVER',
    Scope: 'SCOPE',
    IPv4: 'IPV4',
    IPv6: 'IPV6',
    Internal: 'INTERNAL',
    Labels: 'LABELS',
    CreatedAt: 'CREATED AT',
  },
  table: '{{.ID}}\t{{.Name}}\t{{.Driver}}\t{{.Scope}}',
  raw: 'network_id: {{.ID}}\\nname: {{.Name}}\\ndriver: {{.Driver}}\\nscope: {{.Scope}}\\n',
  rawQuiet: 'network_id: {{.ID}}',
};

const list: Handler = async ({ cli, flags }) => {
  const api = await cli.api();
  const networks = await api.get<(NetworkResource & { readonly EnableIPv4?: boolean })[]>('/networks', {
    filters: flags.filters(),
  });
  const format = expandFormat(listing, await chosenFormat(cli, flags, 'networksFormat'), flags.is('quiet'));
  const sorted = [...networks].sort((one, other) => compareNatural(one.Name, other.Name));
  const rows = sorted.map((network) => ({
    labels: network.Labels,
    row: {
      ID: flags.is('no-trunc') ? network.Id : network.Id.slice(0, 12),
      Name: network.Name,
      Driver: network.Driver,
      Scope: network.Scope,
      IPv4: String(network.EnableIPv4 ?? false),
      IPv6: String(network.EnableIPv6 ?? false),
      Internal: String(network.Internal ?? false),
      Labels: labelText(network.Labels),
      CreatedAt: new GoTime(network.Created).show(),
    },
  }));
  printRows(cli, listing, format, rows);
  return 0;
};

const create: Handler = async ({ cli, command, flags, operands }) => {
  const isNewer = flags.anyChanged('subnet', 'gateway') && (await cli.isNewer());
  const wrong = isNewer ? flags.all('gateway').find((one) => addressParseError(one) !== undefined) : undefined;
  if (wrong !== undefined) {
    const why = `invalid string being converted to IP address: ${wrong}`;
    throw flagError(command, `invalid argument ${JSON.stringify(wrong)} for "--gateway" flag: ${why}`);
  }
  const body = buildNetworkRequest(operands[0] ?? '', flags, isNewer);
  // Engines before API 1.44 allow a duplicate network name unless `CheckDuplicate` is set.
  const CheckDuplicate = (await cli.kind()).api < 44 ? { CheckDuplicate: true } : {};
  const { Id } = await (await cli.api()).post<{ readonly Id: string }>('/networks/create', {
    body: { ...body, ...CheckDuplicate },
  });
  cli.out(`${Id}\n`);
  return 0;
};

const connect: Handler = async ({ cli, flags, operands: [network = '', container = ''] }) => {
  const options = flags.all('driver-opt').map((option) => {
    const [key, value] = splitOnce(option, '=');
    if (value === undefined || key.trim() === '') throw new CliError('invalid key/value pair format in driver options');
    return [key.trim(), value.trim()] as const;
  });
  const EndpointConfig = {
    IPAMConfig: {
      IPv4Address: flags.text('ip'),
      IPv6Address: flags.text('ip6'),
      LinkLocalIPs: flags.all('link-local-ip'),
    },
    Links: flags.all('link'),
    Aliases: flags.all('alias'),
    DriverOpts: inKeyOrder(options),
    GwPriority: flags.number('gw-priority'),
  };
  const path = `/networks/${encodePathSegment(requireNameOrId('network', network))}/connect`;
  await (await cli.api()).post(path, { body: { Container: requireNameOrId('container', container), EndpointConfig } });
  return 0;
};

const disconnect: Handler = async ({ cli, flags, operands: [network = '', container = ''] }) => {
  const path = `/networks/${encodePathSegment(requireNameOrId('network', network))}/disconnect`;
  const body = { Container: requireNameOrId('container', container), Force: flags.is('force') };
  await (await cli.api()).post(path, { body });
  return 0;
};

const inspect: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  await inspectAll(cli, operands, flags.text('format'), async (name) => {
    const raw = await api.text(`/networks/${encodePathSegment(requireNameOrId('network', name))}`, {
      verbose: flags.is('verbose'),
    });
    return { raw, value: toGoValue(JSON.parse(raw), 'network.Inspect') };
  });
  return 0;
};

const remove: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  let failed = false;
  for (const name of operands) {
    try {
      const path = `/networks/${encodePathSegment(requireNameOrId('network', name))}`;
      const network = await api.get<NetworkResource>(path).catch((error) => {
        if (error instanceof CliError) return undefined;
        throw error;
      });
      const warning =
        'WARNING! Before removing the routing-mesh network, make sure all the nodes in your swarm run the same docker engine version. Otherwise, removal may not be effective and functionality of newly create ingress networks will be impaired.\nAre you sure you want to continue?';
      if (network?.Ingress && !(await confirmed(cli, warning))) continue;
      await api.delete(path);
      cli.out(`${name}\n`);
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      if (flags.is('force') && error instanceof DaemonError && error.httpStatus === 404) continue;
      cli.error(`${error.message}\n`);
      failed = true;
    }
  }
  if (failed) throw new CliError('exit status 1');
  return 0;
};

export async function pruneNetworks(cli: Cli, filters: Record<string, string[]>) {
  const report = await (await cli.api()).post<{ readonly NetworksDeleted: readonly string[] | null }>(
    '/networks/prune',
    { query: { filters } },
  );
  const deleted = report.NetworksDeleted ?? [];
  return { text: deleted.length > 0 ? `Deleted Networks:\n${deleted.join('\n')}\n` : '', bytes: 0 };
}

const prune: Handler = async ({ cli, flags }) => {
  const warning =
    'WARNING! This will remove all custom networks not used by at least one container.\nAre you sure you want to continue?';
  if (!flags.is('force') && !(await confirmed(cli, warning))) return 0;
  const { text } = await pruneNetworks(cli, await pruneFilters(cli, flags.filters()));
  if (text !== '') cli.out(`${text}\n`);
  return 0;
};

export const networkHandlers: Handlers = {
  'network ls': list,
  'network create': create,
  'network connect': connect,
  'network disconnect': disconnect,
  'network inspect': inspect,
  'network rm': remove,
  'network prune': prune,
};
