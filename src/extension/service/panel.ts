import * as vscode from 'vscode';
import type { Service } from '../../api';
import type { SwarmProblem } from '../../diagnosis';
import { isRecord } from '../../formats/collections';
import { TreeElement } from '../../views/model/rows/row-tree';
import { joinDescription } from '../../views/model/rows/rows';
import { serviceRow } from '../../views/model/rows/service-rows';
import { viewTitleMarks } from '../../views/model/status';
import { pageHtml } from '../../views/page-html';
import type { PageAction } from '../../views/service/page';
import { buildMissingPage, buildServicePage } from '../../views/service/page';
import type { ServicePage } from '../../views/service/protocol';
import type { RecentLog } from '../../views/service/recent-log';
import { readRecentLog } from '../../views/service/recent-log';
import { ServiceUsage } from '../../views/service/usage';
import type { App } from '../app';
import { applyRemedy, remedyButtons } from '../commands/remedies';
import { changesSwarm } from '../manifest/commands';
import { eachSecond } from '../ui/each-second';
import { showError } from '../ui/errors';
import { followOutage } from '../ui/outage';
import { showPage } from '../ui/webview-page';

/** The milliseconds between two readings of the log and the usage. Neither they nor ages cause an event. */
const readInterval = 5_000;

/** The tab with a service's page. It follows the service's name, so it outlasts a new deployment. */
export class ServicePanel {
  readonly #app: App;
  readonly #actions = new Map<string, PageAction>();
  #name = '';
  #log: RecentLog | undefined;
  #usage: ServiceUsage | undefined;
  #isClosed = false;
  /** The fix of the last problem, after a copy has tried it. */
  #tried: { readonly key: string; fix: Pick<SwarmProblem, 'fix' | 'command' | 'mayRollBack'> } | undefined;

  constructor(
    app: App,
    readonly tab: vscode.WebviewPanel,
  ) {
    this.#app = app;
    tab.iconPath = new vscode.ThemeIcon('layers');
    void showPage(tab.webview, app.context.extensionUri, 'service', (options) =>
      pageHtml('Service', '<main id="service"></main>', options),
    );

    const drawSoon = eachSecond(() => this.#draw());
    const timer = setInterval(() => this.#read(), readInterval);
    const subscriptions = vscode.Disposable.from(
      followOutage(app, tab.webview),
      tab.webview.onDidReceiveMessage((message) => this.#receive(message).catch((error) => showError(app.log, error))),
      tab.onDidChangeViewState(() => {
        if (tab.visible && !this.#usage) this.#read();
        drawSoon();
      }),
      // Another swarm may have a service of the same name.
      app.onWillSwitch(() => tab.dispose()),
      { dispose: app.model.onDidChange(drawSoon) },
      { dispose: app.connections.onDidChange(drawSoon) },
    );
    tab.onDidDispose(() => {
      this.#isClosed = true;
      clearInterval(timer);
      subscriptions.dispose();
    });
  }

  show(name: string): void {
    if (name !== this.#name) this.#log = undefined;
    if (name !== this.#name) this.#usage = undefined;
    this.#name = name;
    this.#draw();
    this.#read();
  }

  get #service(): Service | undefined {
    return this.#app.model.objects.services.values().find(({ Spec }) => Spec.Name === this.#name);
  }

  async #receive(message: unknown): Promise<void> {
    const { kind, id } = isRecord(message) ? message : {};
    if (kind === 'ready') return this.#draw();

    const action = kind === 'press' && typeof id === 'string' && this.#actions.get(id);
    const service = this.#service;
    if (!action || !service) return;

    const argument = action.argument ?? new TreeElement(serviceRow(this.#app.model, service), undefined);
    await vscode.commands.executeCommand(`swarmscope.${action.command}`, argument);
  }

  /** Reads what the model lacks, but only while the page is in sight. */
  #read(): void {
    const id = this.#service?.ID;
    if (!id || !this.tab.visible || this.#app.model.connection.outage) {
      this.#usage = undefined;
      return;
    }

    if (this.#usage?.service !== id) this.#usage = new ServiceUsage(id, () => this.#draw());
    void this.#usage.read(this.#app);
    void this.#readLog(id);
  }

  async #readLog(id: string): Promise<void> {
    const { model, client } = this.#app;
    const log = await readRecentLog(model, client, id);
    if (id === this.#service?.ID) this.#log = log;
    this.#draw();
  }

  #draw(): void {
    if (this.#isClosed) return;

    const app = this.#app;
    this.tab.title = joinDescription(this.#name, viewTitleMarks(app));
    if (!this.tab.visible) return;

    const service = this.#service;
    this.#actions.clear();
    void this.tab.webview.postMessage(service ? this.#build(service) : buildMissingPage(app.model, this.#name));
  }

  /** Returns the service's worst problem. It has only general advice until a copy has tried its fix, once for each spec. */
  #findCause({ ID, Version }: Service): SwarmProblem | undefined {
    const problem = this.#app.model.health.of(ID);
    if (!problem?.repair) return problem;

    const key = JSON.stringify([ID, Version, problem.repair.steps]);
    if (this.#tried?.key !== key) {
      this.#tried = { key, fix: { fix: problem.repair.title, command: undefined } };
      void this.#tryFix(problem, key);
    }
    return { ...problem, ...this.#tried.fix };
  }

  async #tryFix(problem: SwarmProblem, key: string): Promise<void> {
    const { triedProblem } = await import('../doctor/tried-problem');
    const { fix, command, mayRollBack } = await triedProblem(this.#app, problem);
    if (this.#tried?.key === key) this.#tried.fix = { fix, command, mayRollBack };
    this.#draw();
  }

  #build(service: Service): ServicePage {
    const app = this.#app;
    const problem = this.#findCause(service);
    const buttons = problem ? remedyButtons(app, problem, service) : [];
    const remedies = buttons.map((button) => ({ ...button, id: button.label, command: applyRemedy.id }));

    const offer = (action: PageAction) => {
      // A click on the previous service's page must not reach this service.
      const id = `${service.ID} ${action.id}`;
      const isOff = app.readOnly && changesSwarm(action.command);
      if (!isOff) this.#actions.set(id, action);
      return { id, label: action.label, isOff };
    };
    return buildServicePage({
      model: app.model,
      service,
      connections: app.connections.state,
      problem,
      remedies,
      log: this.#log,
      usage: this.#usage?.answers ?? new Map(),
      offer,
    });
  }
}
