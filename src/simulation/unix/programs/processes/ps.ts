import { second } from '../../../runtime';
import { isOfPackage } from '../../gnu';
import { moreInput } from '../../input';
import { usualMachine } from '../../machine';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import { either, onTerminal, sleep } from '../../process';
import type { ProcessEntry } from '../../process-table';
import type { Run } from '../../run-command';
import { toolName } from '../../table';
import { keys } from '../../terminal';
import { procps, topPage } from './procps';

/** Formats seconds as minutes and seconds, such as `0:00`. */
function clock(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(Math.floor(seconds) % 60).padStart(2, '0')}`;
}

/** The columns of BusyBox's `ps -o`, each with its title, width and value function. */
const columns: Readonly<
  Record<string, readonly [title: string, width: number, text: (entry: ProcessEntry, process: Process) => string]>
> = {
  user: ['USER', -8, ({ user }) => user],
  group: ['GROUP', -8, ({ user }) => user],
  comm: ['COMMAND', -16, ({ argv }) => toolName(argv[0] ?? '')],
  args: ['COMMAND', 0, ({ argv }) => argv.join(' ')],
  pid: ['PID', 5, ({ pid }) => String(pid)],
  ppid: ['PPID', 5, ({ parent }) => String(parent)],
  pgid: ['PGID', 5, ({ pid }) => String(pid)],
  etime: ['ELAPSED', 7, ({ started }, { sim }) => clock((sim.now - started) / second)],
  time: ['TIME', 5, () => '0:00'],
  stat: ['STAT', -4, (entry, { pid }) => (entry.pid === pid ? 'R' : 'S')],
  vsz: ['VSZ', 4, () => '2268'],
  rss: ['RSS', 4, () => '1024'],
  tty: ['TT', -6, () => '?'],
  nice: ['NI', 5, () => '0'],
};

function cell(text: string, width: number, last: boolean): string {
  if (width > 0) return text.padStart(width);
  return last ? text : text.padEnd(-width);
}

/** Returns the name of the user that owns a process. */
function owner(process: Process, { user }: ProcessEntry): ProcessEntry['user'] {
  return user === '' || user === '0' ? 'root' : (user.split(':')[0] ?? user) || process.user;
}

/** Returns all processes of the container, including the calling one. */
function entriesOf(process: Process): readonly ProcessEntry[] {
  const { processes, pid, argv, user, sim } = process;
  const all = processes.list();
  if (all.some((entry) => entry.pid === pid)) return all;
  const own = { pid, parent: 0, user, argv, started: sim.now, signal: () => {}, vanish: () => {} };
  return [...all, own].sort((a, b) => a.pid - b.pid);
}

/** `ps` lists processes. BusyBox's version always lists all of the container's, and only `-o` changes its output. */
export const ps: Program = (process) => {
  const all = entriesOf(process).map((entry) => ({ ...entry, user: owner(process, entry) }));
  if (isOfPackage(process, 'procps')) return procps(process, all);
  const options = readOptions(
    process.argv.slice(1).filter((word) => word.startsWith('-')).length > 0 ? process.argv.slice(1) : [],
    {
      flags: 'TefaulxwAj',
      values: 'op',
    },
  );
  const wanted = options.values.get('o')?.flatMap((list) => list.split(',')) ?? ['pid', 'user', 'time', 'args'];
  const bad = wanted.find((name) => columns[name] === undefined);
  if (bad !== undefined) {
    process.stderr(`ps: bad -o argument '${bad}', supported arguments: ${Object.keys(columns).join(',')}\n`);
    return 1;
  }
  const shown = wanted.map((name) => columns[name]!);
  const line = (texts: readonly string[]) =>
    `${texts.map((text, index) => cell(text, shown[index]![1], index === texts.length - 1)).join(' ')}\n`;
  // Column titles are always left-aligned, even above right-aligned values.
  const titles = shown.map(([title, width], index) =>
    index === shown.length - 1 ? title : title.padEnd(Math.abs(width)),
  );
  process.stdout(`${titles.join(' ')}\n`);
  for (const entry of all) process.stdout(line(shown.map(([, , text]) => text(entry, process))));
  return 0;
};

/** Waits until `top` is due to refresh. Returns true if the user typed `q` or Ctrl-C in the meantime. */
function* quits({ terminal, sim, stdin }: Process, pause: number): Run<boolean> {
  if (!terminal) {
    yield sleep(sim, pause);
    return false;
  }
  const end = sim.now + pause;
  terminal.raw = true;
  try {
    while (sim.now < end) {
      yield either(sleep(sim, end - sim.now), moreInput(stdin));
      const typed = stdin.take();
      if (/q/i.test(typed) || typed.includes(keys.interrupt)) return true;
      if (typed !== '') return false;
    }
    return false;
  } finally {
    terminal.raw = false;
  }
}

/** `top [-b] [-n N] [-d S]` shows processes. With `-b` or without a terminal, it prints one screen after another. */
export const top: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), { flags: 'bHm', values: 'nd' });
  if (options.wrong !== undefined) return usage(process, 'top [-bmH] [-n COUNT] [-d SECONDS]', options.wrong);
  const pages = Number(options.value('n') ?? Number.POSITIVE_INFINITY);
  const pause = Number(options.value('d') ?? 5) * second;
  const memory = Math.floor((process.machine ?? usualMachine).memory / 1_024);
  const used = Math.floor(memory / 8);
  for (let page = 0; page < pages; page++) {
    if (page > 0 && (yield* quits(process, pause))) return 0;
    const entries = entriesOf(process);
    const lines = entries.map(
      (entry) =>
        `${String(entry.pid).padStart(5)} ${String(entry.parent).padStart(5)} ${owner(process, entry).slice(0, 8).padEnd(8)} ${entry.pid === process.pid ? 'R' : 'S'}     2268   0%   0% ${entry.argv.join(' ')}\n`,
    );
    const home = options.has('b') || !onTerminal(process, 1) ? '' : '\x1b[H\x1b[J';
    if (isOfPackage(process, 'procps')) {
      const named = entries.map((entry) => ({ ...entry, user: owner(process, entry) }));
      process.stdout(`${home}${topPage(process, named)}`);
      continue;
    }
    process.stdout(
      `${home}Mem: ${used}K used, ${memory - used}K free, 8952K shrd, 14084K buff, ${Math.floor(used / 2)}K cached\n` +
        `CPU:   0% usr   0% sys   0% nic 100% idle   0% io   0% irq   0% sirq\n` +
        `Load average: 0.00 0.00 0.00 1/${entries.length + 100} ${entries.at(-1)?.pid ?? 1}\n` +
        `  PID  PPID USER     STAT   VSZ %VSZ %CPU COMMAND\n${lines.join('')}\n`,
    );
  }
  return 0;
};
