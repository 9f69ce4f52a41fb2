import { messageOf } from '../../api/errors';
import { bytesOf } from '../../formats/octets';
import { StreamDecoder } from '../../formats/stream-decoder';
import type { Process, Program, Wait } from '../../simulation/unix';
import { hasWindow } from '../../simulation/unix/input';
import { BrokenPipe } from '../../simulation/unix/pipe';
import { catchCtrlC } from '../../simulation/unix/process';
import type { HostInput, HostOutput, HostProcess, HostProgram } from '../host-process';
import { killedReason, terminatedReason } from '../host-process';
import { hostFiles } from './files';
import { syncLoginFiles } from './login-disks';
import type { Screen, ShellMachine } from './machine';
import { behindTunnel } from './tunnels';

/** The state that a running program's streams and signal handlers share. */
interface Life {
  over: boolean;
  /** Called when the reader of an output pipe has gone, as in `docker service ls | head -1`. */
  broken(descriptor: 1 | 2): void;
  /** Called when a signal ends the program while it waits for the user's input. */
  interrupted(): void;
}

function inputOf(process: Process, life: Life, signal: AbortSignal): HostInput {
  const { stdin, terminal } = process;
  const isTerminal = process.isTerminal?.(0) ?? false;
  const hasKeys = isTerminal && terminal !== undefined;
  let wake = (): void => {};
  if (hasKeys) signal.addEventListener('abort', () => wake(), { once: true });
  return {
    isTerminal,
    hasPerson: hasKeys && hasWindow(process),
    async read(heedsSignal) {
      for (;;) {
        if (hasKeys && !heedsSignal && signal.aborted) {
          life.interrupted();
          // Throw instead of returning the end of input, which the program would treat as an answer.
          throw killedReason;
        }
        // Once the program has ended, leave the typed keys for the next program.
        if (life.over) return undefined;
        const text = stdin.take();
        if (text !== '') return bytesOf(text);
        if (stdin.ended) return undefined;
        await new Promise<void>((resolve) => {
          if (!heedsSignal) wake = resolve;
          stdin.onMore(resolve);
        });
      }
    },
    hide: () => (hasKeys ? terminal.hide() : () => {}),
    raw() {
      if (!isTerminal || !terminal) return () => {};
      terminal.keys = true;
      return () => {
        terminal.keys = false;
      };
    },
  };
}

/** An output whose `flush` writes the buffered bytes of an incomplete character. */
type Output = HostOutput & { flush(): void };

function outputOf(process: Process, descriptor: 1 | 2, screen: Screen | undefined, life: Life): Output {
  const isTerminal = process.isTerminal?.(descriptor) ?? false;
  const text = new StreamDecoder();
  const write = descriptor === 1 ? process.stdout : process.stderr;
  const pass = (whole: string): void => {
    if (life.over || whole === '') return;
    try {
      write(whole);
    } catch (error) {
      if (!(error instanceof BrokenPipe)) throw error;
      life.broken(descriptor);
    }
  };
  return {
    isTerminal,
    get size() {
      return isTerminal ? screen?.size : undefined;
    },
    write: (chunk) => pass(text.take(chunk)),
    flush: () => pass(text.end()),
    onResize: (changed) => (isTerminal && screen ? screen.onResize(changed) : () => {}),
  };
}

/**
 * Adapts an async host program to a shell program. Ctrl-C aborts its signal and lets it clean up. A second Ctrl-C ends
 * it at once, unless it has set an `onForce` handler.
 */
export function asProgram(run: HostProgram, machine: ShellMachine, screen: Screen | undefined): Program {
  return function* (process): Generator<Wait, number, void> {
    yield* syncLoginFiles(process);
    const abort = new AbortController();
    let code: number | undefined;
    let wake: (() => void) | undefined;
    let passOn: ((number: number) => void) | undefined;
    const end = (status: number): void => {
      stdout.flush();
      stderr.flush();
      code ??= status;
      wake?.();
    };
    const life: Life = {
      over: false,
      broken(descriptor) {
        // A program that handles all signals survives SIGPIPE, and its write fails instead.
        const isHeard = passOn !== undefined && descriptor === 1;
        if (isHeard) stderr.write('write /dev/stdout: broken pipe\n');
        life.over = true;
        abort.abort(killedReason);
        end(isHeard ? 1 : 141);
      },
      interrupted() {
        life.over = true;
        process.signals.ctrlC = undefined;
        end(abort.signal.reason === terminatedReason ? 143 : 130);
      },
    };
    let force: (() => void) | undefined;
    process.signals.handler = (number, press) => {
      // Ignore SIGWINCH, since the program learns of a resize from its screen.
      if (number === 28 && press) return true;
      if (passOn && number !== 2) {
        passOn(number);
        return true;
      }
      if (![1, 2, 15].includes(number) || (number === 1 && process.signals.ignoresHangUp)) return false;
      if (!abort.signal.aborted) {
        // Only docker catches the signal. Other programs die from it, which also ends their script.
        if (/(?:^|\/)docker(?:-compose)?$/.test(process.argv[0]!)) catchCtrlC(process.signals);
        abort.abort(number === 2 ? undefined : terminatedReason);
        return true;
      }
      const act = force;
      force = undefined;
      if (act) catchCtrlC(process.signals);
      act?.();
      return act !== undefined;
    };
    const stdout = outputOf(process, 1, screen, life);
    const stderr = outputOf(process, 2, screen, life);
    const { turn } = process;
    const rest = turn && (() => new Promise<void>((resolve) => void turn()(() => resolve())));
    const inner: HostProcess = {
      args: process.argv.slice(1),
      env: Object.fromEntries(process.env),
      cwd: process.cwd,
      stdin: inputOf(process, life, abort.signal),
      stdout,
      stderr,
      files: hostFiles(process.fs, process.fs, machine.clock.timeout === undefined ? rest : undefined),
      clock: machine.clock,
      isReal: machine.isReal?.(),
      chosenContext: machine.chosenContext?.(),
      signal: abort.signal,
      onForce: (act) => {
        force = act;
        return () => {
          if (force === act) force = undefined;
        };
      },
      onSignal: (act) => {
        passOn = act;
        return () => {
          passOn = undefined;
        };
      },
      engine: (address, tls) => machine.tools.engineFor(process, machine, behindTunnel(process, address), tls),
    };
    const whole = async (): Promise<number> => {
      if (machine.startTime) await machine.clock.sleep(machine.startTime, abort.signal);
      await machine.sync?.();
      const status = await run(inner);
      await machine.sync?.();
      return status;
    };
    whole().then(end, (error: unknown) => {
      stderr.write(`${process.argv[0]}: ${messageOf(error)}\n`);
      end(1);
    });
    try {
      while (code === undefined)
        yield (resume) => {
          wake = resume;
          return () => {
            wake = undefined;
          };
        };
      yield* syncLoginFiles(process);
      return code;
    } finally {
      life.over = true;
      abort.abort(killedReason);
      if (process.terminal?.keys) process.terminal.keys = false;
    }
  };
}
