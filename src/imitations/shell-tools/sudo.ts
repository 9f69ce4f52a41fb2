import type { Program } from '../../simulation/unix';
import { readOptions } from '../../simulation/unix/options';
import { sudoKeeping } from '../../simulation/unix/programs/accounts/sudo';
import { call, derive } from '../../simulation/unix/run-command';
import { isInLogin } from './login';

/**
 * Matches the variables that point docker at a login's machine. `sudo` keeps them, so that root uses the same engine.
 */
const ofLogin = /^DOCKER_(?:HOST|MACHINE_NAME)$/;

export const sudo: Program = (process) => sudoKeeping(process, isInLogin(process) ? ofLogin : undefined);

/** Implements `sg GROUP -c COMMAND`, and `newgrp GROUP` with commands on stdin. The group is ignored. */
export const inGroup: Program = function* (process) {
  const command = process.argv.slice(2).find((word) => word !== '-c');
  if (process.argv[0] === 'sg' && command !== undefined)
    return yield* call(derive(process, { argv: ['sh', '-c', command] }));
  return process.isTerminal?.(0) || !process.stdin.ended ? 0 : yield* call(derive(process, { argv: ['bash'] }));
};

/** Implements `runuser`: `-u USER COMMAND` runs through `sudo`, and any other form through `su`. */
export const runuser: Program = (process) => {
  const words = process.argv.slice(1);
  const options = readOptions(words, { flags: 'lmp', values: 'ugc', long: { user: 'u' }, inOrder: true });
  const user = options.value('u');
  const argv = user === undefined ? ['su', ...words] : ['sudo', '-EH', '-u', user, '--', ...options.operands];
  return call(derive(process, { argv }));
};
