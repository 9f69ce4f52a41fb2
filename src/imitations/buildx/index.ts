import type { DockerPlugin } from '../../terminal/docker';
import type { Handlers } from '../../terminal/docker/cli';
import { CliError } from '../../terminal/docker/errors';
import { builderPruneHandler } from '../../terminal/docker/image/build-cache';
import { runPluginCommand } from '../../terminal/docker/run';
import { bake } from './bake';
import { build } from './build';
import { builderHandlers } from './builders';
import { buildxCommand, version } from './command';
import { inspectImage } from './imagetools';

const handlers: Handlers = {
  ...builderHandlers,
  'buildx du': async ({ cli }) => {
    cli.out('Reclaimable:\t0B\nTotal:\t\t0B\n');
    return 0;
  },
  'buildx imagetools inspect': inspectImage,
  'buildx prune': builderPruneHandler('Total:\t'),
  'buildx version': async ({ cli }) => {
    cli.out(`github.com/docker/buildx ${version.number} ${version.commit}\n`);
    return 0;
  },
};

/**
 * Returns the `docker buildx` plugin, which also handles `docker build` unless DOCKER_BUILDKIT is 0. Compose passes the
 * name of the service to build.
 */
export const buildxFor = (service = ''): DockerPlugin => ({
  command: { ...buildxCommand, short: 'Docker Buildx' },
  version: version.number,
  builds: true,
  run(cli, args) {
    const own: Handlers = { ...handlers, 'buildx build': build(service) };
    const inside = (words: readonly string[]) => runPluginCommand(cli, buildxCommand, own, ['build', ...words]);
    return runPluginCommand(cli, buildxCommand, { ...own, 'buildx bake': bake(inside) }, args).catch((error) => {
      if (!service || !(error instanceof CliError)) throw error;
      throw new CliError(error.message.replace(/^ERROR: (failed to build: )?/, ''));
    });
  },
});
