import * as vscode from 'vscode';
import type { LoadedStack } from '../../stack';
import { checkStacksInSteps, formatMessage, readContents } from '../../stack/checks';
import { withFlaws } from '../../trials/plan/flaws';
import type { Plan } from '../../trials/plan/plan';
import { defaultedValues } from '../../trials/plan/unset-variables';
import { warningTexts } from '../../trials/plan/verdict';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { setting } from '../cluster/settings';
import { timers } from '../cluster/simulation';
import { inSlices } from '../slices';
import type { StackDocuments } from '../stack-files/documents';
import type { SwarmIdentity, Variables } from '../stack-files/variables';
import { trials } from '../thread/trials';
import { notifyProgress } from '../ui/notify';
import { setTabIcon } from '../ui/older-editors';
import { confirm } from '../ui/undo';
import type { StackCall } from './call';
import { chooseVariables } from './choose-variables';
import { baseName, chooseFile, loadFile, nameStack, usesVariables } from './files';
import { planPage } from './model/plan-page';
import { planCluster } from './plan-cluster';
import { PlanInputs } from './plan-inputs';

const linkTo = (command: string, argument: object): string =>
  `command:swarmscope.${command}?${encodeURIComponent(JSON.stringify([argument]))}`;

/** Tries a deployment on a copy of the chosen cluster, and shows the plan. Programs pass `{ file, stack?, prune? }`. */
export class StackPlans implements vscode.Disposable {
  static readonly viewType = 'swarmscope.plan';
  readonly #panels = new Map<string, vscode.WebviewPanel>();
  /** The files, variables and swarm that each open plan was made from. */
  readonly #inputs = new Map<string, PlanInputs>();
  /** For each file's last plan: its swarm, and the variables whose defaults would replace running values. */
  readonly #last = new Map<string, { readonly swarm: SwarmIdentity; readonly defaulted: readonly string[] }>();

  constructor(
    private readonly app: App,
    private readonly documents: StackDocuments,
  ) {}

  async run(call: StackCall): Promise<Plan | undefined> {
    const file = await chooseFile(this.documents, call);
    if (!file) return undefined;
    const named = call.isProgram ? this.documents.names.of(file) : undefined;
    const stack = call.stack ?? named ?? (await nameStack(this.documents, file));
    if (stack === undefined) return undefined;
    const target = await planCluster(this.app, !call.isProgram);
    if (!target) return undefined;
    const variables = await this.documents.variables.of(file, target.swarm);
    this.#last.set(file.toString(), { swarm: target.swarm, defaulted: [] });
    if (variables.problem) {
      if (call.isProgram) throw new Error(variables.problem);
      return (await confirm(variables.problem, t('Choose Variables…')))
        ? this.chooseVariables({ ...call, file })
        : undefined;
    }
    const inputs = new PlanInputs(this.app, this.documents.variables, file, variables, target);
    const loaded = await loadFile(file, variables.env, inputs.read);
    const title = t('Testing the stack {0} on a copy of the swarm', stack);
    const plan = await notifyProgress({ title, cancellable: true }, async (_, signal) => {
      const found = await this.#try(file, { stack, loaded, env: variables.env }, inputs, call.prune, signal);
      return signal.aborted ? undefined : found;
    });
    if (!plan || call.isProgram) return plan;
    if (warningTexts(plan).defaulted.length > 0) {
      const defaulted = defaultedValues(target.cluster, loaded, stack, variables.env).map(({ variable }) => variable);
      this.#last.set(file.toString(), { swarm: target.swarm, defaulted });
    }
    this.#show(file, plan, inputs, usesVariables(loaded) ? variables.title : undefined);
    return plan;
  }

  /** Prompts for the variables of a file's last plan, and plans again. */
  async chooseVariables({ file, ...call }: StackCall): Promise<Plan | undefined> {
    const last = file && this.#last.get(file.toString());
    return last && (await chooseVariables(this.documents.variables, file, last.swarm, { defaulted: last.defaulted }))
      ? this.run({ ...call, file })
      : undefined;
  }

  async #try(
    file: vscode.Uri,
    { stack, loaded, env }: { stack: string; loaded: LoadedStack; env: Variables['env'] },
    { target, read }: PlanInputs,
    prune: boolean | undefined,
    signal: AbortSignal,
  ): Promise<Plan> {
    const plan = await trials.run('planStack', {
      stack,
      loaded,
      env,
      registry: await target.ask?.(loaded.config),
      // Assume that registry logins are sent, because the editor offers that when it deploys.
      withRegistryAuth: true,
      translations: vscode.l10n.bundle,
      cluster: target.cluster,
      ...(target.state && { state: target.state }),
      ...(target.profile && { profile: target.profile }),
      host: timers,
      read,
      signal,
      ...(prune === undefined ? {} : { prune }),
    });
    const contents = await readContents(loaded, read);
    const surroundings = { cluster: target.cluster, contents, ignore: setting('stackFiles.ignore', file) };
    const found = await inSlices(
      checkStacksInSteps([{ stack: loaded, name: stack }], surroundings),
      () => !signal.aborted,
    );
    return withFlaws(plan, loaded, found ?? [], (message) => formatMessage(message, t));
  }

  #show(file: vscode.Uri, plan: Plan, inputs: PlanInputs, variables: string | undefined): void {
    const { app } = this;
    const key = file.toString();
    const panel = this.#panels.get(key) ?? this.#open(key);
    const { name, snapshot } = inputs.target;
    const cluster = name ?? app.real ?? (app.file ? t('the swarm of {0}', app.file) : t('the simulated swarm'));
    const time = new Date().toLocaleString(vscode.env.language, { dateStyle: 'medium', timeStyle: 'short' });
    let shown: string | undefined;
    const render = (changes: readonly string[]) => {
      const state = {
        changes,
        isCurrentSwarm: inputs.isCurrentSwarm,
        deploys: name === undefined && inputs.isCurrentSwarm && !app.readOnly,
        isUnwatched: name !== undefined && !snapshot && !inputs.isCurrentSwarm,
      };
      // Skip the redraw if nothing changed, because replacing the HTML loses the scroll position.
      if (shown === JSON.stringify(state)) return;
      shown = JSON.stringify(state);
      panel.title = changes.length > 0 ? t('Plan of {0} (outdated)', plan.stack) : t('Plan of {0}', plan.stack);
      panel.webview.html = planPage(plan, {
        ...state,
        file: baseName(file),
        cluster,
        time,
        variables,
        nonce: crypto.randomUUID(),
        link: (command) => linkTo(command, { file: key, stack: plan.stack, asks: true }),
        ...(state.isCurrentSwarm && { ask: (connection) => linkTo('askDns', { connection }) }),
      });
    };
    this.#inputs.get(key)?.dispose();
    this.#inputs.set(key, inputs);
    render([]);
    inputs.follow(render);
    panel.reveal(panel.viewColumn, true);
  }

  #open(key: string): vscode.WebviewPanel {
    const column = { viewColumn: vscode.ViewColumn.Beside, preserveFocus: true };
    const panel = vscode.window.createWebviewPanel(StackPlans.viewType, '', column, {
      // Scripts can't run despite this option: the plan page has none, and its content security policy forbids them.
      enableScripts: true,
      enableCommandUris: [
        'deployStack',
        'planStack',
        'choosePlanCluster',
        'choosePlanVariables',
        'openStackFile',
        'askDns',
      ].map((command) => `swarmscope.${command}`),
      localResourceRoots: [],
    });
    setTabIcon(panel, 'checklist');
    this.#panels.set(key, panel);
    panel.onDidDispose(() => {
      this.#panels.delete(key);
      this.#inputs.get(key)?.dispose();
      this.#inputs.delete(key);
    });
    return panel;
  }

  dispose(): void {
    for (const panel of this.#panels.values()) panel.dispose();
  }
}
