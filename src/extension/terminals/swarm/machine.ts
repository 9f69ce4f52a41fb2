import path from 'node:path';
import { homeFolder, machineName, userName } from '../../../client/node/home';
import { realTransport } from '../../../client/node/real-transport';
import { wallTime } from '../../../client/node/wall-time';
import { shownPath } from '../../../client/user-files/node/disk';
import { terminalFiles } from '../../../client/user-files/node/terminal-files';
import type { ShellMachine } from '../../../terminal/shell/machine';
import { t } from '../../../views/model/l10n';
import type { App } from '../../app';
import { networkWithAccess, withAccess } from '../../cluster/real';
import { setting } from '../../cluster/settings';
import { timers } from '../../cluster/simulation';
import { machineOfFiles, userFilesFor } from '../../cluster/user-files';
import { editInTab } from './edited-files';
import { bringFiles } from './folder-files';
import { backupIn } from './restore-files';
import { endContainerRun, writeBackOf } from './write-files';

export interface TerminalMachine extends ShellMachine {
  readonly env: Readonly<Record<string, string>>;
  /** Returns the name of the swarm, node or context that `docker` currently uses, for the prompt. */
  place(): string;
  /**
   * Ends the current group of file changes that *Restore Files…* can undo. Returns a notice if existing files were
   * changed, and one if a change hasn't reached the disk.
   */
  endRun(): readonly string[];
}

/**
 * The file copies for bind mounts. Terminals with the same machine and folder share them, so that one terminal's
 * changes reach the others' containers.
 */
const mounts = new WeakMap<App, Map<string, ReturnType<typeof userFilesFor>>>();

function mountsOf(app: App, machine: string, folder: string | undefined) {
  const all = mounts.get(app) ?? new Map<string, ReturnType<typeof userFilesFor>>();
  const key = `${machine} ${folder}`;
  const writeBack = machine === machineOfFiles && folder !== undefined ? writeBackOf : undefined;
  const files = all.get(key) ?? userFilesFor(app, [folder ?? homeFolder(), homeFolder(), '/tmp'], writeBack, machine);
  mounts.set(app, all.set(key, files));
  return files;
}

/**
 * Connects a shell to the user's real files and to one swarm: the real swarm named `real`, or else the simulation.
 * Containers may change real files only if `folder` is given.
 */
export async function machineFor(app: App, node: string, folder?: string, real?: string): Promise<TerminalMachine> {
  const clock = real ? wallTime : app.session.clock;
  const cwd = folder ?? homeFolder();
  const { engineAt, hostPrograms, machineTools, promptGuesses } = await import('./shell-bundle');
  await bringFiles();
  const env = plainEnvironment(path.join(app.context.globalStorageUri.fsPath, 'docker'));
  const backup = backupIn(cwd, t('Swarm terminal'));
  let keptFile: string | undefined;
  const terminal = terminalFiles({
    guarded: backup.files,
    env,
    folders: [cwd, '/tmp'],
    ownFolder: cwd,
    ownSettings: env.DOCKER_CONFIG,
    keeps: (file) => {
      keptFile ??= file;
    },
    machine: node,
    bring: mountsOf(app, node, folder).bring,
    ...(node === machineOfFiles && { writeBack: async () => writeBackOf(await app.session.simulation()) }),
    simulation: () => (real ? undefined : app.session.client(undefined, { present: true, simulated: true }).lab),
    now: () => clock.now(),
  });
  // Keep the chosen Docker context in memory. All terminals and windows share Docker's settings folder, so a stored
  // context would redirect them all.
  const context = { folder: env.DOCKER_CONFIG!, name: 'default' };
  // A terminal becomes read only once the editor leaves its real swarm.
  const access = {
    get readOnly() {
      return app.readOnly || (real !== undefined && app.real !== real);
    },
  };
  return {
    env,
    place: () => (context.name === 'default' ? (real ?? node) : context.name),
    endRun() {
      const count = backup.end() + endContainerRun();
      const notices: string[] = [];
      if (count > 0)
        notices.push(
          t('The command changed existing files ({0}). To undo that, run "Swarmscope: Restore Files…".', count),
        );
      if (keptFile !== undefined)
        notices.push(
          real
            ? t(
                '{0} has changed only in this terminal. It changes real files only in the project folder in which it started, and never in .git.',
                keptFile,
              )
            : t(
                '{0} has changed only in the simulation. The terminal changes real files only in the project folder in which it started, and never in .git.',
                keptFile,
              ),
        );

      keptFile = undefined;
      return notices;
    },
    chosenContext: () => (real ? context : undefined),
    files: terminal.files,
    async sync() {
      await bringFiles();
      await terminal.sync();
    },
    syncAtPrompt: terminal.sync,
    isReal: () => Boolean(real),
    withoutSwarm: () =>
      real || !setting('initialSwarm')
        ? undefined
        : t(
            'The simulated swarm already exists. To create one yourself, turn off the setting swarmscope.initialSwarm, and run "Swarmscope: Start Over…".',
          ),
    network: networkWithAccess(real ?? node, access),
    clock,
    timers,
    programs: hostPrograms,
    tools: machineTools,
    guesses: promptGuesses,
    edit: editInTab,
    hostname: real ? machineName() : node,
    user: userName(),
    engine(address, tls, options) {
      if (real && app.real !== real) throw new Error(disconnectedText(real));
      const machine = (name: string) => {
        const client = app.session.clientForCommand(name, { ...options, simulated: true });
        // Containers can bind-mount the terminal's files if they run on the terminal's own machine or on
        // `machineOfFiles`.
        return name === node || name === machineOfFiles ? mountsOf(app, name, folder).withFiles(client) : client;
      };
      const here = real ? app.session.clientForCommand() : machine(node);
      const way = () => t('If you do want to use a real Docker engine, run "Swarmscope: Connect to a Real Swarm".');
      return engineAt(
        { here, machine, real: async (...to) => withAccess(await realTransport(...to), access), way },
        address,
        tls,
      );
    },
  };
}

export const disconnectedText = (real: string): string =>
  t(
    'This terminal belongs to {0}, but the editor has disconnected from that swarm. Connect to it again, or open a new terminal.',
    real,
  );

/**
 * Builds the shell's environment without the editor's variables. Docker gets its own settings folder, because the
 * user's usual context may point to a real engine.
 */
function plainEnvironment(dockerSettings: string): Record<string, string> {
  return {
    HOME: shownPath(homeFolder()),
    USER: userName(),
    SHELL: '/bin/bash',
    DOCKER_CONFIG: shownPath(dockerSettings),
    TERM: 'xterm-256color',
    LANG: 'C.UTF-8',
  };
}
