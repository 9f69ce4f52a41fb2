import type * as vscode from 'vscode';
import type { ProfileName } from '../../api';
import type { SimulationEnded } from '../../client/background/simulation-ended';
import { EngineClient } from '../../client/engine-client';
import type { NodeEngines } from '../../client/engines/node-engines';
import type { ClusterModel } from '../../views/model/cluster-model';
import { t } from '../../views/model/l10n';
import type { OpenCluster, Session } from '../../views/session';
import type { TimeTravel } from '../../views/timeline/time-travel';
import { showError } from '../ui/errors';
import { notifySimulationEnded } from '../ui/simulation-ended';
import { ConnectionNames } from './connection-name';
import type { RealTarget } from './real';
import { openReal } from './real';

interface ActiveSwarmOptions {
  readonly session: Session;
  readonly model: ClusterModel;
  readonly travel: TimeTravel;
  readonly log: vscode.LogOutputChannel;
  /** Called just before the editor connects to a real cluster or leaves one. */
  willSwitch(): void;
  /** Saves the active real swarm, so that a reloaded window reconnects to it. Undefined clears the saved value. */
  remember(place: RealTarget | undefined): unknown;
  /** Returns true if the user has agreed to logins through the manager at this address. */
  mayJump?(host: string): boolean;
}

/** Selects the cluster that all views show: the simulation, a file's cluster, or a real one. */
export class ActiveSwarm {
  readonly #options: ActiveSwarmOptions;
  readonly #names = new ConnectionNames();
  #started: Promise<void> | undefined;
  /** Set while a reloaded window reconnects to its real swarm. The simulation isn't opened meanwhile. */
  #resuming: Promise<void> | undefined;
  #real: string | undefined;
  #place: RealTarget | undefined;
  #file: string | undefined;
  #access = { readOnly: false };

  constructor(options: ActiveSwarmOptions) {
    this.#options = options;
  }

  get real(): string | undefined {
    return this.#real;
  }

  get realLabel(): string | undefined {
    return this.#real && this.#place?.label;
  }

  get realHost(): string | undefined {
    return this.#real && this.#place?.endpoint.host;
  }

  /** The name of the file that the active cluster was opened from, if any. */
  get file(): string | undefined {
    return this.#file;
  }

  get readOnly(): boolean {
    return this.#real === undefined ? this.#options.session.guest || this.#file !== undefined : this.#access.readOnly;
  }

  setReadOnly(readOnly: boolean): void {
    if (this.#real === undefined) throw new Error(t('Connect to a real swarm first.'));
    this.#access.readOnly = readOnly;
    this.#options.model.redraw();
  }

  get isOpen(): boolean {
    return this.#started !== undefined;
  }

  /** Opens the cluster and subscribes to it, once. `again` retries a failed start. */
  start(again = false): Promise<void> {
    const { session, model, log } = this.#options;
    if (this.#resuming) return this.#resuming.then(() => this.start(again));
    if (this.#real !== undefined) return this.#startReal(again);
    if (again && model.state === 'failed') this.#started = undefined;
    if (!this.#started) {
      this.#started = session.open().then(() => model.start());
      this.#started.catch((error: unknown) => {
        model.fail(error);
        void showError(log, error);
      });
    }
    return this.#started;
  }

  /**
   * Starts the model on a real swarm, and rejects if the swarm has never answered. The model retries by itself, and the
   * views show the cause.
   */
  async #startReal(again: boolean): Promise<void> {
    const { model } = this.#options;
    if (again && model.state === 'failed') await model.refresh();
    this.#started ??= model.start().catch(() => {});
    await this.#started;
    if (model.state === 'failed') throw new Error(model.failure);
  }

  /** Opens a new, empty simulation. Throws while a real cluster is active. */
  async startOver(profile?: ProfileName): Promise<void> {
    await this.showSimulation();
    await this.#restart(() => this.#options.session.startOver(profile));
  }

  /** Leaves a file's cluster. Throws while a real cluster is active. */
  async showSimulation(): Promise<void> {
    await this.#resuming;
    if (this.#file !== undefined) await this.#switchTo(undefined, {});
    if (this.#real !== undefined)
      throw new Error(t('The editor is connected to a real swarm. Return to the simulation first.'));
  }

  /** Shows the lesson's simulation, with a new swarm if `fresh`. Throws while a real cluster is active. */
  async enterLesson(fresh: boolean): Promise<void> {
    const { session } = this.#options;
    await this.showSimulation();
    await this.#restart(() => {
      session.enterLesson();
      return fresh ? session.startOver() : session.simulation();
    });
  }

  leaveLesson(): Promise<void> {
    return this.#restartIfShown(() => this.#options.session.leaveLesson());
  }

  #restartIfShown(replace: () => Promise<void>): Promise<void> {
    return this.#real === undefined && this.#file === undefined ? this.#restart(replace) : replace();
  }

  /** Replaces the simulation that the views show, and subscribes to the new one. */
  async #restart(replace: () => Promise<unknown>): Promise<void> {
    const { model, travel } = this.#options;
    model.opening();
    travel.forget();
    this.#started = replace().then(() => model.start());
    this.#started.catch((error: unknown) => model.fail(error));
    await this.#started;
  }

  /** Reports that the simulation crashed, and fails the model if the simulation is active. */
  onSimulationEnded(error: SimulationEnded): void {
    const { model, log } = this.#options;
    if (this.#real === undefined && this.#file === undefined) model.fail(error);
    void notifySimulationEnded(log, error);
  }

  /** Reopens a simulation that crashed. With `undo`, its last change is dropped. */
  openAgain(undo: boolean): Promise<void> {
    return this.#restartIfShown(() => this.#options.session.reopen(undo));
  }

  /** Shows a file's cluster, which the caller must close. Undefined returns to the simulation. */
  showFile(shown: { readonly name: string; readonly cluster: OpenCluster } | undefined): Promise<void> {
    return this.#switchTo(shown && { ...shown.cluster, close: async () => {} }, shown ? { file: shown.name } : {});
  }

  /** Switches to a real cluster. If the engine is unreachable, throws before anything changes. */
  async connect(place: RealTarget, readOnly = false): Promise<void> {
    await this.#resuming;
    const access = { readOnly };
    const cluster = await openReal(place, access, this.#options.mayJump);
    try {
      await cluster.transportFor().request({ method: 'GET', path: '/version' });
    } catch (error) {
      await cluster.close();
      throw error;
    }
    const name = await this.#names.of(place, cluster.transportFor());
    this.#access = access;
    this.#place = place;
    await this.#switchTo(cluster, { real: name });
  }

  /**
   * Reconnects, read only, to the real swarm from before the window was reloaded, even if that swarm doesn't respond.
   * `start` then subscribes to it.
   */
  resume(finding: Promise<RealTarget>): Promise<void> {
    const resumed = finding.then(async (place) => {
      const access = { readOnly: true };
      const cluster = await openReal(place, access, this.#options.mayJump);
      const name = await this.#names.of(place, cluster.transportFor());
      this.#options.willSwitch();
      [this.#access, this.#place, this.#real] = [access, place, name];
      await this.#options.session.show(cluster);
    });
    const end = () => {
      this.#resuming = undefined;
    };
    this.#resuming = resumed.then(end, end);
    return resumed;
  }

  /** Runs `act` on a second connection to the real cluster, with the current access mode. */
  async withOwnConnection<T>(act: (client: EngineClient, engines: NodeEngines) => Promise<T>): Promise<T> {
    if (this.#real === undefined || !this.#place) throw new Error(t('Connect to a real swarm first.'));
    await using cluster = await openReal(this.#place, { ...this.#access }, this.#options.mayJump);
    const client = new EngineClient(cluster.transportFor());
    client.engines = cluster.engines;
    return await act(client, cluster.engines);
  }

  disconnect(): Promise<void> {
    return this.#switchTo(undefined, {});
  }

  /** Reloads all objects. During an outage, the views keep the old data until the manager answers. */
  async reconnect(): Promise<void> {
    if (this.#options.model.connection.outage) return this.#options.model.refresh();
    this.#options.model.stop();
    this.#started = undefined;
    await this.start();
  }

  async #switchTo(cluster: OpenCluster | undefined, names: { real?: string; file?: string }): Promise<void> {
    const { session, model, travel, willSwitch, remember } = this.#options;
    if (this.#resuming) await this.#resuming;
    if (names.real !== this.#real) willSwitch();
    model.stop();
    travel.forget();
    this.#real = names.real;
    this.#file = names.file;
    this.#started = undefined;
    remember(names.real === undefined ? undefined : this.#place);
    await session.show(cluster);
    await this.start().catch((error: unknown) => {
      // Stay connected to a real swarm whose objects can't be listed, so that the user can diagnose it.
      if (names.real === undefined) throw error;
    });
  }
}
