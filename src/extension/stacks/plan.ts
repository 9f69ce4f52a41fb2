import { memoize } from 'es-toolkit/function';
import * as vscode from 'vscode';
import { defaultedValue } from '../../rules/variables/defaulted-value';
import { beforeDeploy, stackLabel } from '../../stack';
import type { RegistryAnswers } from '../../stack/change/registry';
import { imagesOf, resolveImages } from '../../stack/change/registry';
import { findDefaultedValues } from '../../stack/change/unset-uses';
import type { JudgedPlan } from '../../trials/plan/plan';
import { planData } from '../../trials/report/plan-json';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import { editorInputs, sourceOf, sourcesOf } from '../analysis/inputs';
import type { ComparedCommit } from '../analysis/model/commit';
import { openAroundFile } from '../analysis/open';
import type { App } from '../app';
import { loginsFor } from '../cluster/logins';
import { linkTo, linkToLine, mapOfPlan, offerChange, openPlanPanel, presentTime } from '../commands/change-page';
import { resumeChange } from '../commands/confirm-write';
import type { CopyOptions } from '../commands/forecast-change';
import type { StackDocuments } from '../stack-files/documents';
import type { SwarmIdentity } from '../stack-files/variables';
import { trials } from '../thread/trials';
import { confirm } from '../ui/buttons';
import { notifyProgress } from '../ui/notify';
import type { StackCall } from './call';
import type { ChosenStack } from './choose-stack';
import { chooseStack } from './choose-stack';
import { chooseVariables } from './choose-variables';
import type { PlannedDeployment } from './deploy';
import { deployPlanned } from './deploy';
import type { Deployment, StackInputs } from './deployment';
import { deploymentClient, planInputs, proposeSimulated, simulatedIntent } from './deployment';
import { baseName, fileBeside, loadDeployable, loadFile, usesVariables } from './files';
import type { PlanLayout } from './model/plan-layout';
import { planPage } from './model/plan-page';
import { planCluster } from './plan-cluster';
import { PlanInputs } from './plan-inputs';
import { planRelease } from './real/deploy';
import { connectionOf, readSettings } from './real/settings';
import { reportWaitIn } from './trial-progress';

/** One file can serve several stacks, and each has its own plan. */
const keyOf = ({ file, stack }: Pick<ChosenStack, 'file' | 'stack'>): string => `${stack} ${file.toString()}`;

const loadWritten = async (chosen: ChosenStack, env: StackInputs['variables']['env'], read: StackInputs['read']) => ({
  env,
  read,
  loaded: await loadFile(chosen, env, read),
  cutVariables: [],
});

type Watcher = Pick<CopyOptions, 'signal' | 'onWait'>;

interface Planned {
  readonly plan: JudgedPlan;
  readonly compared?: ComparedCommit;
  readonly map?: PlanLayout;
  /** The change that *Deploy* sends. Absent if the editor couldn't deploy when it made the plan. */
  readonly prepared?: PlannedDeployment;
}

/** Tries a deployment on a copy of the chosen cluster, and shows the plan. Programs pass `{ file, stack?, prune? }`. */
export class StackPlans implements vscode.Disposable {
  readonly #panels = new Map<string, vscode.WebviewPanel>();
  /** For each open plan: the watch on its inputs, and its prepared change. */
  readonly #held = new Map<string, readonly vscode.Disposable[]>();
  /** For each file's last plan: its swarm, and the variables whose defaults would replace running values. */
  readonly #last = new Map<string, { readonly swarm: SwarmIdentity; readonly defaulted: readonly string[] }>();

  constructor(
    private readonly app: App,
    private readonly documents: StackDocuments,
  ) {}

  async run(call: StackCall): Promise<ReturnType<typeof planData> | undefined> {
    // The map shows the guessed name too. Only on a real swarm does the name decide what a deployment replaces.
    const asksName = this.app.real !== undefined && !call.isProgram;
    const chosen = await chooseStack(this.documents, call, { asksName, connection: connectionOf(this.app) });
    if (!chosen) return undefined;
    const { file, stack } = chosen;
    const target = await planCluster(this.app, !call.isProgram && !call.isForShownSwarm, chosen);
    if (!target) return undefined;
    const variables = await this.documents.variables.of(chosen, target.swarm);
    this.#last.set(keyOf(chosen), { swarm: target.swarm, defaulted: [] });
    if (variables.problem) {
      if (call.isProgram) throw new Error(variables.problem);
      return (await confirm(variables.problem, t('Choose Variables…')))
        ? this.chooseVariables({ ...call, file, stack })
        : undefined;
    }
    const inputs = new PlanInputs(this.app, this.documents.variables, chosen, variables, target);
    // A page's *Deploy* sends what the plan has read. A comparison reads both of its sides as they are written.
    const { env, read, loaded, cutVariables } =
      target.base === undefined
        ? await loadDeployable(chosen, variables.env, inputs.read)
        : await loadWritten(chosen, variables.env, memoize(inputs.read));
    const isForConnected = target.name === undefined && target.base === undefined;
    const settings = isForConnected ? await readSettings(this.app, chosen) : {};
    const prune = call.prune ?? settings.prune;
    const files = { ...chosen, loaded, variables: { ...variables, env }, read, cutVariables, settings, prune };
    const title = t('Testing the stack {0} on a copy of the swarm', stack);
    const planned = await notifyProgress({ title, cancellable: true }, async (progress, signal) => {
      const found = await this.#try(files, inputs, call, { signal, onWait: reportWaitIn(progress) });
      if (!found || signal.aborted) return undefined;

      return call.isProgram ? found : { ...found, map: await mapOfPlan(this.app, found.plan) };
    });
    if (!planned || call.isProgram) return planned && planData(planned.plan, editorText);

    const { plan } = planned;
    if (plan.judgements.some(({ problem, isListed }) => isListed && problem.code === defaultedValue.code)) {
      const defaulted = findDefaultedValues(target.cluster, loaded, stack, variables.env).map(
        ({ variable }) => variable,
      );
      this.#last.set(keyOf(chosen), { swarm: target.swarm, defaulted });
    }
    this.#show(file, planned, inputs, usesVariables(loaded) ? variables.title : undefined, call);
    return planData(plan, editorText);
  }

  /** Prompts for the variables of a file's last plan, and plans again. */
  async chooseVariables(call: StackCall): Promise<ReturnType<typeof planData> | undefined> {
    const chosen = call.file && (await chooseStack(this.documents, call, { asksName: false }));
    const last = chosen && this.#last.get(keyOf(chosen));
    if (!last) return undefined;

    const isChosen = await chooseVariables(this.documents.variables, chosen, last.swarm, { defaulted: last.defaulted });
    return isChosen ? this.run({ ...call, stack: chosen.stack }) : undefined;
  }

  async #try(files: StackInputs, inputs: PlanInputs, call: StackCall, watcher: Watcher): Promise<Planned | undefined> {
    const { app } = this;
    const { signal } = watcher;
    const { stack, loaded } = files;
    const { name, swarm, cluster, state, profile, ask, base } = inputs.target;
    if (base !== undefined) return this.#compare(files, base, watcher);

    const copy = { cluster, state, profile, ...watcher };
    const planFiles = (registry?: RegistryAnswers) => trials.run('planForPage', planInputs(files, registry, copy));
    if (name !== undefined) return { plan: await planFiles(await ask?.(loaded.config)) };

    const client = deploymentClient(app, files);
    const images = imagesOf(loaded.config);
    const deploys = !call.isProgram && !app.readOnly;
    const sender = { ...call, withRegistryAuth: call.withRegistryAuth ?? files.settings['with-registry-auth'] };
    // A plan that can't be deployed asks nothing, and uses only the logins that the user has already allowed.
    const registryAuth = deploys
      ? await loginsFor(app, client, images, sender)
      : await loginsFor(app, client, images, { ...sender, isProgram: true }).catch(() => () => undefined);
    if (!registryAuth) return undefined;

    const onSent = () => this.documents.names.remember(files, stack, swarm);
    const deployment: Deployment = { ...files, client, registryAuth, onSent };
    const offer = (plan: JudgedPlan, resume: PlannedDeployment['resume'] | undefined): Planned => {
      const isOffered = resume && deploys && !signal.aborted && beforeDeploy(loaded).refusal === undefined;
      return isOffered
        ? { plan, prepared: { deployment, resume, changedFiles: () => inputs.changedFiles() } }
        : { plan };
    };

    if (app.real !== undefined) {
      const registry = await resolveImages(client, images, registryAuth, signal);
      // Files that make no release still get a plan, and its *Deploy* then says why.
      const next = await planRelease(app, deployment, registry, copy).catch(() => undefined);
      return offer(next?.plan ?? (await planFiles(registry)), next?.resume);
    }

    const plan = await planFiles();
    const running = (cluster.services ?? []).filter(({ Spec }) => Spec.Labels?.[stackLabel] === stack);
    // The plan shows the refusal for which a deployment can't be prepared.
    const proposal = await proposeSimulated(app, deployment, running).catch(() => undefined);
    return offer(plan, proposal && (() => resumeChange(app, client, simulatedIntent(app, deployment), proposal)));
  }

  async #compare(files: StackInputs, base: string, { signal, onWait }: Watcher): Promise<Planned> {
    const { file, stack, variables, read, prune } = files;
    const [, ...others] = await openAroundFile(this.documents, file, stack);
    const neighbours = await sourcesOf(
      this.documents,
      others.filter((other) => other.stack !== stack),
    );

    const inputs = editorInputs([sourceOf(files, variables), ...neighbours], file, signal);
    const workspaceFolder = vscode.workspace.getWorkspaceFolder(file)?.uri.fsPath;
    const translations = vscode.l10n.bundle;
    return trials.run('planAgainstCommit', { ...inputs, onWait, base, workspaceFolder, read, prune, translations });
  }

  #show(
    file: vscode.Uri,
    { plan, map, prepared, compared }: Planned,
    inputs: PlanInputs,
    variables: string | undefined,
    { isForShownSwarm }: StackCall,
  ): void {
    const { app } = this;
    const key = keyOf({ file, stack: plan.stack });
    const panel = this.#panels.get(key) ?? this.#open(key);
    const { name, snapshot } = inputs.target;
    const cluster =
      name ?? app.real ?? (app.file ? t('the swarm in the file {0}', app.file) : t('the simulated swarm'));
    const time = presentTime();
    const offer = prepared && offerChange(() => deployPlanned(app, this.documents, prepared));
    const link = (command: string) =>
      command === 'deployStack' && offer
        ? offer.link
        : linkTo(command, { file: file.toString(), stack: plan.stack, asks: true, isForShownSwarm });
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
        compared,
        time,
        variables,
        nonce: crypto.randomUUID(),
        link,
        map,
        lineUrl: (path, line) => linkToLine(fileBeside(file, path), line),
        ...(state.isCurrentSwarm && { ask: (connection) => linkTo('askDns', { connection }) }),
      });
    };
    this.#release(key);
    this.#held.set(key, offer ? [inputs, offer] : [inputs]);
    render([]);
    inputs.follow(render, compared?.commit);
    panel.reveal(panel.viewColumn, true);
  }

  #open(key: string): vscode.WebviewPanel {
    const column = { viewColumn: vscode.ViewColumn.Beside, preserveFocus: true };
    const panel = openPlanPanel('', column, [
      'deployStack',
      'planStack',
      'choosePlanCluster',
      'choosePlanVariables',
      'openStackFile',
      'askDns',
      'readImages',
    ]);
    this.#panels.set(key, panel);
    panel.onDidDispose(() => {
      this.#panels.delete(key);
      this.#release(key);
    });
    return panel;
  }

  #release(key: string): void {
    for (const held of this.#held.get(key) ?? []) held.dispose();
    this.#held.delete(key);
  }

  dispose(): void {
    for (const panel of this.#panels.values()) panel.dispose();
  }
}
