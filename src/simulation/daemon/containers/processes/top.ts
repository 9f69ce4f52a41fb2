import type { LabProcess as Line } from '../../../../api';
import { DaemonError } from '../../../../api/errors';
import { timestamp } from '../../../runtime';
import type { Container } from '../container';
import { processesIn } from './first-processes';

class TopError extends DaemonError {
  constructor(message: string) {
    super('system', `ps: ${message}`);
  }
}

interface Column {
  readonly title: string;
  readonly value: (line: Line) => string;
}

const fixed = (text: string) => () => text;
const userOf = ({ user }: Line) => user;
const commandOf = ({ argv }: Line) => argv.join(' ');
const programOf = ({ argv: [program = ''] }: Line) => program.slice(program.lastIndexOf('/') + 1);
const startOf = ({ started }: Line) => timestamp(started).slice(11, 16);

/** The heading and value of each `ps` column, by the name that `-o` takes. */
const columns: Readonly<Record<string, readonly [string, (line: Line) => string]>> = {
  pid: ['PID', ({ pid }) => String(pid)],
  ppid: ['PPID', ({ parent }) => String(parent)],
  user: ['USER', userOf],
  uname: ['USER', userOf],
  uid_hack: ['UID', userOf],
  uid: ['UID', ({ user }) => (user === 'root' ? '0' : user)],
  comm: ['COMMAND', programOf],
  ucmd: ['CMD', programOf],
  cmd: ['CMD', commandOf],
  args: ['COMMAND', commandOf],
  command: ['COMMAND', commandOf],
  time: ['TIME', fixed('00:00:00')],
  bsdtime: ['TIME', fixed('0:00')],
  etime: ['ELAPSED', fixed('00:00')],
  stime: ['STIME', startOf],
  start: ['STARTED', startOf],
  bsdstart: ['START', startOf],
  tty: ['TT', fixed('?')],
  tt: ['TT', fixed('?')],
  tname: ['TTY', fixed('?')],
  stat: ['STAT', fixed('Ss')],
  state: ['S', fixed('S')],
  s: ['S', fixed('S')],
  f: ['F', fixed('4')],
  c: ['C', fixed('0')],
  pri: ['PRI', fixed('80')],
  ni: ['NI', fixed('0')],
  psr: ['PSR', fixed('0')],
  addr: ['ADDR', fixed('-')],
  wchan: ['WCHAN', fixed('-')],
  sz: ['SZ', fixed('567')],
  rss: ['RSS', fixed('1380')],
  vsz: ['VSZ', fixed('2268')],
  '%cpu': ['%CPU', fixed('0.0')],
  pcpu: ['%CPU', fixed('0.0')],
  '%mem': ['%MEM', fixed('0.0')],
  pmem: ['%MEM', fixed('0.0')],
};

/** The columns that each `ps` option selects, in System V style (with `-`) or BSD style (without). */
const formats: Readonly<Record<string, string>> = {
  '-': 'pid,tname,time,ucmd',
  '-f': 'uid_hack,pid,ppid,c,stime,tname,time,cmd',
  '-F': 'uid_hack,pid,ppid,c,sz,rss,psr,stime,tname,time,cmd',
  '-l': 'f,s,uid,pid,ppid,c,pri,ni,addr,sz,wchan,tname,time,ucmd',
  bsd: 'pid,tname,stat,bsdtime,args',
  l: 'f,uid,ppid,pid,pri,ni,vsz,rss,wchan,stat,tname,bsdtime,args',
  u: 'uname,pid,%cpu,%mem,vsz,rss,tname,stat,bsdstart,bsdtime,args',
};

/** The option letters of `ps`, with and without a value, in System V and BSD style. */
const flagOptions = 'AacdeFfHjLlMmPTVwyZ';
const valueOptions = 'CGgkNnOopqstuU';
const bsdValueOptions = 'kNnOopqtU';
const bsdFlagOptions = '0123456789acefghjLlMmrSsTuVvwXxZ';

/** Converts a PID in a container to the host's PID. PID 0 maps to the shim that started the container. */
export function outerPid(container: Container, pid: number): number {
  return pid === 0 ? shimPid(container) : container.pid + pid - 1;
}

/** Returns the host PID of the shim that started a container. */
function shimPid({ pid }: Container): number {
  return Math.max(1, pid - 22);
}

export function shimOf(container: Container): Line {
  const line = `/usr/bin/containerd-shim-runc-v2 -namespace moby -id ${container.id} -address /run/containerd/containerd.sock`;
  return { pid: shimPid(container), parent: 1, user: 'root', started: container.startedAt, argv: line.split(' ') };
}

/** Returns a container's processes with their host PIDs. */
export function processesOf(container: Container): Line[] {
  return processesIn(container).map(({ pid, parent, user, started, argv }) => ({
    pid: outerPid(container, pid),
    parent: outerPid(container, parent),
    user: user || 'root',
    started,
    argv,
  }));
}

/**
 * Implements `GET /containers/{id}/top`, which lists processes like `ps` with these arguments. Throws 500 for unknown
 * columns or a missing PID column.
 */
export function containerTop(
  container: Container,
  psArgs = '-ef',
): { Titles: readonly string[]; Processes: string[][] } {
  const shown = columnsFor(psArgs.trim().split(/\s+/));
  if (!shown.some(({ title }) => title === 'PID'))
    throw new DaemonError('system', "Couldn't find PID field in ps output");
  return {
    Processes: processesOf(container).map((line) => shown.map(({ value }) => value(line))),
    Titles: shown.map(({ title }) => title),
  };
}

/** Returns the columns for `ps` arguments such as `-ef`, `aux` or `-eo pid,cmd`. Throws 500 for unknown ones. */
function columnsFor(words: readonly string[]): readonly Column[] {
  const chosen: Column[] = [];
  let format = formats['-']!;
  for (let index = 0; index < words.length; index++) {
    const word = words[index]!;
    if (word.startsWith('--')) {
      const [name, value] = word.split(/=(.*)/);
      if (name === '--format') chosen.push(...columnsOf(value ?? words[++index] ?? ''));
      continue;
    }
    const isBsd = !word.startsWith('-');
    const letters = isBsd ? word : word.slice(1);
    if (isBsd) format = formats.bsd!;
    for (const [at, letter] of [...letters].entries()) {
      if (!isBsd && !(flagOptions + valueOptions).includes(letter))
        throw new TopError('error: unsupported SysV option');
      if (isBsd && !(bsdFlagOptions + bsdValueOptions).includes(letter))
        throw new TopError('error: unsupported option (BSD syntax)');
      format = formats[isBsd ? letter : `-${letter}`] ?? format;
      if (!(isBsd ? bsdValueOptions : valueOptions).includes(letter)) continue;
      // The option's value is the rest of this argument, or else the next argument.
      const value = letters.slice(at + 1) || (words[++index] ?? '');
      if (letter === 'o') chosen.push(...columnsOf(value));
      break;
    }
  }
  return chosen.length > 0 ? chosen : columnsOf(format);
}

/** Parses a list of columns with optional headings, such as `pid,cmd=WHAT`. Throws 500. */
function columnsOf(text: string): Column[] {
  return text.split(',').map((field) => {
    const [name = '', heading] = field.split('=');
    const column = columns[name.toLowerCase()];
    if (!column) throw new TopError(`error: unknown user-defined format specifier "${name}"`);
    return { title: heading ?? column[0], value: column[1] };
  });
}
