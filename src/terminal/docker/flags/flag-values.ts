/** The parsed flag values of a command line, by flag name without the dashes. */
export class FlagValues {
  readonly #given = new Map<string, unknown[]>();

  /** Appends values to a flag. For a single-valued flag, the last value wins. */
  add(name: string, values: readonly unknown[]): void {
    this.#given.set(name, [...(this.#given.get(name) ?? []), ...values]);
  }

  /** Returns the names of all flags that were given. */
  names(): string[] {
    return [...this.#given.keys()];
  }

  changed(name: string): boolean {
    return this.#given.has(name);
  }

  anyChanged(...names: readonly string[]): boolean {
    return names.some((name) => this.changed(name));
  }

  /** Returns the flag's last value, or undefined if the flag wasn't given. */
  last<T>(name: string): T | undefined {
    return this.#given.get(name)?.at(-1) as T | undefined;
  }

  is(name: string): boolean {
    return this.last<boolean>(name) ?? false;
  }

  text(name: string): string {
    return this.last<string>(name) ?? '';
  }

  number(name: string): number {
    return this.last<number>(name) ?? 0;
  }

  all<T = string>(name: string): readonly T[] {
    return (this.#given.get(name) ?? []) as T[];
  }

  /** Returns the `--filter` values in the engine's format (API-11). */
  filters(): Record<string, string[]> {
    const filters: Record<string, string[]> = {};
    for (const [name, value] of this.all<readonly [string, string]>('filter')) {
      const values = filters[name] ?? [];
      filters[name] = values.includes(value) ? values : [...values, value];
    }
    return filters;
  }
}
