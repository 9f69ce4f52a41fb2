import { userId } from '../../programs/accounts/accounts';
import { flags } from '../builtins/variables';
import type { Shell } from '../shell';
import { commandText } from '../written';

/** Returns `$-`: the letters of the active options, in bash's order. */
function optionLetters({ options, interactive }: Shell): string {
  const set = new Set([...options, 'hashall', 'braceexpand', ...(interactive ? ['monitor'] : [])]);
  const letters = [...'abefhkmntuvxBCEHPT'].filter((letter) => flags[letter] !== undefined && set.has(flags[letter]));
  return `${interactive ? 'i' : ''}${letters.join('')}`;
}

/** Returns the value of a variable or a special parameter such as `$?` or `$SECONDS`, or undefined if it is unset. */
export function parameterOf(name: string, shell: Shell): string | undefined {
  switch (name) {
    case '?':
      return String(shell.status);
    case '$':
      return String(shell.first.process.pid);
    case '!':
      return shell.lastJob === undefined ? undefined : String(shell.lastJob.pid);
    case '#':
      return String(shell.parameters.length);
    case '@':
    case '*':
      return shell.parameters.join(' ');
    case '0':
      return shell.name;
    case '-':
      return shell.isBash ? optionLetters(shell) : shell.interactive ? 'i' : '';
    case 'RANDOM':
      return String(shell.random.draw(shell.process));
    case 'SRANDOM':
      return shell.isBash
        ? String(shell.random.draw(shell.process) * 2 ** 17 + shell.random.draw(shell.process))
        : undefined;
    case 'SECONDS':
      return String(Math.floor((shell.process.sim.now - shell.secondsFrom) / 1_000_000));
    case 'LINENO':
      return String(shell.line);
    case 'BASH_COMMAND':
      return typeof shell.running === 'object' ? commandText(shell.running) : (shell.running ?? '');
    case '_':
      return shell.lastWord ?? shell.variables.text(name);
    case 'EPOCHREALTIME':
      return `${Math.floor(shell.process.sim.now / 1_000_000)}.${String(shell.process.sim.now % 1_000_000).padStart(6, '0')}`;
    case 'EPOCHSECONDS':
      return String(Math.floor(shell.process.sim.now / 1_000_000));
    case 'BASHPID':
      return String(shell.process.pid);
    case 'BASH_SUBSHELL':
      return String(shell.depth);
    case 'UID':
    case 'EUID':
      return shell.variables.text(name) ?? String(userId(shell.process));
    case 'SHELLOPTS':
      return [...new Set([...shell.options, 'braceexpand', 'hashall', 'interactive-comments'])].sort().join(':');
    case 'PPID':
      return String(shell.process.processes.get(shell.first.process.pid)?.parent ?? 1);
    case 'PWD':
      return shell.cwd;
  }
  if (/^\d+$/.test(name)) return shell.parameters[Number(name) - 1];
  return shell.variables.text(name);
}
