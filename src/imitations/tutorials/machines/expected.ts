import type { ClusterConfig } from '../../../simulation/engine/config';

/** The script and the machines that a command line names. */
export interface Given {
  readonly argv: readonly string[];
  readonly host?: string;
  /** The simulated machine that the shell is on. */
  readonly machine: string;
  /** The user left the number of machines and their roles open. */
  readonly isOpen: boolean;
  readonly swarm: Pick<
    ClusterConfig,
    'nodes' | 'managers' | 'init' | 'seed' | 'profile' | 'images' | 'cpus' | 'memoryGiB'
  >;
}

/** The same with all that the script's text shows about its author's machines. */
export interface Expected extends Given {
  /** The machines have the names that a page shows, and it may name more. */
  readonly isOfPage?: boolean;
  /** The script starts its nodes as containers, so a name that no machine has yet may be one of those. */
  readonly hasInnerNodes?: boolean;
  /** The script lets its own machines join, so no other one joins for a name. */
  readonly joinsOwn?: boolean;
  /** The same for a page, too, which may type the join behind a login. */
  readonly joinsByLogin?: boolean;
  /** The addresses at which it logs in for a token, so they are those of a manager. */
  readonly tokenHosts?: readonly string[];
  readonly hasRegistry?: boolean;
  /** Images that have `build` in the script's stack files. */
  readonly withSources?: readonly string[];
  /** The script logs in to machines to let them leave: as managers, they would take the quorum with them. */
  readonly dismissesOthers?: boolean;
  /** The release of Ubuntu that the script expects on its machines. */
  readonly ubuntu?: readonly [version: string, name: string] | undefined;
  /** Whether the machine of these names is a server beside the script's swarm. */
  readonly isBeside?: (names: readonly string[]) => boolean;
  /** Names that the script has for workers. */
  readonly workers?: readonly string[];
  /** Names that it looks for in a list of nodes. */
  readonly sought?: readonly string[];
  /** Names of the simulation's own nodes that it uses. */
  readonly kept?: readonly string[];
  /** The script uses the machines of a swarm that an earlier one made with docker-machine. These of them take a manager's commands. */
  readonly machineManagers?: readonly string[];
  /** The script makes a swarm and needs workers, but lets none join. */
  readonly lacksWorkers?: boolean;
  /** A script may still make its own swarm, in a way that its text doesn't show. */
  readonly mayInit?: { readonly lacksWorkers: boolean };
  /** The images that a page builds, or that a script pulls. No machine has them before. */
  readonly builds?: readonly string[];
}
