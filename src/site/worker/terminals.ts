import { EngineClient } from '../../client/engine-client';
import type { KeptFiles } from '../../client/user-files/kept-files';
import { keepFiles, restoreFiles } from '../../client/user-files/kept-files';
import { disk } from '../../client/user-files/node/disk';
import { terminalFiles } from '../../client/user-files/node/terminal-files';
import { UserFiles } from '../../client/user-files/user-files';
import { UserFilesTransport } from '../../client/user-files/user-files-transport';
import { machineTools } from '../../imitations/machine-tools';
import { hostPrograms } from '../../imitations/machine-tools/shell-programs';
import { promptGuesses } from '../../imitations/tutorials/prompt-guesses';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { History } from '../../simulation/unix/line-editor/history';
import { complete } from '../../terminal/completion';
import { CellShell } from '../../terminal/session/cell-shell';
import { Session as ShellSession } from '../../terminal/session/session';
import { engineAt } from '../../terminal/shell/engines';
import type { ShellMachine } from '../../terminal/shell/machine';
import { makePlanCommand } from '../../views/course/plan-command';
import { t } from '../../views/model/l10n';
import type { Session } from '../../views/session';
import type { KeptTab, Size } from '../protocol';

const home = '/root';
const folders = [home, '/tmp'];

interface TerminalsOptions {
  readonly session: Session;
  /** The files of a new tab's home folder, by relative path. */
  readonly files: ReadonlyMap<string, string>;
  /** The files from before a reload, which take their place. */
  readonly kept: KeptFiles | undefined;
  readonly write: (node: string, text: string) => void;
  /** Runs when a command has ended. The next prompt waits for it. */
  readonly beforePrompt: () => Promise<void>;
}

/** A shell for each node, with that machine's files. All shells share `folders` until the tab closes. */
export class Terminals {
  readonly #session: Session;
  readonly #write: (node: string, text: string) => void;
  readonly #beforePrompt: () => Promise<void>;
  readonly #userFiles: UserFiles;
  readonly #history = new History();
  readonly #shells = new Map<string, ShellSession>();
  readonly #first = Promise.withResolvers<ShellSession>();
  /** The shell of the terminal that the page opens first. */
  readonly first = this.#first.promise;

  constructor({ session, files, kept, write, beforePrompt }: TerminalsOptions) {
    this.#session = session;
    this.#write = write;
    this.#beforePrompt = beforePrompt;
    restoreFiles(disk, kept ?? {});
    for (const [name, text] of kept ? [] : files) {
      const path = `${home}/${name}`;
      const folder = path.slice(0, path.lastIndexOf('/'));
      if (!disk.isFolder(folder)) disk.makeFolder(folder);
      disk.write(path, text);
    }
    // Lets containers on the first node mount the shared folders.
    this.#userFiles = new UserFiles(disk, folders, async (method, path, body) =>
      session.client('swarm-1', { present: true }).transport.request({ method, path, body }),
    );
  }

  /** Starts a node's shell, or resizes it. */
  open(node: string, size: Size): void {
    const shell = this.#shells.get(node);
    if (shell) {
      shell.resize(size);
      return;
    }
    const hello = t('docker is connected to {0}. Type help for a list of commands.', node);
    this.#write(node, `\x1b[2m${hello}\x1b[0m\r\n`);
    this.#begin(node, size);
  }

  type(node: string, text: string): void {
    this.#shells.get(node)?.type(text);
  }

  /** Runs a command once the shell is idle. If `enter` is false, only types it. */
  command(node: string, text: string, enter: boolean): void {
    const shell = this.#shells.get(node);
    if (enter) void shell?.run(text);
    else shell?.type(`\x05\x15\x1b[200~${text}\x1b[201~`);
  }

  /** Runs commands in a shell that the user doesn't see, and that has none of the user's files. */
  async runUnseen(commands: string): Promise<void> {
    const shell = new CellShell(this.#machine('swarm-1'));
    await shell.run(commands, () => {}).finally(() => shell.close());
  }

  keepFiles(): Pick<KeptTab, 'files' | 'lacksFiles'> {
    const { files, isComplete } = keepFiles(disk, folders);
    return { files, lacksFiles: !isComplete };
  }

  /** Ends the running commands, which must not go on in another swarm. */
  endCommands(): void {
    for (const shell of this.#shells.values()) if (shell.endCommands()) shell.type('\x03');
  }

  #begin(node: string, size: Size): void {
    const machine = this.#machine(node);
    const shell = new ShellSession(machine, {
      env: { HOME: home, USER: 'root', SHELL: '/bin/bash', TERM: 'xterm-256color', LANG: 'C.UTF-8' },
      cwd: home,
      size,
      history: this.#history,
      place: () => node,
      write: (text) => this.#write(node, text),
      complete: (text, at, running) => complete(text, at, running, machine),
      // Start a new shell when the shell exits, because a terminal tab can't be closed.
      ended: () => this.#begin(node, size),
    });
    this.#shells.set(node, shell);
    this.#first.resolve(shell);
  }

  #machine(node: string): ShellMachine {
    const way = (): string => 'This page has only a simulated swarm.';
    const real = () => Promise.reject(new Error(way()));
    const { lab } = this.#session.client(undefined, { present: true });
    const { files, sync } = terminalFiles({
      env: {},
      folders,
      ownFolder: undefined,
      machine: node,
      ...(node === 'swarm-1' && { bring: (changes) => this.#userFiles.bring(changes) }),
      simulation: () => lab,
      now: () => this.#session.clock.now(),
    });
    return {
      files,
      sync,
      syncAtPrompt: () => sync().finally(this.#beforePrompt),
      clock: this.#session.clock,
      timers: nodeTimers,
      programs: { ...hostPrograms, swarmscope: makePlanCommand(nodeTimers) },
      tools: machineTools,
      guesses: promptGuesses,
      hostname: node,
      user: 'root',
      engine: (address, tls, options) => {
        const machine = (name: string): EngineClient => {
          const client = this.#session.clientForCommand(name, options);
          return name === 'swarm-1'
            ? new EngineClient(new UserFilesTransport(client.transport, this.#userFiles))
            : client;
        };
        return engineAt({ here: machine(node), machine, real, way }, address, tls);
      },
    };
  }
}
