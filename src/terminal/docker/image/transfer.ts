import type { Cli, Handler } from '../cli';
import { CliError } from '../errors';
import { showMessages } from '../messages';
import { registryAuth } from '../system/registry';
import { fullName, imagePath, parseImageOperand } from './names';
import { platformQuery } from './platform';

export const pull: Handler = async ({ cli, flags, operands: [name = ''] }) => {
  const { repository, tag, digest, hasTag } = parseImageOperand(name);
  const all = flags.is('all-tags');
  const quiet = flags.is('quiet');
  if (all && (hasTag || digest)) throw new CliError("tag can't be used with --all-tags/-a");
  if (!all && !hasTag && !digest && !quiet) cli.out('Using default tag: latest\n');
  const chunks = await (await cli.api()).stream('POST', '/images/create', {
    query: {
      fromImage: fullName(repository),
      ...(!all && { tag: digest ?? tag }),
      platform: flags.text('platform').toLowerCase() || undefined,
    },
    headers: { 'X-Registry-Auth': await registryAuth(cli, name) },
  });
  await showMessages(chunks, quiet ? undefined : cli.process.stdout);
  const version = all ? '' : `${hasTag || !digest ? `:${tag ?? 'latest'}` : ''}${digest ? `@${digest}` : ''}`;
  cli.out(`${fullName(repository)}${version}\n`);
  return 0;
};

/** Asks the engine to push an image, and returns its stream of progress messages. */
export async function startPush(cli: Cli, name: string, query: Readonly<Record<string, string | undefined>>) {
  const headers = { 'X-Registry-Auth': await registryAuth(cli, name) };
  return (await cli.api()).stream('POST', `${imagePath(fullName(parseImageOperand(name).repository))}/push`, {
    query,
    headers,
  });
}

export const push: Handler = async ({ cli, flags, operands: [name = ''] }) => {
  const platform = platformQuery(flags.text('platform'));
  const { repository, tag, digest, hasTag } = parseImageOperand(name);
  const all = flags.is('all-tags');
  const quiet = flags.is('quiet');
  if (all && (hasTag || digest)) throw new CliError("tag can't be used with --all-tags/-a");
  if (!all && !hasTag && !digest && !quiet) cli.out('Using default tag: latest\n');
  if (digest) throw new CliError('cannot push a digest reference');
  const chunks = await startPush(cli, name, { ...(!all && { tag }), platform });
  await showMessages(chunks, quiet ? undefined : cli.process.stdout);
  if (quiet) cli.out(`${fullName(repository)}${all ? '' : `:${tag}`}\n`);
  return 0;
};
