import { toBase64 } from '../sim/base64';
import type { EngineRequest, EngineResponse, StreamSink } from './http';
import type { InputEntry } from './journal/format';

/** What the client of a request says after it. */
type Later = Omit<InputEntry, 't' | 'of'>;

/** Hands a client's words to the cluster. `hold` gets a promise for their storage, before they have any effect. */
export type Say = (what: Later, hold: (kept: Promise<void>) => void) => void;

/** What ties a living cluster to its clients beyond request and answer: what they say later, and answers that go on. */
export class ClientTies {
  readonly #enter: (act: () => void) => void;
  /** Answers that go on, such as events and logs: they end with their cluster. */
  readonly #streams = new Set<StreamSink>();

  /** `enter` lets something in at the present virtual time. */
  constructor(enter: (act: () => void) => void) {
    this.#enter = enter;
  }

  /**
   * Passes on what the client of a request sends later, and that it went away. Returns what ties the answer to the client: its
   * output waits until `say` has kept the input before it, so that the client never sees a result that a crash takes back.
   */
  listen(request: EngineRequest, say: Say): (answer: EngineResponse) => EngineResponse {
    let waiting: Promise<unknown> | undefined;
    const waitFor = (step: Promise<unknown>): void => {
      waiting = step;
      void step.then(() => {
        if (waiting === step) waiting = undefined;
      });
    };
    const hear = (what: Later): void => {
      say(what, (kept) => waitFor(Promise.all([waiting, kept])));
    };
    const send = (act: () => void): void => (waiting ? waitFor(waiting.then(act)) : act());
    request.signal?.addEventListener('abort', () => hear({ gone: true }));
    request.input?.onData((chunk) => hear({ input: toBase64(chunk) }));
    request.input?.onEnd(() => hear({ end: true }));
    return (answer) => {
      const { stream } = answer;
      if (!stream) return answer;
      return {
        ...answer,
        stream: (sink) => {
          stream({
            write: (chunk) => send(() => sink.write(chunk)),
            end: () => send(() => sink.end()),
            onClose: (listener) => sink.onClose(listener),
          });
          sink.onClose(() => hear({ gone: true }));
        },
      };
    };
  }

  /** An answer that only shows. A stream that sets timers of the simulation begins in its time, so that they are waited for. */
  show(answer: EngineResponse | Promise<EngineResponse>): EngineResponse | Promise<EngineResponse> {
    if (answer instanceof Promise) return answer.then((late) => this.show(late));
    const { stream } = answer;
    if (!stream) return answer;
    return {
      ...answer,
      stream: (sink) => {
        this.#streams.add(sink);
        sink.onClose(() => this.#streams.delete(sink));
        this.#enter(() => stream(sink));
      },
    };
  }

  /** Ends all answers that go on. */
  end(): void {
    for (const sink of [...this.#streams]) sink.end();
    this.#streams.clear();
  }
}
