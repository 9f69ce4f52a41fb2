// A machine as `multipass list` and `multipass info` show it.
import { stringify } from 'yaml';

export interface Instance {
  readonly name: string;
  readonly state: string;
  readonly ipv4: readonly string[];
  readonly release: string;
  readonly cpus: number | undefined;
}

const lines = (rows: readonly string[]): string => rows.map((row) => `${row}\n`).join('');

/** Formats `multipass info`. Values that the real multipass measures, such as the load, are shown as missing (`--`). */
function infoText({ name, state, ipv4, release, cpus }: Instance): string {
  const isOn = state === 'Running';
  const rows = {
    Name: name,
    State: state,
    Snapshots: 0,
    IPv4: ipv4[0],
    Release: isOn ? release : undefined,
    'Image hash': undefined,
    'CPU(s)': isOn ? cpus : undefined,
    Load: undefined,
    'Disk usage': undefined,
    'Memory usage': undefined,
  };
  return lines(Object.entries(rows).map(([title, value = '--']) => `${title}:`.padEnd(16) + value));
}

const row = (name: string, state: string, address: string, image: string): string =>
  name.padEnd(24) + state.padEnd(18) + address.padEnd(17) + image;

/** Formats instances as a table, JSON, YAML or CSV. Returns undefined for any other format. */
export function instancesText(given: readonly Instance[], format: string, isList: boolean): string | undefined {
  const all = given.toSorted((a, b) => (a.name === 'primary' || (b.name !== 'primary' && a.name < b.name) ? -1 : 1));
  const facts = ({ state, ipv4, release, cpus }: Instance) => ({
    state,
    ipv4,
    release,
    ...(!isList && { cpu_count: `${cpus ?? ''}`, snapshot_count: '0' }),
  });
  if (format === 'json') {
    const known = isList
      ? { list: all.map((one) => ({ name: one.name, ...facts(one) })) }
      : { errors: [], info: Object.fromEntries(all.map((one) => [one.name, facts(one)])) };
    return `${JSON.stringify(known, undefined, 4)}\n`;
  }
  if (format === 'yaml') {
    const known = new Map<string, unknown>(all.map((one) => [one.name, [facts(one)]]));
    return stringify(isList ? known : new Map([['errors', [null]], ...known]), { nullStr: '~' });
  }
  if (format === 'csv')
    return lines([
      'Name,State,IPv4,IPv6,Release,AllIPv4',
      ...all.map(({ name, state, ipv4, release }) => `${name},${state},${ipv4},,${release},"${ipv4}"`),
    ]);
  if (format !== 'table') return undefined;
  if (all.length === 0) return 'No instances found.\n';
  if (!isList) return all.map(infoText).join('\n');
  return lines([
    row('Name', 'State', 'IPv4', 'Image'),
    ...all.map((one) => row(one.name, one.state, one.ipv4[0] ?? '--', one.release)),
  ]);
}
