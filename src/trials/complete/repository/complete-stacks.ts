import { messageOf } from '../../../api/errors';
import { inDeploymentOrder } from '../../../stack/project/together';
import type { CompleteStack, CompletionOptions } from '../fitting/complete-stack';
import { distinctExamples } from './examples';
import { proxyExamples, proxyNamesIn } from './proxy-examples';
import { traefikServicesOf } from './traefik-services';

export interface UnreadStack {
  readonly stack: string;
  readonly error: string;
  /** True if Docker refuses only one of our example values. */
  readonly isUntried?: boolean | undefined;
}

/**
 * Reads stacks that are meant for one swarm, and sorts them into an order in which they can be deployed. `complete`
 * reads one stack. If it throws, that stack is listed in `unread`, and the others go on.
 */
export async function completeStacks<
  Source extends { readonly stack: string; readonly isNeighbour?: boolean },
  Complete extends CompleteStack,
>(
  sources: readonly Source[],
  complete: (source: Source, exampleValues?: CompletionOptions['exampleValues']) => Promise<Complete>,
): Promise<{ readonly stacks: (Source & Complete)[]; readonly unread: UnreadStack[] }> {
  const read = new Map<Source, Source & Complete>();
  const unread: UnreadStack[] = [];
  for (const source of sources) {
    try {
      read.set(source, { ...source, ...(await complete(source)) });
    } catch (error) {
      unread.push({ stack: source.stack, error: messageOf(error) });
    }
  }

  const distinct = distinctExamples([...read.values()]);
  const proxy = proxyNamesIn([...read.values()]);
  for (const [source, stack] of read) {
    const own = [...(distinct.get(stack) ?? [])].filter(([name]) => !isSharedPort(name, stack, [...read.values()]));
    const values = new Map([...own, ...(proxy ? proxyExamples(stack, proxy) : [])]);
    if (values.size > 0) read.set(source, { ...source, ...(await complete(source, values)) });
  }

  // A proxy that loses its port to another stack would hide all routes, so it follows only the neighbours.
  const hasProxy = ({ loaded }: Complete) => traefikServicesOf(loaded).length > 0;
  const sorted = [...read.values()].sort(
    (a, b) => Number(!a.isNeighbour) - Number(!b.isNeighbour) || Number(hasProxy(b)) - Number(hasProxy(a)),
  );
  return { stacks: inDeploymentOrder(sorted), unread };
}

const portNumber = /^\d+$/;

/** True if another stack takes a port from the same variable of the same sample. That clash isn't our invention. */
function isSharedPort(variable: string, stack: CompleteStack, all: readonly CompleteStack[]): boolean {
  const findSample = ({ gaps }: CompleteStack) =>
    gaps.variables.find(({ name, example }) => name === variable && portNumber.test(example))?.sample;
  const sample = findSample(stack);

  return sample !== undefined && all.some((other) => other !== stack && findSample(other) === sample);
}
