import type { Transferable } from 'node:worker_threads';
import { MessageChannel } from 'node:worker_threads';
import type { EngineRequest, EngineResponse } from '../../engine/http';
import { ClientLine } from '../../engine/journal/line';
import { wholeBody } from '../../engine/listeners/whole-body';
import { EngineUnreachable } from '../../engine/unreachable';
import { allOf } from '../../formats/far-bytes';
import { hosted } from '../hosted-simulation';
import type { OpenSimulation } from '../simulation';
import { LaneWriter } from './lane';
import { ListSender } from './list-sender';
import type { FromSimulation, Port, Reading, ToSimulation } from './messages';

/** Lists with more items than this are sent in parts. */
const short = 20;

type Ask = Extract<ToSimulation, { kind: 'ask' }>;
type Do = Extract<ToSimulation, { kind: 'do' }>;

interface Open {
  readonly line: ClientLine;
  begin?: () => void;
  readonly closers: (() => void)[];
}

export class SimulationServer {
  readonly #port: Port;
  readonly #simulation: OpenSimulation;
  readonly #lane: LaneWriter;
  readonly #lists: ListSender;
  readonly #asked = new Map<number, Open>();
  #names: readonly string[] = [];
  #told: { readonly cluster: object; readonly count: number } | undefined;

  constructor(port: Port, simulation: OpenSimulation) {
    this.#port = port;
    this.#simulation = simulation;
    port.on('message', (message) => this.#take(message as ToSimulation));
    const { damage } = simulation;
    const { port1, port2: lane } = new MessageChannel();
    this.#lane = new LaneWriter(port1, () => this.#send({ kind: 'more' }));
    this.#lists = new ListSender(this.#lane);
    const open = { kind: 'open', reading: this.#reading(), names: this.#newNames()!, lane } as const;
    this.#send({ ...open, ...(damage !== undefined && { damage }) }, [lane]);
  }

  /** The number of requests whose responses aren't complete. */
  get open(): number {
    return this.#asked.size;
  }

  #send(message: FromSimulation, transfer: readonly Transferable[] = []): void {
    this.#port.postMessage(message, transfer);
  }

  #take(message: ToSimulation): void {
    if (message.kind === 'taken') {
      this.#lane.taken(message.count);
      return;
    }
    if (message.kind === 'ask') {
      void this.#answer(message);
      return;
    }
    if (message.kind === 'do') {
      void this.#do(message);
      return;
    }
    const open = this.#asked.get(message.id);
    if (!open) return;
    if (message.kind === 'begin') open.begin?.();
    else if (message.kind === 'input') open.line.data(message.chunk);
    else if (message.kind === 'end') open.line.end();
    else this.#close(message.id);
  }

  #close(id: number): void {
    const open = this.#asked.get(id);
    if (!open) return;
    this.#asked.delete(id);
    open.line.gone();
    for (const closer of open.closers.splice(0)) closer();
  }

  async #answer(asked: Ask): Promise<void> {
    const { id, node, method, path, headers, body } = asked;
    const line = new ClientLine();
    this.#asked.set(id, { line, closers: [] });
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
      await this.#tell(id, answer, asked.bytes);
    } catch (error) {
      this.#asked.delete(id);
      this.#refuse(id, error);
    }
  }

  /** Asks the client's thread for its input only when the engine first subscribes to it. */
  #inputOf(id: number, line: ClientLine): NonNullable<EngineRequest['input']> {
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

  async #tell(id: number, answer: EngineResponse, asBytes: boolean): Promise<void> {
    const { status, headers, json, lasting = false, text, hijack, bare, stream } = answer;
    let { bytes } = answer;
    const list = !asBytes && Array.isArray(json) && (lasting || json.length > short);
    if (list) await this.#lists.send(id, json, lasting);
    else if (asBytes && !stream) bytes = wholeBody(answer);
    const own = bytes && new Uint8Array(allOf(bytes));
    const names = this.#newNames();
    if (stream) this.#prepare(id, stream);
    else this.#asked.delete(id);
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
    // The response must follow the parts of its list, so it uses the same channel.
    if (list) this.#lane.send(told);
    else this.#send(told, own && [own.buffer]);
  }

  #prepare(id: number, stream: NonNullable<EngineResponse['stream']>): void {
    const open = this.#asked.get(id);
    if (!open) return;
    open.begin = () => {
      delete open.begin;
      stream({
        write: (chunk) => {
          if (this.#asked.has(id)) this.#send({ kind: 'chunk', id, chunk });
        },
        end: () => {
          if (this.#asked.has(id)) this.#send({ kind: 'end', id });
          this.#close(id);
        },
        onClose: (listener) => {
          if (this.#asked.has(id)) open.closers.push(listener);
          else listener();
        },
      });
    };
  }

  async #do({ id, deed, lines = [], milliseconds = 0 }: Do): Promise<void> {
    const line = new ClientLine();
    this.#asked.set(id, { line, closers: [] });
    try {
      const simulation = hosted(this.#simulation);
      if (deed === 'sleep') await simulation.clock.sleep(milliseconds, line.signal);
      else if (deed === 'load' || deed === 'follow') await simulation[deed](lines);
      else await simulation[deed]();
      const names = this.#newNames() ?? this.#names;
      this.#send({ kind: 'done', id, reading: this.#reading(), names });
    } catch (error) {
      this.#refuse(id, error);
    } finally {
      this.#asked.delete(id);
    }
  }

  #refuse(id: number, error: unknown): void {
    const node = error instanceof EngineUnreachable ? { node: error.node } : {};
    this.#send({ kind: 'refused', id, message: error instanceof Error ? error.message : String(error), ...node });
  }

  #reading(): Reading {
    const { pacer } = this.#simulation.live;
    const now = this.#simulation.clock.now() * 1_000;
    return { now, speed: pacer.paused ? 0 : pacer.speed };
  }

  /** Returns the machines' names if they have changed since they were last sent. */
  #newNames(): readonly string[] | undefined {
    const { cluster } = this.#simulation;
    const { engines } = cluster;
    if (this.#told?.cluster === cluster && this.#told.count === engines.length) return undefined;
    this.#told = { cluster, count: engines.length };
    this.#names = engines.map(({ name }) => name);
    return this.#names;
  }
}
