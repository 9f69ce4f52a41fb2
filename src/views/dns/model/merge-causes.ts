import { uniqBy } from 'es-toolkit/array';
import type { Cause } from '../protocol';

const mostFixes = 6;

export const topicOf = ({ topic, brief, text }: Cause): string => topic ?? brief ?? text;

/** Explains each topic once, by its first case. The other cases add only their buttons. */
export function mergeCauses(causes: readonly Cause[]): Cause[] {
  return uniqBy(causes, topicOf).map((first) => {
    const all = causes.flatMap((cause) => (topicOf(cause) === topicOf(first) ? (cause.fixes ?? []) : []));
    return all.length === 0 ? first : { ...first, fixes: uniqBy(all, ({ label }) => label).slice(0, mostFixes) };
  });
}
