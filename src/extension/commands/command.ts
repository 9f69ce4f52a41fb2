import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import { isRecord } from '../../formats/collections';
import { capitalized } from '../../formats/words';
import { isDataType } from '../../views/model/data-listing';
import { t } from '../../views/model/l10n';
import { mapRollbackUsers } from '../../views/model/rollback';
import { unusedText, usersByName, usersText } from '../../views/model/rows/data-rows';
import { readMenuRow } from '../../views/model/rows/menu-row';
import { hostname } from '../../views/model/rows/node-rows';
import { selectedRows, TreeElement } from '../../views/model/rows/row-tree';
import type { ObjectType, RowObject } from '../../views/model/rows/rows';
import { byName, joinDescription } from '../../views/model/rows/rows';
import { replicasOf, serviceIcon, serviceProblemText, sickFirst } from '../../views/model/rows/service-rows';
import { stackNameOfRow } from '../../views/model/rows/stack-rows';
import { isEndedOrStopping } from '../../views/model/rows/task-group';
import { nodeName, sortTasks, stateText, taskName } from '../../views/model/rows/task-rows';
import { outageText, whyUnknown } from '../../views/model/status';
import type { App } from '../app';
import type { Sender } from '../cluster/logins';
import { changesSwarm } from '../manifest/commands';
import { checkEraHas } from '../old-era';
import { trials } from '../thread/trials';
import { notifyWithButtons } from '../ui/buttons';
import { showError } from '../ui/errors';
import { notify } from '../ui/notify';
import type { Confirmation } from './confirm-write';
import type { Choices } from './what-fits';

/** A command's argument: a tree row, the fields of a program's call, or nothing (from the palette). */
export class CommandInput {
  readonly row: RowObject | undefined;
  /**
   * The arguments from a program that calls the command. If set, the command shows no prompts and throws its errors.
   */
  readonly form: Readonly<Record<string, unknown>> | undefined;

  /** The selected tree rows, if the row that the command was run on is among them. */
  readonly selected: readonly RowObject[];

  /** The list entries, such as node labels, that a diagnosis suggests adding. */
  readonly proposed: readonly string[] = [];

  /** What a button has promised, such as an image or the fingerprint of a spec. */
  readonly target: string | undefined;

  /** The stack that the row or the program names. */
  readonly stack: string | undefined;

  constructor(argument: unknown, selection?: unknown) {
    // Skip History rows: they carry their service or node as their object, but selecting one doesn't select that
    // object.
    this.selected = selectedRows(argument, selection).flatMap(({ kind, object }) =>
      object?.type === kind ? object : [],
    );
    const menuRow = readMenuRow(argument);
    if (argument instanceof TreeElement) this.row = argument.row.object;
    else if (isRecord(argument) && argument.webview === 'remedy') {
      this.row = menuRow;
      if (Array.isArray(argument.entries)) this.proposed = argument.entries.map(String);
    } else if (menuRow) this.row = menuRow;
    else if (typeof argument === 'string') this.form = { id: argument };
    else if (typeof argument === 'object' && argument !== null) this.form = argument as Record<string, unknown>;

    this.target = menuRow && isRecord(argument) && typeof argument.target === 'string' ? argument.target : undefined;
    this.stack = argument instanceof TreeElement ? stackNameOfRow(argument.row) : this.text('stack');
  }

  /** Returns the first of the named arguments that the calling program passed, as a string. */
  text(...names: string[]): string | undefined {
    for (const name of names) {
      const value = this.form?.[name];
      if (typeof value === 'string' && value !== '') return value;
      if (typeof value === 'number') return String(value);
    }
    return undefined;
  }

  get sender(): Sender {
    const given = this.form?.withRegistryAuth;
    return { isProgram: this.form !== undefined, withRegistryAuth: typeof given === 'boolean' ? given : undefined };
  }

  /** Builds the confirmation prompt for this command's change. */
  asking(question: string, button?: string): Confirmation {
    return { question, button, isProgram: this.form !== undefined };
  }

  /** Builds the confirmation prompt for a removal, which the simulation shows only if it can't be undone. */
  askingToRemove(question: string, warning: string): Confirmation {
    return { ...this.asking(question, t('Remove')), warning };
  }

  flag(name: string): boolean {
    return this.form?.[name] === true;
  }
}

export interface Command {
  /** The command's ID, without the prefix `swarmscope.`. */
  readonly id: string;
  readonly run: (app: App, input: CommandInput) => Promise<unknown>;
  /** True if the cluster is opened before the command runs, which is the default. */
  readonly opens?: boolean;
  /** True if the command writes through a manager, and so can't work while all of them are off. */
  readonly needsManager?: boolean;
}

/** Registers commands. Each opens the cluster first, and shows its errors unless a program is the caller. */
export function registerAll(app: App, commands: readonly Command[]): void {
  for (const { id, run, opens = true, needsManager } of commands) {
    app.context.subscriptions.push(
      vscode.commands.registerCommand(`swarmscope.${id}`, async (argument?: unknown, selection?: unknown) => {
        const input = new CommandInput(argument, selection);
        try {
          if (opens) await app.start(true);
          if (!input.form && !checkEraHas(app, id)) return undefined;
          if (needsManager && !input.form && !(await checkManagerIsOn(app))) return undefined;
          if (app.real !== undefined && !input.form && changesSwarm(id)) trials.prepare();
          return await run(app, input);
        } catch (error) {
          if (input.form) throw error;
          void showError(app.log, error);
          return undefined;
        }
      }),
    );
  }
}

/** Tells the user if all managers of the simulation are off, where Docker would advise creating a swarm. */
export async function checkManagerIsOn(app: App): Promise<boolean> {
  if (!app.model.simulated) return true;

  const managers = (await app.client.lab.nodes()).filter(({ isManager }) => isManager);
  if (managers.length === 0 || managers.some(({ power }) => power !== 'off')) return true;

  const start = { label: t('Start Nodes'), run: () => vscode.commands.executeCommand('swarmscope.startNodes') };
  notifyWithButtons(app.log, 'warning', t('No manager is on, so nothing can be changed.'), [start]);
  return false;
}

/** Returns a form's title, marked if the form changes a real swarm. */
export const formTitle = ({ real }: App, title: string): string =>
  real === undefined ? title : `${t('REAL')} · ${title}`;

export const joinObjectNames = (objects: readonly { readonly name: string }[]): string =>
  objects.map(({ name }) => name).join(', ');

/** Acts on each object and continues after errors, as the `docker` command does. Then rejects with all errors. */
export async function actOnEach<T extends { readonly name: string }>(
  objects: readonly T[],
  act: (object: T) => Promise<unknown>,
): Promise<void> {
  const refusals: string[] = [];
  for (const object of objects) {
    await act(object).catch((error: unknown) => {
      if (objects.length === 1) throw error;
      refusals.push(`${object.name}: ${messageOf(error)}`);
    });
  }
  if (refusals.length > 0)
    throw new Error(
      t('The action failed for {0} of {1} items. {2}', refusals.length, objects.length, refusals.join('; ')),
    );
}

/** Returns the command's object, followed by the other selected objects of its type. */
export async function commandTargets(
  app: App,
  type: ObjectType,
  input: CommandInput,
  choices?: Choices,
): Promise<[RowObject, ...RowObject[]] | undefined> {
  const first = await commandTarget(app, type, input, choices);
  const others = input.selected.filter((object) => object.type === type && object.id !== first?.id);
  return first && [first, ...new Map(others.map((object) => [object.id, object])).values()];
}

/**
 * Returns the command's object: the row's, the one that a program names, or the user's pick. Returns undefined if the
 * user cancels, and throws the engine's "not found" for an unknown name.
 */
export async function commandTarget(
  app: App,
  type: ObjectType,
  input: CommandInput,
  choices?: Choices,
): Promise<RowObject | undefined> {
  if (input.row?.type === type) return checkStillExists(app, input.row);
  if (input.form) {
    const wanted = input.text(type, 'id', 'name');
    if (wanted === undefined) throw new Error(`"${type}" is missing: the name or ID of the ${type}`);
    return find(app, type, wanted);
  }
  if (isDataType(type)) {
    await app.model.data.read();
    if (app.model.data.failures[type]) throw new Error(app.model.data.failures[type]);
  }

  const listFitting = () => pickerCandidates(app, type).filter(({ object }) => choices?.fits(object) ?? true);
  let fitting = listFitting();
  if (fitting.length === 0) {
    await catchUp(app);
    fitting = listFitting();
  }
  if (fitting.length === 0) {
    const none = choices && pickerCandidates(app, type).length > 0 ? choices.none : emptyText(type);
    void notify('information', whyUnknown(app.model) ?? none);
    return undefined;
  }

  const items = fitting.map((item) => ({ ...item, ...choices?.describe?.(item.object.id) }));
  const picked = await vscode.window.showQuickPick(items, {
    placeHolder: pickerPrompt(app, type),
    matchOnDescription: true,
  });
  return picked?.object;
}

/** Lists the swarm again before a command denies an object, since the lists lag a little. A silent manager isn't asked. */
async function catchUp({ model }: App): Promise<void> {
  const { outage } = model.connection;
  // The model records a failure as an outage, which the command then names.
  if (!outage || outage.cause === 'managers-off') await model.refresh().catch(() => {});
}

/** A button outlives its service. After an *Undo*, the next service even gets the same ID. */
export async function checkStillExists(app: App, row: RowObject): Promise<RowObject> {
  const { services } = app.model.objects;
  const isListed = () => services.get(row.id)?.Spec.Name === row.name;
  if (row.type !== 'service' || isListed()) return row;

  await catchUp(app);
  if (isListed()) return row;

  const gone = services.values().some(({ Spec }) => Spec.Name === row.name)
    ? t('Another service has taken the name {0}. Choose it in the view Services.', row.name)
    : t('The service {0} no longer exists.', row.name);
  throw new Error(whyUnknown(app.model) ?? gone);
}

async function find(app: App, type: ObjectType, wanted: string): Promise<RowObject> {
  const { client } = app;
  switch (type) {
    case 'service': {
      const service = await client.services.inspect(wanted);
      return { type, id: service.ID, name: service.Spec.Name };
    }
    case 'node': {
      const node = await client.nodes.inspect(wanted);
      return { type, id: node.ID, name: hostname(node) };
    }
    case 'network': {
      const network = await client.networks.inspect(wanted);
      return { type, id: network.Id, name: network.Name };
    }
    case 'task': {
      const task = await client.tasks.inspect(wanted);
      return { type, id: task.ID, name: taskName(app.model, task) };
    }
    case 'secret':
    case 'config': {
      const { ID, Spec } = await client[`${type}s`].inspect(wanted);
      return { type, id: ID, name: Spec.Name };
    }
    case 'volume':
      return { type, id: wanted, name: wanted };
    case 'container': {
      const container = await client.containers.inspect(wanted);
      return { type, id: container.Id, name: container.Name.replace(/^\//, '') };
    }
  }
}

type Candidate = vscode.QuickPickItem & { readonly object: RowObject };

/** Returns a picker's entries. Sick services and their tasks come first. */
export function pickerCandidates({ model }: App, type: ObjectType): Candidate[] {
  const { nodes, services, networks } = model.objects;
  const make = (object: RowObject, description: string, detail?: string): Candidate => ({
    label: object.name,
    description,
    ...(detail && { detail }),
    object,
  });
  switch (type) {
    case 'service':
      return sickFirst(model).map((service) => ({
        ...make(
          { type, id: service.ID, name: service.Spec.Name },
          joinDescription(replicasOf(model, service), serviceProblemText(model, service)),
        ),
        iconPath: new vscode.ThemeIcon(serviceIcon(model, service).name),
      }));
    case 'node':
      return nodes
        .values()
        .map((node) =>
          make(
            { type, id: node.ID, name: hostname(node) },
            joinDescription(
              node.Spec.Role,
              node.Spec.Availability,
              model.faults.of(hostname(node))?.text ?? node.Status.State,
            ),
          ),
        )
        .sort((a, b) => byName(a.label, b.label));
    case 'network':
      return networks
        .values()
        .map((network) => make({ type, id: network.Id, name: network.Name }, `${network.Driver} · ${network.Scope}`))
        .sort((a, b) => byName(a.label, b.label));
    case 'task':
      return sickFirst(model)
        .flatMap(({ ID }) => sortTasks(model, model.objects.tasksOfService(ID)))
        .sort((a, b) => Number(isEndedOrStopping(a)) - Number(isEndedOrStopping(b)))
        .map((task) =>
          make(
            { type, id: task.ID, name: taskName(model, task) },
            joinDescription(
              model.survivors ? stateText(model, task) : capitalized(task.Status.State),
              nodeName(model, task.NodeID),
            ),
            task.Status.Err,
          ),
        );
    case 'container':
      return [];
    default: {
      const users = usersByName(services.values(), type, model.data.named(type));
      const waiting = mapRollbackUsers(services.values(), type);
      return model.data
        .named(type)
        .map((object) =>
          make(object, users.has(object.name) ? usersText(users.get(object.name)) : unusedText(waiting.get(object.id))),
        );
    }
  }
}

/** Returns a picker's question, which says so if the entries are old. */
export const pickerPrompt = ({ model }: App, type: ObjectType): string =>
  joinDescription(question(type), outageText(model));

function question(type: ObjectType): string {
  switch (type) {
    case 'service':
      return t('Choose a service');
    case 'node':
      return t('Choose a node');
    case 'network':
      return t('Choose a network');
    case 'secret':
      return t('Choose a secret');
    case 'config':
      return t('Choose a config');
    case 'volume':
      return t('Choose a volume');
    default:
      return t('Choose a task');
  }
}

function emptyText(type: ObjectType): string {
  switch (type) {
    case 'service':
      return t('There are no services yet.');
    case 'node':
      return t('There are no nodes: this node is not in a swarm.');
    case 'network':
      return t('There are no networks.');
    case 'secret':
      return t('There are no secrets yet.');
    case 'config':
      return t('There are no configs yet.');
    case 'volume':
      return t('This node has no volumes.');
    default:
      return t('There are no tasks yet.');
  }
}
