// Writes the summary of a swarm for a terminal or a log.
import { escapeCiCommands, oneLine } from '../../formats/one-line';
import { formatSize } from '../../formats/size';
import { alignTabs } from '../../formats/tabs';
import { formatTaskCounts } from '../../views/model/state-words';
import type { ServiceSummary, StackSummary, SwarmSummary } from './summary';

type Row = readonly (string | undefined)[];

/** A tab in a name would start another column. */
const formatRow = (cells: Row): string =>
  cells
    .map((cell = '') => oneLine(cell).replaceAll('\t', ' '))
    .join('\t')
    .trimEnd();

const formatTable = (rows: readonly Row[]): string =>
  alignTabs(rows.map(formatRow).join('\n'), { least: 0, padding: 2 });

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;

export function formatSummary({ nodes, stacks }: SwarmSummary): string {
  const services = stacks.flatMap((stack) => stack.services);
  const unwell = [
    ...nodes.flatMap(({ name, cause }) => (cause ? [[`  node ${name}`, cause]] : [])),
    ...services.flatMap(({ name, cause }) => (cause ? [[`  ${name}`, cause]] : [])),
  ];
  const totals = `${count(nodes.length, 'node')}, ${count(services.length, 'service')}`;

  const head = unwell.length > 0 ? `${totals}. These need attention:\n${formatTable(unwell)}` : `${totals}.`;
  return escapeCiCommands(`${[head, ...stacks.map(formatStack)].join('\n\n')}\n`);
}

function formatStack({ name, release, services }: StackSummary): string {
  const title = name === undefined ? 'Without a stack' : `${name}: ${describeRelease(release)}`;
  const rows = services.map((service) => [
    `  ${service.name}`,
    formatTaskCounts(service),
    service.image,
    service.hosts.join(', '),
  ]);
  const tasks = services.flatMap(listTaskRows);

  const lines = [oneLine(title), formatTable(rows)];
  if (tasks.length > 0) lines.push('', formatTable([['  TASK', 'NODE', 'STATE', 'MEMORY'], ...tasks]));
  return lines.join('\n');
}

const listTaskRows = ({ tasks = [] }: ServiceSummary): Row[] =>
  tasks.map(({ name, node = '-', state, memory, memoryLimit }) => {
    const limit = memoryLimit ? ` of ${formatSize(memoryLimit)}` : '';
    return [`  ${name}`, node, state, memory === undefined ? '-' : formatSize(memory) + limit];
  });

const resultWords: Partial<Record<string, string>> = { succeeded: '', sent: 'result unseen' };

function describeRelease(release: StackSummary['release']): string {
  if (!release) return "its records can't be read. Run swarmscope history to see why";

  const { number, time, sender, restores, result, isRunning } = release;
  const when = `${time.slice(0, 16).replace('T', ' ')} UTC`;
  if (result === 'found') return `changed by another tool, ${when}`;

  const marks = [
    restores !== undefined && `rollback to ${restores}`,
    resultWords[result] ?? result,
    !isRunning && 'the services differ from it',
  ].filter(Boolean);
  return `release ${number}${marks.length > 0 ? ` (${marks.join(', ')})` : ''}${sender ? ` by ${sender}` : ''}, ${when}`;
}
