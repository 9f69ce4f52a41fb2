import { throttle } from 'es-toolkit/function';
import * as vscode from 'vscode';
import { shownPath } from '../../../client/user-files/node/disk';
import type { History } from '../../../simulation/unix/line-editor/history';
import type { Session } from '../../../terminal/session/session';
import { t } from '../../../views/model/l10n';
import { suggestedAliases } from '../../aliases/model';
import type { App } from '../../app';
import { showError } from '../../ui/errors';
import { disconnectedText, machineFor } from './machine';

export interface SwarmTerminalOptions {
  readonly app: App;
  /** The node that `docker` connects to. */
  readonly node: string;
  readonly cwd: string;
  readonly history: History;
  aliases(): Readonly<Record<string, string>>;
}

/** The time for which output is buffered, in milliseconds, so that a flood of lines takes few messages. */
const outputDelay = 8;

/** The pseudoterminal of a Swarm terminal, whose shell runs in this process. */
export class SwarmTerminal implements vscode.Pseudoterminal {
  /** The real swarm that the terminal is permanently bound to; undefined for the simulation. */
  readonly real: string | undefined;
  readonly #options: SwarmTerminalOptions;
  readonly #write = new vscode.EventEmitter<string>();
  readonly onDidWrite = this.#write.event;
  readonly #close = new vscode.EventEmitter<number | undefined>();
  readonly onDidClose = this.#close.event;
  #text = '';
  /** Flushes the first output at once, so that keys echo without delay, and batches what follows. */
  readonly #flushSoon = throttle(() => this.#flush(), outputDelay);
  #size: vscode.TerminalDimensions | undefined;
  #session: Session | undefined;
  /** The input that was typed before the shell started. */
  #pendingInput = '';
  #closed = false;
  #listening: readonly vscode.Disposable[] = [];
  readonly #shown = Promise.withResolvers<void>();
  readonly opened = this.#shown.promise;
  readonly #ready = Promise.withResolvers<Session>();

  constructor(options: SwarmTerminalOptions) {
    this.#options = options;
    this.real = options.app.real;
  }

  open(size: vscode.TerminalDimensions | undefined): void {
    const { app, node } = this.#options;
    this.#size = size;
    this.#shown.resolve();
    const place = this.real ? t('the real swarm {0}', this.real) : t('the node {0} of the simulated swarm', node);
    this.#show(`\x1b[2m${t('docker is connected to {0}. Type help for a list of commands.', place)}\x1b[0m\r\n`);
    this.#begin().catch((error: unknown) => showError(app.log, error));
    // Open the cluster while the user types the first command.
    app.start(true).catch((error: unknown) => showError(app.log, error));
  }

  /** Starts the terminal's shell. The first terminal also loads the shell's code. */
  async #begin(): Promise<void> {
    const { app, node, cwd, history, aliases } = this.#options;
    const [{ complete, loadShellLibrary, Session }, machine] = await Promise.all([
      import('./shell-bundle'),
      machineFor(app, node, cwd, this.real),
    ]);
    // Sync the machine's files first, because the prompt reads the host name from them. Skip this if the swarm isn't
    // open yet.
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
    // Sends Ctrl-C to get a new prompt.
    const prompt = (): void => queueMicrotask(() => session.type('\x03'));
    // Ends the commands on a disconnect: a surviving job would change the real swarm again after a reconnect.
    const leave = (): void => {
      if (this.real === undefined || app.real !== this.real) return;
      session.endCommands();
      note(disconnectedText(this.real));
      prompt();
    };
    const reset = (path: string): void => {
      if (path !== '/lab/reset' || this.real) return;
      if (session.endCommands())
        note(t('The editor switched to another swarm, and stopped the commands in this terminal.'));
      prompt();
    };
    this.#listening = [app.onWillSwitch(leave), app.onDidChangeLab(reset)];
    if (this.#pendingInput !== '') session.type(this.#pendingInput);
    await library;
    this.#ready.resolve(session);
  }

  handleInput(text: string): void {
    if (this.#session) this.#session.type(text);
    else this.#pendingInput += text;
  }

  setDimensions(size: vscode.TerminalDimensions): void {
    this.#size = size;
    this.#session?.resize(size);
  }

  close(): void {
    this.#closed = true;
    for (const subscription of this.#listening) subscription.dispose();
    this.#session?.close();
    this.#flushSoon.cancel();
  }

  /** Runs a command as if it were typed, once the shell is idle, and returns its exit status. */
  async run(command: string): Promise<number> {
    return (await this.#ready.promise).run(command);
  }

  #show(text: string): void {
    this.#text += text;
    this.#flushSoon();
  }

  #flush(): void {
    if (this.#text === '') return;
    const text = this.#text;
    this.#text = '';
    this.#write.fire(text);
  }
}
