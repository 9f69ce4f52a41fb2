import type { Entry } from './data';
import { parseRedisJson } from './data';

interface Part {
  readonly entry: Entry;
  /** The entry's key and value as serialized JSON, cached after first use. */
  text?: string;
}

const isAlive = ({ until }: Entry, now: number): boolean => until === undefined || until > now;

/** Caches the parsed keys of a server's JSON, since a command usually finds the text that the previous one wrote. */
export class RedisKeys {
  #text: string | undefined;
  #parts = new Map<string, Part>();

  /** Returns the unexpired entries in a JSON text, either for `keys` or for all keys. */
  entriesIn(text: string, now: number, keys?: readonly string[]): (readonly [key: string, entry: Entry])[] {
    if (text !== this.#text)
      this.#parts = new Map(Object.entries(parseRedisJson(text)).map(([key, entry]) => [key, { entry }]));
    this.#text = text;
    return (keys ?? [...this.#parts.keys()]).flatMap((key) => {
      const entry = this.#parts.get(key)?.entry;
      return entry && isAlive(entry, now) ? [[key, entry] as const] : [];
    });
  }

  /**
   * Serializes the data of the last `entriesIn` call, with the `old` keys replaced by `entries` and expired keys
   * dropped.
   */
  textWith(old: readonly string[], entries: ReadonlyMap<string, Entry>, now: number): string {
    const parts = this.#parts;
    // `JSON.parse` moves numeric keys to the front. Drops the cache when such a key is added, so that the key order is
    // the same with and without the cache.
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
