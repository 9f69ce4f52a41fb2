import type { Entry } from './data';
import { read } from './data';

interface Part {
  readonly entry: Entry;
  /** Its key and value in the JSON of all, once that was made. */
  text?: string;
}

const isAlive = ({ until }: Entry, now: number): boolean => until === undefined || until > now;

/** The keys in a server's JSON. The next command mostly finds the text that this one has left, and needn't parse it. */
export class RedisKeys {
  #text: string | undefined;
  #parts = new Map<string, Part>();

  /** The entries of a text that haven't expired: those of `keys`, or all. */
  entriesIn(text: string, now: number, keys?: readonly string[]): (readonly [key: string, entry: Entry])[] {
    if (text !== this.#text) this.#parts = new Map(Object.entries(read(text)).map(([key, entry]) => [key, { entry }]));
    this.#text = text;
    return (keys ?? [...this.#parts.keys()]).flatMap((key) => {
      const entry = this.#parts.get(key)?.entry;
      return entry && isAlive(entry, now) ? [[key, entry] as const] : [];
    });
  }

  /** The text of the last `entriesIn`, with `entries` in the place of those of the `old` keys, and without expired ones. */
  textWith(old: readonly string[], entries: ReadonlyMap<string, Entry>, now: number): string {
    const parts = this.#parts;
    // A parsed text has numbers before its other keys, and the order mustn't depend on what is kept here.
    const addsNumber = [...entries.keys()].some((key) => /^\d+$/.test(key) && !parts.has(key));
    for (const key of old) if (!entries.has(key)) parts.delete(key);
    for (const [key, entry] of entries) if (parts.get(key)?.entry !== entry) parts.set(key, { entry });
    const texts: string[] = [];
    parts.forEach((part, key) => {
      part.text ??= `${JSON.stringify(key)}:${JSON.stringify(part.entry)}`;
      if (isAlive(part.entry, now)) texts.push(part.text);
      else parts.delete(key);
    });
    const text = `{${texts.join()}}`;
    this.#text = addsNumber ? undefined : text;
    return text;
  }
}
