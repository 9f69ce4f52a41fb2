import { readOptions } from '../../options';
import type { Listener } from '../../outside';
import type { Program } from '../../process';
import type { Run } from '../../run-command';
import { isIPv6Listener, listenersOf } from './listeners';

/** The columns of `ss`, each as wide as its content. Addresses and ports are aligned at the colon. */
const columns = [
  { title: 'Netid', before: '', right: false },
  { title: 'State', before: ' ', right: false },
  { title: 'Recv-Q', before: ' ', right: false },
  { title: 'Send-Q', before: ' ', right: false },
  { title: 'Local Address:', before: ' ', right: true },
  { title: 'Port', before: '', right: false },
  { title: 'Peer Address:', before: ' ', right: true },
  { title: 'Port', before: '', right: false },
  { title: 'Process', before: '', right: false },
] as const;

function rowOf({ protocol, address, port, by }: Listener, withProcess: boolean): readonly string[] {
  const [host, peer] = address === '::' ? ['[::]', '[::]'] : [address, address === '*' ? '*' : '0.0.0.0'];
  const [state, queue] = protocol === 'tcp' ? ['LISTEN', '4096'] : ['UNCONN', '0'];
  const owner = withProcess && by ? ` users:(("${by.name}",pid=${by.pid},fd=${by.file ?? 3}))` : '';
  return [protocol, state, '0'.padEnd(6), queue.padEnd(6), `${host}:`, String(port), `${peer}:`, '*', owner];
}

/** `ss [-tulnap]` lists the listening sockets. It shows no connections, because simulated connections take no time. */
export const ss: Program = function* (process): Run {
  const options = readOptions(process.argv.slice(1), { flags: 'tulnapH46xwers' });
  if (options.wrong !== undefined) {
    process.stderr('Usage: ss [ OPTIONS ]\n       ss [ OPTIONS ] [ FILTER ]\n');
    return 255;
  }
  const kinds = [...'tuxw'].filter((one) => options.has(one));
  const found = options.has('l') || options.has('a') ? yield* listenersOf(process) : [];
  // Only port filters such as `sport = :80` are supported, since scripts use no others.
  const ports = [...options.operands.join(' ').matchAll(/:(\d+)/g)].map(([, port]) => Number(port));
  const rows = [...found]
    .filter(({ port }) => ports.length === 0 || ports.includes(port))
    .sort((a, b) => Number(a.protocol === 'tcp') - Number(b.protocol === 'tcp'))
    .filter((listener) => {
      const isWanted = kinds.length === 0 || kinds.includes(listener.protocol[0]!);
      const [family, other] = isIPv6Listener(listener) ? ['6', '4'] : ['4', '6'];
      return isWanted && (options.has(family) || !options.has(other));
    })
    .map((listener) => rowOf(listener, options.has('p')));
  if (!options.has('H')) rows.unshift(columns.map(({ title }) => title));
  const shown = columns.map((column, at) => ({ ...column, at })).slice(kinds.length === 1 ? 1 : 0);
  const widths = shown.map(({ at }) => Math.max(0, ...rows.map((row) => row[at]!.length)));
  for (const row of rows) {
    const cells = shown.map(({ at, before, right }, place) => {
      const text = right ? row[at]!.padStart(widths[place]!) : row[at]!.padEnd(widths[place]!);
      return (place === 0 ? '' : before) + text;
    });
    process.stdout(`${cells.join('')}\n`);
  }
  return 0;
};
