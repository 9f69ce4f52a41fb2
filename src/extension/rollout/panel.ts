import * as vscode from 'vscode';
import type { LabServicePast, Service, ServiceSpec } from '../../api';
import { messageOf } from '../../api/errors';
import { withForceUpdate } from '../../api/spec-edits';
import type { SentStep } from '../../deploy/writes/apply';
import { formatMessage } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { parseTimestamp } from '../../simulation/runtime';
import { batched } from '../../views/batched';
import { rewordEngineError } from '../../views/model/forms/plain-words';
import { t } from '../../views/model/l10n';
import { fingerprintOf, offersRollback, rollbackLabel } from '../../views/model/rollback';
import { shortImage } from '../../views/model/rows/node-rows';
import type { RowObject } from '../../views/model/rows/rows';
import { networkName } from '../../views/model/rows/service-rows';
import { clockTime, whyUnknown } from '../../views/model/status';
import type { App } from '../app';
import type { SendOptions } from '../commands/send-service';
import { sendService } from '../commands/send-service';
import { updateCommand } from '../forms/service-command';
import { trials } from '../thread/trials';
import { showConvergence } from '../ui/convergence';
import { endCommand, showsSteps } from '../ui/ending';
import { showError } from '../ui/errors';
import { showPage } from '../ui/webview-page';
import { copyCommand } from '../wizard/quick-input';
import { rolloutHtml } from './html';
import type { Knobs } from './model/knob-names';
import { applyKnobs, checkKnobs, readKnobs, wouldReplaceTasks } from './model/knobs';
import { configOfUpdate, pastUpdate, specOfUpdate, updateStarts } from './model/past';
import type { RolloutChart } from './model/rollout-chart';
import { chartOf } from './model/rollout-chart';
import { historyOfTrial } from './model/trial-history';
import type { FromPage, RollbackOffer, SavedState, ToPage, View } from './protocol';
import { readFromPage } from './protocol';
import { pageStrings } from './strings';
import { trialInputOf } from './trial-input';
import type { UpdateTracker } from './update-tracker';

/** The interval between redraws of a running update, in wall-clock milliseconds. */
const redrawInterval = 250;

/** The panel that plays back a service's rollouts. It shows the running or last update, and previews the next one. */
export class RolloutPanel implements vscode.Disposable {
  static readonly viewType = 'swarmscope.rollout';
  readonly #app: App;
  readonly #updates: UpdateTracker;
  readonly #panel: vscode.WebviewPanel;
  readonly #disposables: vscode.Disposable[];
  readonly #trials: (AbortController | undefined)[] = [];
  #trialQueue: Promise<void> = Promise.resolve();
  #service = '';
  #view: View = 'plan';
  #ready = false;
  readonly #showPastSoon = batched(() => this.#showPast(), redrawInterval);
  /** The start times of the updates that the page lists. `#earlier` is set while the page shows an older update. */
  #starts: readonly string[] = [];
  #earlier: string | undefined;
  #readOnly = false;
  #hasService = false;
  /** The generation of the model's objects that the page shows. */
  #generation = 0;
  /** The service and the spec that the last button for a rollback has named. */
  #offered: { readonly row: RowObject; readonly target: string } | undefined;
  /** The start of the last update that the page was told of. */
  #lastStart: string | undefined;

  /** `kept` is the page's saved state from before the window was reloaded. */
  constructor(app: App, updates: UpdateTracker, panel: vscode.WebviewPanel, kept?: SavedState) {
    this.#app = app;
    this.#updates = updates;
    this.#panel = panel;
    this.#service = kept?.service ?? '';
    this.#view = kept?.view ?? 'plan';
    const { webview } = panel;
    panel.iconPath = new vscode.ThemeIcon('sync');
    this.#disposables = [
      webview.onDidReceiveMessage((raw) => {
        const message = readFromPage(raw);
        if (message) this.#receive(message).catch((error: unknown) => showError(app.log, error));
      }),
      panel.onDidChangeViewState(() => this.#redrawSoon()),
      panel.onDidDispose(() => this.dispose()),
      {
        dispose: app.model.onDidChange((change) => {
          const { state, isListed, objects } = app.model;
          // The service and its updates may disappear or reappear in another cluster, time or history.
          const isOther =
            this.#hasService !== (this.#currentService !== undefined) ||
            this.#readOnly !== app.readOnly ||
            this.#generation !== objects.generation;
          if (state === 'running' && isListed && isOther) this.#begin();
          else if (change.services.has(this.#service)) this.#redrawSoon();
        }),
      },
    ];
    void showPage(webview, app.context.extensionUri, 'rollout', rolloutHtml);
  }

  onDispose = (): void => {};

  show(service: string, view: View): void {
    this.#service = service;
    this.#view = view;
    this.#begin();
  }

  dispose(): void {
    this.#showPastSoon.cancel();
    for (const trial of this.#trials) trial?.abort();
    for (const disposable of this.#disposables.splice(0)) disposable.dispose();
    this.onDispose();
  }

  #post(message: ToPage): void {
    if (this.#ready) void this.#panel.webview.postMessage(message);
  }

  get #currentService(): Service | undefined {
    return this.#app.model.objects.services.get(this.#service);
  }

  #begin(): void {
    this.#readOnly = this.#app.readOnly;
    this.#earlier = undefined;
    this.#generation = this.#app.model.objects.generation;
    const service = this.#currentService;
    this.#lastStart = service?.UpdateStatus?.StartedAt;
    this.#hasService = service !== undefined;
    if (!service) {
      const message =
        whyUnknown(this.#app.model) ?? t('This service doesn’t exist in the swarm that the editor shows now.');
      this.#post({ kind: 'gone', message });
      this.#panel.title = t('Rollout');
      return;
    }
    this.#panel.title = t('Rollout of {0}', service.Spec.Name);
    const past = service.UpdateStatus?.StartedAt !== undefined;
    this.#post({
      kind: 'begin',
      strings: pageStrings(),
      id: service.ID,
      service: service.Spec.Name,
      real: this.#app.real ?? '',
      readOnly: this.#app.readOnly,
      knobs: readKnobs(service.Spec),
      past,
      view: past ? this.#view : 'plan',
    });
    if (past) this.#showPast();
    else void this.#showHistory(undefined);
  }

  #redrawSoon(): void {
    if (this.#ready && this.#panel.visible) this.#showPastSoon();
  }

  #showPast(): void {
    const service = this.#currentService;
    if (!service || this.#earlier !== undefined) return;
    this.#post({ kind: 'rollback', offer: this.#rollbackOffer(service) });
    const history = this.#updates.history(service);
    if (!history) return;

    const started = service.UpdateStatus?.StartedAt;
    if (started !== this.#lastStart) void this.#selectUpdate(undefined);
    this.#lastStart = started;

    const back = service.UpdateStatus?.State.startsWith('rollback') ? service.Spec.RollbackConfig : undefined;
    const rolloutChart = chartOf(history, back ?? service.Spec.UpdateConfig);
    if (rolloutChart.sure || history.live) this.#post({ kind: 'past', rolloutChart });
    else void this.#showHistory(started, rolloutChart);
    if (history.live && !this.#app.model.clock?.paused) this.#redrawSoon();
  }

  /** A rollback undoes the service's last change, which may be a later one than the update, such as scaling. */
  #rollbackOffer(service: Service): RollbackOffer | undefined {
    if (!service.PreviousSpec || !offersRollback(service)) return undefined;

    const { shown } = updateCommand(service.Spec, service.PreviousSpec, (id) => networkName(this.#app.model, id));
    const hasFlags = shown.includes(' --');
    const effect = hasFlags ? t('A rollback has the effect of: {0}', shown) : '';
    this.#offered = {
      row: { type: 'service', id: service.ID, name: service.Spec.Name },
      target: fingerprintOf(service.PreviousSpec),
    };
    return { label: rollbackLabel(service), effect };
  }

  /**
   * Shows an update from the simulation's history, which includes the states that no view observed. The default is the
   * last update. `observed` is shown if the history lacks it.
   */
  async #showHistory(at: string | undefined, observed?: RolloutChart): Promise<void> {
    const shown = () => JSON.stringify([this.#service, this.#generation, this.#earlier, this.#lastStart]);
    const asked = shown();
    const past = await this.#history();
    if (asked !== shown()) return;

    const started = at ?? (past && this.#listStarts(past).at(-1));
    const history = past && started && pastUpdate(past, started);
    const rolloutChart = history ? chartOf(history, configOfUpdate(past, started)) : observed;
    if (rolloutChart) this.#post({ kind: 'past', rolloutChart, earlier: this.#earlier !== undefined });
  }

  /** Lists the starts of the updates, without those that follow an earlier moment on display. */
  #listStarts(past: LabServicePast): string[] {
    const { clock } = this.#app.model;
    return updateStarts(past).filter((start) => !clock?.present || parseTimestamp(start) <= parseTimestamp(clock.now));
  }

  /** Returns the service's history through its last update, or undefined on a real swarm. */
  async #history(): Promise<LabServicePast | undefined> {
    const { client, model } = this.#app;
    const service = this.#currentService;
    if (!model.simulated || !service) return undefined;
    // A later change such as scaling clears the status.
    const { StartedAt = service.UpdatedAt, CompletedAt = StartedAt } = service.UpdateStatus ?? {};
    for (;;) {
      const past = await client.lab.servicePast(service.ID).catch(() => undefined);
      if (!past || parseTimestamp(past.read) >= parseTimestamp(CompletedAt)) return past;
    }
  }

  /** Shows the update that started at `at`. Without a time, sends the page the list of updates. */
  async #selectUpdate(at: string | undefined): Promise<void> {
    if (at === undefined) {
      const past = await this.#history();
      const updates = past
        ? this.#listStarts(past).map((start) => ({ at: start, label: updateText(past, start) }))
        : [];
      this.#starts = updates.map((update) => update.at);
      this.#post({ kind: 'updates', updates: updates.reverse() });
      return;
    }
    this.#earlier = at === this.#starts.at(-1) ? undefined : at;
    if (this.#earlier === undefined && this.#currentService?.UpdateStatus) this.#showPast();
    else await this.#showHistory(at);
  }

  async #receive(message: FromPage): Promise<void> {
    switch (message.kind) {
      case 'ready':
        this.#ready = true;
        await this.#app.start();
        this.#begin();
        break;
      case 'past':
        await this.#selectUpdate(message.at);
        break;
      case 'try':
        await this.#runTrial(message);
        break;
      case 'apply':
      case 'keep':
        await this.#apply(message.knobs, message.kind === 'apply');
        break;
      case 'copy':
        if (this.#currentService) await copyCommand(commandOf(message.knobs, this.#currentService));
        break;
      case 'rollback':
        // Call the command as a menu does, so that it asks for confirmation on a real swarm.
        if (this.#offered)
          await vscode.commands.executeCommand('swarmscope.rollbackService', { webview: 'rollout', ...this.#offered });
        break;
    }
  }

  /**
   * Tries a change on a simulated copy of the swarm. The page can compare two configurations, and a later request for
   * the same one cancels this trial.
   */
  async #runTrial({ side, asked, knobs, fails }: Extract<FromPage, { readonly knobs: Knobs }>): Promise<void> {
    const service = this.#currentService;
    if (!service) return;
    this.#trials[side]?.abort();
    const abort = new AbortController();
    this.#trials[side] = abort;
    const errors = Object.entries(checkKnobs(knobs, service.Spec));
    if (errors.length > 0) {
      const fields = Object.fromEntries(errors.map(([name, error]) => [name, rewordEngineError(error)]));
      this.#post({ kind: 'wrong', side, asked, message: '', fields });
      return;
    }
    const before = this.#trialQueue;
    this.#trialQueue = (async () => {
      await before;
      if (abort.signal.aborted) return;
      const spec = planned(knobs, service.Spec);
      const { notes, ...surroundings } = await trialInputOf(this.#app, service);
      const options = { ...surroundings, service, spec, isMeantToFail: fails };
      const trial = await trials.run('tryUpdate', { ...options, host: nodeTimers, signal: abort.signal });
      if (abort.signal.aborted) return;
      if (trial.refusal !== undefined) throw new Error(trial.refusal);

      const rolloutChart = chartOf(
        { ...historyOfTrial(trial.rollout ?? { tasks: [], updates: [] }), wanted: spec.Mode?.Replicated?.Replicas },
        spec.UpdateConfig,
      );
      this.#post({
        kind: 'plan',
        command: commandOf(knobs, service).shown,
        side,
        asked,
        rolloutChart,
        outage: trial.outage && formatMessage(trial.outage, t),
        notes: [...notes, ...trial.doubts.map((doubt) => formatMessage(doubt, t))],
      });
    })().catch((error: unknown) => {
      if (!abort.signal.aborted) this.#post({ kind: 'wrong', side, asked, message: messageOf(error), fields: {} });
    });
    await this.#trialQueue;
  }

  /** Sends the planned change. Without `update`, it saves only the update settings, which replaces no task. */
  async #apply(knobs: Knobs, update: boolean): Promise<void> {
    const client = this.#app.session.clientForCommand();
    const service = await client.services.inspect(this.#service);
    const wrong = Object.values(checkKnobs(knobs, service.Spec))[0];
    if (wrong !== undefined) throw new Error(rewordEngineError(wrong));
    const spec = update
      ? planned(knobs, service.Spec)
      : applyKnobs({ ...knobs, image: readKnobs(service.Spec).image }, service.Spec);
    const after: SendOptions['after'] = (_, sent) => this.#showApplied(service, update, sent);
    await sendService(this.#app, client, spec, { isProgram: false, service, after });
  }

  async #showApplied(service: Service, update: boolean, sent: readonly SentStep[]): Promise<void> {
    const { Name } = service.Spec;
    if (!update) {
      const text = t('The service {0} uses these settings for its future updates.', Name);
      endCommand(this.#app, { text, isTrue: showsSteps(sent) });
      return;
    }
    showConvergence(this.#app, service.ID, t('Updating {0}', Name));
    this.#view = 'past';
    await this.#updates.waitForUpdate(service.ID, service.UpdateStatus?.StartedAt);
    this.#begin();
  }
}

function updateText(past: LabServicePast, start: string): string {
  const image = specOfUpdate(past, start)?.TaskTemplate.ContainerSpec?.Image ?? '';
  return [clockTime(start), shortImage(image)].filter(Boolean).join(' · ');
}

/**
 * Returns the spec to preview and apply. If the change would replace no task, the spec forces a restart of all tasks.
 */
function planned(knobs: Knobs, spec: ServiceSpec): ServiceSpec {
  const changed = applyKnobs(knobs, spec);
  return wouldReplaceTasks(changed, spec) ? changed : withForceUpdate(changed);
}

const commandOf = (knobs: Knobs, { Spec }: Service) => updateCommand(Spec, planned(knobs, Spec), String);
