import type { Screen } from '../shell/machine';

export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** A terminal screen that notifies its listeners when it is resized. */
export class ResizableScreen implements Screen {
  readonly #listeners = new Set<() => void>();

  constructor(public size: Size) {}

  onResize(changed: () => void): () => void {
    this.#listeners.add(changed);
    return () => this.#listeners.delete(changed);
  }

  resize(size: Size): void {
    this.size = size;
    for (const changed of [...this.#listeners]) changed();
  }
}
