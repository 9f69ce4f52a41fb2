import { deepFreeze } from '../../simulation/runtime/freeze';
import type { ListPart } from './messages';
import { batchSize } from './messages';

export class ListReceiver {
  /** The cached list items that later lists may refer to, by batch number. */
  readonly #known = new Map<number, object[]>();
  readonly #lists = new Map<number, unknown[]>();

  /** The number of cached items. An item is cached as long as the simulation can refer to it. */
  get size(): number {
    let size = 0;
    for (const batch of this.#known.values()) size += batch.length;
    return size;
  }

  take(id: number, part: ListPart): void {
    const list = this.#lists.get(id) ?? [];
    this.#lists.set(id, list);
    if ('text' in part) {
      for (const member of JSON.parse(part.text)) list.push(member);
    } else {
      let next = 0;
      for (const number of part.numbers) {
        const batch = this.#batch(Math.floor(number / batchSize));
        // The cached item is frozen, because all callers share it.
        batch[number % batchSize] ??= deepFreeze(part.fresh[next++]!);
        list.push(batch[number % batchSize]);
      }
    }
  }

  /** Returns the complete list of request `id`, and forgets it. */
  finish(id: number): unknown[] {
    const list = this.#lists.get(id) ?? [];
    this.#lists.delete(id);
    return list;
  }

  forget(batches: readonly number[]): void {
    for (const batch of batches) this.#known.delete(batch);
  }

  #batch(number: number): object[] {
    let batch = this.#known.get(number);
    if (!batch) {
      batch = [];
      this.#known.set(number, batch);
    }
    return batch;
  }
}
