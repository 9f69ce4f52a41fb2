// Tries a stack's connections before and after its deployment, and formats the results for the plan.
import { hiddenValue } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import type { Connection, TriedConnection } from '../connections/connection';
import { inStack, tryBeforeChange } from '../connections/try-all';
import {
  connectionCodes,
  connectionCounts,
  connectionData,
  connectionLine,
  distinctBrokenConnections,
  isNewlyBroken,
  sharedNameConnections,
} from '../connections/words';
import type { TrialCluster } from '../copy/trial-cluster';
import type { PlanOptions } from './plan';

export interface BrokenConnection extends Pick<TriedConnection, 'kind' | 'service' | 'host' | 'leadsTo' | 'question'> {
  /** True if the deployment breaks the connection, or adds it in a broken state. */
  readonly isNew: boolean;
  /** The message that names the connection and the cause of its failure. */
  readonly message: string;
  readonly fix: string;
  /** The codes that `check` uses for the same problem. */
  readonly codes: readonly string[];
  /** The position of the matching finding of `check`, as `file:line`. */
  readonly place?: string;
}

export interface PlannedConnections {
  /** All connections that start or end in the stack, with their results after the deployment and `before` it. */
  readonly connections?: readonly ReturnType<typeof connectionData>[];
  /** The failing connections, with each problem listed once. Newly broken connections come first. */
  readonly brokenConnections?: readonly BrokenConnection[];
  /**
   * Notes for the plan: the host names that resolve to several services, and the counts of working and unchecked
   * connections.
   */
  readonly connectionNotes?: readonly string[];
}

/** Tries the connections now. The returned function tries them again and may advance the clock, so call it last. */
export async function watchConnections(
  trial: TrialCluster,
  { stack, cluster }: Pick<PlanOptions, 'stack' | 'cluster'>,
  words: (message: Message) => string,
): Promise<() => Promise<PlannedConnections>> {
  const variables = new Map(cluster?.services?.map(({ Spec }) => [Spec.Name, Spec.TaskTemplate.ContainerSpec?.Env]));
  // If the snapshot hides a variable, the copy uses the stack files' value, so the host that the real service uses now
  // is unknown.
  const isHidden = ({ service, declaredAt, host }: Connection) =>
    variables
      .get(service)
      ?.some(
        (pair) =>
          pair.startsWith(`${declaredAt}=`) && pair.includes(hiddenValue) && !pair.includes(host, declaredAt.length),
      ) ?? false;
  const tryAgain = await tryBeforeChange(trial, inStack(stack), isHidden);
  return async () => {
    const tried = await tryAgain();
    return {
      connections: tried.map((connection) => connectionData(connection, words)),
      brokenConnections: distinctBrokenConnections(tried).map((broken) => {
        const { kind, service, host, leadsTo, fix, question } = broken;
        const texts = { message: words(connectionLine(broken)), fix: fix ? words(fix) : '' };
        return {
          kind,
          service,
          host,
          leadsTo,
          isNew: isNewlyBroken(broken),
          ...texts,
          codes: connectionCodes(broken),
          question,
        };
      }),
      connectionNotes: [...sharedNameConnections(tried).map(connectionLine), connectionCounts(tried) ?? []]
        .flat()
        .map(words),
    };
  };
}
