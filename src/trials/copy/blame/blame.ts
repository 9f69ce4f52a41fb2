// Decides whether a failure in a copy may rest on something that we invented. If it does, it is only "not checked".

import { containsWords } from '../../../formats/word-search';
import type { Invention } from './invention';
import type { Refusal } from './refusal';
import { blameByRetry, blameByText } from './refusal';
import type { FailedTask } from './task';
import { blameTask } from './task';

export type SeenFailure =
  | ({ readonly kind: 'task' } & FailedTask)
  /** A task finds no node. `message` is the scheduler's. */
  | { readonly kind: 'placement'; readonly message: string }
  /** `facts` are the names, ports, URLs and passwords that the connection's cause is about. */
  | { readonly kind: 'connection'; readonly facts: readonly string[] }
  /** No service has a connection's host name. */
  | { readonly kind: 'name'; readonly host: string };

const constraintSeparator = /[\s=!:]+|node\.labels\./;

/** Returns the invention without which the failure may not happen, or undefined if the failure is certain. */
export function findInventionBehind(failure: SeenFailure, inventions: readonly Invention[]): Invention | undefined {
  if (failure.kind === 'task') return blameTask(failure, inventions);

  return inventions.find((invention) => {
    if (invention.kind !== 'value') return false;

    const { value, path } = invention;
    switch (failure.kind) {
      case 'placement':
        return path.includes('constraints') && failure.message.split(constraintSeparator).includes(value);
      case 'connection':
        return value !== '' && failure.facts.some((fact) => containsWords(fact, value));
      default:
        return containsWords(value, failure.host) || containsWords(failure.host, value);
    }
  });
}

/**
 * Returns those of the variables whose example values Docker refuses. A refusal ends the whole trial, so it may rest on
 * several of them, and only another trial can show some.
 */
export async function findExamplesBehind(refusal: Refusal, variables: readonly string[]): Promise<string[]> {
  const named = blameByText(refusal, variables);
  return named.length > 0 || refusal.loaded.problems.length > 0 ? named : blameByRetry(refusal, variables);
}
