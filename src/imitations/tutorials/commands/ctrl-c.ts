import type { Process, Program, Running } from '../../../simulation/unix';
import { ofMachineMark } from '../../../simulation/unix/gnu';
import { BrokenPipe, TextQueue } from '../../../simulation/unix/pipe';
import { engineStream } from '../../../simulation/unix/programs/engine-socket';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import {
  attachedStartPattern,
  composeLinePattern,
  dockerLinePattern,
  matchableLine,
  notDetached,
} from '../../../terminal/shell/docker-lines';
import type { ShellMachine } from '../../../terminal/shell/machine';

/** Milliseconds after which the shell presses Ctrl-C for most commands that never exit by themselves. */
export const ctrlCDelay = 60_000;

/** Milliseconds after which Ctrl-C is pressed again, for containers that ignore the first one. */
const forStubborn = 15_000;

/** Matches `docker exec`, its options and the container, up to the command that runs in the container. */
export const dockerExecPrefix = new RegExp(
  `${dockerLinePattern} (?:container )?exec (?:(?:-[a-z]*[euw]|--(?:detach-keys|env|env-file|user|workdir))[ =]\\S+ |-\\S+ )*\\S+ `,
);

const following = new RegExp(`${dockerLinePattern} (?:(?:container|service) )?logs (?:.* )?(?:-[a-z]*f|--follow )`);

/** Commands that end only with Ctrl-C, and the milliseconds after which the shell presses it. */
const endless: readonly (readonly [RegExp, number])[] = [
  [following, ctrlCDelay],
  [
    new RegExp(`${dockerLinePattern} (?:(?:system )?events (?!.*--until)|(?:container )?stats (?!.*--no-stream))`),
    ctrlCDelay,
  ],
  [new RegExp(`${composeLinePattern} logs (?:.* )?(?:-[a-z]*f|--follow )`), ctrlCDelay],
  [new RegExp(`${composeLinePattern} (?:events|stats(?!.* --no-stream)|watch) `), ctrlCDelay],
  [/^watch (?:(?:-\S+|[\d.]+) )*(?:-g|--chgexit) /, 10 * ctrlCDelay],
  [/^(?:ngrep|tcpdump|top|watch) /, ctrlCDelay],
  [
    new RegExp(`^curl (?!(?:.* )?(?:-[a-zA-Z]*m|--max-time))(?=.*(?:docker\\.sock|:237[56])).*${engineStream.source}`),
    ctrlCDelay,
  ],
  [/^python3? -m (?:http\.server|SimpleHTTPServer) /, ctrlCDelay],
  [/^tail (?!.*--pid\b)(?:.* )?(?:-[a-z0-9]*[fF]|--follow)/, ctrlCDelay],
  [/^ping (?!(?:.* )?-[a-zA-Z]*[cw])/, ctrlCDelay],
  [
    new RegExp(
      `${composeLinePattern} up (?!(?:.* )?(?:-[a-z]*d|--detach|--wait|--no-start|--abort-on|--exit-code-from))`,
    ),
    10 * ctrlCDelay,
  ],
  [
    new RegExp(
      `${dockerLinePattern} (?:container )?(?:(?:attach|run) ${notDetached}|${attachedStartPattern})|${composeLinePattern} run ${notDetached}`,
    ),
    10 * ctrlCDelay,
  ],
];

/** Returns true if `docker exec` forwards keys to a terminal in the container (`-it`). */
const hasKeys = (argv: readonly string[]): boolean =>
  / (?:-(?:it|ti)|-i -t|-t -i) /.test(dockerExecPrefix.exec(matchableLine(argv))?.[0] ?? '');

function delayFor(argv: readonly string[]): number | undefined {
  if (!/^(?:curl|docker(?:-compose)?|watch|ngrep|tcpdump|top|tail|ping|python3?)$/.test(argv[0] ?? ''))
    return undefined;
  const [exec = ''] = dockerExecPrefix.exec(matchableLine(argv)) ?? [];
  const line = matchableLine(argv).slice(exec.length);
  // A program with a terminal may wait for keys, which a script never presses.
  return endless.find(([pattern]) => pattern.test(line))?.[1] ?? (hasKeys(argv) ? 10 * ctrlCDelay : undefined);
}

/**
 * Finds a process by PID among a shell's foreground processes. The root counts too, because a script's only command
 * replaces the shell.
 */
function inFront(root: Running | undefined, pid: number): Running | undefined {
  if (root?.process.pid === pid) return root;
  for (const one of root?.front ?? []) {
    const found = inFront(one, pid);
    if (found) return found;
  }
  return undefined;
}

/** Milliseconds between two polls of the containers. */
const between = 5_000;

/**
 * Waits up to `most` milliseconds for the containers named in a command, if they look like they will exit by
 * themselves. A service's name stands for its tasks.
 */
async function awaitPassing(
  { clock, engine }: Pick<ShellMachine, 'clock' | 'engine'>,
  words: readonly string[],
  most: number,
  signal: AbortSignal,
): Promise<void> {
  const named = async () =>
    (await engine().lab.containers()).filter(({ id, name }) =>
      words.some((word) => `${name}.`.startsWith(`${word}.`) || (word.length > 2 && id.startsWith(word))),
    );
  if (!(await named()).some(({ isPassing }) => isPassing)) return;
  // A job's next task may be about to start, so stop only after two polls find nothing running.
  for (let [waited, misses] = [0, 0]; waited < most && misses < 2 && !signal.aborted; waited += between) {
    misses = (await named()).some(({ state }) => state === 'running') ? 0 : misses + 1;
    await clock.sleep(between, signal);
  }
}

function trapAll(root: Running | undefined): void {
  if (!root || root.front.length === 0) return;
  root.process.signals.trap?.(2);
  root.front.forEach(trapAll);
}

/**
 * Presses Ctrl-C for a foreground command that would run forever, as a tutorial's reader does, so that later commands
 * can run. Does nothing when a person is using the machine.
 */
export function withCtrlC(program: Program, machine: ShellMachine, shell: () => Running | undefined): Program {
  const { clock } = machine;
  /**
   * Runs the program and presses Ctrl-C after `delay`. Without `delay`, the timer only starts once the program listens
   * on a port.
   */
  function* watched(process: Process, delay: number | undefined): Run {
    const over = new AbortController();
    // Send Ctrl-C as a key through the container's terminal: endless commands read no other input, and some print a
    // summary when interrupted.
    const keys = delay === ctrlCDelay && hasKeys(process.argv) ? new TextQueue() : undefined;
    const after = async (milliseconds: number): Promise<Running | undefined> => {
      await clock.sleep(milliseconds, over.signal);
      return over.signal.aborted ? undefined : inFront(shell(), process.pid);
    };
    const press = async (): Promise<void> => {
      let running = await after(delay ?? ctrlCDelay);
      if (running && following.test(matchableLine(process.argv))) {
        await awaitPassing(machine, process.argv.slice(2), 9 * ctrlCDelay, over.signal).catch(() => {});
        running = over.signal.aborted ? undefined : running;
      }
      // `timeout` stops its command itself, so no Ctrl-C is needed.
      if (!running || process.ctrlCAfter === undefined) return;
      try {
        // `nsenter` is implemented with `docker exec`, so print only the inner command.
        const words = process.argv.slice(
          process.argv.includes(ofMachineMark) ? process.argv.indexOf(ofMachineMark) + 2 : 0,
        );
        process.stderr(`^C # "${words.join(' ')}" goes on until Ctrl-C is pressed, as here\n`);
      } catch (error) {
        if (!(error instanceof BrokenPipe)) throw error;
      }
      // The enclosing scripts survive the Ctrl-C, unless they have a trap for it.
      trapAll(shell());
      if (keys) keys.write('\x03');
      else running.typed(2, 'forced');
      (await after(forStubborn))?.typed(2, 'forced');
    };
    const listen: Process['listen'] = function (this: Process, port, answer) {
      void press();
      return process.listen!.call(this, port, answer);
    };
    if (delay !== undefined) void press();
    try {
      return yield* finish(
        program,
        derive(process, delay === undefined ? { listen } : { stdin: keys ?? process.stdin }),
      );
    } finally {
      over.abort();
      keys?.end();
    }
  }
  return (process) => {
    const delay = delayFor(process.argv);
    const mayServe = process.listen && /^(?:node|python3?)$/.test(process.argv[0] ?? '');
    return delay !== undefined || mayServe ? watched(process, delay) : program(process);
  };
}
