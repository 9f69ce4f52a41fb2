import type { DnsHop } from '../../../api';

type Note = () => DnsHop | readonly DnsHop[];

/**
 * The trace of a DNS query (TALK-8). Each step is recorded as a callback over immutable facts. The hops are built only
 * when read, so callers that want just the answer don't pay for them.
 */
export class Trace {
  #notes: Note[] = [];
  #hops: readonly DnsHop[] | undefined;

  note(note: Note): void {
    this.#notes.push(note);
  }

  get hops(): readonly DnsHop[] {
    this.#hops ??= this.#notes.flatMap((note) => note());
    this.#notes = [];
    return this.#hops;
  }
}
