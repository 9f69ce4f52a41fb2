import { second } from '../../../runtime';
import { usualMachine } from '../../machine';
import { readOptions } from '../../options';
import type { Process } from '../../process';
import type { ProcessEntry } from '../../process-table';
import { toolName } from '../../table';
import { formattedTime } from '../system/date';
import { loadAverages } from '../system/uptime';

/** A column of `ps`: its title, its width (negative if left-aligned), and a function that returns a process's value. */
type Column = readonly [title: string, width: number, text: (entry: ProcessEntry, process: Process) => string];

const two = (value: number): string => String(Math.floor(value)).padStart(2, '0');

/** Formats a process's elapsed time as `05:12`, `01:00:00` or `2-00:00:00`. */
function elapsed({ started }: ProcessEntry, { sim }: Process): string {
  const seconds = Math.floor((sim.now - started) / second);
  const [days, hours] = [Math.floor(seconds / 86_400), Math.floor(seconds / 3_600) % 24];
  const rest = `${two((seconds / 60) % 60)}:${two(seconds % 60)}`;
  return days > 0 ? `${days}-${two(hours)}:${rest}` : hours > 0 ? `${two(hours)}:${rest}` : rest;
}

const memory = 3_392;
const percentOf = ({ load }: ProcessEntry): number => 100 * (load?.got ?? 0);
const clock: Column[2] = ({ started }) => formattedTime(started, '%H:%M');
const whole: Column[2] = ({ argv }) => argv.join(' ');
const name: Column[2] = ({ argv }) => toolName(argv[0] ?? '');

const columns: Readonly<Record<string, Column>> = {
  user: ['USER', -8, ({ user }) => user],
  uid: ['UID', 5, ({ user }) => (user === 'root' ? '0' : user)],
  pid: ['PID', 7, ({ pid }) => String(pid)],
  ppid: ['PPID', 7, ({ parent }) => String(parent)],
  pgid: ['PGID', 7, ({ pid }) => String(pid)],
  pcpu: ['%CPU', 4, (entry) => percentOf(entry).toFixed(1)],
  pmem: ['%MEM', 4, (_, { machine = usualMachine }) => ((memory * 102_400) / machine.memory).toFixed(1)],
  vsz: ['VSZ', 6, () => '4364'],
  rss: ['RSS', 5, () => String(memory)],
  tty: ['TT', -8, () => '?'],
  stat: ['STAT', -4, (entry, { pid }) => (entry.pid === pid ? 'R' : 'S')],
  start: ['STARTED', 8, ({ started }) => formattedTime(started, '%H:%M:%S')],
  lstart: ['STARTED', 24, ({ started }) => formattedTime(started, '%a %b %e %H:%M:%S %Y')],
  time: ['TIME', 8, () => '00:00:00'],
  etime: ['ELAPSED', 11, elapsed],
  etimes: ['ELAPSED', 7, ({ started }, { sim }) => String(Math.floor((sim.now - started) / second))],
  ni: ['NI', 3, () => '0'],
  comm: ['COMMAND', -15, name],
  args: ['COMMAND', -27, whole],
  cmd: ['CMD', -27, whole],
};
const others: Readonly<Record<string, string>> = {
  command: 'args',
  ucmd: 'comm',
  '%cpu': 'pcpu',
  '%mem': 'pmem',
  s: 'stat',
  state: 'stat',
  euser: 'user',
  ruser: 'user',
  tt: 'tty',
  nice: 'ni',
  vsize: 'vsz',
  rssize: 'rss',
  cputime: 'time',
};

const tty: Column = ['TTY', -8, () => '?'];
const time: Column = ['TIME', 8, () => '00:00:00'];

/** The columns of `ps`, `ps -f` and `ps u`. */
const forms = {
  short: [columns.pid!, tty, time, ['CMD', -27, name]],
  full: [
    ['UID', -8, ({ user }) => user],
    columns.pid!,
    columns.ppid!,
    ['C', 2, () => '0'],
    ['STIME', 5, clock],
    tty,
    time,
    columns.cmd!,
  ],
  user: [
    columns.user!,
    columns.pid!,
    columns.pcpu!,
    columns.pmem!,
    columns.vsz!,
    columns.rss!,
    tty,
    columns.stat!,
    ['START', -5, clock],
    ['TIME', 6, () => '0:00'],
    columns.args!,
  ],
} satisfies Readonly<Record<string, readonly Column[]>>;

/** Parses a column list such as `-o pid,comm=NAME`. Returns the first unknown column name instead, if there is one. */
function asked(lists: readonly string[]): readonly Column[] | string {
  const found: Column[] = [];
  for (const word of lists.flatMap((list) => list.split(/[\s,]+/)).filter((one) => one !== '')) {
    const [, key = '', title] = /^([^=]*)(?:=(.*))?$/.exec(word)!;
    const column = columns[others[key] ?? key];
    if (!column) return key;
    found.push(title === undefined ? column : [title, column[1], column[2]]);
  }
  return found;
}

function lineOf(texts: readonly string[], shown: readonly Column[]): string {
  return `${texts
    .map((text, index) => {
      const [, width] = shown[index]!;
      if (width > 0) return text.padStart(width);
      return index === texts.length - 1 ? text : text.padEnd(-width);
    })
    .join(' ')}\n`;
}

/** Runs procps' version of `ps`, which machines and most images have. */
export function procps(process: Process, all: readonly ProcessEntry[]): number {
  const [, first = '', ...rest] = process.argv;
  // Option letters without a dash are BSD-style options.
  const bsd = /^[a-zA-Z]+$/.test(first) ? first : '';
  const words = bsd === '' ? process.argv.slice(1) : bsd.endsWith('o') ? ['-o', ...rest] : rest;
  const options = readOptions(words, {
    flags: 'AaedfFlTjwxhHNM',
    values: 'opCuUk',
    long: { pid: 'p', format: 'o', 'no-headers': 'h', 'no-heading': 'h', sort: 'k', user: 'u', forest: 'H' },
  });
  if (options.wrong !== undefined) {
    process.stderr(
      `error: unsupported option\n\nUsage:\n ps [options]\n\n Try 'ps --help <simple|list|output|threads|misc|all>'\n`,
    );
    return 1;
  }
  const list = (letter: string) => options.value(letter)?.split(/[\s,]+/);
  const numbers = options.operands.filter((word) => /^\d+$/.test(word));
  const [pids, names, users] = [
    numbers.length > 0 ? [...numbers, ...(list('p') ?? [])] : list('p'),
    list('C'),
    list('u'),
  ];
  const isWhole =
    bsd !== '' ||
    pids !== undefined ||
    [...'AexpCu'].some((one) => options.has(one) || options.value(one) !== undefined);
  const entries = all.filter(
    (entry) =>
      (isWhole || entry.pid >= process.processes.ofTerminal) &&
      (!pids || pids.includes(String(entry.pid))) &&
      (!names || names.includes(name(entry, process))) &&
      (!users || users.includes(entry.user)),
  );
  const wanted = options.values.get('o');
  const shown = wanted ? asked(wanted) : forms[bsd.includes('u') ? 'user' : options.has('f') ? 'full' : 'short'];
  if (typeof shown === 'string') {
    process.stderr(`error: unknown user-defined format specifier "${shown}"\n`);
    return 1;
  }
  const order = (list('k') ?? []).flatMap((word) => {
    const key = word.replace(/^[-+]/, '');
    const column = columns[others[key] ?? key];
    const text: Column[2] | undefined = /^l?start/.test(key)
      ? ({ started }) => String(started)
      : key === 'etime'
        ? columns.etimes![2]
        : column?.[2];
    return text ? [{ text, sign: word.startsWith('-') ? -1 : 1 }] : [];
  });
  for (const { text, sign } of order.reverse())
    entries.sort((one, other) => {
      const [a, b] = [text(one, process), text(other, process)];
      return sign * (Number(a) - Number(b) || Number(a > b) - Number(a < b));
    });
  const titles = shown.map(([title]) => title);
  if (!options.has('h') && titles.some((title) => title !== '')) process.stdout(lineOf(titles, shown));
  for (const entry of entries)
    process.stdout(
      lineOf(
        shown.map(([, , text]) => text(entry, process)),
        shown,
      ),
    );
  return entries.length > 0 ? 0 : 1;
}

/** Returns the percentage of the machine's CPUs that the processes use. */
export const busyPercent = ({ machine = usualMachine }: Process, entries: readonly ProcessEntry[]): number =>
  Math.min(99.8, 0.3 + entries.reduce((all, entry) => all + percentOf(entry), 0) / machine.cpus);

/** Formats one screen of procps' `top`, with the busiest processes first. */
export function topPage(process: Process, entries: readonly ProcessEntry[]): string {
  const { sim, machine = usualMachine } = process;
  const total = machine.memory / 1_024 ** 2;
  const [used, cached] = [total / 16, total / 8];
  const size = (value: number, width: number) => value.toFixed(1).padStart(width);
  const up = Math.floor((sim.now - (entries[0]?.started ?? sim.now)) / (60 * second));
  const busy = busyPercent(process, entries);
  const lines = entries
    .toSorted((a, b) => percentOf(b) - percentOf(a))
    .map(
      (entry) =>
        `${String(entry.pid).padStart(7)} ${entry.user.slice(0, 8).padEnd(8)}  20   0    4364   ${memory}   2900 ${entry.pid === process.pid ? 'R' : 'S'} ${size(percentOf(entry), 5)} ${columns.pmem![2](entry, process).padStart(5)}   0:00.01 ${name(entry, process)}\n`,
    );
  return (
    `top - ${formattedTime(sim.now, '%H:%M:%S')} up ${up} min,  0 users,  load average: ${loadAverages(entries, sim.now)}\n` +
    `Tasks: ${String(entries.length).padStart(3)} total,   1 running, ${String(entries.length - 1).padStart(3)} sleeping,   0 stopped,   0 zombie\n` +
    `%Cpu(s):${size(busy, 5)} us,  0.2 sy,  0.0 ni,${size(99.8 - busy, 5)} id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st \n` +
    `MiB Mem :${size(total, 9)} total,${size(total - used - cached, 9)} free,${size(used, 9)} used,${size(cached, 9)} buff/cache     \n` +
    `MiB Swap:      0.0 total,      0.0 free,      0.0 used.${size(total - used, 9)} avail Mem \n\n` +
    `    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND\n${lines.join('')}`
  );
}
