import { isRecord } from '../../../formats/collections';

/** Messages between the *Run It Here* form and the extension. `readFromPage` validates the page's messages. */

export interface Field {
  readonly name: string;
  readonly value: string;
  readonly isRequired: boolean;
  /** True if the input is masked, because it holds a secret that the user typed earlier. */
  readonly isHidden: boolean;
}

/** The decisions that the user must make before a stack file can run. */
export interface Form {
  readonly title: string;
  /** The stack's name, if the user may change it. */
  readonly stack?: string;
  /** If several stacks will run: a line for each, and sentences about the files that won't. */
  readonly stacks?: readonly string[];
  readonly leftOut?: readonly string[];
  readonly fields: readonly Field[];
  /** The files that the stack refers to but that don't exist. */
  readonly files: readonly string[];
  /** The objects that will be added to the swarm, written as the `docker` commands that would create them. */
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

/** A valid stack name must be able to start a service's name (API-26). */
export const stackNamePattern = /^[a-zA-Z0-9](?:[-\w]*[a-zA-Z0-9])?$/;

/** Validates a message from the page. Returns undefined if it is invalid. */
export function readFromPage(message: unknown): FromPage | undefined {
  if (!isRecord(message)) return undefined;
  const { kind, stack, values } = message;
  if (kind === 'ready' || kind === 'cancel') return { kind };
  if (kind !== 'run' || !isRecord(values)) return undefined;
  if (stack !== undefined && (typeof stack !== 'string' || !stackNamePattern.test(stack))) return undefined;
  const texts = Object.entries(values).filter((entry): entry is [string, string] => typeof entry[1] === 'string');
  return { kind, stack, values: Object.fromEntries(texts) };
}
