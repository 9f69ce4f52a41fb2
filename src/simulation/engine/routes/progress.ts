import type { StreamSink } from '../http';

type Line = Readonly<Record<string, unknown>>;

/** Streams JSON progress lines to a client, which may attach after the first line or disconnect before the last. */
export class Progress {
  readonly #buffered: Line[] = [];
  #sink: StreamSink | undefined;
  #ended = false;
  #gone = false;

  get gone(): boolean {
    return this.#gone;
  }

  attach(sink: StreamSink): void {
    this.#sink = sink;
    sink.onClose(() => {
      this.#gone = true;
    });
    for (const line of this.#buffered) this.say(line);
    if (this.#ended) sink.end();
  }

  say(line: Line): void {
    if (!this.#sink) this.#buffered.push(line);
    else if (!this.#gone) this.#sink.write(`${JSON.stringify(line)}\r\n`);
  }

  end(): void {
    this.#ended = true;
    if (!this.#gone) this.#sink?.end();
  }
}
