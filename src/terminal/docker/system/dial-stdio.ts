import type { Handler } from '../cli';
import { CliError } from '../errors';

/** What ssh starts on another machine for `DOCKER_HOST=ssh://...`. Engines here answer requests; there is no wire to hand on. */
export const dialStdio: Handler = async () => {
  throw new CliError(
    'this engine has no connection to hand on: to reach it from elsewhere, run swarmscope serve and use its address as DOCKER_HOST',
  );
};
