import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import type { ProcessEntry } from '../../process-table';
import { signalNames, signalOf } from '../../signal-names';
import { toolName } from '../../table';

/**
 * Removes a leading `-9`, `-KILL` or `-s KILL` from the arguments. Returns the signal's number (default 15), or its
 * name if that is unknown.
 */
function takeSignal(words: string[]): number | string {
  const [first = ''] = words;
  if (first === '-s') {
    const name = words.splice(0, 2)[1] ?? '';
    return signalOf(name) ?? name;
  }
  if (!/^-[A-Z0-9]/i.test(first) || /^-[lofnv]$/.test(first)) return 15;
  const name = words.shift()!.slice(1);
  return signalOf(name) ?? name;
}

/**
 * Sends a signal to a process. Returns false if, in a container, a non-root user signals root's process. Signal 0 only
 * checks the permission.
 */
export function signalIfPermitted({ user, outside }: Process, entry: ProcessEntry, number: number): boolean {
  const isRoot = (name = '') => /^(?:root|0|)(?::|$)/.test(name);
  if (!outside && !isRoot(user) && isRoot(entry.user)) return false;
  if (number !== 0) entry.signal(number);
  return true;
}

/** Sends a signal to several processes, and reports each refusal. Returns true if at least one received it. */
function signalAll(process: Process, entries: readonly ProcessEntry[], number: number): boolean {
  const refused = entries.filter((entry) => !signalIfPermitted(process, entry, number));
  for (const { pid } of refused) process.stderr(`${process.argv[0]}: can't kill pid ${pid}: Operation not permitted\n`);
  return refused.length < entries.length;
}

function listSignals(process: Process): number {
  process.stdout(signalNames.map((name, index) => `${String(index + 1).padStart(2)}) ${name}\n`).join(''));
  return 0;
}

function badSignal(process: Process, name: string): number {
  process.stderr(`${process.argv[0]}: bad signal name '${name}'\n`);
  return 1;
}

/** `kill [-l] [-SIGNAL] PID...` sends a signal. This is the standalone program, not the shell's builtin. */
export const kill: Program = (process) => {
  const words = process.argv.slice(1);
  if (words[0] === '-l') return listSignals(process);
  const number = takeSignal(words);
  if (typeof number === 'string') return badSignal(process, number);
  if (words.length === 0) {
    process.stderr('kill: you need to specify whom to kill\n');
    return 1;
  }
  let status = 0;
  for (const word of words) {
    const entry = process.processes.get(Number(word));
    if (entry) {
      if (!signalAll(process, [entry], number)) status = 1;
      continue;
    }
    const why = /^-?\d+$/.test(word) ? `can't kill pid ${word}: No such process` : `invalid number '${word}'`;
    process.stderr(`kill: ${why}\n`);
    status = 1;
  }
  return status;
};

/** Returns a process's program name, without the colon that servers append, as in `nginx: master process`. */
const programOf = ({ argv }: ProcessEntry): string => toolName(argv[0] ?? '').replace(/:$/, '');

/** Returns the processes that run a program, except the calling process. */
function named({ processes, pid }: Process, name: string): ProcessEntry[] {
  return processes.list().filter((entry) => entry.pid !== pid && programOf(entry) === name);
}

/** `killall [-SIGNAL] NAME...` signals all processes with the given names. */
export const killall: Program = (process) => {
  const words = process.argv.slice(1);
  if (words[0] === '-l') return listSignals(process);
  const quiet = words[0] === '-q';
  if (quiet) words.shift();
  const number = takeSignal(words);
  if (typeof number === 'string') return badSignal(process, number);
  let status = 0;
  for (const name of words) {
    const found = named(process, name);
    if (signalAll(process, found, number)) continue;
    if (!quiet) process.stderr(`killall: ${name}: no process killed\n`);
    status = 1;
  }
  return status;
};

/** `pidof NAME...` prints the PIDs of the processes with the given names. */
export const pidof: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'sx', values: 'o' });
  const found = options.operands.flatMap((name) => named(process, name)).reverse();
  const shown = options.has('s') ? found.slice(0, 1) : found;
  if (shown.length === 0) return 1;
  process.stdout(`${shown.map(({ pid }) => pid).join(' ')}\n`);
  return 0;
};

/**
 * Returns the processes that match the pattern of `pgrep` or `pkill`: only the oldest with `-o`, only the newest with
 * `-n`.
 */
function matching(process: Process, options: ReturnType<typeof readOptions>): ProcessEntry[] | undefined {
  const [pattern = ''] = options.operands;
  const wrong =
    options.wrong ?? (pattern === '' && options.values.size === 0 ? 'no matching criteria specified' : undefined);
  if (wrong !== undefined) return void usage(process, `${process.argv[0]} [-flxon] [-P PPID] PATTERN`, wrong);
  const users = (options.value('u') ?? options.value('U'))?.split(',');
  const parents = options.value('P')?.split(',');
  let expression: RegExp;
  try {
    expression = new RegExp(options.has('x') ? `^(?:${pattern})$` : pattern, options.has('i') ? 'i' : '');
  } catch {
    process.stderr(`${process.argv[0]}: bad regex '${pattern}'\n`);
    return undefined;
  }
  const found = process.processes
    .list()
    .filter(
      (one) =>
        one.pid !== process.pid &&
        options.has('v') !==
          (expression.test(options.has('f') ? one.argv.join(' ') : programOf(one)) &&
            (users?.some((user) => one.user === user.replace(/^0$/, 'root')) ?? true) &&
            (parents?.includes(String(one.parent)) ?? true)),
    );
  return options.has('o') ? found.slice(0, 1) : options.has('n') ? found.slice(-1) : found;
}

/** `pgrep [-flx] PATTERN` prints the PIDs of matching processes. */
export const pgrep: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'Acfilaxvonw', values: 'dPsUu' });
  const found = matching(process, options);
  if (!found) return 2;
  const lines = found.map(({ pid, argv }) => (options.has('l') || options.has('a') ? `${pid} ${argv.join(' ')}` : pid));
  if (options.has('c')) process.stdout(`${found.length}\n`);
  else if (found.length > 0) process.stdout(`${lines.join(options.value('d') ?? '\n')}\n`);
  return found.length > 0 ? 0 : 1;
};

/** `pkill [-SIGNAL] [-fx] PATTERN` signals matching processes. */
export const pkill: Program = (process) => {
  const words = process.argv
    .slice(1)
    .join('\0')
    .replace(/^--signal[=\0]/, '-')
    .split('\0');
  const number = /^-(\d+|[A-Z]{2,}\d?|s)$/.test(words[0] ?? '') ? takeSignal(words) : 15;
  if (typeof number === 'string') return badSignal(process, number);
  const options = readOptions(words, { flags: 'Acefilxvon', values: 'PsUu' });
  const found = matching(process, options);
  if (!found) return 2;
  return signalAll(process, found, number) ? 0 : 1;
};
