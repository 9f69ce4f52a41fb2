import type { LabNode } from '../../api';
import { alignTabs } from '../../formats/tabs';
import { Template } from '../../template';
import { optionValue } from '../../unix/option-value';
import type { HostProcess } from '../host-process';
import { isOn } from '../shell/engines';
import { driverOf, isActive, listed, madeBy, pairsOf, stateOf, urlOf } from './machines';

/** Whether a machine is what `--filter name=PATTERN`, `state=` and `driver=` ask for: one filter of each kind has to fit. */
function fits(node: LabNode, driver: string, filters: readonly (readonly [string, string])[]): boolean {
  const facts: Readonly<Record<string, string>> = { name: node.Hostname, state: stateOf(node), driver };
  const fitsOne = (kind: string, pattern: string): boolean =>
    new RegExp(kind === 'name' ? pattern : `^(?:${pattern})$`, 'i').test(facts[kind] ?? '');
  return filters.every(([kind]) => filters.some(([other, pattern]) => other === kind && fitsOne(kind, pattern)));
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

/** `docker-machine ls`. */
export async function list(process: HostProcess, words: readonly string[]): Promise<number> {
  const filters = pairsOf(words, '--filter');
  const all = (await listed(process))
    // A node that a script has named was never called otherwise.
    .map((node) => (madeBy(process).has(node.Hostname) ? node : { ...node, Hostname: node.renamed ?? node.Hostname }))
    .filter((node) => fits(node, driverOf(process, node), filters))
    .sort((a, b) => a.Hostname.localeCompare(b.Hostname, 'en', { numeric: true }));
  if (words.includes('-q') || words.includes('--quiet')) {
    process.stdout.write(all.map(({ Hostname }) => `${Hostname}\n`).join(''));
    return 0;
  }
  // Machines have one version, and the terminal's own may be off or removed.
  const running = all.find(({ power }) => power === 'on');
  const version = running && (await process.engine(urlOf(running)).system.info()).ServerVersion;
  const rows = all.map((node) => ({
    Name: node.Hostname,
    Active: isActive(process, node) ? '*' : '-',
    ActiveHost: isActive(process, node),
    DriverName: driverOf(process, node),
    State: stateOf(node),
    URL: isOn(node) ? urlOf(node) : '',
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
