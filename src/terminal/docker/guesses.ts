import type { Swarm } from '../../api';
import type { Api } from './api';
import type { Cli } from './cli';

export type Role = 'manager' | 'worker';

export interface JoinBody {
  readonly JoinToken: string;
  readonly RemoteAddrs: readonly string[];
  readonly Availability: string;
}

interface Account {
  readonly username: string;
  readonly password: string;
}

/** The places at which the docker command of a script takes a guess, and the events that those guesses follow. */
export interface DockerGuesses {
  /** Announces a guess. */
  say(line: string): void;
  /** A new swarm was made. */
  forgetRoles(cli: Cli): void;
  noteRole(cli: Cli, role: Role, isRotated: boolean): void;
  noteTokens(cli: Cli, swarm: Swarm): void;
  endTokens(cli: Cli, swarm: Swarm): void;
  noteUnlockKey(key: string): void;
  /** Lets another machine join in this one's place, and gives its role. */
  joinNextMachine(cli: Cli, api: Api, body: JoinBody): Promise<Role | undefined>;
  /** Another request for a join that was refused. */
  joinOwnSwarm(cli: Cli, api: Api, body: JoinBody): Promise<JoinBody | undefined>;
  leaveNextMachine(cli: Cli, api: Api): Promise<boolean>;
  unlockKeyFor(cli: Cli, typed: string): string | undefined;
  /** An account for a login that got none. */
  accountFor(cli: Cli, given: Account): Account;
  /** Whether a reader would type a valid password in the place of this one. */
  isPlaceholder(password: string): boolean;
}
