import type { ProfileName, SystemInfo } from '../api';
import { EngineClient } from '../client/engine-client';
import type { NodeEngines } from '../client/engines/node-engines';
import { simulatedEngines } from '../client/engines/simulated-engines';
import type { RequestHandler } from '../client/in-process';
import { wallTime } from '../client/node/wall-time';
import type { SimulationClock } from '../client/simulation-clock';
import type {
  RawConnection,
  StreamedAnswer,
  Transport,
  TransportRequest,
  TransportResponse,
} from '../client/transport';
import { glanceHeader, momentHeader } from '../simulation/engine/past/moment';
import { t } from './model/l10n';
import type { OpenCluster, Opener, OpenOptions } from './simulation-slot';
import { SimulationSlot } from './simulation-slot';
import { markSender } from './timeline/model/changes';

export type { OpenCluster, Opener, OpenOptions };

export interface ClientOptions {
  /** True to query the present, even while an earlier moment is shown. */
  readonly present?: boolean;
  /** True to use the simulation, even while a real swarm is shown. */
  readonly simulated?: boolean;
}

/**
 * Holds the cluster that all views show: a connected real swarm, or the simulation, which is opened on demand and
 * reopened on a restart. A lesson has a second simulation. The user's own keeps running while another swarm is shown.
 */
export class Session {
  readonly #own: SimulationSlot;
  readonly #lesson: SimulationSlot;
  /** The slot of the simulation that views and terminals use. */
  #slot: SimulationSlot;
  /** Called after each completed `/lab` write, since clock changes, faults and resets have no events. */
  onLabChange: (path: string) => void = () => {};
  #real: OpenCluster | undefined;
  #closed = false;
  #moment: string | undefined;
  /** Aborts pending requests for the displayed past moment when the user goes to another time. */
  #momentAbort = new AbortController();
  /** True to request only a past moment's object lists, which are available before its full state has loaded. */
  listsOnly = false;
  /** The mark of the command that has last written to the simulation. The timeline has it in that command's requests. */
  lastCommand: string | undefined;
  /** Starts from the time, so that the marks differ from those in a saved history. */
  #commandCount = Date.now();

  constructor(opener: Opener, lessonOpener = opener) {
    this.#own = this.#createSlot(opener);
    this.#lesson = this.#createSlot(lessonOpener);
    this.#slot = this.#own;
  }

  #createSlot(opener: Opener): SimulationSlot {
    const slot = new SimulationSlot(async (options) => {
      const cluster = await opener(options);
      cluster.follow?.((isNewHistory) => {
        if (slot === this.#slot) this.onLabChange(isNewHistory ? '/lab/journal' : '/lab/clock');
      });
      return cluster;
    });
    return slot;
  }

  get #simulated(): OpenCluster | undefined {
    return this.#slot.current;
  }

  get isInLesson(): boolean {
    return this.#slot === this.#lesson;
  }

  /** Puts the lesson's simulation in the place of the user's own. Like that, it opens on demand. */
  enterLesson(): void {
    this.#slot = this.#lesson;
  }

  async leaveLesson(): Promise<void> {
    this.#slot = this.#own;
    await this.#lesson.close();
  }

  /** Returns the displayed past moment as it is sent in the request header, or undefined for the present. */
  get moment(): string | undefined {
    return this.#moment;
  }

  set moment(moment: string | undefined) {
    if (moment === this.#moment) return;
    this.#moment = moment;
    this.#momentAbort.abort(new Error('another moment is shown now'));
    this.#momentAbort = new AbortController();
  }

  /** Returns the current cluster. With `simulated`, never returns a real swarm. */
  open(simulated = false): Promise<OpenCluster> {
    const other = this.#other(simulated);
    return other && !this.#closed ? Promise.resolve(other) : this.simulation();
  }

  /** Returns the cluster that a client should use instead of the simulation, if any. */
  #other(simulated = false): OpenCluster | undefined {
    return simulated && !this.#real?.simulated ? undefined : this.#real;
  }

  get isOpen(): boolean {
    return this.#simulated !== undefined;
  }

  /** Returns true if this window only reads another window's simulation. */
  get guest(): boolean {
    return !this.#real && this.#simulated?.guest === true;
  }

  /** Returns the simulation, whether it is shown or not. The next call retries a failed opening. */
  simulation(options: OpenOptions = { fresh: false }): Promise<OpenCluster> {
    if (this.#closed) return Promise.reject(new Error('the swarm is closed'));
    return this.#slot.open(options);
  }

  async #replace(options: OpenOptions, slot = this.#slot): Promise<void> {
    if (this.#closed) throw new Error('the swarm is closed');
    await slot.replace(options);
  }

  /** The simulated cluster's clock, for programs that run beside it. */
  readonly clock: SimulationClock = {
    now: () => ((this.#other(true) ?? this.#simulated)?.clock ?? wallTime).now(),
    sleep: async (milliseconds, signal) => ((await this.open(true)).clock ?? wallTime).sleep(milliseconds, signal),
  };

  /** Shows another cluster and closes the previous one. With undefined, shows the simulation again. */
  async show(real: OpenCluster | undefined): Promise<void> {
    const before = this.#real;
    this.#real = real;
    await before?.close();
  }

  /** Closes the simulation and opens an empty one. */
  async startOver(profile?: ProfileName): Promise<void> {
    await this.#replace({ fresh: true, ...(profile && { profile }) });
  }

  /** Reopens the simulation as another window left it, or with `undo` as it was before its last change. */
  async reopen(undo = false): Promise<void> {
    await this.#replace({ fresh: false, undo });
    this.onLabChange('/lab/journal');
  }

  /** Reopens the user's own simulation while a lesson is shown. */
  reopenOwn(): Promise<void> {
    return this.#replace({ fresh: false }, this.#own);
  }

  async takeOver(): Promise<void> {
    await (await this.simulation()).takeOver?.();
  }

  /** Saves the simulation's current time, if it is open. */
  async checkpoint(): Promise<void> {
    await Promise.all([this.#own.checkpoint(), this.#lesson.checkpoint()]);
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.#real?.close();
    await Promise.all([this.#own.close(), this.#lesson.close()]);
  }

  /** Returns a client for one node, or for any manager that answers. It stays valid after `startOver`. */
  client(node?: string, options: ClientOptions = {}): EngineClient {
    const now = options.present ? () => undefined : () => this.#moment;
    const client = new EngineClient(new SessionTransport(this, node, now, options.simulated));
    if (!options.simulated) client.engines = { engineOf: (other, reach) => this.engines.engineOf(other, reach) };
    return client;
  }

  /**
   * Returns a client bound to the current cluster and moment, so that a running command doesn't follow the user into
   * the past or to another swarm. Its requests are one change, which *Undo* takes back as a whole.
   */
  clientForCommand(node?: string, options: ClientOptions = {}): EngineClient {
    const [real, moment] = [this.#other(options.simulated), options.present ? undefined : this.#moment];
    const slot = this.#slot;
    const check = () => {
      if (this.#other(options.simulated) !== real || (!real && this.#slot !== slot)) {
        throw new Error(t('The command was cancelled, because the editor switched to another swarm while it ran.'));
      }
      return moment;
    };
    const mark = (++this.#commandCount).toString(36);
    const client = new EngineClient(new SessionTransport(this, node, check, options.simulated, mark));
    if (!options.simulated) client.engines = this.engines;
    return client;
  }

  /** The engines of the nodes of the swarm that is shown now. */
  get engines(): NodeEngines {
    return this.#real?.engines ?? simulatedEngines(this.client(), (machine) => this.client(machine));
  }

  /** Returns a simulated node's Engine API handler, which answers for the displayed moment. */
  async engine(node: string): Promise<RequestHandler> {
    const engine = (await this.simulation()).engine?.(node);
    if (!engine) throw new Error('this swarm has no engines to listen for');
    return (request) => {
      const headers = momentOf(this.moment, request.path);
      return engine(headers ? { ...request, headers: { ...request.headers, ...headers } } : request);
    };
  }

  /** Returns a request's abort signal, which also fires when the user leaves the request's moment. */
  signalFor({ path, signal }: TransportRequest, moment: string | undefined): AbortSignal | undefined {
    if (moment !== this.#moment || this.#real || momentOf(moment, path) === undefined) return signal;
    return signal ? AbortSignal.any([signal, this.#momentAbort.signal]) : this.#momentAbort.signal;
  }

  /** Returns the headers for the user agent and the moment. A real engine gets neither. */
  headersFor(
    request: TransportRequest,
    moment: string | undefined,
    simulated = false,
  ): Readonly<Record<string, string>> {
    if (!simulated && this.#real && !this.#real.simulated) return {};
    const at = momentOf(moment, request.path);
    return { 'user-agent': userAgent, ...at, ...(at && this.listsOnly && { [glanceHeader]: '1' }) };
  }
}

/** The user agent that identifies the editor's requests in the cluster's history. */
const userAgent = 'Swarmscope';

/**
 * The paths that ignore the displayed past moment: event streams follow the present, and the history is the same at any
 * time.
 */
const timelessPaths = /^(\/v[\d.]+)?\/events|^\/lab\/(changes|timeline|branches)/;

function momentOf(moment: string | undefined, path: string): Readonly<Record<string, string>> | undefined {
  return moment === undefined || timelessPaths.test(path) ? undefined : { [momentHeader]: moment };
}

const unreachable = (error: unknown): boolean =>
  error instanceof Error && /Cannot connect to the Docker daemon/.test(error.message);
const noManager = (response: TransportResponse): boolean =>
  response.status === 503 && /not a swarm manager|Worker nodes can't/.test(JSON.stringify(response.body));

const swarmIn = ({ body }: TransportResponse) => (body as Partial<SystemInfo> | undefined)?.Swarm;

/** Returns true if a response is the `/info` of a node that isn't a manager. */
const isOfNoManager = (response: TransportResponse): boolean => swarmIn(response)?.ControlAvailable === false;

const isUnlocked = (response: TransportResponse): boolean => swarmIn(response)?.LocalNodeState !== 'locked';

/**
 * The transport to the session's cluster. Unless it is bound to one node, it skips powered-off nodes: any other node
 * can answer requests about the simulation itself, and any other manager those about the swarm.
 */
class SessionTransport implements Transport {
  readonly #session: Session;
  readonly #node: string | undefined;
  /** Returns the past moment to query, if any. Throws if the client may send no more requests. */
  readonly #moment: () => string | undefined;
  readonly #simulated: boolean;
  readonly #mark: string | undefined;
  /** The node that answered last. */
  #current: string | undefined;

  constructor(
    session: Session,
    node: string | undefined,
    moment: () => string | undefined,
    simulated = false,
    mark?: string,
  ) {
    this.#simulated = simulated;
    this.#mark = mark;
    this.#session = session;
    this.#node = node;
    this.#moment = moment;
  }

  get label(): string {
    return this.#node ?? this.#current ?? 'swarm';
  }

  async request(request: TransportRequest): Promise<TransportResponse> {
    const signal = this.#session.signalFor(request, this.#moment());
    const whole = { ...this.#withHeaders(request), ...(signal && { signal }) };
    const response = await this.#request(whole);
    const { method, path } = request;
    // If a worker answered `/info`, try the other nodes, so that the views return to a manager as soon as one answers.
    if (path === '/info' && this.#current !== undefined && isOfNoManager(response)) {
      const cluster = await this.#session.open(this.#simulated);
      const other = (isUseless: typeof noManager) => this.#tryOtherNodes(cluster, this.#current, whole, isUseless);
      // If no manager is active, prefer a locked manager's response, because it shows that the swarm is locked.
      return (await other(isOfNoManager)) ?? (isUnlocked(response) ? await other(isUnlocked) : undefined) ?? response;
    }
    if (path.startsWith('/lab/') && method !== 'GET' && path !== '/lab/dns' && path !== '/lab/http') {
      this.#session.onLabChange(path);
    }
    return response;
  }

  async #request(request: TransportRequest): Promise<TransportResponse> {
    const cluster = await this.#session.open(this.#simulated);
    const first = this.#first(cluster);
    try {
      const response = await cluster.transportFor(first).request(request);
      if (this.#node !== undefined || request.path.startsWith('/lab') || !noManager(response)) return response;
      return (await this.#tryOtherNodes(cluster, first, request)) ?? response;
    } catch (error) {
      if (this.#node !== undefined || !unreachable(error)) throw error;
      const other = await this.#tryOtherNodes(cluster, first, request);
      if (!other) throw error;
      return other;
    }
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    const cluster = await this.#session.open(this.#simulated);
    return cluster.transportFor(this.#first(cluster)).open(this.#withHeaders(request));
  }

  async hijack(request: TransportRequest): Promise<RawConnection> {
    const cluster = await this.#session.open(this.#simulated);
    return cluster.transportFor(this.#first(cluster)).hijack(this.#withHeaders(request));
  }

  #withHeaders(request: TransportRequest): TransportRequest {
    const own = this.#session.headersFor(request, this.#moment(), this.#simulated);
    const headers = { ...own, ...request.headers };
    const isSimulated = 'user-agent' in own;
    if (!isSimulated || this.#mark === undefined || request.method === 'GET') return { ...request, headers };

    this.#session.lastCommand = this.#mark;
    return { ...request, headers: { ...headers, 'user-agent': markSender(headers['user-agent'] ?? '', this.#mark) } };
  }

  close(): void {}

  #first(cluster: OpenCluster): string | undefined {
    if (this.#node !== undefined) return this.#node;
    const names = cluster.nodeNames();
    return this.#current !== undefined && names.includes(this.#current) ? this.#current : names[0];
  }

  async #tryOtherNodes(
    cluster: OpenCluster,
    tried: string | undefined,
    request: TransportRequest,
    isUseless = noManager,
  ): Promise<TransportResponse | undefined> {
    for (const name of cluster.nodeNames()) {
      if (name === tried) continue;
      const response = await cluster
        .transportFor(name)
        .request(request)
        .catch((error: unknown) => {
          if (unreachable(error)) return undefined;
          throw error;
        });
      if (!response || (!request.path.startsWith('/lab') && isUseless(response))) continue;
      if (!request.path.startsWith('/lab')) this.#current = name;
      return response;
    }
    return undefined;
  }
}
