import type { Door } from '../door';
import type { EngineResponse } from '../http';
import type { JournalEntry, KeptPast, RequestEntry } from '../journal/format';
import { isRequest } from '../journal/format';
import { Rests } from '../journal/rests';
import type { HostTimers } from '../pacer';
import type { Run } from '../run';
import { Recall } from './recall';
import type { Recorder } from './recorder';
import { Tape } from './tape';

/**
 * Stores the timeline beside the journal, so that it and the lists of earlier moments survive a restart and work in
 * other releases.
 */
export class Memory {
  readonly #files: KeptPast;
  readonly #entries: () => number;
  readonly #host: HostTimers;
  /** The number of callers that wait for all writes to finish. */
  #waiting = 0;
  #tape: Tape | undefined;
  #run: Run | undefined;
  #fresh = true;
  /** The file's size after its first write, which includes a snapshot of the whole swarm. */
  #begun = 0;
  /** True once the swarm has had a request. Before that, it has no past to store. */
  #isUsed = false;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(files: KeptPast, entries: () => number, host: HostTimers) {
    this.#files = files;
    this.#host = host;
    this.#entries = entries;
  }

  /**
   * Starts recording another run. `played` holds its replayed entries, and `first` is the number of the first of them.
   */
  follow(run: Run, played: readonly string[] = [], first = 0): void {
    this.#tape?.stop();
    this.#isUsed = first > 0 || played.length > 0;
    this.#run = run;
    this.#fresh = true;
    this.#tape = new Tape(run.cluster, this.#entries, () => void this.#write().catch(() => {}));
    for (const [index, line] of played.entries()) {
      const entry = JSON.parse(line) as JournalEntry;
      if (isRequest(entry)) this.#tape.request(entry, first + index + 1);
    }
  }

  /** Records a request that is about to run. Pass its response to the returned function. */
  request(entry: RequestEntry): ((answer: Promise<EngineResponse>) => void) | undefined {
    this.#isUsed = true;
    return this.#tape?.request(entry);
  }

  /** Writes the events since the last write. */
  async write(): Promise<void> {
    this.#waiting++;
    await this.#write().finally(() => this.#waiting--);
  }

  async *#calmly(lines: Iterable<string>): AsyncGenerator<string> {
    const rests = new Rests(this.#host, () => this.#waiting > 0);
    for (const line of lines) {
      yield line;
      await rests.rest();
    }
  }

  #write(): Promise<void> {
    const done = this.#turn.then(async () => {
      const tape = this.#tape;
      if (!tape || !this.#isUsed) return;
      const fresh = this.#fresh;
      this.#fresh = false;
      const size = await this.#files.note(this.#calmly(tape.lines()), fresh);
      if (fresh) this.#begun = size;
      // A large swarm's snapshot alone can fill a file, so three times its size is written before the next file starts.
      if (size <= Math.max(this.#files.enough, 4 * this.#begun) || tape !== this.#tape) return;
      this.#fresh = true;
      tape.restart();
    });
    this.#turn = done.catch(() => {});
    return done;
  }

  /** Returns a recorder that is loaded with the stored timeline and continues with the live cluster. */
  async recall(door: Door): Promise<Recorder | undefined> {
    await this.write().catch(() => {});
    const result = this.#turn.then(async () => {
      const run = this.#run;
      if (!run) return undefined;
      const recall = new Recall(run.cluster.config, door);
      await recall.read(this.#files.notes(), () => new Promise<void>((rest) => void this.#host.schedule(0, rest)));
      if (run !== this.#run) return undefined;
      // Add the events that haven't been written to a file yet.
      for (const line of this.#tape!.peek()) recall.take(line);
      const { recorder } = recall;
      recorder.goOn(run.cluster, { t: run.cluster.sim.now, entries: this.#entries() });
      return recorder;
    });
    this.#turn = result.catch(() => {});
    return result;
  }

  /** Stops recording. Resolves when the pending writes have finished. */
  stop(): Promise<unknown> {
    this.#waiting++;
    this.#tape?.stop();
    this.#tape = undefined;
    this.#run = undefined;
    return this.#turn;
  }
}
