import { LazyBytes } from '../../formats/lazy-bytes';
import type { EngineRequest, EngineResponse, StreamSink } from '../../simulation/engine/http';
import { EngineUnreachable } from '../../simulation/engine/request/unreachable';
import type { HostedSimulation } from '../hosted-simulation';
import type { SimulationClock } from '../simulation-clock';
import { ListReceiver } from './list-receiver';
import type { FromSimulation, Port, SimulationCommand, ToSimulation } from './messages';
import { RemoteClock } from './remote-clock';
import { SideChannelReader } from './side-channel';

type Answer = Extract<FromSimulation, { kind: 'answer' }>;

interface PendingRequest {
  readonly answered?: (answer: Answer) => void;
  readonly done?: () => void;
  readonly failed: (error: Error) => void;
  readonly input?: EngineRequest['input'];
  /** The method and path, if this is a write request. */
  readonly change?: string;
}

export interface RemoteOptions {
  /** Called with the error when the journal can't be written, and with undefined when it can again. */
  readonly troubled?: (trouble: Error | undefined) => void;
  readonly end: () => Promise<unknown>;
}

/** A proxy for a simulation in another thread, whose work never blocks this thread. */
export class RemoteSimulation implements HostedSimulation {
  readonly clock: SimulationClock;
  readonly damage?: string;
  readonly #port: Port;
  readonly #options: RemoteOptions;
  readonly #time: RemoteClock;
  readonly #lists = new ListReceiver();
  readonly #lane: SideChannelReader;
  readonly #waiting = new Map<number, PendingRequest>();
  readonly #streams = new Map<number, StreamSink>();
  #names: readonly string[];
  #last = 0;
  #ended: Error | undefined;

  /** `open` is the message that the simulation's thread sent when it was ready. */
  constructor(port: Port, open: Extract<FromSimulation, { kind: 'open' }>, options: RemoteOptions) {
    this.#port = port;
    this.#options = options;
    this.#names = open.names;
    if (open.damage !== undefined) this.damage = open.damage;
    this.#time = new RemoteClock(open.reading);
    this.clock = {
      now: () => this.#time.now(),
      sleep: (milliseconds, signal) => this.#sleep(milliseconds, signal),
    };
    const taken = (count: number): void => this.#send({ kind: 'taken', count });
    this.#lane = new SideChannelReader(open.lane, (message) => this.#receive(message), taken);
    port.on('message', (message) => this.#receive(message as FromSimulation));
  }

  get nodeNames(): readonly string[] {
    return this.#names;
  }

  request(node: string, request: EngineRequest): Promise<EngineResponse> {
    return this.#sendRequest(node, request, false);
  }

  relay(node: string, request: EngineRequest): Promise<EngineResponse> {
    return this.#sendRequest(node, request, true);
  }

  /** The write requests that still wait for a response, such as `POST /networks/create`. */
  get unanswered(): readonly string[] {
    return [...this.#waiting.values()].flatMap(({ change }) => change ?? []);
  }

  load(lines: readonly string[]): Promise<void> {
    return this.#sendCommand('load', { lines });
  }

  follow(lines: readonly string[]): Promise<void> {
    return this.#sendCommand('follow', { lines });
  }

  checkpoint(): Promise<void> {
    return this.#sendCommand('checkpoint');
  }

  settle(): Promise<void> {
    return this.#sendCommand('settle');
  }

  release(): Promise<void> {
    return this.#sendCommand('release');
  }

  async close(): Promise<void> {
    if (this.#ended) return;
    await this.#sendCommand('close').finally(() => this.disconnect(new Error('the simulation is closed')));
    await this.#options.end();
  }

  /** Terminates the simulation's thread at once. Changes that it has confirmed are kept. */
  async end(): Promise<void> {
    this.disconnect(new Error('the simulation was ended'));
    await this.#options.end();
  }

  /**
   * Fails all pending requests and ends all streams, because the thread is gone. Returns false if that was already
   * done.
   */
  disconnect(error: Error): boolean {
    if (this.#ended) return false;
    this.#ended = error;
    this.#lane.close();
    for (const { failed } of [...this.#waiting.values()]) failed(error);
    this.#waiting.clear();
    const streams = [...this.#streams.values()];
    this.#streams.clear();
    for (const sink of streams) sink.end();
    return true;
  }

  #send(message: ToSimulation): void {
    if (!this.#ended) this.#port.postMessage(message);
  }

  #sendRequest(node: string, request: EngineRequest, bytes: boolean): Promise<EngineResponse> {
    const { method, path, headers = {}, signal, input } = request;
    // A lazily read file can't be posted to another thread, so its bytes are sent.
    const body = request.body instanceof LazyBytes ? request.body.all() : request.body;
    const id = ++this.#last;
    return new Promise<EngineResponse>((resolve, reject) => {
      if (this.#ended) {
        reject(this.#ended);
        return;
      }
      const gone = (): void => this.#send({ kind: 'gone', id });
      const settle = (): void => {
        this.#waiting.delete(id);
        signal?.removeEventListener('abort', gone);
      };
      this.#waiting.set(id, {
        ...(method !== 'GET' && { change: `${method} ${path}` }),
        answered: (answer) => {
          // For a stream, the abort listener stays registered, because the client may cancel the stream at any time.
          if (answer.stream) this.#waiting.delete(id);
          else settle();
          resolve(this.#response(answer));
        },
        failed: (error) => {
          settle();
          reject(error);
        },
        ...(input && { input }),
      });
      this.#send({ kind: 'ask', id, node, method, path, headers, body, input: input !== undefined, bytes });
      if (signal?.aborted) gone();
      else signal?.addEventListener('abort', gone, { once: true });
    });
  }

  #response(answer: Answer): EngineResponse {
    const { id, status, headers, json, list, text, bytes, hijack, bare } = answer;
    const value = list ? this.#lists.finish(id) : json === undefined ? undefined : JSON.parse(json);
    return {
      status,
      headers,
      ...(value !== undefined && { json: value, own: true }),
      ...(text !== undefined && { text }),
      ...(bytes && { bytes }),
      ...(hijack && { hijack }),
      ...(bare && { bare }),
      ...(answer.stream && { stream: (sink) => this.#begin(id, sink) }),
    };
  }

  #begin(id: number, sink: StreamSink): void {
    if (this.#ended) {
      sink.end();
      return;
    }
    this.#streams.set(id, sink);
    sink.onClose(() => {
      if (this.#streams.delete(id)) this.#send({ kind: 'gone', id });
    });
    this.#send({ kind: 'begin', id });
  }

  #sendCommand(
    command: SimulationCommand,
    more: { readonly lines?: readonly string[]; readonly milliseconds?: number } = {},
  ): Promise<void> {
    if (this.#ended) return Promise.reject(this.#ended);
    const id = ++this.#last;
    return new Promise((done, failed) => {
      this.#waiting.set(id, { done, failed });
      this.#send({ kind: 'do', id, command, ...more });
    });
  }

  async #sleep(milliseconds: number, signal?: AbortSignal): Promise<void> {
    if (signal?.aborted || this.#ended) return;
    const slept = this.#sendCommand('sleep', { milliseconds });
    const id = this.#last;
    // An aborted sleep resolves without waiting for the simulation's thread, which may be busy.
    await new Promise<void>((resolve) => {
      const gone = (): void => {
        this.#send({ kind: 'gone', id });
        resolve();
      };
      signal?.addEventListener('abort', gone, { once: true });
      void slept
        .catch(() => {})
        .then(() => {
          signal?.removeEventListener('abort', gone);
          resolve();
        });
    });
  }

  #receive(message: FromSimulation): void {
    switch (message.kind) {
      case 'part':
        this.#lists.take(message.id, message.part);
        break;
      case 'more':
        this.#lane.read();
        break;
      case 'forget':
        this.#lists.forget(message.batches);
        break;
      case 'answer':
        this.#time.read(message.reading);
        if (message.names) this.#names = message.names;
        this.#waiting.get(message.id)?.answered?.(message);
        break;
      case 'done':
        this.#time.read(message.reading);
        this.#names = message.names;
        this.#waiting.get(message.id)?.done?.();
        this.#waiting.delete(message.id);
        break;
      case 'refused': {
        const { id, node, message: why } = message;
        this.#waiting.get(id)?.failed(node === undefined ? new Error(why) : new EngineUnreachable(node));
        this.#waiting.delete(id);
        break;
      }
      case 'listen':
        this.#listen(message.id);
        break;
      case 'chunk':
        this.#streams.get(message.id)?.write(message.chunk);
        break;
      case 'end': {
        const sink = this.#streams.get(message.id);
        this.#streams.delete(message.id);
        sink?.end();
        break;
      }
      case 'trouble':
        this.#options.troubled?.(message.message === undefined ? undefined : new Error(message.message));
        break;
    }
  }

  #listen(id: number): void {
    const input = this.#waiting.get(id)?.input;
    input?.onData((chunk) => this.#send({ kind: 'input', id, chunk: new Uint8Array(chunk) }));
    input?.onEnd(() => this.#send({ kind: 'end', id }));
  }
}
