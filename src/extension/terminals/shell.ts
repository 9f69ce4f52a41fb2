import * as vscode from 'vscode';
import type { EngineClient } from '../../client/engine-client';
import { nodeLabel } from '../../client/engines/node-engines';
import type { RawConnection } from '../../client/transport';
import { isRefusal } from '../../client/transport';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import type { RowObject } from '../../views/model/rows/rows';
import { nodeName, taskName } from '../../views/model/rows/task-rows';
import type { App } from '../app';
import { askingEngines } from '../cluster/node-engines';
import { readOnlyText } from '../cluster/real';
import type { CommandInput } from '../commands/command';
import { commandTarget } from '../commands/command';
import { notify } from '../ui/notify';

interface ShellTarget {
  readonly container: string;
  readonly name: string;
  readonly node: string | undefined;
}

/** Opens a terminal with a shell in a container, over the exec stream of the container's engine. */
export async function openShell(app: App, input: CommandInput): Promise<{ container: string } | undefined> {
  const place = await shellTargetOf(app, input);
  if (!place) return undefined;

  const client = await engineWith(app, place);
  const command = input.text('command') ?? 'sh';
  const pty = new ContainerShell(client, place.container, command);
  vscode.window.createTerminal({ name: place.name, pty, iconPath: new vscode.ThemeIcon('package') }).show();
  return { container: place.container };
}

/** Returns the client of the container's engine, or throws with the way to set one up. */
async function engineWith(app: App, { container, node: hostname }: ShellTarget): Promise<EngineClient> {
  // A simulated machine needn't be in the swarm.
  if (app.real === undefined) return hostname ? app.session.client(hostname) : app.client;
  if (app.readOnly) throw new Error(readOnlyText(app.realLabel ?? ''));

  // Two nodes may have one host name, so the task decides.
  const { tasks, nodes } = app.model.objects;
  const task = tasks.values().find(({ Status }) => Status.ContainerStatus?.ContainerID === container);
  const node = nodes.get(task?.NodeID ?? '') ?? nodes.values().find(({ ID }) => nodeName(app.model, ID) === hostname);
  if (!node) return app.client;

  const progress = { location: vscode.ProgressLocation.Window, title: t('Connecting to {0}…', nodeLabel(node)) };
  const { client, reason } = await vscode.window.withProgress(progress, () => askingEngines(app).engineOf(node));
  if (!client) throw new Error(editorText(reason));
  return client;
}

async function shellTargetOf(app: App, input: CommandInput): Promise<ShellTarget | undefined> {
  const container = input.text('container');
  if (container) return { container, name: container.slice(0, 12), node: input.text('node') };
  const row = input.row?.containerID ? input.row : await pickTask(app, input);
  return row?.containerID ? { container: row.containerID, name: row.name, node: row.node } : undefined;
}

/** Returns a task with a running container: the one that a program names, or the user's pick. */
async function pickTask(app: App, input: CommandInput): Promise<RowObject | undefined> {
  const { model } = app;
  const running = model.objects.tasks.values().filter((task) => task.Status.State === 'running');
  const rows = running.flatMap((task): RowObject[] => {
    const containerID = task.Status.ContainerStatus?.ContainerID;
    if (!containerID) return [];
    return [
      { type: 'task', id: task.ID, name: taskName(model, task), containerID, node: nodeName(model, task.NodeID) },
    ];
  });
  if (input.form || input.row?.type === 'task') {
    const object = await commandTarget(app, 'task', input);
    const found = rows.find(({ id }) => id === object?.id);
    if (!found) throw new Error(t('The task {0} has no running container.', object?.name ?? ''));
    return found;
  }
  if (rows.length === 0) {
    void notify('information', t('No service has a running container.'));
    return undefined;
  }
  const picked = await vscode.window.showQuickPick(
    rows
      .map((row) => ({ label: row.name, description: row.node ?? '', row }))
      .sort((a, b) => a.label.localeCompare(b.label, 'en', { numeric: true })),
    { placeHolder: t('Choose a container') },
  );
  return picked?.row;
}

/** A pseudoterminal that connects the editor's terminal to an exec session in a container. */
class ContainerShell implements vscode.Pseudoterminal {
  readonly #client: EngineClient;
  readonly #container: string;
  readonly #command: string;
  readonly #write = new vscode.EventEmitter<string>();
  readonly onDidWrite = this.#write.event;
  readonly #close = new vscode.EventEmitter<number | undefined>();
  readonly onDidClose = this.#close.event;
  #size: vscode.TerminalDimensions | undefined;
  #exec: string | undefined;
  #stream: RawConnection | undefined;
  /** The input that was typed before the exec session started. */
  #pendingInput = '';
  #isClosed = false;

  constructor(client: EngineClient, container: string, command: string) {
    this.#client = client;
    this.#container = container;
    this.#command = command;
  }

  open(size: vscode.TerminalDimensions | undefined): void {
    this.#size = size;
    this.#run().catch((error: unknown) => {
      const text = error instanceof Error ? error.message : String(error);
      this.#write.fire(`\x1b[31m${text.replaceAll('\n', '\r\n')}\x1b[0m\r\n`);
      const next =
        isRefusal(error) && error.status === 403
          ? t(
              'This shell has ended, because the connection is read-only. Allow changes to the swarm, and open a new shell.',
            )
          : t('Close this terminal, and try again once the container runs.');
      this.#write.fire(`${next}\r\n`);
    });
  }

  handleInput(text: string): void {
    if (this.#stream) this.#stream.write(text);
    else this.#pendingInput += text;
  }

  setDimensions(size: vscode.TerminalDimensions): void {
    this.#size = size;
    void this.#resize();
  }

  close(): void {
    this.#isClosed = true;
    this.#stream?.close();
  }

  async #run(): Promise<void> {
    const { Id } = await this.#client.execs.create(this.#container, {
      Cmd: [this.#command],
      Tty: true,
      AttachStdin: true,
      AttachStdout: true,
      AttachStderr: true,
    });
    this.#exec = Id;
    const line = await this.#client.execs.start(Id, { Tty: true });
    if (this.#isClosed) return line.close();

    this.#stream = line;
    await this.#resize();
    if (this.#pendingInput !== '') line.write(this.#pendingInput);
    const decoder = new TextDecoder();
    for await (const chunk of line.output) this.#write.fire(decoder.decode(chunk, { stream: true }));
    const { ExitCode } = await this.#client.execs.inspect(Id).catch(() => ({ ExitCode: null }));
    this.#close.fire(ExitCode ?? undefined);
  }

  /** Resizes the exec session. Errors are ignored, because the engine refuses once the command has ended. */
  async #resize(): Promise<void> {
    const { rows, columns } = this.#size ?? {};
    if (!this.#exec || !rows || !columns) return;
    await this.#client.execs.resize(this.#exec, rows, columns).catch(() => {});
  }
}
