import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import type { AnswerLine } from '../../../daemon/build/buildkit-progress';
import type { EngineRequest, EngineResponse } from '../../http';
import type { RequestHandler } from '../http-listener';
import { rawSink } from '../raw-connection';
import { wholeBody } from '../whole-body';

/** Calls a node's Engine API like any other client. An error response throws with the engine's message. */
export class EngineCaller {
  constructor(private readonly handle: RequestHandler) {}

  async #ask(request: EngineRequest): Promise<EngineResponse> {
    const answer = await this.handle({ headers: {}, ...request });
    if (answer.status >= 400) throw new Error(jsonOf<{ readonly message: string }>(answer).message);
    return answer;
  }

  async get<T>(path: string): Promise<T> {
    return jsonOf(await this.#ask({ method: 'GET', path }));
  }

  /** Removes an image, unless a container needs it. */
  async removeImage(image: string): Promise<void> {
    await this.#ask({ method: 'DELETE', path: `/images/${image}` }).catch(() => {});
  }

  /**
   * Posts a request and yields its progress lines. When the signal aborts, the iteration ends and the engine sees a
   * disconnect.
   */
  async *progress(request: Omit<EngineRequest, 'method'> & { signal: AbortSignal }): AsyncGenerator<AnswerLine> {
    const { signal } = request;
    signal.throwIfAborted();
    const answer = await this.#ask({ method: 'POST', ...request });
    const input = new PassThrough();
    const reader = createInterface({ input, signal });
    // A destroyed stream emits no `end`, so the reader must be closed explicitly.
    input.once('close', () => reader.close());
    // Create the iterator first, because readline drops the lines that arrive before it exists.
    const lines = reader[Symbol.asyncIterator]();
    try {
      answer.stream?.(rawSink(input));
      for await (const line of lines) if (line !== '') yield JSON.parse(line);
      signal.throwIfAborted();
    } finally {
      input.destroy();
    }
  }
}

const jsonOf = <T>(answer: EngineResponse): T => JSON.parse(String(wholeBody(answer)));
