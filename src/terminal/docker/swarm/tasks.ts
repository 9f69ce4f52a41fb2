import type { Task } from '../../../api';
import { compareNatural } from '../../../formats/natural';
import { ellipsis } from '../../../formats/width';
import { parseTimestamp } from '../../../simulation/runtime';
import { ago, capitalizeFirst, shortImage } from '../cells';
import type { Cli } from '../cli';
import type { Listing } from '../listing';
import { expandFormat, printRows } from '../listing';
import type { Names } from '../names';

const listing: Listing = {
  type: '*task.taskContext',
  headers: {
    ID: 'ID',
    Name: 'NAME',
    Image: 'IMAGE',
    Node: 'NODE',
    DesiredState: 'DESIRED STATE',
    CurrentState: 'CURRENT STATE',
    Error: 'ERROR',
    Ports: 'PORTS',
  },
  table: '{{.ID}}\t{{.Name}}\t{{.Image}}\t{{.Node}}\t{{.DesiredState}}\t{{.CurrentState}}\t{{.Error}}\t{{.Ports}}',
  raw: 'id: {{.ID}}\\nname: {{.Name}}\\nimage: {{.Image}}\\nnode: {{.Node}}\\ndesired_state: {{.DesiredState}}\\ncurrent_state: {{.CurrentState}}\\nerror: {{.Error}}\\nports: {{.Ports}}\\n',
  rawQuiet: 'id: {{.ID}}',
};

const longestError = 30;

export interface TaskListOptions {
  readonly names: Names;
  readonly truncate: boolean;
  readonly quiet: boolean;
  /** The `--format` value. If empty, the format from the settings or the default table is used. */
  readonly format: string;
}

/** Prints a list of tasks, with each slot's older tasks indented below its newest (API-112). */
export async function printTasks(cli: Cli, tasks: readonly Task[], options: TaskListOptions): Promise<void> {
  const { names, truncate, quiet } = options;
  const configured = (await cli.settings()).tasksFormat;
  const chosen = options.format || (!quiet && typeof configured === 'string' && configured) || 'table';
  const format = expandFormat(listing, chosen, quiet);
  const named: { task: Task; name: string }[] = [];
  for (const task of tasks) {
    const service = await names.service(task.ServiceID ?? '');
    named.push({ task, name: `${service}.${task.Slot || (task.NodeID ?? '')}` });
  }
  named.sort(
    (one, other) =>
      compareNatural(one.name, other.name) || parseTimestamp(other.task.CreatedAt) - parseTimestamp(one.task.CreatedAt),
  );
  // Track the older tasks, which are indented, by ID. `node ps` for several nodes lists some tasks more than once, and
  // then indents all their rows.
  const earlier = new Set(
    named.filter(({ name }, place) => named[place - 1]?.name === name).map(({ task }) => task.ID),
  );
  const rows = [];
  for (const { task, name } of named) {
    const old = earlier.has(task.ID) && format.startsWith('table');
    const node = await names.node(task.NodeID ?? '');
    rows.push({ row: row(cli, task, `${old ? ' \\_ ' : ''}${name}`, node, truncate) });
  }
  printRows(cli, listing, format, rows);
}

function row(cli: Cli, task: Task, name: string, node: string, truncate: boolean) {
  const { Status, Spec } = task;
  const image = Spec.ContainerSpec?.Image ?? '';
  const error = truncate ? ellipsis(Status.Err ?? '', longestError) : (Status.Err ?? '');
  const ports = (Status.PortStatus?.Ports ?? []).map(
    ({ PublishedPort = 0, TargetPort = 0, Protocol = '' }) => `*:${PublishedPort}->${TargetPort}/${Protocol}`,
  );
  return {
    ID: truncate ? task.ID.slice(0, 12) : task.ID,
    Name: name,
    Image: truncate ? shortImage(image) : image,
    Node: node,
    DesiredState: capitalizeFirst(task.DesiredState),
    CurrentState: `${capitalizeFirst(Status.State)} ${ago(cli, Status.Timestamp).toLowerCase()}`,
    Error: error === '' ? '' : `"${error}"`,
    Ports: ports.join(','),
  };
}
