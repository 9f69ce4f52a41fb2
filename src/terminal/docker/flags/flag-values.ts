/** What was given on a command line, by the names of flags without their dashes. */
export class FlagValues {
  readonly #given = new Map<string, unknown[]>();

  /** Keeps more values of a flag; the last one counts where there can be but one. */
  add(name: string, values: readonly unknown[]): void {
    this.#given.set(name, [...(this.#given.get(name) ?? []), ...values]);
  }

  /** The names of all flags that were given. */
  names(): string[] {
    return [...this.#given.keys()];
  }

  changed(name: string): boolean {
    return this.#given.has(name);
  }

  anyChanged(...names: readonly string[]): boolean {
    return names.some((name) => this.changed(name));
  }

  /** The last value; undefined when there was none. */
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

  /** `--filter` as the engine takes it (API-11). */
  filters(): Record<string, string[]> {
    const filters: Record<string, string[]> = {};
    for (const [name, value] of this.all<readonly [string, string]>('filter')) {
      const values = filters[name] ?? [];
      filters[name] = values.includes(value) ? values : [...values, value];
    }
    return filters;
  }
}
