// What a trial takes for granted, because no swarm says whether it is there.
import { commentLine } from '../../../formats/words';

export type AssumptionKind =
  | 'variable'
  | 'file'
  | 'network'
  | 'secret'
  | 'config'
  | 'volume'
  | 'plugin'
  | 'folder'
  | 'node'
  /** A service of a stack that we don't have, or another stack of the project. */
  | 'neighbour'
  /** A path on the nodes, or an external config, that has the contents of a file in the repository. */
  | 'copy'
  /** An ordinary Traefik that serves the routes. Every report has its text. */
  | 'ordinary-proxy'
  /** The harmlessness of a Traefik's unread folder. Every report has its text. */
  | 'proxy'
  | 'setting';

export interface Assumption {
  readonly kind: AssumptionKind;
  /** The variable, path, object or service that is assumed. */
  readonly name: string;
  /** The command that makes it true on a real swarm, or else a shell comment that states it. */
  readonly line: string;
  /** A whole sentence, if no command says what is assumed. */
  readonly text?: string;
}

/** Returns an assumption that no command can make true. `fact` is a clause, such as "the proxy runs on managers". */
export const statedAssumption = (kind: AssumptionKind, name: string, fact: string): Assumption => ({
  kind,
  name,
  line: commentLine(fact),
  text: `Swarmscope assumes that ${fact}.`,
});

export const assumedLines = (assumptions: readonly Assumption[]): string[] => assumptions.map(({ line }) => line);

export const distinctAssumptions = (assumptions: readonly Assumption[]): Assumption[] => [
  ...new Map(assumptions.map((assumption) => [assumption.line, assumption])).values(),
];

/** The stack of the ordinary Traefik that replaces a missing one. */
export const assumedProxyStack = 'assumed';
/** The label that marks that Traefik's service in a copy. */
export const assumedProxyLabel = 'swarmscope.assumed';
