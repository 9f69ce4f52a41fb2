/** Messages between the form of *Run It Here* and the extension. What comes from the page is read by a function that checks it. */

export interface Field {
  readonly name: string;
  readonly value: string;
  readonly isRequired: boolean;
  /** The user typed it before, and nobody should read it on the screen. */
  readonly isHidden: boolean;
}

/** All that is to be decided before a stack file can run. */
export interface Form {
  readonly title: string;
  /** The stack's name, where the user may change it. */
  readonly stack?: string;
  readonly fields: readonly Field[];
  /** Files that are not there. */
  readonly files: readonly string[];
  /** What the swarm gets, as commands that do the same on a real one. */
  readonly commands: readonly string[];
}

export interface ToPage extends Form {
  readonly strings: Readonly<Record<string, string>>;
}

export interface Answer {
  readonly stack?: string;
  readonly values: Readonly<Record<string, string>>;
}

export type FromPage = { readonly kind: 'ready' | 'cancel' } | ({ readonly kind: 'run' } & Answer);

/** The names of services begin with the stack's name (API-26). */
export const stackNamePattern = /^[a-zA-Z0-9](?:[-\w]*[a-zA-Z0-9])?$/;

/** Reads a message of the page; undefined for anything that is not one. */
export function readFromPage(message: unknown): FromPage | undefined {
  if (typeof message !== 'object' || message === null) return undefined;
  const { kind, stack, values } = message as Record<string, unknown>;
  if (kind === 'ready' || kind === 'cancel') return { kind };
  if (kind !== 'run' || typeof values !== 'object' || values === null) return undefined;
  if (stack !== undefined && (typeof stack !== 'string' || !stackNamePattern.test(stack))) return undefined;
  const texts = Object.entries(values).filter((entry): entry is [string, string] => typeof entry[1] === 'string');
  return { kind, stack, values: Object.fromEntries(texts) };
}
