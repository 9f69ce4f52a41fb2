import * as vscode from 'vscode';
import { homeFolder } from '../../../client/node/home';
import { History } from '../../../unix/line-editor/history';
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

/** Swarm terminals: a shell with docker and its neighbours, for which nothing must be installed. */
export class SwarmTerminals {
  readonly #app: App;

  /** One for all terminals of the window, kept over sessions. */
  readonly #history: History;

  constructor(app: App) {
    this.#app = app;
    const { globalState } = app.context;
    this.#history = new History({
      load: () => globalState.get<readonly string[]>(HISTORY) ?? [],
      save: (entries) => void globalState.update(HISTORY, entries),
    });
  }

  /** The node that a terminal is for when nobody names one. */
  async firstNode(): Promise<string> {
    return (await this.#app.session.simulation()).nodeNames()[0] ?? 'swarm-1';
  }

  /** Options of a new terminal whose docker speaks with a node. */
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

  /** Opens a terminal and shows it. */
  open(node: string): SwarmTerminal {
    const options = this.options(node);
    const terminal = vscode.window.createTerminal(options);
    terminal.show();
    // The first terminal of a window comes up after a panel that has the focus, and would not get it.
    void options.pty.opened.then(() => vscode.commands.executeCommand('workbench.action.terminal.focus'));
    return options.pty;
  }

  /** The last used terminal of the current swarm, or a new one; it is shown, and the keyboard stays where it is. */
  async latest(): Promise<SwarmTerminal> {
    const known = vscode.window.terminals.filter((terminal) => {
      const pty = ptyOf(terminal);
      return pty && pty.real === this.#app.real;
    });
    const terminal = known.find((one) => one === vscode.window.activeTerminal) ?? known.at(-1);
    if (!terminal) {
      const options = this.options(await this.firstNode());
      vscode.window.createTerminal(options).show(true);
      return options.pty;
    }
    terminal.show(true);
    return ptyOf(terminal)!;
  }
}

/** Our side of a terminal, if it is one of ours that still runs. */
function ptyOf(terminal: vscode.Terminal): SwarmTerminal | undefined {
  const { pty } = terminal.creationOptions as Partial<vscode.ExtensionTerminalOptions>;
  return pty instanceof SwarmTerminal && terminal.exitStatus === undefined ? pty : undefined;
}

/** Registers the terminal's command and profile. */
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
