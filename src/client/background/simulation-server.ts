import type { Transferable } from 'node:worker_threads';
import { MessageChannel } from 'node:worker_threads';
import { materializeBytes } from '../../formats/lazy-bytes';
import type { EngineRequest, EngineResponse } from '../../simulation/engine/http';
import { ClientConnection } from '../../simulation/engine/journal/client-connection';
import { wholeBody } from '../../simulation/engine/listeners/whole-body';
import { EngineUnreachable } from '../../simulation/engine/request/unreachable';
import { asHostedSimulation } from '../hosted-simulation';
import type { OpenSimulation } from '../simulation';
import { ListSender } from './list-sender';
import type { ClockReading, FromSimulation, Port, ToSimulation } from './messages';
import { SideChannelWriter } from './side-channel';

/** Lists with more items than this are sent in parts. */
const maxUnsplitLength = 20;

type RequestMessage = Extract<ToSimulation, { kind: 'ask' }>;
type CommandMessage = Extract<ToSimulation, { kind: 'do' }>;

interface OpenRequest {
  readonly line: ClientConnection;
  begin?: () => void;
  readonly closers: (() => void)[];
}

export class SimulationServer {
  readonly #port: Port;
  readonly #simulation: OpenSimulation;
  readonly #lane: SideChannelWriter;
  readonly #lists: ListSender;
  readonly #requests = new Map<number, OpenRequest>();
  #names: readonly string[] = [];
  #lastSent: { readonly cluster: object; readonly count: number } | undefined;

  constructor(port: Port, simulation: OpenSimulation) {
    this.#port = port;
    this.#simulation = simulation;
    port.on('message', (message) => this.#receive(message as ToSimulation));
    const { damage } = simulation;
    const { port1, port2: lane } = new MessageChannel();
    this.#lane = new SideChannelWriter(port1, () => this.#send({ kind: 'more' }));
    this.#lists = new ListSender(this.#lane);
    const open = { kind: 'open', reading: this.#reading(), names: this.#newNames()!, lane } as const;
    this.#send({ ...open, ...(damage !== undefined && { damage }) }, [lane]);
  }

  /** The number of requests whose responses aren't complete. */
  get open(): number {
    return this.#requests.size;
  }

  #send(message: FromSimulation, transfer: readonly Transferable[] = []): void {
    this.#port.postMessage(message, transfer);
  }

  #receive(message: ToSimulation): void {
    if (message.kind === 'taken') {
      this.#lane.acknowledge(message.count);
      return;
    }
    if (message.kind === 'ask') {
      void this.#answer(message);
      return;
    }
    if (message.kind === 'do') {
      void this.#runCommand(message);
      return;
    }
    const open = this.#requests.get(message.id);
    if (!open) return;
    if (message.kind === 'begin') open.begin?.();
    else if (message.kind === 'input') open.line.data(message.chunk);
    else if (message.kind === 'end') open.line.end();
    else this.#close(message.id);
  }

  #close(id: number): void {
    const open = this.#requests.get(id);
    if (!open) return;
    this.#requests.delete(id);
    open.line.gone();
    for (const closer of open.closers.splice(0)) closer();
  }

  async #answer(asked: RequestMessage): Promise<void> {
    const { id, node, method, path, headers, body } = asked;
    const line = new ClientConnection();
    this.#requests.set(id, { line, closers: [] });
    const request: EngineRequest = {
      method,
      path,
      headers,
      body,
      signal: line.signal,
      ...(asked.input && { input: this.#inputOf(id, line) }),
    };
    try {
      const answer = await this.#simulation.live.request(node, request);
      await this.#sendResponse(id, answer, asked.bytes);
    } catch (error) {
      this.#requests.delete(id);
      this.#refuse(id, error);
    }
  }

  /** Asks the client's thread for a request's input only when the engine first subscribes to that input. */
  #inputOf(id: number, line: ClientConnection): NonNullable<EngineRequest['input']> {
    let asked = false;
    return {
      onData: (listener) => {
        line.input.onData(listener);
        if (!asked) this.#send({ kind: 'listen', id });
        asked = true;
      },
      onEnd: (listener) => line.input.onEnd(listener),
    };
  }

  async #sendResponse(id: number, answer: EngineResponse, asBytes: boolean): Promise<void> {
    const { status, headers, json, lasting = false, text, hijack, bare, stream } = answer;
    let { bytes } = answer;
    const list = !asBytes && Array.isArray(json) && (lasting || json.length > maxUnsplitLength);
    if (list) await this.#lists.send(id, json, lasting);
    else if (asBytes && !stream) bytes = wholeBody(answer);
    const own = bytes && new Uint8Array(materializeBytes(bytes));
    const names = this.#newNames();
    if (stream) this.#prepare(id, stream);
    else this.#requests.delete(id);
    const told = {
      kind: 'answer',
      id,
      reading: this.#reading(),
      ...(names && { names }),
      status,
      headers,
      ...(list ? { list } : own ? { bytes: own } : json !== undefined ? { json: JSON.stringify(json) } : { text }),
      stream: stream !== undefined,
      ...(hijack && { hijack }),
      ...(bare && { bare }),
    } as const;
    // The response must arrive after the parts of its list, so it uses the same channel.
    if (list) this.#lane.send(told);
    else this.#send(told, own && [own.buffer]);
  }

  #prepare(id: number, stream: NonNullable<EngineResponse['stream']>): void {
    const open = this.#requests.get(id);
    if (!open) return;
    open.begin = () => {
      delete open.begin;
      stream({
        write: (chunk) => {
          if (this.#requests.has(id)) this.#send({ kind: 'chunk', id, chunk });
        },
        end: () => {
          if (this.#requests.has(id)) this.#send({ kind: 'end', id });
          this.#close(id);
        },
        onClose: (listener) => {
          if (this.#requests.has(id)) open.closers.push(listener);
          else listener();
        },
      });
    };
  }

  async #runCommand({ id, command, lines = [], milliseconds = 0 }: CommandMessage): Promise<void> {
    const line = new ClientConnection();
    this.#requests.set(id, { line, closers: [] });
    try {
      const simulation = asHostedSimulation(this.#simulation);
      if (command === 'sleep') await simulation.clock.sleep(milliseconds, line.signal);
      else if (command === 'load' || command === 'follow') await simulation[command](lines);
      else await simulation[command]();
      const names = this.#newNames() ?? this.#names;
      this.#send({ kind: 'done', id, reading: this.#reading(), names });
    } catch (error) {
      this.#refuse(id, error);
    } finally {
      this.#requests.delete(id);
    }
  }

  #refuse(id: number, error: unknown): void {
    const node = error instanceof EngineUnreachable ? { node: error.node } : {};
    this.#send({ kind: 'refused', id, message: error instanceof Error ? error.message : String(error), ...node });
  }

  #reading(): ClockReading {
    const { pacer } = this.#simulation.live;
    const now = this.#simulation.clock.now() * 1_000;
    return { now, speed: pacer.paused ? 0 : pacer.speed };
  }

  /** Returns the machines' names if they have changed since they were last sent. */
  #newNames(): readonly string[] | undefined {
    const { cluster } = this.#simulation;
    const { engines } = cluster;
    if (this.#lastSent?.cluster === cluster && this.#lastSent.count === engines.length) return undefined;
    this.#lastSent = { cluster, count: engines.length };
    this.#names = engines.map(({ name }) => name);
    return this.#names;
  }
}
