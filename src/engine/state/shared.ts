import type { Content } from '../../formats/far-bytes';
import { FarBytes } from '../../formats/far-bytes';
import { bytesOf, keptOf } from '../../formats/octets';
import type { BlobReader, BlobWriter, StateRecord } from './state';

/** A value that several records have in common: they have its number in its place. */
export interface SharedRecord extends StateRecord {
  readonly kind: 'shared';
  readonly number: number;
  readonly value: unknown;
}

/** Contents that are longer are written apart. */
const longest = 64 * 1024;

/** In place of a long text: where its bytes are. */
interface Apart {
  readonly blob: string;
}

/** Gives values that several records have in common their numbers, and writes long texts apart. */
export class Sharing {
  readonly #numbers = new Map<unknown, number>();
  readonly #blobs: BlobWriter;
  #count: number;
  /** Records that are to come before the one that is being made. */
  #fresh: SharedRecord[] = [];

  constructor(blobs: BlobWriter, firstNumber = 0) {
    this.#count = firstNumber;
    this.#blobs = blobs;
  }

  /** The number of a value that never changes; equal ones are the same. */
  number(value: object | string): number {
    const known = this.#numbers.get(value);
    if (known !== undefined) return known;
    if (typeof value === 'string') return this.#add(value, value);
    const number = this.equal(value);
    this.#numbers.set(value, number);
    return number;
  }

  /** The number of a small value: equal ones are the same. */
  equal(value: object): number {
    const text = `= ${JSON.stringify(value)}`;
    return this.#numbers.get(text) ?? this.#add(text, value);
  }

  /** The number of an image definition, or of another object with texts by name that may be long. */
  withFiles<T extends { readonly files?: Readonly<Record<string, Content>> }>(value: T): number {
    const known = this.#numbers.get(value);
    if (known !== undefined) return known;
    return this.#add(value, value.files ? { ...value, files: this.texts(value.files) } : value);
  }

  /** Texts by name, with long ones apart. */
  texts<T>(texts: Readonly<Record<string, T>>): Readonly<Record<string, T | Apart>> {
    let result: Record<string, T | Apart> | undefined;
    for (const [name, text] of Object.entries(texts)) {
      const kept = this.text(text);
      if (kept === text) continue;
      result ??= { ...texts };
      result[name] = kept;
    }
    return result ?? texts;
  }

  /** A text, or where it is. */
  text<T>(text: T): T | Apart {
    if (text instanceof FarBytes) return { blob: this.#blobs.put(text) };
    return typeof text === 'string' && text.length > longest ? { blob: this.#blobs.put(bytesOf(text)) } : text;
  }

  /** Takes the records that are to come before the next one. */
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

/** Gives shared values and long texts back. */
export class Shared {
  readonly #values = new Map<number, unknown>();
  readonly #blobs: BlobReader;

  constructor(blobs: BlobReader) {
    this.#blobs = blobs;
  }

  add({ number, value }: SharedRecord): void {
    this.#values.set(number, value);
  }

  /** Throws when no record had the number. */
  value<T>(number: unknown): T {
    if (!this.#values.has(number as number)) throw new Error(`there is no shared value ${String(number)}`);
    return this.#values.get(number as number) as T;
  }

  /** The value with its long texts; the same object each time. */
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
    const digest = typeof text === 'object' && text !== null ? (text as Partial<Apart>).blob : undefined;
    return digest === undefined ? text : (keptOf(this.#blobs.far(digest)) as T);
  }
}
