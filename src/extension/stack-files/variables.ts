import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import { decodeStrictText } from '../../formats/text';
import { parseDotEnv } from '../../stack/compose/dotenv';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { VariableSource } from '../stacks/answers';
import { readAnswers, rememberAnswers } from '../stacks/answers';
import { pathOfUri, readerFor } from '../stacks/files';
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
  /** The label of the variables' source, such as `Variables: prod.env`. */
  readonly title: string;
  /** The error if the chosen file can't be used. Plans and deployments are then refused. */
  readonly problem?: string;
}

/** Stores a stack file's source of variables for each swarm. Only the simulation uses a `.env` file by default. */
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

  async of(stackFile: vscode.Uri, swarm = currentSwarm(this.app)): Promise<Variables> {
    const { sources, variables } = await readAnswers(this.app.context);
    const dotEnv = vscode.Uri.joinPath(stackFile, '..', '.env').toString();
    const isSimulated = swarm.name === undefined;
    const source =
      sources[keyOf(stackFile, swarm)] ?? (isSimulated ? { file: dotEnv, values: variables } : { values: {} });
    const given = { ...(process.env as Environment), ...source.values };
    const titleOf = (...names: string[]) => {
      const parts = [...names, ...(Object.keys(source.values).length > 0 ? [t('your values')] : [])];
      return t('Variables: {0}', parts.join(' + ') || t('environment only'));
    };
    if (source.file === undefined) return { source, env: given, title: titleOf() };
    const file = vscode.Uri.parse(source.file);
    const name = vscode.workspace.asRelativePath(file);
    this.#watch.add(file);
    try {
      const text = decodeStrictText(await readerFor(file)(pathOfUri(file)));
      const own = parseDotEnv(
        text,
        (variable) => given[variable],
        (variable, message) => {
          if (!isSimulated) throw new Error(message ?? t('It uses the variable {0}, which isn’t set.', variable));
        },
      );
      return { source, env: { ...given, ...own }, title: titleOf(name) };
    } catch (error) {
      // Ignore a missing or invalid `.env` file on the simulation: it is optional there, and the diagnostics report its
      // errors.
      if (isSimulated && source.file === dotEnv) return { source, env: given, title: titleOf() };
      const problem = t('Swarmscope can’t read the variables in {0}: {1}', name, messageOf(error));
      return { source, env: given, title: titleOf(t('{0} (unreadable)', name)), problem };
    }
  }

  /** Returns the variables for a plan or a deployment. Throws if the chosen file can't be used. */
  async usable(stackFile: vscode.Uri, swarm?: SwarmIdentity): Promise<Variables> {
    const variables = await this.of(stackFile, swarm);
    if (variables.problem) throw new Error(variables.problem);
    return variables;
  }

  async choose(stackFile: vscode.Uri, swarm: SwarmIdentity, source: VariableSource): Promise<void> {
    await rememberAnswers(this.app.context, { sources: { [keyOf(stackFile, swarm)]: source } });
    this.#changed.fire();
  }

  dispose(): void {
    for (const subscription of this.#subscriptions) subscription.dispose();
  }
}

const keyOf = (stackFile: vscode.Uri, { key }: SwarmIdentity): string => JSON.stringify([key, stackFile.toString()]);
