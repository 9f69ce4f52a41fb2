import type { Input } from '../../../unix';
import { TextQueue } from '../../../unix/pipe';

/** Holds the standard input of containers that keep it open. */
export class StdinHub {
  readonly #inputs = new Map<string, TypedInput>();

  readonly #early = new Map<string, TypedInput>();

  /** Returns the input of a starting container, including anything sent earlier. */
  inputOf(containerID: string): Input {
    const input = this.#early.get(containerID) ?? new TypedInput();
    this.#early.delete(containerID);
    this.#inputs.set(containerID, input);
    return input;
  }

  /** Holds back further input until the container's next start. */
  expect(containerID: string): void {
    this.#early.set(containerID, new TypedInput());
  }

  write(containerID: string, text: string): void {
    (this.#early.get(containerID) ?? this.#inputs.get(containerID))?.write(text);
  }

  end(containerID: string): void {
    (this.#early.get(containerID) ?? this.#inputs.get(containerID))?.end();
  }
}

/** Standard input that arrives in pieces. Writes after the input has ended are dropped. */
export class TypedInput extends TextQueue {
  override write(text: string): void {
    if (!this.ended) super.write(text);
  }
}
