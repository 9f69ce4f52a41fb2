import type { CompletionContext, Value } from './context';
import { objectCompletions } from './objects';

/**
 * Completes an argument of `drill`, `dig` and similar tools with service names. After `@`, the name selects the service
 * whose resolver is queried.
 */
export async function dnsValues(
  _words: readonly string[],
  word: string,
  context: CompletionContext,
): Promise<readonly Value[]> {
  const services = await objectCompletions('service', context.engine());
  const before = word.startsWith('@') ? '@' : word.startsWith('tasks.') ? 'tasks.' : '';
  return services.map((one) => ({ ...one, text: before + one.text }));
}
