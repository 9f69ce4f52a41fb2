import type { Profile } from '../../../api';
import { listFilters } from '../../../api';
import { strconvError } from '../../../formats/template/literals';
import type { Container, Daemon } from '../../daemon';
import { containerSummary, DaemonError } from '../../daemon';
import type { Route } from '../http';
import { EngineError } from '../http';
import type { FilterArgs } from '../router/filters';
import {
  anyPattern,
  booleanFilter,
  checkFilterKeys,
  isTrue,
  matchesFilter,
  matchLabels,
  parseFilters,
} from '../router/filters';
import type { ContainerEngine } from './containers-context';
import { atLeast, jsonAnswer, manifestFor } from './containers-context';

const states = ['created', 'running', 'paused', 'restarting', 'removing', 'exited', 'dead'];
const healths = ['none', 'starting', 'healthy', 'unhealthy'];

/** Validates the state filters. Engine 20.10 has a different message for each filter; later engines use one format. */
function check(filters: FilterArgs, { oldWords }: Profile): void {
  const refuse = (filter: string, why: string, status: number, text: string) => {
    if (!oldWords) throw new EngineError(400, `invalid filter '${filter}': ${why}`);
    throw new EngineError(status, text);
  };
  const oneOf = (what: string, value: string, all: readonly string[]) =>
    `invalid value for ${what} (${value}): must be one of ${all.join(', ')}`;
  for (const code of filters.get('exited') ?? []) {
    const why = strconvError('Atoi', code);
    if (!/^[+-]?\d+$/.test(code)) refuse(`exited=${code}`, why, 500, why);
  }
  for (const status of filters.get('status') ?? []) {
    if (states.includes(status)) continue;
    refuse(`status=${status}`, oneOf('state', status, states), 400, `Invalid filter 'status=${status}'`);
  }
  for (const health of filters.get('health') ?? []) {
    if (healths.includes(health)) continue;
    refuse(
      `health=${health}`,
      oneOf('health', health, healths),
      400,
      `Unrecognised filter value for health: ${health}`,
    );
  }
}

/**
 * Validates a port of the filters `publish` and `expose`: `80`, `80-90` or `53/udp`. Errors have status 500, as in
 * Docker.
 */
function checkPort(key: string, text: string, { oldWords, namesQueryFaults }: Profile): void {
  if (text.includes(':')) throw new EngineError(500, `filter for '${key}' should not contain ':': ${text}`);
  const [range = ''] = text.split('/');
  const [start = '', end = start] = range.split('-', 2);
  const refuse = (why: string) => new EngineError(500, `error while looking up for ${key} ${text}: ${why}`);
  if (text === '' && namesQueryFaults) throw refuse('invalid port range: value is empty');
  if (range === '' && !namesQueryFaults) throw refuse(`empty string specified for ports${oldWords ? '.' : ''}`);
  for (const [which, port] of [
    ['start', start],
    ['end', end],
  ] as const) {
    const why = /^\d+$/.test(port) ? (Number(port) > 65_535 ? 'value out of range' : undefined) : 'invalid syntax';
    if (why === undefined) continue;
    if (!namesQueryFaults) throw refuse(strconvError('ParseUint', port, why));
    throw refuse(`invalid ${which} port '${port}': ${port === '' ? 'value is empty' : why}`);
  }
  if (Number(end) >= Number(start)) return;
  if (namesQueryFaults) throw refuse(`invalid port range: ${text}`);
  throw refuse(
    oldWords ? `Invalid range specified for the Port: ${range}` : `invalid range specified for port: ${range}`,
  );
}

function portFits(wanted: string, ports: readonly { readonly port: number; readonly type: string }[]): boolean {
  const [range = '', protocol = 'tcp'] = wanted.split('/');
  const [low, high = low] = range.split('-').map(Number);
  return ports.some(({ port, type }) => type === protocol && port >= low! && port <= high!);
}

function fits(container: Container, filters: FilterArgs, daemon: Daemon): boolean {
  const exposed = Object.keys(container.config.ExposedPorts ?? {}).map((key) => {
    const [port = '', type = 'tcp'] = key.split('/');
    return { port: Number(port), type };
  });
  const published = (container.ports ?? []).map((binding) => ({
    port: binding.published,
    type: binding.protocol as string,
  }));
  const ancestors = filters.get('ancestor')?.map((name) => daemon.images.find(name)?.id ?? name);
  return (
    anyPattern(filters, 'id', container.id) &&
    matchesFilter(filters, 'id', (id) => id !== '') &&
    (anyPattern(filters, 'name', container.name) || anyPattern(filters, 'name', `/${container.name}`)) &&
    matchLabels(filters, 'label', container.config.Labels) &&
    matchesFilter(filters, 'status', (status) => container.status === status) &&
    matchesFilter(filters, 'health', (health) => (container.health?.status ?? 'none') === health) &&
    matchesFilter(filters, 'exited', (code) => container.status === 'exited' && container.exitCode === Number(code)) &&
    matchesFilter(filters, 'volume', (volume) =>
      container.mounts.some((mount) => mount.source === volume || mount.target === volume),
    ) &&
    matchesFilter(filters, 'network', (network) => {
      const { Networks } = containerSummary(container, daemon.sim.now, {
        size: false,
        profile: daemon.profile,
      }).NetworkSettings;
      return Object.entries(Networks).some(
        ([name, endpoint]) => name === network || endpoint.NetworkID?.startsWith(network),
      );
    }) &&
    matchesFilter(filters, 'expose', (port) => portFits(port, exposed)) &&
    matchesFilter(filters, 'publish', (port) => portFits(port, published)) &&
    (!ancestors || ancestors.length === 0 || ancestors.includes(container.image.id))
  );
}

/** Lists the containers that match the query, newest first (API-40). */
function listContainers(daemon: Daemon, query: URLSearchParams): Container[] {
  const filters = parseFilters(query, daemon.profile);
  checkFilterKeys(filters, listFilters.containers, daemon.profile.oldWords);
  const { oldWords: old, ownFaults, namesQueryFaults } = daemon.profile;
  check(filters, daemon.profile);
  const isTask = booleanFilter(filters, 'is-task', old);
  const limitText = query.get('limit') || '-1';
  if (!/^[+-]?\d+$/.test(limitText))
    throw new EngineError(ownFaults && !namesQueryFaults ? 500 : 400, strconvError('Atoi', limitText));
  const limit = Number(limitText);
  const all = isTrue(query.get('all')) || limit > 0 || filters.has('status');
  let containers = daemon.containers.list();
  for (const key of ['before', 'since'] as const) {
    for (const reference of filters.get(key) ?? []) {
      const pivot = daemon.containers.find(reference);
      if (!pivot && ownFaults) throw new EngineError(500, `no such container ${reference}`);
      if (!pivot) throw new DaemonError('not found', `No such container: ${reference}`);
      const index = containers.indexOf(pivot);
      containers = containers.filter((_, place) => (key === 'before' ? place > index : place < index));
    }
  }
  for (const key of ['publish', 'expose'])
    for (const port of filters.get(key) ?? []) checkPort(key, port, daemon.profile);
  containers = containers.filter(
    (container) =>
      (all || container.isUp) &&
      (isTask === undefined || isTask === (container.task !== undefined)) &&
      fits(container, filters, daemon),
  );
  return limit > 0 ? containers.slice(0, limit) : containers;
}

export const listRoute: Route<ContainerEngine> = {
  method: 'GET',
  path: '/containers/json',
  writes: false,
  handle: (context) => {
    const { query, apiVersion } = context;
    const { daemon } = context.engine;
    return jsonAnswer(
      listContainers(daemon, query).map((container) =>
        containerSummary(container, daemon.sim.now, {
          size: isTrue(query.get('size')),
          manifest: manifestFor(context),
          health: atLeast(apiVersion, 52),
          profile: daemon.profile,
        }),
      ),
    );
  },
};
