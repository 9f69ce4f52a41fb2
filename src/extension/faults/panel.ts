import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import { speedText } from '../../views/model/status';
import type { App } from '../app';
import { showError } from '../ui/errors';
import { setTabIcon } from '../ui/older-editors';
import { showPage } from '../ui/webview-page';
import { experiments } from './experiments/list';
import { ExperimentRun } from './experiments/run';
import { experimentsHtml } from './html';
import type { FromPage, LastExperiment, ToPage } from './protocol';
import { readFromPage } from './protocol';

/** The interval between checks of a running experiment, in wall-clock milliseconds. */
const pollInterval = 300;
/** The clock speed that "Faster" sets, in virtual seconds per second. */
const fastSpeed = 10;

/**
 * The tab of guided experiments. It injects an experiment's faults, compares the effects with the expectations, and
 * heals.
 */
export class ExperimentsPanel implements vscode.Disposable {
  static readonly viewType = 'swarmscope.experiments';
  readonly #app: App;
  readonly #panel: vscode.WebviewPanel;
  readonly #disposables: vscode.Disposable[];
  #run: ExperimentRun | undefined;
  #shown: LastExperiment | undefined;
  #refusal: ToPage['refusal'];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(app: App, panel: vscode.WebviewPanel) {
    this.#app = app;
    this.#panel = panel;
    const { webview } = panel;
    setTabIcon(panel, 'beaker');
    this.#disposables = [
      webview.onDidReceiveMessage((raw) => {
        const message = readFromPage(raw);
        if (message) this.#receive(message).catch((error: unknown) => showError(app.log, error));
      }),
      panel.onDidDispose(() => this.dispose()),
      {
        dispose: app.model.onDidChange((change) => {
          if (change.clock) this.#show();
        }),
      },
    ];
    void showPage(webview, app.context.extensionUri, 'faults', experimentsHtml);
  }

  /** Called when the tab closes. The faults remain, and the Faults view can heal them. */
  onDispose = (): void => {};

  dispose(): void {
    clearTimeout(this.#timer);
    this.#run = undefined;
    for (const disposable of this.#disposables.splice(0)) disposable.dispose();
    this.onDispose();
  }

  async #receive(message: FromPage): Promise<void> {
    const { client, model } = this.#app;
    switch (message.kind) {
      case 'ready':
        await this.#app.start();
        break;
      case 'break':
        if (!this.#blocked()) await this.#break(message.id);
        break;
      case 'heal':
        if (!this.#blocked()) await this.#heal();
        break;
      case 'faster':
        model.setClock(await client.lab.setClock({ paused: false, speed: fastSpeed }));
        break;
      case 'chaos':
        await vscode.commands.executeCommand('swarmscope.runChaos');
        break;
    }
    this.#show();
  }

  async #break(id: string): Promise<void> {
    const experiment = experiments().find((candidate) => candidate.id === id);
    if (!experiment) return;
    await this.#heal();
    this.#shown = undefined;
    this.#refusal = undefined;
    try {
      const run = await ExperimentRun.start(this.#app.session.clientForCommand(), experiment);
      this.#run = run;
      const about = t('Node {0}, service {1}', run.about.node, run.about.service);
      this.#shown = { id, about, outcomes: run.outcomes, healed: false };
      void this.#follow(run);
    } catch (error) {
      this.#refusal = { id, text: error instanceof Error ? error.message : String(error) };
    }
  }

  /** Polls the experiment until all its expectations are decided. */
  async #follow(run: ExperimentRun): Promise<void> {
    while (this.#run === run && !run.decided) {
      // Skip the check while the editor shows another cluster or the past.
      if (!this.#blocked()) await run.check().catch((error: unknown) => this.#app.log.warn(String(error)));
      if (this.#run !== run || !this.#shown) return;
      this.#shown = { ...this.#shown, outcomes: [...run.outcomes] };
      this.#show();
      await new Promise<void>((done) => {
        this.#timer = setTimeout(done, pollInterval);
      });
    }
  }

  async #heal(): Promise<void> {
    const run = this.#run;
    this.#run = undefined;
    await run?.heal();
    if (run && this.#shown) this.#shown = { ...this.#shown, healed: true };
  }

  /**
   * Returns the reason why experiments are blocked, if any. They run only in the present of this window's simulation.
   */
  #blocked(): string | undefined {
    const { real, model } = this.#app;
    if (real !== undefined)
      return t('{0} is a real swarm. Experiments run only on the simulated swarm, so disconnect first.', real);
    if (this.#app.session.guest)
      return t('Another window controls this swarm. Take over the swarm in this window first.');
    return model.clock?.present
      ? t('You can’t cause a fault while the timeline shows an earlier moment. Choose Back to Now first.')
      : undefined;
  }

  #show(): void {
    const { clock } = this.#app.model;
    const blocked = this.#blocked();
    const message: ToPage = {
      kind: 'state',
      strings: pageStrings(),
      offers: experiments().map(({ id, title, does, watch }) => ({ id, title, does, watch })),
      ...(this.#shown && { shown: this.#shown }),
      ...(this.#refusal && { refusal: this.#refusal }),
      ...(blocked !== undefined && { blocked }),
      time: !clock ? '' : clock.paused ? t('Time is paused.') : t('Simulation speed: {0}', speedText(clock.speed)),
      slow: clock !== undefined && !clock.present && (clock.paused || clock.speed === 1),
    };
    void this.#panel.webview.postMessage(message);
  }
}

function pageStrings(): Record<string, string> {
  return {
    title: t('Guided Experiments'),
    choose: t('Choose a fault'),
    watch: t('Watch'),
    break: t('Break It'),
    again: t('Break It Again'),
    heal: t('Heal'),
    healed: t('The simulated fault has ended. The swarm recovers by itself.'),
    expected: t('Expected result'),
    waits: t('not yet'),
    seen: t('happened after {0}', '{0}'),
    missed: t('didn’t happen within {0}', '{0}'),
    ended: t('ended after {0}', '{0}'),
    faster: t('Let Time Run Faster'),
    chaos: t('Run a Chaos Test…'),
  };
}
