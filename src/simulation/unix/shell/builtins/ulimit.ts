import type { Limit } from '../../machine';
import type { Shell } from '../shell';

/** The limits by option letter: the limit's name, and the factor from `ulimit`'s unit to the raw value. */
const kinds: Readonly<Record<string, readonly [name: string, unit: number]>> = {
  c: ['core', 512],
  f: ['fsize', 512],
  l: ['memlock', 1_024],
  n: ['nofile', 1],
  s: ['stack', 1_024],
  t: ['cpu', 1],
  u: ['nproc', 1],
};

const usual: readonly Limit[] = [
  { Name: 'nofile', Soft: 1_048_576, Hard: 1_048_576 },
  { Name: 'stack', Soft: 8_388_608, Hard: -1 },
];

/** The rows of `/proc/PID/limits`: name, title and unit. */
const lines = [
  ['cpu', 'cpu time', 'seconds'],
  ['fsize', 'file size', 'bytes'],
  ['stack', 'stack size', 'bytes'],
  ['core', 'core file size', 'bytes'],
  ['nproc', 'processes', 'processes'],
  ['nofile', 'open files', 'files'],
  ['memlock', 'locked memory', 'bytes'],
] as const;

/** Formats `/proc/PID/limits` with the same limits that `ulimit` shows. */
export function limitsText(own: readonly Limit[]): string {
  const rows = lines.map(([name, title, unit]) => {
    const { Soft = -1, Hard = -1 } = [...own, ...usual].find(({ Name }) => Name === name) ?? {};
    return [`Max ${title}`, ...[Soft, Hard].map((value) => (value < 0 ? 'unlimited' : String(value))), unit];
  });
  return [['Limit', 'Soft Limit', 'Hard Limit', 'Units'], ...rows]
    .map((row) => `${row.map((cell, at) => cell.padEnd([26, 21, 21, 10][at]!)).join('')}\n`)
    .join('');
}

/** Shows or sets a limit: `ulimit [-SH] [-cflnstu] [LIMIT]`. Limits aren't enforced. */
export function ulimit(words: readonly string[], shell: Shell): number {
  const letters = words.filter((word) => word.startsWith('-')).join('');
  const [Name, unit] = kinds[letters.replace(/[-SH]/g, '').at(-1) ?? 'f'] ?? ['', 1];
  const { machine, limits: inherited } = shell.process;
  const limits = shell.limits ?? inherited ?? [...(machine?.limits ?? []), ...usual];
  const { Soft = -1, Hard = -1 } = limits.find((limit) => limit.Name === Name) ?? {};
  const word = words.find((one) => !one.startsWith('-'));
  if (word === undefined) {
    const value = letters.includes('H') ? Hard : Soft;
    shell.out(`${value < 0 ? 'unlimited' : Math.floor(value / unit)}\n`);
    return 0;
  }
  if (Name === '' || !/^(?:\d+|unlimited)$/.test(word)) return 0;
  const value = word === 'unlimited' ? -1 : Number(word) * unit;
  if (Hard >= 0 && (value < 0 || value > Hard) && machine?.lacks?.('SYS_RESOURCE')) {
    shell.err('sh: error setting limit: Operation not permitted\n');
    return 1;
  }
  const sets = (letter: string) => letters.includes(letter) || !/[SH]/.test(letters);
  const others = limits.filter((limit) => limit.Name !== Name);
  shell.limits = [{ Name, Soft: sets('S') ? value : Soft, Hard: sets('H') ? value : Hard }, ...others];
  return 0;
}
