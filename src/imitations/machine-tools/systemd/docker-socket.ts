// Imitates systemd's socket activation: while `docker.socket` listens, a docker command on the machine starts a stopped
// engine.

import { socketMark } from '../../../formats/paths';
import type { Process, Program } from '../../../simulation/unix';
import { call, derive, finish } from '../../../simulation/unix/run-command';
import { isInLogin } from '../../shell-tools/login';

/** Returns true if a docker command talks to the engine of the machine that it runs on. */
const isOfOwnEngine = (process: Process): boolean =>
  !/^(?:-[cHv]|--(?:context|help|host|version)|context$|$)/.test(process.argv[1] ?? '') &&
  (!process.env.get('DOCKER_HOST') || isInLogin(process));

export const withSocket = (docker: Program): Program =>
  function* (process) {
    if (process.fs.exists(socketMark) && isOfOwnEngine(process))
      yield* call(derive(process, { argv: ['systemctl', 'start', 'docker'] }));
    return yield* finish(docker, process);
  };
