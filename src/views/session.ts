import type { SystemInfo } from '../api';
import { EngineClient } from '../client/engine-client';
import type { RequestHandler } from '../client/in-process';
import { wallTime } from '../client/node/wall-time';
import type { SimulationClock } from '../client/simulation-clock';
import type { RawLine, StreamedAnswer, Transport, TransportRequest, TransportResponse } from '../client/transport';
import { glanceHeader, momentHeader } from '../engine/past/moment';
import { t } from './model/l10n';

/** A cluster that is open, simulated or real. */
export interface OpenCluster {
  /** Names of the nodes that can be spoken to, the first one first. */
  nodeNames(): readonly string[];
  /** The door of a node; without a name, of the first. */
  transportFor(node?: string): Transport;
  /** What answers the Engine API for a node of a simulation, for those who listen in its place. */
  engine?(node: string): RequestHandler;
  /** The time of a simulation; a real cluster has the wall's. */
  readonly clock?: SimulationClock;
  /** It is a simulation, so it has a history and `/lab`. */
  readonly simulated?: boolean;
  /** Another window has it: this one only looks. */
  readonly guest?: boolean;
  /** Takes it over from that window. */
  takeOver?(): Promise<void>;
  /** Somebody else changes it: hears of that, and whether it is another history now. */
  follow?(changed: (anew: boolean) => void): void;
  /** Writes down how far time has come, where that is kept. */
  checkpoint?(): Promise<void>;
  close(): Promise<void>;
}

export interface Opening {
  /** Forgets what was saved. */
  readonly fresh: boolean;
  /** Opens what was saved as it was before its last change. */
  readonly undo?: boolean;
}

export interface ClientOptions {
  /** Asks about the present, whatever moment is shown. */
  readonly present?: boolean;
  /** Stays with the simulation while a real swarm is shown. */
  readonly simulated?: boolean;
}

/** Opens a cluster. */
export type Opener = (options: Opening) => Promise<OpenCluster>;

/**
 * The one cluster that the faces look at: the simulation, opened when first needed and opened anew when it is started over,
 * or a real one as long as it is connected. Behind a real one the simulation lives on.
 */
export class Session {
  readonly #opener: Opener;
  /** Hears of each request about the simulation itself that went through: time, faults, reset have no events. */
  onLabChange: (path: string) => void = () => {};
  #opened: Promise<OpenCluster> | undefined;
  #simulated: OpenCluster | undefined;
  #real: OpenCluster | undefined;
  #closed = false;
  #moment: string | undefined;
  /** Ends what is still being asked about the moment on show when another one takes its place. */
  #left = new AbortController();
  /** Lists of the moment are wanted at once, as far as that can be. */
  glance = false;

  constructor(opener: Opener) {
    this.#opener = opener;
  }

  /** The moment of the simulation's history that is on show, as the header names it; undefined for the present. */
  get moment(): string | undefined {
    return this.#moment;
  }

  set moment(moment: string | undefined) {
    if (moment === this.#moment) return;
    this.#moment = moment;
    this.#left.abort(new Error('another moment is on show'));
    this.#left = new AbortController();
  }

  /** The current cluster; with `simulated`, never a real one. */
  open(simulated = false): Promise<OpenCluster> {
    const other = this.#other(simulated);
    return other && !this.#closed ? Promise.resolve(other) : this.simulation();
  }

  /** The cluster that takes the simulation's place for a client. */
  #other(simulated = false): OpenCluster | undefined {
    return simulated && !this.#real?.simulated ? undefined : this.#real;
  }

  /** Whether a simulation has been opened. */
  get isOpen(): boolean {
    return this.#simulated !== undefined;
  }

  /** Whether this window only looks at the simulation of another one. */
  get guest(): boolean {
    return !this.#real && this.#simulated?.guest === true;
  }

  /** The simulation, whether it is on show or not; a failed opening is tried again at the next call. */
  simulation(options: Opening = { fresh: false }): Promise<OpenCluster> {
    if (this.#closed) return Promise.reject(new Error('the swarm is closed'));
    return this.#opened ?? this.#begin(this.#opener(options));
  }

  #begin(opened: Promise<OpenCluster>): Promise<OpenCluster> {
    this.#opened = opened;
    opened.then(
      (cluster) => {
        this.#simulated = cluster;
        cluster.follow?.((anew) => this.onLabChange(anew ? '/lab/journal' : '/lab/clock'));
      },
      () => {
        if (this.#opened === opened) this.#opened = undefined;
      },
    );
    return opened;
  }

  /** Closes the simulation and opens another one. Whoever asks meanwhile waits for that, and does not open the old one again. */
  #replace(options: Opening): Promise<OpenCluster> {
    if (this.#closed) return Promise.reject(new Error('the swarm is closed'));
    const before = this.#opened;
    const closed = async () => (await before?.catch(() => undefined))?.close();
    return this.#begin(closed().then(() => this.#opener(options)));
  }

  /** The time of the simulated cluster, for programs that live beside it. */
  readonly clock: SimulationClock = {
    now: () => ((this.#other(true) ?? this.#simulated)?.clock ?? wallTime).now(),
    sleep: async (milliseconds, signal) => ((await this.open(true)).clock ?? wallTime).sleep(milliseconds, signal),
  };

  /** Puts another cluster on show, in place of an earlier one; undefined shows the simulation again. */
  async show(real: OpenCluster | undefined): Promise<void> {
    const before = this.#real;
    this.#real = real;
    await before?.close();
  }

  /** Closes the simulation and opens a factory-new one. */
  async startOver(): Promise<void> {
    await this.#replace({ fresh: true });
  }

  /** Closes the simulation and opens it again, as another window left it, or as it was before its last change. */
  async reopen(undo = false): Promise<void> {
    await this.#replace({ fresh: false, undo });
    this.onLabChange('/lab/journal');
  }

  /** Takes the simulation over from the window that has it. */
  async takeOver(): Promise<void> {
    await (await this.simulation()).takeOver?.();
  }

  /** Writes down how far the simulation's time has come, if it is open. */
  async checkpoint(): Promise<void> {
    await (await this.#opened?.catch(() => undefined))?.checkpoint?.();
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.#real?.close();
    await (await this.#opened?.catch(() => undefined))?.close();
  }

  /** A client of one node, or of whichever manager answers. It outlives a start over. */
  client(node?: string, options: ClientOptions = {}): EngineClient {
    const now = options.present ? () => undefined : () => this.#moment;
    return new EngineClient(new SessionTransport(this, node, now, options.simulated));
  }

  /**
   * A client for one command. It stays with the cluster and the moment that are on show now: a command that still runs when somebody
   * looks back, or connects to a real swarm, doesn't go on there.
   */
  clientForCommand(node?: string, options: ClientOptions = {}): EngineClient {
    const [real, moment] = [this.#other(options.simulated), options.present ? undefined : this.#moment];
    const check = () => {
      if (this.#other(options.simulated) !== real) {
        throw new Error(t('The editor shows another swarm now. This command began before that, and stops here.'));
      }
      return moment;
    };
    return new EngineClient(new SessionTransport(this, node, check, options.simulated));
  }

  /** What answers the Engine API for a node of the simulation at the moment on show. */
  async engine(node: string): Promise<RequestHandler> {
    const engine = (await this.simulation()).engine?.(node);
    if (!engine) throw new Error('this swarm has no engines to listen for');
    return (request) => {
      const headers = momentOf(this.moment, request.path);
      return engine(headers ? { ...request, headers: { ...request.headers, ...headers } } : request);
    };
  }

  /** What ends a request that is about the moment on show. */
  signalFor({ path, signal }: TransportRequest, moment: string | undefined): AbortSignal | undefined {
    if (moment !== this.#moment || this.#real || momentOf(moment, path) === undefined) return signal;
    return signal ? AbortSignal.any([signal, this.#left.signal]) : this.#left.signal;
  }

  /** What a request says besides: who asks, and about which moment. Another engine is told neither. */
  headersFor(
    request: TransportRequest,
    moment: string | undefined,
    simulated = false,
  ): Readonly<Record<string, string>> {
    if (!simulated && this.#real && !this.#real.simulated) return {};
    const at = momentOf(moment, request.path);
    return { 'user-agent': userAgent, ...at, ...(at && this.glance && { [glanceHeader]: '1' }) };
  }
}

/** How requests of this editor are called in the cluster's history. */
const userAgent = 'Swarmscope';

/** Events are always those of the present: who follows them goes on to do so. The history is the same wherever one looks from. */
const ofNoMoment = /^(\/v[\d.]+)?\/events|^\/lab\/(changes|timeline|branches)/;

function momentOf(moment: string | undefined, path: string): Readonly<Record<string, string>> | undefined {
  return moment === undefined || ofNoMoment.test(path) ? undefined : { [momentHeader]: moment };
}

const unreachable = (error: unknown): boolean =>
  error instanceof Error && /Cannot connect to the Docker daemon/.test(error.message);
const noManager = (response: TransportResponse): boolean =>
  response.status === 503 && /not a swarm manager|Worker nodes can't/.test(JSON.stringify(response.body));

const swarmIn = ({ body }: TransportResponse) => (body as Partial<SystemInfo> | undefined)?.Swarm;

/** Whether an answer is the `/info` of a node that manages no swarm. */
const isOfNoManager = (response: TransportResponse): boolean => swarmIn(response)?.ControlAvailable === false;

const isUnlocked = (response: TransportResponse): boolean => swarmIn(response)?.LocalNodeState !== 'locked';

/**
 * Speaks to the session's cluster. Without a fixed node, a node that is switched off is passed over: any other can answer
 * for the simulation, and any other manager for the swarm.
 */
class SessionTransport implements Transport {
  readonly #session: Session;
  readonly #node: string | undefined;
  /** The moment to ask about. Throws when nothing may be asked any more. */
  readonly #moment: () => string | undefined;
  readonly #simulated: boolean;
  /** The node that answered last. */
  #current: string | undefined;

  constructor(session: Session, node: string | undefined, moment: () => string | undefined, simulated = false) {
    this.#simulated = simulated;
    this.#session = session;
    this.#node = node;
    this.#moment = moment;
  }

  get label(): string {
    return this.#node ?? this.#current ?? 'swarm';
  }

  async request(request: TransportRequest): Promise<TransportResponse> {
    const signal = this.#session.signalFor(request, this.#moment());
    const whole = { ...this.#complete(request), ...(signal && { signal }) };
    const response = await this.#request(whole);
    const { method, path } = request;
    // A worker stands in only until a manager answers again.
    if (path === '/info' && this.#current !== undefined && isOfNoManager(response)) {
      const cluster = await this.#session.open(this.#simulated);
      const other = (isUseless: typeof noManager) => this.#elsewhere(cluster, this.#current, whole, isUseless);
      // A locked manager shows why none answers.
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
      return (await this.#elsewhere(cluster, first, request)) ?? response;
    } catch (error) {
      if (this.#node !== undefined || !unreachable(error)) throw error;
      const other = await this.#elsewhere(cluster, first, request);
      if (!other) throw error;
      return other;
    }
  }

  async open(request: TransportRequest): Promise<StreamedAnswer> {
    const cluster = await this.#session.open(this.#simulated);
    return cluster.transportFor(this.#first(cluster)).open(this.#complete(request));
  }

  async hijack(request: TransportRequest): Promise<RawLine> {
    const cluster = await this.#session.open(this.#simulated);
    return cluster.transportFor(this.#first(cluster)).hijack(this.#complete(request));
  }

  #complete(request: TransportRequest): TransportRequest {
    return {
      ...request,
      headers: { ...this.#session.headersFor(request, this.#moment(), this.#simulated), ...request.headers },
    };
  }

  close(): void {}

  #first(cluster: OpenCluster): string | undefined {
    if (this.#node !== undefined) return this.#node;
    const names = cluster.nodeNames();
    return this.#current !== undefined && names.includes(this.#current) ? this.#current : names[0];
  }

  async #elsewhere(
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
