import type { LabNode } from '../../api';
import { alignTabs } from '../../formats/tabs';
import { Template } from '../../formats/template';
import { optionValue } from '../../simulation/unix/option-value';
import type { HostProcess } from '../../terminal/host-process';
import { isOn } from '../../terminal/shell/engines';
import {
  driverOf,
  isActive,
  isToolCreated,
  listedMachines,
  MachineError,
  machineEngineUrl,
  machineStateText,
  notesOf,
  optionPairs,
} from './machines';

/** Parses the `--filter` options into a predicate. A machine must match at least one filter of each kind. */
function filterOf(words: readonly string[]): (node: LabNode) => boolean {
  const filters = optionPairs(words, '--filter').map(([kind, pattern]) => [kind.toLowerCase(), pattern] as const);
  const [unknown] = filters.find(([kind]) => !/^(?:driver|label|name|state|swarm)$/.test(kind)) ?? [];
  if (unknown !== undefined) throw new MachineError(`Unsupported filter key '${unknown}'`);
  return (node) => {
    const { labels = [] } = notesOf(node);
    const facts: Readonly<Record<string, readonly string[]>> = {
      state: [machineStateText(node)],
      driver: [driverOf(node)],
      label: labels,
    };
    const fits = (kind: string, pattern: string) =>
      kind === 'name'
        ? new RegExp(pattern).test(node.Hostname)
        : facts[kind]?.some((one) => one.toLowerCase() === pattern.toLowerCase());
    return filters.every(([kind]) => filters.some(([other, pattern]) => other === kind && fits(kind, pattern)));
  };
}

const titles = {
  Name: 'NAME',
  Active: 'ACTIVE',
  ActiveHost: 'ACTIVE_HOST',
  DriverName: 'DRIVER',
  State: 'STATE',
  URL: 'URL',
  Swarm: 'SWARM',
  DockerVersion: 'DOCKER',
  Error: 'ERRORS',
};

const usualFormat =
  'table {{.Name}}\t{{.Active}}\t{{.DriverName}}\t{{.State}}\t{{.URL}}\t{{.Swarm}}\t{{.DockerVersion}}\t{{.Error}}';

/** Implements `docker-machine ls`. */
export async function list(process: HostProcess, words: readonly string[]): Promise<number> {
  const isQuiet = words.includes('-q') || words.includes('--quiet');
  const all = (await listedMachines(process))
    // A node that a script has renamed is listed as if it had always had that name.
    .map((node) => (isToolCreated(node) ? node : { ...node, Hostname: node.renamed ?? node.Hostname }))
    .filter(filterOf(words))
    .sort((a, b) => a.Hostname.localeCompare(b.Hostname, 'en', { numeric: !isQuiet }));
  if (isQuiet) {
    process.stdout.write(all.map(({ Hostname }) => `${Hostname}\n`).join(''));
    return 0;
  }
  // All machines have the same Docker version. Ask a running one, since the terminal's own machine may be off or
  // removed.
  const running = all.find(({ power }) => power === 'on');
  const version = running && (await process.engine(machineEngineUrl(running)).system.info()).ServerVersion;
  const rows = all.map((node) => ({
    Name: node.Hostname,
    Active: isActive(process, node) ? '*' : '-',
    ActiveHost: isActive(process, node),
    DriverName: driverOf(node),
    State: machineStateText(node),
    URL: isOn(node) ? machineEngineUrl(node) : '',
    Swarm: '',
    DockerVersion: node.power === 'on' ? `v${version}` : 'Unknown',
    Error: '',
  }));
  const format = (optionValue(words, '--format', '-f') ?? usualFormat).replaceAll('\\t', '\t').replaceAll('\\n', '\n');
  const template = new Template(format.replace(/^table\s*/, ''));
  const isTable = format.startsWith('table');
  const text = (isTable ? [titles, ...rows] : rows).map((row) => `${template.execute(row)}\n`).join('');
  process.stdout.write(isTable ? alignTabs(text, { least: 5, padding: 3 }) : text);
  return 0;
}
