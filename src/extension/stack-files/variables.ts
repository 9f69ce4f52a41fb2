import { pick } from 'es-toolkit/object';
import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import { decodeStrictText } from '../../formats/text';
import { parseDotEnv } from '../../stack/compose/dotenv';
import type { VariableOrigins } from '../../stack/compose/origins';
import { asOtherUser } from '../../stack/compose/origins';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { VariableSource } from '../stacks/answers';
import { readAnswers, rememberAnswers } from '../stacks/answers';
import type { StackSource } from '../stacks/files';
import { fileBeside, originOf, pathOfUri, placeOf, readerFor } from '../stacks/files';
import { FileWatch } from './file-watch';

type Environment = Readonly<Record<string, string>>;

/** Identifies a swarm. A stack file has separate variables for each. */
export interface SwarmIdentity {
  readonly key: string;
  /** The real swarm's name; undefined for the simulation. */
  readonly name?: string;
}

export const simulationIdentity: SwarmIdentity = { key: 'simulation' };
export const realSwarmIdentity = (label: string, name = label): SwarmIdentity => ({ key: `real ${label}`, name });
export const currentSwarm = ({ real, realLabel = real }: App): SwarmIdentity =>
  realLabel === undefined ? simulationIdentity : realSwarmIdentity(realLabel, real);

export interface Variables {
  readonly source: VariableSource;
  /**
   * The merged variables. The variables file overrides the values that the user typed, and both override the editor's
   * environment.
   */
  readonly env: Environment;
  /** The paths of the files that were read. */
  readonly variableFiles?: readonly string[];
  readonly origins?: VariableOrigins;
  /** The label of the variables' source, such as `Variables: prod.env`. */
  readonly title: string;
  /** The error if the chosen file can't be used. Plans and deployments are then refused. */
  readonly problem?: string;
}

/**
 * Stores a stack's source of variables for each swarm. Only the simulation uses `.env` and the project's variables
 * without being asked.
 */
export class StackVariables implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  /** Fires when the user chooses a source, a variables file changes, or the editor switches swarms. */
  readonly onDidChange = this.#changed.event;
  readonly #watch = new FileWatch(() => this.#changed.fire());
  readonly #subscriptions: vscode.Disposable[] = [this.#changed, this.#watch];

  constructor(private readonly app: App) {
    let shown = currentSwarm(app).key;
    const noteSwitch = () => {
      if (shown === currentSwarm(app).key) return;
      shown = currentSwarm(app).key;
      this.#changed.fire();
    };
    this.#subscriptions.push({ dispose: app.model.onDidChange(noteSwitch) });
  }

  async of(stack: StackSource, swarm = currentSwarm(this.app)): Promise<Variables> {
    const { sources } = await readAnswers(this.app.context);
    const dotEnv = vscode.Uri.joinPath(placeOf(originOf(stack).files[0]), '..', '.env').toString();
    const isSimulated = swarm.name === undefined;
    const source = sources[keyOf(stack, swarm)] ?? (isSimulated ? { file: dotEnv, values: {} } : { values: {} });

    const isDefault = isSimulated && source.file === dotEnv;
    const projectFiles = isDefault ? projectVariablesOf(stack) : (source.projectFiles ?? []);
    const env = { ...(process.env as Environment), ...source.values };
    const files = Object.fromEntries(Object.keys(source.values).map((name) => [name, t('your values')]));
    const names: string[] = [];
    const variableFiles: string[] = [];
    const titleOf = () => {
      const parts = [...new Set(names), ...(Object.keys(source.values).length > 0 ? [t('your values')] : [])];
      return t('Variables: {0}', parts.join(' + ') || t('environment only'));
    };

    for (const uri of [source.file ?? [], projectFiles].flat()) {
      const file = vscode.Uri.parse(uri);
      const name = vscode.workspace.asRelativePath(file);
      this.#watch.add(file);
      try {
        const own = await readVariables(file, env, isSimulated);
        Object.assign(env, own);
        for (const variable of Object.keys(own)) files[variable] = name;
        names.push(name);
        variableFiles.push(pathOfUri(file));
      } catch (error) {
        // Ignore a missing or invalid `.env` file on the simulation: it is optional there, and the diagnostics report
        // its errors.
        if (isSimulated && uri === dotEnv) continue;

        names.push(t('{0} (unreadable)', name));
        const problem = t('Swarmscope can’t read the variables in {0}: {1}', name, messageOf(error));
        return { source, env, title: titleOf(), problem };
      }
    }

    // Here the files always win over the environment.
    const elsewhere = { ...asOtherUser(env), ...pick(env, Object.keys(files)) };
    return { source, env, variableFiles, origins: { values: env, files, asStated: env, elsewhere }, title: titleOf() };
  }

  /** Returns the variables for a plan or a deployment. Throws if the chosen file can't be used. */
  async usable(stack: StackSource, swarm?: SwarmIdentity): Promise<Variables> {
    const variables = await this.of(stack, swarm);
    if (variables.problem) throw new Error(variables.problem);
    return variables;
  }

  async choose(stack: StackSource, swarm: SwarmIdentity, source: VariableSource): Promise<void> {
    await rememberAnswers(this.app.context, { sources: { [keyOf(stack, swarm)]: source } });
    this.#changed.fire();
  }

  /** Tells the listeners that the project file has changed. */
  refresh(): void {
    this.#changed.fire();
  }

  dispose(): void {
    for (const subscription of this.#subscriptions) subscription.dispose();
  }
}

async function readVariables(file: vscode.Uri, known: Environment, allowsUnset: boolean): Promise<Environment> {
  const text = decodeStrictText(await readerFor(file)(pathOfUri(file)));
  return parseDotEnv(
    text,
    (variable) => known[variable],
    (variable, message) => {
      if (!allowsUnset) throw new Error(message ?? t('The file uses the variable {0}, which isn’t set.', variable));
    },
  );
}

/** Returns the URIs of the variables files that the project has for a stack. */
export function projectVariablesOf(stack: StackSource): string[] {
  const { file, project, declared } = originOf(stack);
  return ((declared ?? project)?.variables ?? []).map((path) => fileBeside(file, path).toString());
}

/** Stacks that share their files, such as production and staging, have separate variables. */
function keyOf(stack: StackSource, { key }: SwarmIdentity): string {
  const { file, files, project, declared } = originOf(stack);
  const last = files.at(-1) ?? file;
  const users = project?.stacks.filter((other) => other.files.at(-1) === pathOfUri(last)) ?? [];
  return JSON.stringify([key, last.toString(), ...(declared && users.length > 1 ? [declared.name] : [])]);
}
