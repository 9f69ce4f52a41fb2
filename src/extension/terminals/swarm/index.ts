import * as vscode from 'vscode';
import { homeFolder } from '../../../client/node/home';
import { History } from '../../../simulation/unix/line-editor/history';
import { t } from '../../../views/model/l10n';
import { ownAliases } from '../../aliases/edit';
import type { App } from '../../app';
import { hasMachine } from '../../cluster/reach';
import { registerAll } from '../../commands/command';
import { registerEditedFiles } from './edited-files';
import { bringFiles } from './folder-files';
import { restoreFiles } from './restore-files';
import { SwarmTerminal } from './swarm-terminal';
import { endContainerRun } from './write-files';

const HISTORY = 'swarmscope.history';

/** Creates Swarm terminals: shells with `docker` and related programs that need no installation. */
export class SwarmTerminals {
  readonly #app: App;

  /** The command history, shared by the window's terminals and kept across sessions. */
  readonly #history: History;

  constructor(app: App) {
    this.#app = app;
    const { globalState } = app.context;
    this.#history = new History({
      load: () => globalState.get<readonly string[]>(HISTORY) ?? [],
      save: (entries) => void globalState.update(HISTORY, entries),
    });
  }

  async firstNode(): Promise<string> {
    return (await this.#app.session.simulation()).nodeNames()[0] ?? 'swarm-1';
  }

  /** Returns the options of a new terminal whose `docker` connects to `node`. */
  options(node: string): vscode.ExtensionTerminalOptions & { readonly pty: SwarmTerminal } {
    const folder = vscode.workspace.workspaceFolders?.find(({ uri }) => uri.scheme === 'file' || !hasMachine);
    const pty = new SwarmTerminal({
      app: this.#app,
      node,
      cwd: folder?.uri.fsPath ?? homeFolder(),
      history: this.#history,
      aliases: ownAliases,
    });
    if (pty.real !== undefined) {
      const color = new vscode.ThemeColor('terminal.ansiYellow');
      return { name: t('REAL: {0}', pty.real), pty, iconPath: new vscode.ThemeIcon('warning'), color };
    }
    return { name: t('Swarm'), pty, iconPath: new vscode.ThemeIcon('type-hierarchy-sub') };
  }

  open(node: string): SwarmTerminal {
    const options = this.options(node);
    const terminal = vscode.window.createTerminal(options);
    terminal.show();
    // Focus explicitly: a window's first terminal appears after its panel got the focus, and wouldn't get it.
    void options.pty.opened.then(() => vscode.commands.executeCommand('workbench.action.terminal.focus'));
    return options.pty;
  }

  /** Shows the current swarm's last used terminal, or a new one, without taking the focus. */
  async latest(): Promise<SwarmTerminal> {
    const known = vscode.window.terminals.filter((terminal) => {
      const pty = ptyOf(terminal);
      return pty && pty.real === this.#app.real;
    });
    const terminal = known.find((candidate) => candidate === vscode.window.activeTerminal) ?? known.at(-1);
    if (!terminal) {
      const options = this.options(await this.firstNode());
      vscode.window.createTerminal(options).show(true);
      return options.pty;
    }
    terminal.show(true);
    return ptyOf(terminal)!;
  }
}

/** Returns a terminal's pseudoterminal if it is a running Swarm terminal. */
function ptyOf(terminal: vscode.Terminal): SwarmTerminal | undefined {
  const { pty } = terminal.creationOptions as Partial<vscode.ExtensionTerminalOptions>;
  return pty instanceof SwarmTerminal && terminal.exitStatus === undefined ? pty : undefined;
}

export function registerSwarmTerminals(app: App): SwarmTerminals {
  const terminals = new SwarmTerminals(app);
  registerAll(app, [
    {
      id: 'openSwarmTerminal',
      async run(_app, input) {
        const node =
          input.row?.type === 'node' ? input.row.name : (input.text('node') ?? (await terminals.firstNode()));
        terminals.open(node);
        return node;
      },
    },
    {
      id: 'restoreFiles',
      opens: false,
      run(_app, input) {
        endContainerRun();
        return restoreFiles(input);
      },
    },
  ]);
  app.context.subscriptions.push(
    registerEditedFiles(),
    vscode.workspace.onDidSaveTextDocument(() => bringFiles()),
    vscode.window.registerTerminalProfileProvider('swarmscope.terminal', {
      provideTerminalProfile: async () => new vscode.TerminalProfile(terminals.options(await terminals.firstNode())),
    }),
  );
  return terminals;
}
