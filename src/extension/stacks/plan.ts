import * as vscode from 'vscode';
import type { LoadedStack } from '../../stack';
import { checkStacksInSteps, formatMessage, readContents } from '../../stack/checks';
import { withFlaws } from '../../stack/plan/flaws';
import type { Plan } from '../../stack/plan/plan';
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
import { baseName, chooseFile, loadFile, nameStack, readerFor, usesVariables } from './files';
import { planPage } from './model/plan-page';
import type { PlanCluster } from './plan-cluster';
import { planCluster } from './plan-cluster';

/** Tries a deployment on a copy of the chosen cluster, and shows the plan. Programs pass `{ file, stack?, prune? }`. */
export class StackPlans implements vscode.Disposable {
  static readonly viewType = 'swarmscope.plan';
  readonly #panels = new Map<string, vscode.WebviewPanel>();
  /** The swarm of each file's last plan. */
  readonly #swarms = new Map<string, SwarmIdentity>();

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
    this.#swarms.set(file.toString(), target.swarm);
    if (variables.problem) {
      if (call.isProgram) throw new Error(variables.problem);
      return (await confirm(variables.problem, t('Choose Variables…')))
        ? this.chooseVariables({ ...call, file })
        : undefined;
    }
    const loaded = await loadFile(file, variables.env);
    const title = t('Testing the stack {0} on a copy of the swarm', stack);
    const plan = await notifyProgress({ title, cancellable: true }, async (_, signal) => {
      const found = await this.#try(file, { stack, loaded, env: variables.env }, target, call.prune, signal);
      return signal.aborted ? undefined : found;
    });
    if (plan && !call.isProgram)
      this.#show(file, plan, target.name, usesVariables(loaded) ? variables.title : undefined);
    return plan;
  }

  /** Prompts for the variables of a file's last plan, and plans again. */
  async chooseVariables({ file, ...call }: StackCall): Promise<Plan | undefined> {
    const swarm = file && this.#swarms.get(file.toString());
    return swarm && (await chooseVariables(this.documents.variables, file, swarm))
      ? this.run({ ...call, file })
      : undefined;
  }

  async #try(
    file: vscode.Uri,
    { stack, loaded, env }: { stack: string; loaded: LoadedStack; env: Variables['env'] },
    target: PlanCluster,
    prune: boolean | undefined,
    signal: AbortSignal,
  ): Promise<Plan> {
    const plan = await trials.run('planStack', {
      stack,
      loaded,
      env,
      registry: await target.ask?.(loaded.config),
      // A deployment from the editor offers to send the login.
      withRegistryAuth: true,
      translations: vscode.l10n.bundle,
      cluster: target.cluster,
      ...(target.state && { state: target.state }),
      ...(target.profile && { profile: target.profile }),
      host: timers,
      read: readerFor(file),
      signal,
      ...(prune === undefined ? {} : { prune }),
    });
    const contents = await readContents(loaded, readerFor(file));
    const surroundings = { cluster: target.cluster, contents, ignore: setting('stackFiles.ignore', file) };
    const found = await inSlices(
      checkStacksInSteps([{ stack: loaded, name: stack }], surroundings),
      () => !signal.aborted,
    );
    return withFlaws(plan, loaded, found ?? [], (message) => formatMessage(message, t));
  }

  #show(file: vscode.Uri, plan: Plan, cluster: string | undefined, variables: string | undefined): void {
    const key = file.toString();
    let panel = this.#panels.get(key);
    if (!panel) {
      const column = { viewColumn: vscode.ViewColumn.Beside, preserveFocus: true };
      panel = vscode.window.createWebviewPanel(StackPlans.viewType, '', column, {
        // The page has no scripts, and its content security policy forbids them.
        enableScripts: true,
        enableCommandUris: [
          'deployStack',
          'planStack',
          'choosePlanCluster',
          'choosePlanVariables',
          'openStackFile',
        ].map((command) => `swarmscope.${command}`),
        localResourceRoots: [],
      });
      setTabIcon(panel, 'checklist');
      this.#panels.set(key, panel);
      panel.onDidDispose(() => this.#panels.delete(key));
    }
    panel.title = t('Plan of {0}', plan.stack);
    const argument = encodeURIComponent(JSON.stringify([{ file: key, stack: plan.stack, asks: true }]));
    panel.webview.html = planPage(plan, {
      file: baseName(file),
      cluster:
        cluster ?? this.app.real ?? (this.app.file ? t('the swarm of {0}', this.app.file) : t('the simulated swarm')),
      variables,
      nonce: crypto.randomUUID(),
      deploys: cluster === undefined && !this.app.readOnly,
      link: (command) => `command:swarmscope.${command}?${argument}`,
    });
    panel.reveal(panel.viewColumn, true);
  }

  dispose(): void {
    for (const panel of this.#panels.values()) panel.dispose();
  }
}
