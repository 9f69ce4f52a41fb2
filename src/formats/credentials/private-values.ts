// Takes known values out of a result, also where it quotes only a part of one. Our own sentences and codes stay whole.
import { isRecord } from '../collections';
import { hiddenValue } from '.';

export interface PrivateValues {
  /** Maps each value to what may be shown of it. */
  readonly forms: ReadonlyMap<string, string>;
  /** The texts whose words are private, unless they are open. */
  readonly texts: readonly string[];
  readonly openWords: ReadonlySet<string>;
}

/** A word may have dots and dashes inside, as `shop_web`, `1.2` and `eu-west` do. */
const wordPattern = /[\p{L}\p{N}]+(?:[_.-]+[\p{L}\p{N}]+)*/gu;

export const listWords = (text: string): string[] => text.match(wordPattern) ?? [];

/** Our own sentences may have such a word or number too. */
const ordinaryWord = /^(?:[A-Z]?[a-z]*|[\d.]{1,3})$/;
/** Our commands and Docker's errors need these words, even if a private text has them too. */
const dockerWords = new Set(
  `docker swarmscope stack service node network volume secret config task container image label port host file local
  create update remove inspect logs scale rollback deploy force global replicated ingress overlay manager`.split(/\s+/),
);
const wordPart = /[\p{L}\p{N}]+/gu;
const maxParts = 20;
const cutEnd = /^[_.-]*\u2026/;
/** In characters. A shorter value would match by chance. */
const minValueLength = 4;
/** Outside a message, such a text is one of our codes or states. */
const ownState = /^[a-z -]*$/;
const hiddenRun = /\(hidden\)(?:[ ,;:/@+-]*\(hidden\))+/g;

class ValueHider {
  readonly #words = new Set<string>();
  /** Has each two words that follow each other in a private text, with a space between them. */
  readonly #pairs = new Set<string>();
  /** The words that are a whole value. */
  readonly #values = new Set<string>();
  readonly #allWords: string;
  readonly #copies = new Map<object, unknown>();

  constructor(private readonly known: PrivateValues) {
    for (const text of [...known.forms.keys(), ...known.texts]) {
      const words = listWords(text);
      for (const [index, word] of words.entries()) {
        if (!known.openWords.has(word)) this.#words.add(word);
        if (index > 0) this.#pairs.add(`${words[index - 1]} ${word}`);
      }
      if (words.length === 1 && text.length >= minValueLength) this.#values.add(words.join());
    }
    this.#words.delete('hidden');
    this.#allWords = [...this.#words].join(' ');
  }

  /** `isQuoted` is true for the values of a message and the sides of a changed setting, where no state of ours is. */
  copy(data: unknown, isQuoted = false): unknown {
    if (typeof data === 'string') {
      if (isQuoted) return this.known.forms.get(data) ?? this.#hideWords(data);
      return ownState.test(data) ? data : this.#hideWords(data);
    }
    if (Array.isArray(data)) return data.map((item) => this.copy(item, isQuoted));
    if (!isRecord(data) || ![Object.prototype, null].includes(Object.getPrototypeOf(data))) return data;

    // Reports compare some parts by identity, so a part has one copy.
    if (!this.#copies.has(data)) this.#copies.set(data, data).set(data, this.#copyMembers(data, isQuoted));
    return this.#copies.get(data);
  }

  #copyMembers(data: Readonly<Record<string, unknown>>, isQuoted: boolean): unknown {
    if (typeof data.text === 'string' && Array.isArray(data.values))
      return {
        ...data,
        values: this.copy(data.values, true),
        ...(isRecord(data.inEditor) && { inEditor: this.copy(data.inEditor) }),
      };

    const isSide = (key: string) => Array.isArray(data.path) && (key === 'old' || key === 'new');
    const copyMember = (key: string, value: unknown) =>
      key === 'clause' ? value : this.copy(value, isQuoted || isSide(key));
    return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, copyMember(key, value)]));
  }

  #hideWords(text: string): string {
    const words = listWords(text);
    let index = -1;

    const shown = text.replace(wordPattern, (word, offset: number) => {
      index++;
      if (this.known.openWords.has(word) || dockerWords.has(word)) return word;

      const isCut = text[offset - 1] === '…' || cutEnd.test(text.slice(offset + word.length, offset + word.length + 3));
      const isPrivate = isCut
        ? this.#allWords.includes(word)
        : this.#isPrivate(word, words[index - 1], words[index + 1]);
      return isPrivate ? hiddenValue : word;
    });
    return shown === text ? text : shown.replace(hiddenRun, hiddenValue);
  }

  /** An ordinary word counts only if it is a whole value, or stands beside its neighbour from a private text. */
  #isPrivate(word: string, before = '', after = ''): boolean {
    if (!ordinaryWord.test(word)) return this.#words.has(word) || this.#containsValue(word);

    const hasNeighbour = this.#pairs.has(`${before} ${word}`) || this.#pairs.has(`${word} ${after}`);
    return this.#words.has(word) && (hasNeighbour || this.#values.has(word));
  }

  /** A script may join a value with other text, as in `id-$PIN`. */
  #containsValue(word: string): boolean {
    const parts = [...word.matchAll(wordPart)].slice(0, maxParts);
    const runs = parts.flatMap((first, at) =>
      parts.slice(at).map((last) => word.slice(first.index, last.index + last[0].length)),
    );
    return runs.some((run) => this.#values.has(run) && this.#words.has(run) && !ordinaryWord.test(run));
  }
}

/** Copies a result. Maps and instances of classes stay as they are. */
export function withoutValues<Result>(result: Result, known: PrivateValues): Result {
  return known.texts.length === 0 ? result : (new ValueHider(known).copy(result) as Result);
}
