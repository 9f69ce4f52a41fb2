import type { EngineLookup, LabRemoteCommand, LabRemoteCommandAnswer, LabRemoteCommandMessage } from '../../api';
import { messageOf } from '../../api/errors';
import { BrokenPipe } from './pipe';
import type { Process, Program, Wait } from './process';
import { onTerminal } from './process';

/** Matches the TCP address of an engine on the client's own host. */
export const ownEnginePort = /^tcp:\/\/(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])?:237[56]\/?$/;

/** Returns the engine address that a `docker` command names with `-H`, `--host` or DOCKER_HOST. */
export const namedEngine = ({ argv, env }: Pick<Process, 'argv' | 'env'>): string | undefined =>
  /^(?:-H|--host)[ =]?(?!unix:)([^ =]+)/.exec(argv.slice(1).join(' '))?.[1] ?? env.get('DOCKER_HOST');

/** The methods of a container's file system that the outside shell may call. */
const functionsOfFiles = ['isFolder', 'list', 'makeFolder', 'read', 'remove', 'stat', 'write'] as const;

/**
 * Describes a process's terminal, if it has a size. A script's `docker exec -t` sets no size, and so gets plain lines.
 */
function terminalOf(process: Process): Pick<LabRemoteCommand, 'terminal'> {
  const [rows = 0, columns = 0] = process.terminal?.size ?? [];
  return columns > 0 ? { terminal: { rows, columns, has: [0, 1, 2].map((one) => onTerminal(process, one)) } } : {};
}

/** A container's command that runs outside the simulation. */
export class RemoteCommand {
  /** The exit code, once the command has ended. */
  status: number | undefined;
  #wake: (() => void) | undefined;
  #answer: ((answer: LabRemoteCommandAnswer) => void) | undefined;

  constructor(
    readonly order: LabRemoteCommand,
    private readonly process: Process,
  ) {
    process.signals.handler = (signal) => {
      if (!this.#answer || ![1, 2, 15].includes(signal)) return false;
      this.#answer({ signal });
      return true;
    };
  }

  /** True once an outside shell has taken the command, and so receives the answers and signals meant for it. */
  get taken(): boolean {
    return this.#answer !== undefined;
  }

  take(answer: (answer: LabRemoteCommandAnswer) => void): void {
    this.#answer = answer;
  }

  readonly over: Wait = (resume) => {
    this.#wake = resume;
    return () => {
      this.#wake = undefined;
    };
  };

  end(status: number): void {
    const { terminal } = this.process;
    if (this.status === undefined && this.order.terminal?.has[0] && terminal?.keys) terminal.keys = false;
    this.status ??= status;
    this.#wake?.();
  }

  /** Tells the outside shell that the process is gone, so that it stops running the command. */
  kill(): void {
    if (this.status === undefined) this.#answer?.({ signal: 9 });
    this.end(137);
  }

  /** Handles a message from the command: output, its exit code, or a request. */
  hear(word: LabRemoteCommandMessage): void {
    if (this.status !== undefined) return;
    if ('exit' in word) this.end(word.exit);
    else if ('ask' in word) this.#asked(word);
    else
      try {
        if ('out' in word) this.process.stdout(word.out);
        else this.process.stderr(word.err);
      } catch (error) {
        if (!(error instanceof BrokenPipe)) throw error;
        this.end(141);
      }
  }

  #asked({ ask, of, words = [] }: Extract<LabRemoteCommandMessage, { readonly ask: number }>): void {
    const { fs, stdin, terminal } = this.process;
    if (of === 'keys') {
      if (terminal) terminal.keys = words[0] === 'on';
      return;
    }
    const name = functionsOfFiles.find((one) => one === of);
    if (!name) {
      stdin.onMore(() => {
        // Keys typed after the command has ended belong to the next program.
        if (this.status === undefined) this.#answer?.({ to: ask, value: stdin.take() || null });
      });
      return;
    }
    try {
      const [path = '', text = ''] = words;
      const value = name === 'write' ? fs.write(path, text) : fs[name](path);
      this.#answer?.({ to: ask, value: value ?? null });
    } catch (error) {
      this.#answer?.({ to: ask, refusal: messageOf(error) });
    }
  }
}

/** The `docker` commands run in containers. The simulation has no Docker CLI, so outside shells run them. */
export class RemoteCommands {
  readonly #open = new Map<string, RemoteCommand>();
  readonly #runners = new Set<(order: LabRemoteCommand) => void>();

  /**
   * Returns a program that waits until an outside shell has run its command. `container` is the ID of its container on
   * `node`.
   */
  program(container: string, node: string, way?: EngineLookup): Program {
    const [open, runners] = [this.#open, this.#runners];
    return function* (process) {
      const { argv, cwd, env, pid } = process;
      const order = { id: `${container.slice(0, 12)}.${pid}`, node, way, argv, cwd, env: Object.fromEntries(env) };
      const remote = new RemoteCommand({ ...order, ...terminalOf(process) }, process);
      open.set(order.id, remote);
      const [runner] = runners;
      runner?.(remote.order);
      try {
        while (remote.status === undefined) yield remote.over;
        return remote.status;
      } finally {
        open.delete(order.id);
        remote.kill();
      }
    };
  }

  get(id: string): RemoteCommand | undefined {
    return this.#open.get(id);
  }

  /**
   * Announces pending commands to a shell, and returns a function that unsubscribes. The first listening shell gets the
   * commands.
   */
  listen(runner: (order: LabRemoteCommand) => void): () => void {
    this.#runners.add(runner);
    for (const remote of this.#open.values()) if (!remote.taken) runner(remote.order);
    return () => this.#runners.delete(runner);
  }
}
