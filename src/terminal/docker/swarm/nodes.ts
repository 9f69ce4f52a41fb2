import type { Node, NodeSpec, SystemInfo, Task } from '../../../api';
import { compareNatural } from '../../../formats/natural';
import type { Api } from '../api';
import { encodePathSegment } from '../api';
import { capitalizeFirst } from '../cells';
import type { Handler, Handlers } from '../cli';
import { forEachCollectingErrors } from '../each';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { inspectAll } from '../inspect';
import type { Listing } from '../listing';
import { chosenFormat, expandFormat, printRows } from '../listing';
import { Names, nodeReference, requireNameOrId } from '../names';
import { pairsToMap } from '../service/parts';
import { toGoValue } from '../types/schema';
import { prettyNode } from './pretty-node';
import { printTasks } from './tasks';

const listing: Listing = {
  type: '*node.nodeContext',
  headers: {
    ID: 'ID',
    Self: '',
    Hostname: 'HOSTNAME',
    Status: 'STATUS',
    Availability: 'AVAILABILITY',
    ManagerStatus: 'MANAGER STATUS',
    EngineVersion: 'ENGINE VERSION',
    TLSStatus: 'TLS STATUS',
  },
  table:
    '{{.ID}} {{if .Self}}*{{else}} {{ end }}\t{{.Hostname}}\t{{.Status}}\t{{.Availability}}\t{{.ManagerStatus}}\t{{.EngineVersion}}',
  raw: 'node_id: {{.ID}}\\nhostname: {{.Hostname}}\\nstatus: {{.Status}}\\navailability: {{.Availability}}\\nmanager_status: {{.ManagerStatus}}\\n',
  rawQuiet: 'node_id: {{.ID}}',
};

const list: Handler = async ({ cli, flags }) => {
  const api = await cli.api();
  const quiet = flags.is('quiet');
  const nodes = await api.get<Node[]>('/nodes', { filters: flags.filters() });
  const info = nodes.length > 0 && !quiet ? await api.get<SystemInfo>('/info') : undefined;
  const format = expandFormat(listing, await chosenFormat(cli, flags, 'nodesFormat'), quiet);
  const name = (node: Node) => node.Description?.Hostname ?? '';
  const sorted = [...nodes].sort((one, other) => compareNatural(name(one), name(other)));
  printRows(
    cli,
    listing,
    format,
    sorted.map((node) => ({ row: row(node, info) })),
  );
  return 0;
};

function row(node: Node, info: SystemInfo | undefined) {
  const { ManagerStatus: manager, Description: described } = node;
  const cluster = info?.Swarm.Cluster as { readonly TLSInfo?: unknown } | undefined;
  const [own, root] = [JSON.stringify(described?.TLSInfo ?? {}), JSON.stringify(cluster?.TLSInfo ?? {})];
  return {
    ID: node.ID,
    Self: node.ID === info?.Swarm.NodeID,
    Hostname: described?.Hostname ?? '',
    Status: capitalizeFirst(node.Status.State),
    Availability: capitalizeFirst(node.Spec.Availability ?? ''),
    ManagerStatus: capitalizeFirst(manager?.Leader ? 'leader' : (manager?.Reachability ?? '')),
    EngineVersion: described?.Engine?.EngineVersion ?? '',
    TLSStatus: own === '{}' || root === '{}' ? 'Unknown' : own === root ? 'Ready' : 'Needs Rotation',
  };
}

const ps: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const errors: string[] = [];
  const tasks: Task[] = [];
  const filters = flags.filters();
  for (const name of operands.length > 0 ? operands : ['self']) {
    try {
      const { ID } = await api.get<Node>(
        `/nodes/${encodePathSegment(requireNameOrId('node', await nodeReference(api, name)))}`,
      );
      // Like the real CLI, keep the earlier nodes in the filter, so that their tasks are printed again.
      filters.node = [...(filters.node ?? []), ID];
      tasks.push(...(await api.get<Task[]>('/tasks', { filters })));
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      errors.push(error.message);
    }
  }
  if (errors.length === 0 || tasks.length > 0) {
    const names = new Names(api, flags.is('no-resolve'));
    const options = { names, truncate: !flags.is('no-trunc'), quiet: flags.is('quiet'), format: flags.text('format') };
    await printTasks(cli, tasks, options);
  }
  if (errors.length > 0) throw new CliError(errors.join('\n'));
  return 0;
};

const inspect: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const format = flags.is('pretty') ? 'pretty' : flags.text('format');
  if (format.startsWith('pretty') && format !== 'pretty') {
    throw new CliError('cannot supply extra formatting options to the pretty template');
  }
  const find = async (name: string) => {
    const id = await nodeReference(api, name);
    return api.get<Node>(`/nodes/${encodePathSegment(requireNameOrId('node', id))}`);
  };
  if (format !== 'pretty') {
    await inspectAll(cli, operands, format, async (name) => ({ value: toGoValue(await find(name), 'swarm.Node') }), 1);
    return 0;
  }
  const texts: string[] = [];
  for (const name of operands) texts.push(`${prettyNode(await find(name))}\n`);
  cli.out(texts.join(''));
  return 0;
};

const remove: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  return forEachCollectingErrors(operands, async (id) => {
    await api.delete(`/nodes/${encodePathSegment(requireNameOrId('node', id))}`, { force: flags.is('force') });
    cli.out(`${id}\n`);
  });
};

/** Updates a node's spec. If `change` returns undefined, sends nothing and returns false. */
async function changeNode(api: Api, id: string, change: (node: Node) => NodeSpec | undefined): Promise<boolean> {
  const node = await api.get<Node>(`/nodes/${encodePathSegment(requireNameOrId('node', id))}`);
  const spec = change(node);
  if (!spec) return false;
  await api.post(`/nodes/${encodePathSegment(node.ID)}/update`, { query: { version: node.Version.Index }, body: spec });
  return true;
}

const update: Handler = async ({ cli, flags, operands }) => {
  const id = operands[0]!;
  await changeNode(await cli.api(), id, ({ Spec }) => ({
    ...Spec,
    ...(flags.changed('role') && { Role: flags.text('role') as NodeSpec['Role'] }),
    ...(flags.changed('availability') && { Availability: flags.text('availability') as NodeSpec['Availability'] }),
    Labels: changedLabels(flags, Spec.Labels),
  }));
  cli.out(`${id}\n`);
  return 0;
};

function changedLabels(flags: FlagValues, before: Readonly<Record<string, string>> | undefined) {
  const labels = { ...before, ...pairsToMap(flags.all('label-add')) };
  for (const key of flags.all('label-rm')) {
    if (!Object.hasOwn(labels, key)) throw new CliError(`key ${key} doesn't exist in node's labels`);
    delete labels[key];
  }
  return labels;
}

function roleChange(role: 'manager' | 'worker', done: (id: string) => string): Handler {
  return async ({ cli, operands }) => {
    const api = await cli.api();
    for (const id of operands) {
      const changed = await changeNode(api, id, (node) => {
        if (node.Spec.Role !== role) return { ...node.Spec, Role: role };
        cli.out(`Node ${node.ID} is already a ${role}.\n`);
        return undefined;
      });
      if (changed) cli.out(`${done(id)}\n`);
    }
    return 0;
  };
}

export const nodeHandlers: Handlers = {
  'node ls': list,
  'node ps': ps,
  'node inspect': inspect,
  'node rm': remove,
  'node update': update,
  'node promote': roleChange('manager', (id) => `Node ${id} promoted to a manager in the swarm.`),
  'node demote': roleChange('worker', (id) => `Manager ${id} demoted in the swarm.`),
};
