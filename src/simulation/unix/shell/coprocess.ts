import { Pipe, Source } from '../pipe';
import type { Run } from '../run-command';
import { enlist, startJob } from './jobs';
import type { Shell } from './shell';

/** The name prefix of the function definitions that represent `coproc NAME { ... }`. */
export const coprocessMark = '__coproc_';

/** Returns the highest free descriptor number up to 63, as bash allocates them. */
function freeNumber({ fds }: Shell): number {
  let number = 63;
  while (fds.has(number)) number--;
  return number;
}

/**
 * Starts a coprocess in the background, with pipes to its stdin and from its stdout. The array `NAME` holds their
 * descriptor numbers.
 */
export function startCoprocess(name: string, text: string, shell: Shell, run: (child: Shell) => Run): number {
  const [input, output] = [new Pipe(shell.process), new Pipe(shell.process)];
  const fds = new Map(shell.fds).set(0, { source: new Source(input) }).set(1, { write: (one) => output.write(one) });
  for (const one of shell.held) for (const [number, other] of fds) if (other === one && !one.file) fds.delete(number);
  const job = startJob(
    function* (process) {
      const child = shell.child({ process, fds });
      return typeof child === 'number' ? child : yield* child.leave(yield* child.guarded(() => run(child)));
    },
    shell.process,
    { argv: [text], cwd: shell.cwd, env: shell.variables.environment() },
  );
  const over = (): void => {
    output.end();
    input.close();
  };
  if (job.code === undefined) job.listeners.unshift(over);
  else over();
  const numbers = [
    { source: new Source(output), close: () => output.close() },
    { write: (one: string) => input.write(one), close: () => input.end() },
  ].map((end) => {
    const number = freeNumber(shell);
    shell.fds = new Map(shell.fds).set(number, end);
    shell.held.add(end);
    return String(number);
  });
  shell.variables.set(name, new Map(numbers.map((number, index) => [String(index), number])));
  shell.variables.set(`${name}_PID`, String(job.pid));
  enlist(job, shell);
  return 0;
}
