import { madeUpPassword } from '../../../simulation/unix/programs/accounts/passwords';
import type { DockerGuesses } from '../../../terminal/docker/guesses';
import type { HostProgram } from '../../../terminal/host-process';
import type { Say } from '../notes';
import { isPlaceholder } from '../pages/author-words';
import { withOwnTask } from './author-tasks';
import {
  endTokens,
  forgetRoles,
  joinNextMachine,
  joinOwnSwarm,
  leaveNextMachine,
  noteRole,
  noteTokens,
} from './next-machine';

/** Wraps the docker command so that it guesses what a script means by its author's tokens, keys and task names. */
export function withDockerGuesses(docker: HostProgram, say: Say): HostProgram {
  /** The last unlock key that was printed to the script. It replaces a key that the tutorial has shortened. */
  let shownKey: string | undefined;
  const guesses: DockerGuesses = {
    say,
    endTokens,
    forgetRoles,
    joinNextMachine,
    joinOwnSwarm,
    leaveNextMachine,
    noteRole,
    noteTokens,
    noteUnlockKey(key) {
      shownKey = key;
    },
    unlockKeyFor(cli, typed) {
      if (!shownKey || !/^SWMKEY-.*(?:\.\.\.|\u2026|xxx)/i.test(typed)) return undefined;
      if (!cli.process.stdin.isTerminal) cli.out('Enter unlock key: \n');
      say('# The shell types the key that the swarm showed last\n');
      return shownKey;
    },
    accountFor(cli, { username, password }) {
      if (cli.process.stdin.isTerminal) cli.error('\n');
      say('# No account was typed: the simulation makes one up\n');
      const name = username || 'user';
      return { username: name, password: password || madeUpPassword(name) };
    },
    isPlaceholder: (password) => isPlaceholder(password) || /pass|pwd|secret|token|[*.]{3}/i.test(password),
  };
  return async (process) => docker(await withOwnTask({ ...process, guesses }));
}
