import { shortName } from '../../../stack/convert/namespace';
import { ColorSchemes } from './color-schemes';
import type { ServiceItem } from './items';

/**
 * The labels and colours for a swarm with exactly one stack. That stack's prefix and colour tell nothing apart, so its
 * services lose the prefix, and each gets its own colour. With no stack or several, nothing changes.
 */
export class SoleStack {
  readonly #stack: string | undefined;
  readonly #schemes = new Map<string, number>();

  /** Services keep the colours that they had in `before`. */
  constructor(services: readonly ServiceItem[], before?: SoleStack) {
    const inStacks = services.filter(({ stack }) => stack);
    if (new Set(inStacks.map(({ stack }) => stack)).size !== 1) return;
    this.#stack = inStacks[0]?.stack;

    const others = services.filter(({ stack, mode }) => !stack && mode !== 'container');
    const assigned = new Map(others.map(({ name, colorScheme }) => [name, colorScheme]));
    const taken = new Set(assigned.values());
    for (const { name } of inStacks) {
      const kept = before ? before.#schemes.get(name) : undefined;
      if (kept !== undefined && !taken.has(kept)) assigned.set(name, kept);
    }

    const schemes = new ColorSchemes([...assigned]);
    for (const { name } of inStacks) this.#schemes.set(name, schemes.of(name));
  }

  get name(): string | undefined {
    return this.#stack;
  }

  colorSchemeOf({ name, colorScheme }: ServiceItem): number {
    return this.#schemes.get(name) ?? colorScheme;
  }

  /** Returns a name without the stack's prefix, unless another object has that short name. */
  labelOf(name: string, otherNames: ReadonlySet<string>): string {
    if (this.#stack === undefined) return name;

    const short = shortName(this.#stack, name);
    return short === '' || otherNames.has(short) ? name : short;
  }
}
