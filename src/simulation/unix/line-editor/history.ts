/** Persistent storage for the command history, oldest entry first. */
export interface HistoryStore {
  load(): readonly string[];
  save(entries: readonly string[]): void;
}

const most = 1_000;

/** The command history, kept across sessions. */
export class History {
  #entries: string[];

  constructor(private readonly store?: HistoryStore) {
    this.#entries = [...(store?.load() ?? [])].slice(-most);
  }

  get entries(): readonly string[] {
    return this.#entries;
  }

  /** Adds each command, unless it starts with white space or repeats the previous one. */
  add(...commands: readonly string[]): void {
    const all = [...this.#entries];
    for (const text of commands.map((command) => command.trimEnd()))
      if (text !== '' && !/^\s/.test(text) && text !== all.at(-1)) all.push(text);
    if (all.length === this.#entries.length) return;
    this.#entries = all.slice(-most);
    this.store?.save(this.#entries);
  }

  clear(): void {
    this.#entries = [];
    this.store?.save([]);
  }

  /** Returns the index of the newest entry before the index `before` that contains the text. */
  search(text: string, before = this.#entries.length): number | undefined {
    for (let index = Math.min(before, this.#entries.length) - 1; index >= 0; index--)
      if (this.#entries[index]!.includes(text)) return index;
    return undefined;
  }
}
