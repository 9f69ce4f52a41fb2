import * as vscode from 'vscode';
import { readObservation } from '../../diagnosis';
import type { ProbeResult } from '../../diagnosis/probe/probe';
import { announcementOf, planProbe, probe, probeableNetworks } from '../../diagnosis/probe/probe';
import { LeftBehind } from '../../diagnosis/probe/temporary';
import type { Message } from '../../formats/message';
import { LogReader } from '../../observation/logs';
import type { ExaminedSwarm } from '../../rules/in-swarm';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { readForReport } from '../../trials/doctor/read-for-report';
import type { Examination } from '../../trials/doctor/report';
import { listOpenServers, withListeners, withProbe, withWhatIf } from '../../trials/doctor/report';
import type { WhatIf } from '../../trials/doctor/what-if';
import { outageTexts } from '../../views/model/connection';
import { t } from '../../views/model/l10n';
import { pageHtml } from '../../views/page-html';
import type { App } from '../app';
import { askForJump } from '../cluster/node-engines';
import { timers } from '../cluster/simulation';
import { remedyCommand } from '../commands/remedies';
import { htmlText } from '../stacks/model/html';
import { planStyle } from '../stacks/model/plan-style';
import { trials } from '../thread/trials';
import { confirm } from '../ui/buttons';
import { showError } from '../ui/errors';
import type { Tab } from '../ui/one-tab';
import { showPage } from '../ui/webview-page';
import { drawDiagnosis, messageLine } from './page';
import type { Page } from './protocol';
import { ReportWatch } from './report-watch';
import { silenceInWorkspace } from './silences';

interface Results {
  readonly swarm: ExaminedSwarm;
  readonly diagnosis: Examination;
  readonly time: Date;
  readonly watch: ReportWatch;
  readonly whatIf?: WhatIf;
  readonly probe?: ProbeResult;
}

const maxExactTasks = 500;

/** Matches the requests that start or end a fault. The managers notice some faults late, and others never. */
const faultPath = /^\/lab\/(?:faults|nodes\/[^/]+\/power)/;

const body =
  '<main><div id="heading"></div><div id="buttons" class="buttons"></div><p id="status" role="status"></p><div id="report"></div></main>';

const toolButton = (id: string, label: string, isOff = false, hint = ''): string =>
  `<button id="${id}" title="${htmlText(hint)}"${isOff ? ' disabled' : ''}>${htmlText(label)}</button>`;

/** The tab with the current swarm's diagnosis. It runs one operation at a time. */
export class DoctorTab implements Tab {
  onDispose = () => {};
  #results: Results | undefined;
  #shown: ReturnType<typeof drawDiagnosis> | undefined;
  #running: AbortController | undefined;
  #status = '';
  /** True if an outage has been detected since the report was made. */
  #hasSeenOutage = false;
  #hasAskedForJump = false;
  /** True if a simulated fault has begun or ended since the report was made. */
  #hasSeenFault = false;
  #drawnCondition = '';
  #isClosed = false;

  constructor(
    private readonly app: App,
    private readonly panel: vscode.WebviewPanel,
  ) {
    const stopWatching = app.model.onDidChange(() => {
      this.#hasSeenOutage ||= this.#outage !== undefined;
      if (this.#condition !== this.#drawnCondition) this.#draw();
    });
    const faults = app.onDidChangeLab((path) => {
      if (app.real !== undefined || !faultPath.test(path)) return;
      this.#hasSeenFault = true;
      this.#draw();
    });
    const switching = app.onWillSwitch(() => {
      this.#running?.abort();
      this.#setResults(undefined);
      this.#setStatus(t('The editor has switched to another swarm.'));
    });
    panel.onDidDispose(() => {
      this.#isClosed = true;
      this.#running?.abort();
      stopWatching();
      faults.dispose();
      switching.dispose();
      this.onDispose();
    });
    panel.webview.onDidReceiveMessage((id: unknown) => this.#press(id).catch((error) => showError(app.log, error)));
    void showPage(panel.webview, app.context.extensionUri, 'doctor', (options) =>
      pageHtml(t('Diagnosis'), body, { ...options, style: options.style + planStyle }),
    );
  }

  dispose(): void {
    this.panel.dispose();
  }

  async diagnose(): Promise<Examination | undefined> {
    await this.#runExclusive(async (signal) => {
      this.#setResults(undefined);
      this.#hasSeenOutage = this.#outage !== undefined;
      this.#hasSeenFault = false;
      return this.#examine(signal);
    });
    return this.#report;
  }

  async #examine(signal: AbortSignal, probed?: ProbeResult): Promise<Results> {
    const { client, model, real } = this.app;
    const time = new Date();
    const read = await this.#read(signal);
    const swarm = probed ? withListeners(read, probed) : read;
    // Load the full state, with faults and files, only for a small simulation, because it is slow to load for a large
    // one.
    const isSmall = real === undefined && swarm.tasks !== undefined && swarm.tasks.length <= maxExactTasks;
    const state = isSmall ? await client.lab.state() : undefined;
    const readLogs = new LogReader(client, signal).readAll;
    const whole = await trials.run('fullReport', { swarm, state, host: timers, signal, readLogs });
    const diagnosis = await silenceInWorkspace(whole, swarm, signal);
    if (!signal.aborted) this.app.connections.showLogged(diagnosis.logged ?? []);
    return { swarm, diagnosis, time, watch: new ReportWatch(model, swarm, whole.problems) };
  }

  /** Asks once whether it may reach the nodes through the manager, if the report needs one of them. */
  async #read(signal: AbortSignal): Promise<ExaminedSwarm> {
    const read = () => readForReport(this.app.client, { signal, measuresMemory: true });
    const swarm = await read();
    if (this.#hasAskedForJump || signal.aborted || !swarm.unseen?.some(({ mayJump }) => mayJump)) return swarm;

    this.#hasAskedForJump = true;
    return (await askForJump(this.app)) ? read() : swarm;
  }

  /** The ports that a probe has found decide connections, so the swarm is examined again with them. */
  async #addProbe(results: Results, signal: AbortSignal): Promise<Results> {
    const probed = await this.#probe(listOpenServers(results.diagnosis), signal);
    const examined = probed?.listeners ? await this.#examine(signal, probed) : {};
    return { ...results, ...examined, probe: probed ?? results.probe };
  }

  async #press(id: unknown): Promise<unknown> {
    const results = this.#results;
    switch (id) {
      case 'ready':
        this.#draw();
        return results ?? this.diagnose();
      case 'again':
        return this.diagnose();
      case 'cancel':
        return this.#running?.abort();
      case 'what-if':
        return results && this.#runExclusive(async (signal) => ({ ...results, whatIf: await this.#whatIf(signal) }));
      case 'probe':
        return results && this.#runExclusive((signal) => this.#addProbe(results, signal));
      case 'copy':
        return (
          results &&
          vscode.commands.executeCommand(remedyCommand, {
            copy: await trials.run('reportToCopy', this.#report!, results.swarm),
          })
        );
    }
    const link = typeof id === 'string' ? this.#shown?.links.get(id) : undefined;
    return link && vscode.commands.executeCommand(link.command, link.argument);
  }

  async #whatIf(signal: AbortSignal): Promise<WhatIf> {
    const { client, real } = this.app;
    const [cluster, state] = await Promise.all([
      readCluster(client),
      real === undefined ? client.lab.state() : undefined,
    ]);
    const known = { ...cluster, nodeVolumes: this.#results?.swarm.nodeVolumes };
    return trials.run('whatIf', { cluster: known, state, host: timers, signal, progress: this.#progress });
  }

  /** Probes a network that the user picks. Returns undefined if the user declines. */
  async #probe(servers: readonly string[], signal: AbortSignal): Promise<ProbeResult | undefined> {
    const { client, real } = this.app;
    if (!this.#mayProbe) return undefined;
    const swarm = await readObservation(client, { counts: () => false, signal });
    const networks = probeableNetworks(swarm).map(({ Name }) => ({ label: Name, network: Name }));
    const picked = await vscode.window.showQuickPick(
      [{ label: t('A temporary network'), network: undefined }, ...networks],
      { placeHolder: t('Choose the network to test') },
    );
    if (!picked) return undefined;
    const plan = planProbe(swarm, { network: picked.network, servers });
    const options = { signal, progress: this.#progress };
    if (real === undefined)
      return trials.run('probeCopy', { ...options, plan, state: await client.lab.state(), host: timers });
    const agrees = await confirm(
      t('Run a network probe on the real swarm {0}?', real),
      t('Start the Probe'),
      announcementOf(plan).map(messageLine).join(' '),
    );
    return agrees && !signal.aborted ? this.app.withOwnConnection((own) => probe(own, plan, options)) : undefined;
  }

  /**
   * True if a network probe is allowed. A real swarm must be writable. A simulation needn't be, because the probe runs
   * on a copy.
   */
  get #mayProbe(): boolean {
    return this.app.real === undefined || !this.app.readOnly;
  }

  async #runExclusive(act: (signal: AbortSignal) => Promise<Results>): Promise<void> {
    if (this.#running) return;
    this.#running = new AbortController();
    const { signal } = this.#running;
    this.#setStatus(t('Reading the swarm…'));
    let failure = '';
    try {
      const results = await act(signal);
      if (!signal.aborted) this.#setResults(results);
    } catch (error) {
      // Show a notification, because the tab may be closed by now.
      if (error instanceof LeftBehind) void showError(this.app.log, error);
      if (!signal.aborted) failure = t('The action failed: {0}', (error as Error).message);
    }
    this.#running = undefined;
    this.#setStatus(failure || (signal.aborted ? t('Cancelled.') : ''), failure !== '');
  }

  /** Returns why the swarm can't be read. A simulation that has lost its managers still answers through a worker. */
  get #outage(): string | undefined {
    const { connection, state, swarm } = this.app.model;
    if (connection.outage) return outageTexts(connection)?.text;

    return state === 'running' && swarm !== 'active'
      ? t('No manager answers, and workers can’t list the swarm’s nodes and services.')
      : undefined;
  }

  /** Returns the facts about the swarm that the page depends on, as a text to compare. */
  get #condition(): string {
    return `${this.app.real} ${this.app.readOnly} ${this.#outdated}`;
  }

  /** Returns a notice if the swarm has changed since the report was made, or else an empty string. */
  get #outdated(): string {
    if (!this.#results) return '';
    const outage = this.#outage;
    if (!this.#results.diagnosis.examined)
      return this.#hasSeenOutage && !outage
        ? t('The swarm is reachable again. This report was made during the outage.')
        : '';

    let change = outage;
    if (this.app.model.state === 'running') change ??= this.#results.watch.change();
    if (this.#hasSeenFault) change ??= t('A simulated fault has begun or ended.');
    return change ? t('Outdated: {0} This report was made before that change. Diagnose again.', change) : '';
  }

  get #report(): Examination | undefined {
    if (!this.#results) return undefined;
    const { diagnosis, whatIf, probe } = this.#results;
    const report = whatIf ? withWhatIf(diagnosis, whatIf) : diagnosis;
    return probe ? withProbe(report, probe) : report;
  }

  #setResults(results: Results | undefined): void {
    this.#results = results;
    this.#shown = results && drawDiagnosis(this.app, this.#report!, results.swarm);
  }

  readonly #progress = (step: Message): void => this.#setStatus(`${messageLine(step)}…`);

  #setStatus(status: string, hasFailed = false): void {
    this.#status = hasFailed ? `<span class="bad">${htmlText(status)}</span>` : htmlText(status);
    this.#draw();
  }

  #draw(): void {
    if (this.#isClosed) return;
    const { real } = this.app;
    const outdated = this.#outdated;
    const time = this.#results?.time.toLocaleString(vscode.env.language, { dateStyle: 'medium', timeStyle: 'medium' });
    this.#drawnCondition = this.#condition;
    this.panel.title = outdated ? t('Diagnosis (outdated)') : t('Diagnosis');

    const title = real === undefined ? t('Diagnosis of the simulated swarm') : t('Diagnosis of {0}', real);
    const heading = `<h1>${htmlText(title)}</h1><p class="quiet">${time ? htmlText(t('Diagnosed at {0}', time)) : ''}</p>`;
    const parts = { heading, buttons: this.#drawButtons(), status: this.#status, report: this.#shown?.html ?? '' };
    void this.panel.webview.postMessage({ parts, outdated } satisfies Page);
  }

  #drawButtons(): string {
    const isRunning = this.#running !== undefined;
    const isOff = isRunning || !this.#results;
    const readOnlyHint = t(
      'The network probe needs to create a service, but the connection to this swarm is read-only.',
    );

    return [
      toolButton('again', t('Diagnose Again'), isRunning),
      toolButton('what-if', t('What If a Node Fails?'), isOff),
      toolButton('probe', t('Probe the Network…'), isOff || !this.#mayProbe, this.#mayProbe ? '' : readOnlyHint),
      toolButton('copy', t('Copy as Markdown'), isOff),
      isRunning ? toolButton('cancel', t('Cancel')) : '',
    ].join('');
  }
}
