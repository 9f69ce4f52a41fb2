import * as vscode from 'vscode';
import type { Session } from '../../../cli/terminal/session';
import { shownPath } from '../../../client/node/disk';
import type { History } from '../../../unix/line-editor/history';
import { t } from '../../../views/model/l10n';
import { suggestedAliases } from '../../aliases/model';
import type { App } from '../../app';
import { showError } from '../../ui/errors';
import { disconnectedText, machineFor } from './machine';

export interface SwarmTerminalOptions {
  readonly app: App;
  /** The node that docker speaks with. */
  readonly node: string;
  readonly cwd: string;
  readonly history: History;
  aliases(): Readonly<Record<string, string>>;
}

/** How long output is gathered before the terminal gets it, in milliseconds: a flood of lines is a few messages. */
const gathering = 8;

/** The editor's side of a terminal whose shell lives in this process. */
export class SwarmTerminal implements vscode.Pseudoterminal {
  /** The real swarm that the terminal was opened for; undefined for the simulated one. It stays with that swarm. */
  readonly real: string | undefined;
  readonly #options: SwarmTerminalOptions;
  readonly #write = new vscode.EventEmitter<string>();
  readonly onDidWrite = this.#write.event;
  readonly #close = new vscode.EventEmitter<number | undefined>();
  readonly onDidClose = this.#close.event;
  #text = '';
  #timer: ReturnType<typeof setTimeout> | undefined;
  #size: vscode.TerminalDimensions | undefined;
  #session: Session | undefined;
  /** What was typed before there was a shell. */
  #typed = '';
  #closed = false;
  #listening: readonly vscode.Disposable[] = [];
  #shown!: () => void;
  /** Resolves when the editor shows the terminal. */
  readonly opened = new Promise<void>((resolve) => {
    this.#shown = resolve;
  });
  #opened!: (session: Session) => void;
  readonly #ready = new Promise<Session>((resolve) => {
    this.#opened = resolve;
  });

  constructor(options: SwarmTerminalOptions) {
    this.#options = options;
    this.real = options.app.real;
  }

  open(size: vscode.TerminalDimensions | undefined): void {
    const { app, node } = this.#options;
    this.#size = size;
    this.#shown();
    const place = this.real ? t('the real swarm {0}', this.real) : t('{0} of the simulated swarm', node);
    this.#show(`\x1b[2m${t('docker is connected to {0}. Type help for a list of commands.', place)}\x1b[0m\r\n`);
    this.#begin().catch((error: unknown) => showError(app.log, error));
    // The cluster is opened while the first command is typed.
    app.start(true).catch((error: unknown) => showError(app.log, error));
  }

  /** Starts the shell, whose program is loaded with the first terminal. */
  async #begin(): Promise<void> {
    const { app, node, cwd, history, aliases } = this.#options;
    const [{ complete, loadShellLibrary, Session }, machine] = await Promise.all([
      import('./shell-bundle'),
      machineFor(app, node, cwd, this.real),
    ]);
    // The machine's disk has its name. The first prompt doesn't wait for a swarm that isn't open yet.
    if (app.session.isOpen && !this.real) await machine.syncAtPrompt?.().catch(() => {});
    if (this.#closed) return;
    const library = loadShellLibrary();
    const session = new Session(machine, {
      env: machine.env,
      cwd: shownPath(cwd),
      size: this.#size,
      history,
      place: () => machine.place(),
      aliases,
      suggestedAliases: suggestedAliases(),
      finished: () => machine.endRun(),
      write: (text) => this.#show(text),
      complete: (text, at, shell) => complete(text, at, shell, machine),
      ended: (code) => {
        machine.endRun();
        this.#flush();
        this.#close.fire(code === 0 ? undefined : code);
      },
    });
    this.#session = session;
    const note = (text: string): void => this.#show(`\r\n\x1b[2m${text}\x1b[0m`);
    // Ctrl-C brings a new prompt.
    const prompt = (): void => queueMicrotask(() => session.type('\x03'));
    // A job that went on would start to change the real swarm again with the next connection.
    const leave = (): void => {
      if (this.real === undefined || app.real !== this.real) return;
      session.endCommands();
      note(disconnectedText(this.real));
      prompt();
    };
    const reset = (path: string): void => {
      if (path !== '/lab/reset' || this.real) return;
      if (session.endCommands()) note(t('The editor switched swarms, and ended the commands of this terminal.'));
      prompt();
    };
    this.#listening = [app.onWillSwitch(leave), app.onDidChangeLab(reset)];
    if (this.#typed !== '') session.type(this.#typed);
    await library;
    this.#opened(session);
  }

  handleInput(text: string): void {
    if (this.#session) this.#session.type(text);
    else this.#typed += text;
  }

  setDimensions(size: vscode.TerminalDimensions): void {
    this.#size = size;
    this.#session?.resize(size);
  }

  close(): void {
    this.#closed = true;
    for (const one of this.#listening) one.dispose();
    this.#session?.close();
    clearTimeout(this.#timer);
  }

  /** Runs a command as if it were typed, once the shell is free; gives its exit status. */
  async run(command: string): Promise<number> {
    return (await this.#ready).run(command);
  }

  #show(text: string): void {
    this.#text += text;
    // An answer to a key is shown at once, a flood is not.
    if (this.#timer) return;
    this.#flush();
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#flush();
    }, gathering);
  }

  #flush(): void {
    if (this.#text === '') return;
    const text = this.#text;
    this.#text = '';
    this.#write.fire(text);
  }
}
