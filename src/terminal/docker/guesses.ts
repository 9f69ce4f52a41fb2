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

/**
 * Hooks that let the docker CLI guess what a tutorial's script meant, and that report the events on which those guesses
 * are based.
 */
export interface DockerGuesses {
  /** Prints a line that explains a guess to the user. */
  say(line: string): void;
  /** Forgets the join tokens that were requested so far. Called when a new swarm is created. */
  forgetRoles(cli: Cli): void;
  noteRole(cli: Cli, role: Role, isRotated: boolean): void;
  noteTokens(cli: Cli, swarm: Swarm): void;
  endTokens(cli: Cli, swarm: Swarm): void;
  noteUnlockKey(key: string): void;
  /** Joins another machine to the swarm in place of the current one, and returns its role. */
  joinNextMachine(cli: Cli, api: Api, body: JoinBody): Promise<Role | undefined>;
  /** Rewrites a refused join request to target the script's own swarm, or returns undefined if it can't. */
  joinOwnSwarm(cli: Cli, api: Api, body: JoinBody): Promise<JoinBody | undefined>;
  leaveNextMachine(cli: Cli, api: Api): Promise<boolean>;
  unlockKeyFor(cli: Cli, typed: string): string | undefined;
  /** Fills in the user name and password for a login at which none were typed. */
  accountFor(cli: Cli, given: Account): Account;
  /** Returns true if the password is a placeholder that a tutorial's reader would replace with a real one. */
  isPlaceholder(password: string): boolean;
}
