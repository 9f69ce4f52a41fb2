import { parseGoBool } from '../../../formats/go-numbers';
import type { Cli } from '../cli';
import { currentContext } from '../context/store';
import { CliError } from '../errors';

const install = (indent: string, what: string) => `
${indent}Install the buildx component to ${what}:
${indent}https://docs.docker.com/go/buildx/`;

const legacy = 'DEPRECATED: The legacy builder is deprecated and will be removed in a future release.\n';

/** Returns true for the build commands that the real CLI forwards to the buildx plugin. */
function builds(args: readonly string[]): boolean {
  const [first = '', second] = args;
  return ['bake', 'build', 'builder'].includes(first) || (first === 'image' && second === 'build');
}

/** Returns DOCKER_BUILDKIT as a boolean, or undefined if it isn't set. */
function isEnabled(cli: Cli): boolean | undefined {
  const wanted = cli.process.env.DOCKER_BUILDKIT ?? '';
  try {
    return wanted === '' ? undefined : parseGoBool(wanted);
  } catch (error) {
    throw new CliError(`DOCKER_BUILDKIT environment variable expects boolean value: ${(error as Error).message}`);
  }
}

/**
 * Converts a build command line to buildx arguments. Returns undefined for other commands, or if the classic builder is
 * requested.
 */
export async function builderArguments(cli: Cli, args: readonly string[]): Promise<readonly string[] | undefined> {
  const enabled = isEnabled(cli);
  if (!builds(args) || (enabled === false && args[0] !== 'bake')) return undefined;
  const words = args[0] === 'image' || args[0] === 'builder' ? args.slice(1) : args;
  const [command = '', ...rest] = words;
  if (!['bake', 'build'].includes(command) || cli.process.env.BUILDX_BUILDER) return words;
  // `docker build` uses the engine's own builder, whatever `buildx use` chose. A later `--builder` flag overrides this
  // one.
  return [command, `--builder=${await currentContext(cli)}`, ...rest];
}

/** Prints the real CLI's notice that only the legacy builder is available. Throws if the command requires buildx. */
export async function warnOfLegacyBuilder(cli: Cli, args: readonly string[]): Promise<void> {
  const enabled = isEnabled(cli);
  if (!builds(args)) return;
  const indent = '       ';
  if (args[0] === 'bake') {
    const why = 'ERROR: docker bake requires the buildx component but it is missing or broken.';
    throw new CliError(why + install(indent, 'use bake'));
  }
  if (enabled) {
    const why = 'ERROR: BuildKit is enabled but the buildx component is missing or broken.';
    throw new CliError(why + install(indent, 'build images with BuildKit'));
  }
  if ((await cli.kind()).os === 'windows') return;
  const advice =
    enabled === false
      ? '            BuildKit is currently disabled; enable it by removing the DOCKER_BUILDKIT=0\n            environment-variable.'
      : install('            ', 'build images with BuildKit').slice(1);
  cli.error(`${legacy}${advice}\n\n`);
}
