import { second } from '../../runtime';
import { forgetRemoved } from '../file-locks';
import type { Input, Process, Program } from '../process';
import { noInput, Running, sleep } from '../process';
import type { Run } from '../run-command';
import { derive } from '../run-command';
import { ShellFailure } from './control';
import type { Shell } from './shell';

/** A child of a shell. */
export interface Job {
  readonly pid: number;
  readonly running: Running;
  readonly text: string;
  /** Its number in the shell's list, as in `%1`. */
  number?: number;
  /** Its exit code once it ended. */
  code: number | undefined;
  /** Hear of its end. */
  readonly listeners: (() => void)[];
}

/** What a child has of its own. */
export interface ChildOptions {
  readonly argv: readonly string[];
  readonly env?: Map<string, string>;
  readonly cwd?: string;
  readonly stdin?: Input;
  readonly descriptors?: NonNullable<Process['descriptors']>;
  readonly stdout?: (text: string) => void;
  readonly stderr?: (text: string) => void;
  readonly isTerminal?: (descriptor: number) => boolean;
}

/** Starts a program as a child of `parent`: with a number, a line in `ps`, and open to signals. */
export function startJob(program: Program, parent: Process, options: ChildOptions): Job {
  const { processes } = parent;
  if (processes.full) throw new ShellFailure("can't fork: Resource temporarily unavailable");
  const pid = processes.takePid();
  const child = derive(parent, { ...options, stdin: options.stdin ?? noInput, pid, signals: {}, takesPlace: false });
  const job: { -readonly [key in keyof Job]: Job[key] } = {
    pid,
    text: options.argv.join(' '),
    code: undefined,
    listeners: [],
    running: undefined as never,
  };
  processes.add({
    pid,
    parent: parent.pid,
    user: parent.user,
    argv: options.argv,
    started: parent.sim.now,
    machine: parent.outside && parent.hostname,
    open: { files: () => child.descriptors },
    end: (code) => job.running?.end(code),
    // Its first steps are made before it is known.
    signal: (number) => (job.running ? job.running.signal(number, true) : child.signals.handler?.(number)),
    vanish: () => job.running.vanish(),
  });
  let early: number | undefined;
  const ended = (code: number): void => {
    job.code = code;
    processes.remove(pid);
    forgetRemoved(processes);
    for (const listener of job.listeners.splice(0)) listener();
  };
  // A program may end before it is known.
  job.running = new Running(program, child, (code) => {
    if (job.running === undefined) early = code;
    else ended(code);
  });
  if (early !== undefined) ended(early);
  return job;
}

/** How many children that were waited for a shell remembers. */
const remembered = 100;

/** A child leaves the list of jobs; a second `wait` still gets its exit code. */
export function retire(job: Job, shell: Shell): void {
  shell.jobs = shell.jobs.filter((one) => one !== job);
  shell.awaited = [job, ...shell.awaited.slice(0, remembered)];
}

/** Whether a shell says when its jobs begin and end, as bash does at a prompt. */
const announces = ({ editor, isBash, frames }: Shell): boolean =>
  editor !== undefined && isBash && !frames.some(({ name }) => name === 'source');

/** Puts a child into the list of jobs. */
export function enlist(job: Job, shell: Shell): void {
  job.number = (shell.jobs.at(-1)?.number ?? 0) + 1;
  shell.jobs.push(job);
  shell.lastJob = job;
  if (announces(shell)) shell.err(`[${job.number}] ${job.pid}\n`);
}

/** The line of one of some jobs, as `jobs` prints it. */
export function jobLine(job: Job, jobs: readonly Job[], { isBash }: Shell): string {
  const { code, number, text } = job;
  const mark = job === jobs.at(-1) ? '+' : job === jobs.at(-2) ? '-' : ' ';
  const signal = code === 137 ? 'Killed' : 'Terminated';
  const state = code === undefined ? 'Running' : code === 0 ? 'Done' : code > 128 ? signal : `Exit ${code}`;
  return `[${number}]${mark}  ${state.padEnd(isBash ? 24 : 27)}${text}${isBash && code === undefined ? ' &' : ''}\n`;
}

/** At a prompt, says which jobs have ended. They leave the list. */
export function reportJobs(shell: Shell): void {
  const { jobs } = shell;
  if (!announces(shell)) return;
  for (const job of jobs.filter(({ code }) => code !== undefined)) {
    shell.err(jobLine(job, jobs, shell));
    retire(job, shell);
  }
}

/** What a fork costs: a turn as of a loop, and a second's wait where the container has no room for more processes. */
export function* roomToFork(shell: Shell): Run<void> {
  const { sim, processes } = shell.process;
  yield shell.pace.turn(sim);
  if (processes.full) yield sleep(sim, second);
}

/** Waits for children that run in front: what ends the shell ends them, unless it has let go of them. */
export function* inFront(jobs: readonly Job[], parent: Process): Run<void> {
  parent.signals.front ??= new Set();
  const { front } = parent.signals;
  for (const { running } of jobs) front.add(running);
  try {
    for (const job of jobs) {
      if (job.code !== undefined) continue;
      yield (resume) => {
        job.listeners.push(resume);
        return () => {
          // Readers end first, or they would go on with a part of their input.
          for (const { running } of jobs.toReversed()) if (front.has(running)) running.end(137);
        };
      };
    }
  } finally {
    for (const { running } of jobs) front.delete(running);
  }
}
