// Finds the causes behind a code.

import type { Trouble } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { closestSpelling } from '../formats/spelling';
import type { Cause } from './cause';
import { isProvenBy } from './cause';
import { causes } from './list';
import { symptoms } from './symptoms';

const byCode = new Map(causes.map((cause) => [cause.code, cause]));

const byWidestCause = Map.groupBy(causes, (cause) => cause.isCaseOf ?? cause);

export const allCodes: readonly string[] = [...byCode.keys()].sort();

export const causeOf = ({ code = '' }: { readonly code?: string | undefined }): Cause | undefined => byCode.get(code);

/** Returns the codes that a user means by one code: itself, its wider cause, and its own special cases. */
export function codesMeantBy(code: string): string[] {
  const cause = byCode.get(code);
  const meant = cause ? (byWidestCause.get(cause) ?? [cause.isCaseOf ?? cause]) : [];
  return [...new Set([code, ...meant.map((one) => one.code)])];
}

/** Returns the explanation and the fix for a problem that a network trace found. */
export function describeTrouble(trouble: Trouble): { readonly cause: Message; readonly fix: Message } {
  const words = byCode.get(trouble.kind)?.onTrace;
  if (!words) throw new Error(`no cause explains the trouble ${trouble.kind}`);

  return { cause: words.explain(trouble as never), fix: words.fix(trouble as never) };
}

/** Says what is wrong with a word in a list of codes, or returns undefined for a code. */
export function faultOfCode(word: string): string | undefined {
  if (byCode.has(word)) return undefined;

  const meant = closestSpelling(word, allCodes);
  return `"${word}" isn't a code. ${meant ? `Did you mean "${meant}"?` : 'A report prints each problem’s code in brackets'}`;
}

/** In characters. The start of a longer text decides. */
export const maxErrorLength = 2_000;

const normalizeError = (text: string): string => text.slice(0, maxErrorLength).replace(/\s+/g, ' ');

/** Returns the causes that a message or a line of a log proves. */
export function causesOfError(text: string): Cause[] {
  const start = normalizeError(text);
  return causes.filter((cause) => isProvenBy(cause, start));
}

/** Returns the symptom that an error shows, or that a user's words ask about. */
export function symptomOfError(error: string) {
  const start = normalizeError(error);
  return symptoms.find(({ text }) => text.test(start)) ?? symptoms.find(({ question }) => question?.test(start));
}

export const pointToPage = ({ code }: { readonly code: string }): Message =>
  say('To read about this cause, run "swarmscope explain {0}".', code);

/** Points to the pages of the causes that an error proves. */
export const pointToCauses = (error: string, isKnown: (cause: Cause) => boolean = () => false): Message[] =>
  causesOfError(error)
    .filter((cause) => !isKnown(cause))
    .map(pointToPage);
