import type { Run } from '../run-command';
import { Exit } from './control';
import type { Shell } from './shell';
import { parseShell, parseWhole } from './syntax';

/** The trap actions by name, such as `EXIT`, `TERM` or `INT`. An empty action ignores the signal. */
export type Traps = Map<string, string>;

const names =
  'EXIT HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH POLL PWR SYS'.split(
    ' ',
  );

/** Parses `SIGTERM`, `term` or `15` to the signal number. Returns undefined for an invalid signal. */
export function signalOf(text: string): number | undefined {
  if (/^\d+$/.test(text)) return Number(text) < 65 ? Number(text) : undefined;
  const index = names.indexOf(text.toUpperCase().replace(/^SIG/, ''));
  return index < 0 ? undefined : index;
}

/** Returns a signal's name, such as `TERM` for 15. */
export function signalName(number: number): string {
  return names[number] ?? String(number);
}

/** Formats the table of all signals as bash lists them. */
export function signalTable(): string {
  const middle = 49;
  const real = (number: number): string => {
    const [base, distance] = number > middle ? ['RTMAX-', 64 - number] : ['RTMIN+', number - 34];
    return distance === 0 ? base.slice(0, -1) : `${base}${distance}`;
  };
  const all = Array.from({ length: 64 }, (_, index) => index + 1).filter((number) => number < 32 || number > 33);
  return all
    .map((number, index) => {
      const name = number === 29 ? 'IO' : (names[number] ?? real(number));
      return `${String(number).padStart(2)}) SIG${name}${index % 5 === 4 ? '\n' : number === 64 ? '\t\n' : '\t'}`;
    })
    .join('');
}

/** Delivers a signal to a shell. Returns true if a trap will run or the signal is ignored. */
export function offerSignal(shell: Shell, number: number): boolean {
  // A shell can't trap a signal that was ignored when it started.
  if (number === 1 && shell.process.signals.ignoresHangUp) return true;
  const action = shell.traps.get(signalName(number));
  if (action === undefined) return false;
  if (action !== '') {
    shell.signals.push(number);
    shell.wake?.();
  }
  return true;
}

/** Returns true for signals that don't end a process by default. */
export const isHarmless = (number: number): boolean => [17, 18, 23, 28].includes(number);

/** Makes an unhandled signal end the shell after the current command. */
export function queueFatalSignal(shell: Shell, number: number): void {
  shell.signals.push(-number);
  shell.wake?.();
}

export const isDying = ({ signals }: Shell): boolean => signals.some((number) => number < 0);

/** Returns the nested subshells that run in a shell's own process. */
export const subshellsOf = ({ subshell }: Shell): Shell[] => (subshell ? [subshell, ...subshellsOf(subshell)] : []);

/** Delivers a signal to a shell's subshells. */
export function signalSubshells(shell: Shell, number: number): void {
  if (!isHarmless(number))
    for (const one of subshellsOf(shell)) if (!offerSignal(one, number)) queueFatalSignal(one, number);
}

/**
 * Makes bash exit by itself on a fatal signal, so that its EXIT trap runs. Returns false if the default action applies
 * instead.
 */
export function exitOnSignal(shell: Shell, number: number): boolean {
  const isFirst = shell.process.pid === 1 && !shell.traps.get('EXIT');
  if (!shell.isBash || isFirst || isHarmless(number)) return false;
  queueFatalSignal(shell, number);
  signalSubshells(shell, number);
  for (const one of [...(shell.process.signals.front ?? [])].reverse()) one.end(128 + number);
  return true;
}

/** The nesting depth of each shell's running traps. */
const depths = new WeakMap<Shell, number>();
const deepestTrap = 30;

/** Runs the traps of all pending signals. */
export function* pendingTraps(shell: Shell): Run<void> {
  while (shell.signals.length > 0) {
    const signal = shell.signals.shift()!;
    if (signal < 0) throw new Exit(128 - signal);
    const action = shell.traps.get(signalName(signal));
    if (!action) continue;
    const { status, leavingWith } = shell;
    const depth = depths.get(shell) ?? 0;
    // A trap that sends its own signal, as `kill 0` does, overflows the stack of a real shell.
    if (depth >= deepestTrap) {
      shell.traps.clear();
      throw new Exit(128 + names.indexOf('SEGV'));
    }
    if (!shell.isBash) shell.leavingWith = status;
    depths.set(shell, depth + 1);
    try {
      yield* shell.statements(parseWhole(action).statements);
    } finally {
      depths.set(shell, depth);
      shell.leavingWith = leavingWith;
    }
    shell.status = status;
  }
}

/** Runs the ERR, DEBUG or RETURN trap. */
export function* runTrap(shell: Shell, name: string): Run<void> {
  const action = shell.traps.get(name);
  const { status, trapping } = shell;
  if (!action || trapping.includes(name)) return;
  const held = shell.heldLine;
  shell.heldLine = true;
  shell.trapping = [...trapping, name];
  try {
    yield* shell.statements(parseWhole(action).statements);
  } finally {
    shell.trapping = trapping;
    shell.heldLine = held;
    shell.status = status;
  }
}

/** Runs the EXIT trap once, and returns its exit code if it calls `exit`. After Ctrl-C, only bash runs the trap. */
export function* exitTrap(shell: Shell, code: number): Run<number | undefined> {
  const action = shell.traps.get('EXIT');
  const { interrupted } = shell;
  if (!action || shell.heldCommand || (interrupted && !shell.isBash)) return undefined;
  shell.traps.delete('EXIT');
  shell.interrupted = false;
  if (!interrupted) shell.status = code;
  shell.leavingWith = code;
  shell.heldCommand = true;
  shell.tolerant = 0;
  const after = yield* shell.guarded(() => shell.statements(parseShell(action).statements));
  shell.interrupted ||= interrupted;
  return shell.exited ? after : undefined;
}
