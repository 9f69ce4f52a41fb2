import type { Content } from '../../../formats/lazy-bytes';
import { LazyBytes } from '../../../formats/lazy-bytes';
import { bytesOf, toStoredContent } from '../../../formats/octets';
import type { BlobReader, BlobWriter, StateRecord } from './state';

/** A value that several records share, and refer to by its number. */
export interface SharedRecord extends StateRecord {
  readonly kind: 'shared';
  readonly number: number;
  readonly value: unknown;
}

/** The maximum length of a text that is stored inline. Longer texts are stored as blobs. */
const maxInlineText = 64 * 1024;

/** A reference to the blob that holds a long text. */
interface BlobRef {
  readonly blob: string;
}

/** Deduplicates the values that records share by numbering them, and stores long texts as blobs. */
export class SharedValueWriter {
  readonly #numbers = new Map<unknown, number>();
  readonly #blobs: BlobWriter;
  #count: number;
  /** The new records of shared values, which must be written before the record being built. */
  #fresh: SharedRecord[] = [];

  constructor(blobs: BlobWriter, firstNumber = 0) {
    this.#count = firstNumber;
    this.#blobs = blobs;
  }

  /** Returns the reference number of an immutable shared value. Equal values get the same number. */
  number(value: object | string): number {
    const known = this.#numbers.get(value);
    if (known !== undefined) return known;
    if (typeof value === 'string') return this.#add(value, value);
    const number = this.equal(value);
    this.#numbers.set(value, number);
    return number;
  }

  /** Returns the reference number of a small shared value, which is compared by its JSON. */
  equal(value: object): number {
    const text = `= ${JSON.stringify(value)}`;
    return this.#numbers.get(text) ?? this.#add(text, value);
  }

  /** Returns the reference number of an image definition, or of another object whose files may be long. */
  withFiles<T extends { readonly files?: Readonly<Record<string, Content>> }>(value: T): number {
    const known = this.#numbers.get(value);
    if (known !== undefined) return known;
    return this.#add(value, value.files ? { ...value, files: this.texts(value.files) } : value);
  }

  /** Replaces the long texts of a map with blob references. */
  texts<T>(texts: Readonly<Record<string, T>>): Readonly<Record<string, T | BlobRef>> {
    let result: Record<string, T | BlobRef> | undefined;
    for (const [name, text] of Object.entries(texts)) {
      const kept = this.text(text);
      if (kept === text) continue;
      result ??= { ...texts };
      result[name] = kept;
    }
    return result ?? texts;
  }

  /** Returns a short text unchanged, and a blob reference for a long one. */
  text<T>(text: T): T | BlobRef {
    if (text instanceof LazyBytes) return { blob: this.#blobs.put(text) };
    return typeof text === 'string' && text.length > maxInlineText ? { blob: this.#blobs.put(bytesOf(text)) } : text;
  }

  /** Returns and clears the shared records that must precede the next record. */
  take(): readonly SharedRecord[] {
    if (this.#fresh.length === 0) return this.#fresh;
    const fresh = this.#fresh;
    this.#fresh = [];
    return fresh;
  }

  #add(key: unknown, value: unknown): number {
    const number = this.#count++;
    this.#numbers.set(key, number);
    this.#fresh.push({ kind: 'shared', number, value });
    return number;
  }
}

/** Resolves the shared values and blob references of a stored state. */
export class SharedValueReader {
  readonly #values = new Map<number, unknown>();
  readonly #blobs: BlobReader;

  constructor(blobs: BlobReader) {
    this.#blobs = blobs;
  }

  add({ number, value }: SharedRecord): void {
    this.#values.set(number, value);
  }

  /** Returns a shared value. Throws if no record has the number. */
  value<T>(number: unknown): T {
    if (!this.#values.has(number as number)) throw new Error(`there is no shared value ${String(number)}`);
    return this.#values.get(number as number) as T;
  }

  /** Returns a shared value with its blobs resolved, as the same object each time. */
  withFiles<T extends { readonly files?: Readonly<Record<string, Content>> }>(number: unknown): T {
    const value = this.value<T>(number);
    if (!value.files) return value;
    const files = this.texts(value.files);
    if (files === value.files) return value;
    const whole = { ...value, files };
    this.#values.set(number as number, whole);
    return whole;
  }

  texts<T>(texts: Readonly<Record<string, T>>): Readonly<Record<string, T>> {
    let result: Record<string, T> | undefined;
    for (const [name, text] of Object.entries(texts)) {
      const whole = this.text(text);
      if (whole === text) continue;
      result ??= { ...texts };
      result[name] = whole;
    }
    return result ?? texts;
  }

  text<T>(text: T): T {
    const digest = typeof text === 'object' && text !== null ? (text as Partial<BlobRef>).blob : undefined;
    return digest === undefined ? text : (toStoredContent(this.#blobs.far(digest)) as T);
  }
}
