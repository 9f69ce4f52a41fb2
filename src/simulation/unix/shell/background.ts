import { derive } from '../derive';
import type { Descriptor } from '../pipe';
import type { Signals } from '../process';
import type { Job } from './jobs';
import { enlist, roomToFork, startJob } from './jobs';
import type { Shell } from './shell';
import type { CommandNode, StatementNode } from './syntax';
import { parseShell } from './syntax';
import { exitOnSignal, offerSignal } from './traps';

/** A background job that writes to a pipe or a substitution, whose reader must wait for the job. */
interface Writer {
  readonly output: Descriptor;
  /** The job's last command. If that is a program, it replaces the job's process. */
  readonly last: CommandNode | undefined;
  readonly listeners: (() => void)[];
}

const writers = new WeakMap<Descriptor, Set<Writer>>();
const writerOf = new WeakMap<Signals, Writer>();

const original = (one: Descriptor): Descriptor => (one.inherited ? original(one.inherited) : one);

/** Calls `act` once no background job writes to the descriptor any more. */
export function afterWriters(output: Descriptor, act: () => void): void {
  const [writer] = writers.get(output) ?? [];
  if (writer) writer.listeners.push(() => afterWriters(output, act));
  else act();
}

/** Registers a writer on a descriptor, so that its reader waits until the writer is released. */
export function holdOutput(output: Descriptor, last?: CommandNode): Writer {
  const writer = { output: original(output), last, listeners: [] };
  writers.set(writer.output, (writers.get(writer.output) ?? new Set()).add(writer));
  return writer;
}

export const releaseAfter = (job: Job, writer: Writer): void =>
  void (job.code === undefined ? job.listeners.push(() => release(writer)) : release(writer));

function release(writer: Writer): void {
  writers.get(writer.output)?.delete(writer);
  for (const listener of writer.listeners.splice(0)) listener();
}

/**
 * Called when `exec` or a program's redirections change a shell's descriptors. If a background job has closed its
 * output for good, the output's reader stops waiting for that job.
 */
export function noteFiles(shell: Shell, isExec: boolean): void {
  const writer = writerOf.get(shell.process.signals);
  if (!writer || shell.main !== shell || !(isExec || shell.leaf || shell.running === writer.last)) return;
  if (![...shell.fds.values()].some((one) => original(one) === writer.output)) release(writer);
}

function lastCommand(statement: StatementNode | undefined): CommandNode | undefined {
  const command = statement?.pipelines.at(-1)?.commands.at(-1);
  return command?.type === 'Subshell' ? lastCommand(command.body.at(-1)) : command;
}

/** Returns true if a statement redirects its stdout. */
function leadsAway({ pipelines }: StatementNode): boolean {
  const { redirections = [] } = (pipelines.length === 1 && pipelines[0]!.commands.at(-1)) || {};
  return redirections.some(({ fd, operator }) => (fd ?? 1) === 1 && operator.includes('>'));
}

/** Returns the name of a simple command, if it is a literal word. */
export const literalCommandName = (command: CommandNode): string | undefined =>
  command.type === 'SimpleCommand' ? (command.name?.parts[0] as { value?: string } | undefined)?.value : undefined;

/** Returns true for a simple command that doesn't call a shell function. */
export const isProgram = (command: CommandNode, { functions }: Shell): boolean =>
  command.type === 'SimpleCommand' && !functions.has(literalCommandName(command) ?? '');

/** Starts a statement that ends with `&`. */
export function background(statement: StatementNode, parent: Shell): void {
  const shell = parent.fork();
  const backgroundSince = parent.process.backgroundSince ?? parent.process.sim.now;
  const fds = new Map(parent.fds);
  if (!parent.interactive) fds.delete(0);
  const output = leadsAway(statement) ? undefined : fds.get(1);
  let writer: Writer | undefined;
  const job = startJob(
    function* (process) {
      writer = output && holdOutput(output, lastCommand(statement));
      if (writer) writerOf.set(process.signals, writer);
      // Let the parent shell continue first.
      yield* roomToFork(shell);
      const child = shell.child({ process: derive(process, { backgroundSince }), fds });
      if (typeof child === 'number') return child;
      process.signals.handler = (number) =>
        offerSignal(child, number) || (child.traps.has('EXIT') && exitOnSignal(child, number));
      const [pipeline] = statement.pipelines;
      const parts = statement.pipelines.length === 1 ? pipeline!.commands : [];
      const arePrograms = parts.length > 0 && parts.every((one) => isProgram(one, shell));
      // A single program replaces the job's process. A function or block doesn't, so that a signal ends the whole job
      // and not just its current command.
      child.leaf = arePrograms && parts.length === 1;
      // The job itself doesn't trigger the ERR trap. Only commands in its functions and blocks do.
      if (arePrograms) child.traps.delete('ERR');
      // For `( ... ) &`, the job is the subshell itself, so its traps get the job's signals.
      const [only] = parts.length === 1 && !pipeline!.negated ? parts : [];
      // Decide which command a signal to the job reaches: bash replaces a subshell with its last program, and a
      // pipeline's `$!` is its last command.
      const last = only?.type === 'Subshell' ? lastCommand(statement) : undefined;
      if (parts.length < 2) process.signals.leavesFront = () => !last || child.running !== last;
      if (only?.type !== 'Subshell') return yield* child.whole([{ ...statement, background: false }]);
      if (only.redirections.length === 0) return yield* child.whole(only.body);
      // Apply the redirections with `exec`, so that they also hold for traps.
      const [opening] = parseShell('exec').statements;
      const commands = [{ ...opening!.pipelines[0]!.commands[0]!, redirections: only.redirections }];
      return yield* child.whole([{ ...opening!, pipelines: [{ ...opening!.pipelines[0]!, commands }] }, ...only.body]);
    },
    derive(parent.process, { ctrlCAfter: undefined }),
    {
      argv: [statement.sourceText?.replace(/\s*&\s*$/, '') ?? 'sh'],
      cwd: parent.cwd,
      descriptors: fds,
      env: parent.variables.environment(),
    },
  );
  enlist(job, parent);
  if (!parent.options.has('monitor') && !/^setsid\b/.test(job.text)) parent.process.joinGroup?.(job.running);
  if (writer) releaseAfter(job, writer);
}
