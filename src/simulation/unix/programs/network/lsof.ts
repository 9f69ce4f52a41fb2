import { hashText } from '../../../runtime/hash';
import type { Listener } from '../../outside';
import type { Program } from '../../process';
import type { Run } from '../../run-command';
import { isIPv6Listener, listenersOf } from './listeners';
import { portNames } from './port-names';

/** The short options of lsof that take a value, either attached or as the next argument. */
const withValue = 'iscpud';

/** Parses lsof's options. `-ti:80` and `-t -i :80` are equivalent. */
function optionsOf(words: readonly string[]): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  const left = [...words];
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    if (!word.startsWith('-')) found.set('file', word);
    for (let at = 1; word.startsWith('-') && at < word.length; at++) {
      const letter = word[at]!;
      if (!withValue.includes(letter)) found.set(letter, '');
      else {
        const isNext = at === word.length - 1 && left[0] !== undefined && !left[0].startsWith('-');
        found.set(letter, isNext ? left.shift()! : word.slice(at + 1));
        break;
      }
    }
  }
  return found;
}

/** Returns a socket filter for the `lsof -i` syntax `[46][PROTOCOL][@HOST][:PORTS]`. */
function matcherOf(wanted: string): (one: Listener) => boolean {
  const [, family, protocol, ports] = /^([46]?)(tcp|udp)?(?:@[^:]*)?(?::(.*))?$/i.exec(wanted) ?? [];
  const ranges = ports?.split(',').map((text) => {
    const named = Object.entries(portNames).find(([, name]) => name === text)?.[0];
    const [from = '', to = from] = (named ?? text).split('-');
    return [Number(from), Number(to)] as const;
  });
  return (one) =>
    (!family || isIPv6Listener(one) === (family === '6')) &&
    (!protocol || one.protocol === protocol.toLowerCase()) &&
    (!ranges || ranges.some(([from, to]) => one.port >= from && one.port <= to));
}

/**
 * `lsof -i [:PORT]` lists the programs that listen on ports. It shows no other open files, because simulated commands
 * run one at a time and leave none open.
 */
export const lsof: Program = function* (process): Run {
  const options = optionsOf(process.argv.slice(1));
  const internet = options.get('i');
  const found = internet === undefined ? [] : (yield* listenersOf(process)).filter(matcherOf(internet));
  const open = found.flatMap((one) => (one.by ? [{ ...one, by: one.by }] : []));
  if (open.length === 0) return 1;
  if (options.has('t')) {
    process.stdout([...new Set(open.map(({ by }) => `${by.pid}\n`))].join(''));
    return 0;
  }
  const rows = open.map((one) => {
    const host = /^(\*|::|0\.0\.0\.0)$/.test(one.address) ? '*' : one.address;
    const port = (options.has('P') ? undefined : portNames[one.port]) ?? one.port;
    const device = 20_000 + (hashText(`${one.address}:${one.port}/${one.protocol}`) % 30_000);
    const state = one.protocol === 'tcp' ? ' (LISTEN)' : '';
    return {
      command: one.by.name.slice(0, 9),
      pid: String(one.by.pid),
      rest: `root ${String(one.by.file ?? 3).padStart(4)}u  IPv${isIPv6Listener(one) ? 6 : 4}  ${device}      0t0  ${one.protocol.toUpperCase()} ${host}:${port}${state}`,
    };
  });
  rows.unshift({ command: 'COMMAND', pid: 'PID', rest: 'USER   FD   TYPE DEVICE SIZE/OFF NODE NAME' });
  const [wide, long] = [rows.map(({ command }) => command.length), rows.map(({ pid }) => pid.length)];
  for (const { command, pid, rest } of rows)
    process.stdout(`${command.padEnd(Math.max(...wide))} ${pid.padStart(Math.max(5, ...long))} ${rest}\n`);
  return 0;
};
