import type * as vscode from 'vscode';
import type { SimulationEnded } from '../../client/background/simulation-ended';
import { EngineClient } from '../../client/engine-client';
import type { ClusterModel } from '../../views/model/cluster-model';
import { t } from '../../views/model/l10n';
import type { OpenCluster, Session } from '../../views/session';
import type { Travel } from '../../views/timeline/travel';
import { tellEnded } from '../ui/ended';
import { showError } from '../ui/errors';
import { ConnectionNames } from './connection-name';
import type { RealPlace } from './real';
import { openReal } from './real';

interface Faces {
  readonly session: Session;
  readonly model: ClusterModel;
  readonly travel: Travel;
  readonly log: vscode.LogOutputChannel;
  /** Is called just before a real cluster is shown or left. */
  willSwitch(): void;
  /** Stores the real swarm on show for the next window; undefined when there is none. */
  remember(place: RealPlace | undefined): unknown;
}

/** Which cluster all faces show: the simulation, one from a file, or a real one. */
export class OnShow {
  readonly #faces: Faces;
  readonly #names = new ConnectionNames();
  #started: Promise<void> | undefined;
  /** Set while the last window's connection is restored. Nothing opens the simulation meanwhile. */
  #resuming: Promise<void> | undefined;
  #real: string | undefined;
  #place: RealPlace | undefined;
  #file: string | undefined;
  #access = { readOnly: false };

  constructor(faces: Faces) {
    this.#faces = faces;
  }

  /** Name of the real cluster on show, if it is one. */
  get real(): string | undefined {
    return this.#real;
  }

  /** The context or the whole address that `real` stands for. */
  get realLabel(): string | undefined {
    return this.#real && this.#place?.label;
  }

  /** Name of the file whose cluster is on show, if one is. */
  get file(): string | undefined {
    return this.#file;
  }

  /** Whether the current cluster refuses changes. */
  get readOnly(): boolean {
    return this.#real === undefined ? this.#faces.session.guest || this.#file !== undefined : this.#access.readOnly;
  }

  /** Switches the connection to the real cluster. */
  setReadOnly(readOnly: boolean): void {
    if (this.#real === undefined) throw new Error(t('Connect to a real swarm first.'));
    this.#access.readOnly = readOnly;
    this.#faces.model.redraw();
  }

  /** Whether a cluster was opened, or is being opened. */
  get isOpen(): boolean {
    return this.#started !== undefined;
  }

  /** Opens the cluster and follows it; the same promise each time. `again`: a failed start is repeated. */
  start(again = false): Promise<void> {
    const { session, model, log } = this.#faces;
    if (this.#resuming) return this.#resuming.then(() => this.start(again));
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

  /** Opens a factory-new simulation. Throws while a real cluster is on show. */
  async startOver(): Promise<void> {
    const { session, model, travel } = this.#faces;
    await this.#resuming;
    if (this.#file !== undefined) await this.#put(undefined, {});
    if (this.#real !== undefined)
      throw new Error(t('The editor is connected to a real swarm. Return to the simulation first.'));
    model.opening();
    travel.forget();
    this.#started = session.startOver().then(() => model.start());
    this.#started.catch((error: unknown) => model.fail(error));
    await this.#started;
  }

  /** The simulation ended by itself: where it is on show, nothing is. */
  lost(error: SimulationEnded): void {
    const { model, log } = this.#faces;
    if (this.#real === undefined && this.#file === undefined) model.fail(error);
    void tellEnded(log, error);
  }

  /** Opens a simulation that ended; `undo`: as it was before its last change. */
  async openAgain(undo: boolean): Promise<void> {
    const { session, model, travel } = this.#faces;
    if (this.#real !== undefined || this.#file !== undefined) return session.reopen(undo);
    model.opening();
    travel.forget();
    this.#started = session.reopen(undo).then(() => model.start());
    this.#started.catch((error: unknown) => model.fail(error));
    await this.#started;
  }

  /** Shows the cluster of a file, which whoever opened it closes; undefined shows the simulation again. */
  showFile(shown: { readonly name: string; readonly cluster: OpenCluster } | undefined): Promise<void> {
    return this.#put(shown && { ...shown.cluster, close: async () => {} }, shown ? { file: shown.name } : {});
  }

  /** Shows a real cluster. What cannot even be spoken to is refused before anything changes. */
  async connect(place: RealPlace, readOnly = false): Promise<void> {
    await this.#resuming;
    const access = { readOnly };
    const cluster = await openReal(place, access);
    try {
      await cluster.transportFor().request({ method: 'GET', path: '/version' });
    } catch (error) {
      await cluster.close();
      throw error;
    }
    const name = await this.#names.of(place, cluster.transportFor());
    this.#access = access;
    this.#place = place;
    await this.#put(cluster, { real: name });
  }

  /** Puts the last window's real swarm on show, read only, even if it doesn't answer. `start` follows it. */
  resume(finding: Promise<RealPlace>): Promise<void> {
    const resumed = finding.then(async (place) => {
      const access = { readOnly: true };
      const cluster = await openReal(place, access);
      const name = await this.#names.of(place, cluster.transportFor());
      this.#faces.willSwitch();
      [this.#access, this.#place, this.#real] = [access, place, name];
      await this.#faces.session.show(cluster);
    });
    const end = () => {
      this.#resuming = undefined;
    };
    this.#resuming = resumed.then(end, end);
    return resumed;
  }

  /** Lends a second connection to the real cluster, with the access that the first one has now. */
  async withOwnConnection<T>(act: (client: EngineClient) => Promise<T>): Promise<T> {
    if (this.#real === undefined || !this.#place) throw new Error(t('Connect to a real swarm first.'));
    const cluster = await openReal(this.#place, { ...this.#access });
    try {
      return await act(new EngineClient(cluster.transportFor()));
    } finally {
      await cluster.close();
    }
  }

  /** Shows the simulation again. */
  disconnect(): Promise<void> {
    return this.#put(undefined, {});
  }

  /** Follows the cluster on show anew. */
  async reconnect(): Promise<void> {
    this.#faces.model.stop();
    this.#started = undefined;
    await this.start();
  }

  async #put(cluster: OpenCluster | undefined, names: { real?: string; file?: string }): Promise<void> {
    const { session, model, travel, willSwitch, remember } = this.#faces;
    if (this.#resuming) await this.#resuming;
    if (names.real !== this.#real) willSwitch();
    model.stop();
    travel.forget();
    this.#real = names.real;
    this.#file = names.file;
    this.#started = undefined;
    remember(names.real === undefined ? undefined : this.#place);
    await session.show(cluster);
    await this.start();
  }
}
