import { familiarName, parseReference } from '../../../formats/reference';
import type { Api } from '../api';
import { DaemonError } from '../api';
import type { Cli, Handler } from '../cli';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { parsePlatform } from '../image/platform';
import { showMessages } from '../messages';
import { fileError, resolvePath } from '../paths';
import { registryAuth } from '../system/registry';
import type { ContainerRequest } from './request';
import { containerRequest } from './request';

/** Returns an error with the "Run 'docker run --help'" hint that `run` and `create` append. */
export function errorWithHelpHint(message: string, command: 'run' | 'create', status = 125): CliError {
  return new CliError(`docker: ${message}\n\nRun 'docker ${command} --help' for more information`, status);
}

/** Builds the request to create a container from the flags. Any invalid flag ends the command with exit code 125. */
export async function checkedContainerRequest(
  cli: Cli,
  flags: FlagValues,
  operands: readonly string[],
  command: 'run' | 'create',
): Promise<ContainerRequest> {
  const pull = flags.text('pull');
  if (!['', 'always', 'missing', 'never'].includes(pull)) {
    throw errorWithHelpHint(`invalid pull option: '${pull}': must be one of "always", "missing" or "never"`, command);
  }
  try {
    return await containerRequest(cli, flags, operands);
  } catch (error) {
    throw errorWithHelpHint((error as Error).message, command);
  }
}

/** Creates a container, pulling its image if it is missing, and returns the container's ID. */
export async function createContainer(
  cli: Cli,
  api: Api,
  request: ContainerRequest,
  flags: FlagValues,
): Promise<string> {
  const file = flags.text('cidfile');
  if (file !== '' && (await cli.process.files.kind(resolvePath(cli.process.cwd, file)))) {
    throw new CliError(`container ID file found, make sure the other container isn't running or delete ${file}`);
  }
  const image = nameOf(request.Image);
  const pull = flags.text('pull') || 'missing';
  const quiet = flags.is('quiet');
  const platform = flags.text('platform') || cli.process.env.DOCKER_DEFAULT_PLATFORM || '';
  if (platform !== '') checkPlatform(platform);
  const { api: version } = await cli.kind();
  checkVersion(request, version);
  // Since API 1.44, the MAC address belongs in the network's settings, and engines warn about the top-level field.
  const { MacAddress, ...rest } = request;
  const body = version < 44 && MacAddress ? request : rest;
  const create = () =>
    api.post<{ readonly Id: string; readonly Warnings?: readonly string[] | null }>('/containers/create', {
      query: { name: flags.text('name'), platform },
      body,
    });
  if (pull === 'always') await pullFor(cli, api, request.Image, platform, quiet);
  const made = await create().catch(async (error) => {
    if (!(error instanceof DaemonError) || error.httpStatus !== 404 || pull !== 'missing') throw error;
    if (!quiet) cli.error(`Unable to find image '${image}' locally\n`);
    await pullFor(cli, api, request.Image, platform, quiet);
    return create();
  });
  const local = request.HostConfig.Dns.filter((address) => /^127\.|^::1$/.test(address));
  const warnings = [...(made.Warnings ?? [])];
  if (local[0]) warnings.push(`Localhost DNS (${local[0]}) may fail in containers.`);
  for (const warning of warnings) cli.error(`WARNING: ${warning}\n`);
  if (file !== '') {
    await cli.process.files.write(resolvePath(cli.process.cwd, file), made.Id).catch((error) => {
      throw new CliError(`failed to create the container ID file: open ${file}: ${fileError(error)}`);
    });
  }
  return made.Id;
}

function checkPlatform(platform: string): void {
  try {
    parsePlatform(platform);
  } catch (error) {
    throw new CliError(`error parsing specified platform: ${(error as Error).message}`);
  }
}

/** Throws on options that engines before API 1.44 would silently ignore. */
function checkVersion({ HostConfig, NetworkingConfig }: ContainerRequest, api: number): void {
  if (api >= 44) return;
  const endpoints = Object.values(NetworkingConfig.EndpointsConfig) as readonly { readonly MacAddress?: string }[];
  if (endpoints.some(({ MacAddress }) => MacAddress)) {
    const needed = 'requires API version 1.44, but the Docker daemon API version is';
    throw new CliError(`"specify mac-address per network" ${needed} 1.${api}`);
  }
  const mounts = (HostConfig.Mounts ?? []) as readonly { readonly BindOptions?: Readonly<Record<string, unknown>> }[];
  if (mounts.some(({ BindOptions }) => BindOptions?.ReadOnlyForceRecursive)) {
    throw new CliError('bind-recursive=readonly requires API v1.44 or later');
  }
}

function nameOf(image: string): string {
  if (/^(sha256:)?[a-f0-9]{64}$/.test(image)) return image;
  try {
    return familiarName(parseReference(image));
  } catch (error) {
    throw new CliError((error as Error).message);
  }
}

async function pullFor(cli: Cli, api: Api, image: string, platform: string, quiet: boolean): Promise<void> {
  const { repository, tag, digest } = parseReference(image);
  const query = { fromImage: repository, tag: digest ?? tag, platform };
  const headers = { 'X-Registry-Auth': await registryAuth(cli, image) };
  const chunks = await api.stream('POST', '/images/create', { query, headers });
  await showMessages(chunks, quiet ? undefined : cli.process.stderr);
}

export const create: Handler = async ({ cli, flags, operands }) => {
  const request = await checkedContainerRequest(cli, flags, operands, 'create');
  const api = await cli.api();
  cli.out(`${await createContainer(cli, api, request, flags)}\n`);
  return 0;
};
