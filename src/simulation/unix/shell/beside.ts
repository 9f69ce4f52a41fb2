import { derive } from '../derive';
import type { Descriptor } from '../pipe';
import { Pipe, Source } from '../pipe';
import type { Process } from '../process';
import type { Run } from '../run-command';
import { afterWriters, holdOutput, literalCommandName, releaseAfter } from './background';
import type { Job } from './jobs';
import { retire, startJob } from './jobs';
import type { Shell } from './shell';
import type { WordPart } from './syntax';

/** The process of a process substitution, as in `> >(tee log)`. */
export interface Beside {
  readonly job: Job;
  readonly pipe: Pipe;
  /** The command's end of the pipe. */
  readonly end: Descriptor;
  readonly output?: Descriptor | undefined;
}

type Substitution = Extract<WordPart, { type: 'ProcessSubstitution' }>;

/** Starts a process substitution. `ended` is called just before its output is closed. */
function start(part: Substitution, shell: Shell, parent: Process, ended?: (end: Source) => void): Beside {
  const { body, direction } = part;
  const pipe = new Pipe(shell.process);
  const [source, writing] = [new Source(pipe), { write: (text: string) => pipe.write(text) }];
  const fds = new Map(shell.fds);
  if (direction === 'input') fds.set(1, writing);
  else fds.set(0, { source });
  const job = startJob(
    (process) => {
      const child = shell.child({ process, fds });
      if (typeof child !== 'number') child.substitutions++;
      return typeof child === 'number' ? child : child.whole(body.statements);
    },
    parent,
    { argv: ['sh'], cwd: shell.cwd, env: shell.variables.environment() },
  );
  if (direction === 'output') return { job, pipe, end: writing, output: fds.get(1) };
  if (shell.isBash) {
    shell.lastJob = job;
    retire(job, shell);
  }
  const over = () =>
    afterWriters(writing, () => {
      ended?.(source);
      pipe.end();
    });
  if (job.code === undefined) job.listeners.push(over);
  else over();
  return { job, pipe, end: { source, isSubstitution: ended !== undefined } };
}

/**
 * Starts a process substitution concurrently with the command, and returns a descriptor connected to its output or
 * input.
 */
export function startSubstitution(part: Substitution, shell: Shell): Descriptor {
  const started = start(part, shell, shell.process);
  if (part.direction === 'output') shell.readers.push(started);
  return started.end;
}

/**
 * Creates a file in `/dev/fd` and returns its number. All processes share that folder, so each number must be unique.
 */
export function newFile({ fds, process: { fs } }: Shell, text = ''): number {
  let number = 63;
  while (fds.has(number) || fs.exists(`/dev/fd/${number}`))
    number = number > 63 ? number + 1 : number > 20 ? number - 1 : 64;
  fs.write(`/dev/fd/${number}`, text);
  return number;
}

/** Starts a process substitution that is a command's argument, and returns its `/dev/fd` path. */
export function substitutionPath(part: Substitution, shell: Shell): string {
  const { process, running } = shell;
  const { fs, signals } = process;
  const number = newFile(shell);
  const path = `/dev/fd/${number}`;
  let isOpen = true;
  // Turn off the automatic Ctrl-C for endless loops if `timeout` already limits the wait.
  const isLimited = typeof running === 'object' && literalCommandName(running) === 'timeout';
  const started = start(part, shell, isLimited ? derive(process, { ctrlCAfter: undefined }) : process, (source) => {
    if (isOpen) fs.write(path, source.peek());
  });
  const { job, pipe, end } = started;
  signals.front ??= new Set();
  if (end.source) signals.front.add(job.running);
  shell.fds = new Map(shell.fds).set(number, end);
  const earlier = new Set(shell.jobs);
  const close = (readers: readonly Job[]): void => {
    const reader = readers.find(({ code }) => code === undefined);
    if (reader) return void reader.listeners.push(() => close(readers));
    // Most programs write to the `/dev/fd` path of `>(...)` as a plain file, so pass that file's content on to the
    // pipe.
    const written = (end.write && fs.read(path)) || '';
    isOpen = false;
    fs.remove(path);
    if (written !== '') pipe.write(written);
    if (end.write) afterWriters(end, () => pipe.end());
    // Leave the pipe open if the shell still holds it, as after `exec 3< "$1"`.
    else if (![...shell.fds.values()].includes(end)) pipe.close();
  };
  shell.temporary.push(() => {
    signals.front?.delete(job.running);
    shell.fds = new Map([...shell.fds].filter(([other]) => other !== number));
    // Delay closing the file for jobs that a function started, which may still be reading it.
    close(end.source ? shell.jobs.filter((one) => !earlier.has(one)) : []);
    return end.write && started;
  });
  return path;
}

/** Closes the input of `>(...)` processes and waits for them to exit, unless a background job still writes to them. */
export function* waitForReaders(readers: readonly Beside[]): Run<void> {
  for (const { job, pipe, end, output } of readers) {
    afterWriters(end, () => pipe.end());
    if (output && !pipe.ended) releaseAfter(job, holdOutput(output));
    while (pipe.ended && job.code === undefined)
      yield (resume) => {
        job.listeners.push(resume);
        return () => {};
      };
  }
}
