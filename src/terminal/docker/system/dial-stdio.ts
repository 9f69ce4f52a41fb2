import type { Handler } from '../cli';
import { CliError } from '../errors';

/**
 * Refuses `docker system dial-stdio`, which ssh runs remotely for `DOCKER_HOST=ssh://...`. This CLI sends requests to
 * its engine and has no socket to forward.
 */
export const dialStdio: Handler = async () => {
  throw new CliError(
    'this engine has no connection to hand on: to reach it from elsewhere, use the address of its socket as DOCKER_HOST',
  );
};
