import type { Cli, Handler } from '../cli';
import { saveStream } from '../container/copy';
import { CliError } from '../errors';
import { showMessages } from '../messages';
import { readAll } from '../prompt';
import { parseImageOperand } from './names';
import { platformQuery } from './platform';

export const save: Handler = async ({ cli, flags, operands }) => {
  const platform = platformQuery(flags.text('platform'));
  const api = await cli.api();
  const query = { names: operands, platform };
  await saveStream(cli, flags.text('output'), 'save image', () => api.stream('GET', '/images/get', { query }));
  return 0;
};

const archiveHeaders = { 'Content-Type': 'application/x-tar' };

export const load: Handler = async ({ cli, flags }) => {
  const file = flags.text('input');
  if (file === '' && cli.process.stdin.isTerminal) {
    throw new CliError('requested load from stdin, but stdin is empty');
  }
  const body = file === '' ? await readAll(cli) : await readInput(cli, file);
  const platform = platformQuery(flags.text('platform'));
  const quiet = flags.is('quiet') || !cli.process.stdout.isTerminal;
  const chunks = await (await cli.api()).stream('POST', '/images/load', {
    query: { quiet: quiet ? '1' : '0', platform },
    headers: archiveHeaders,
    body,
  });
  await showMessages(chunks, cli.process.stdout);
  return 0;
};

export const importImage: Handler = async ({ cli, flags, operands: [source = '', name = ''] }) => {
  const remote = /^https?:\/\//.test(source);
  const body = remote ? undefined : source === '-' ? await readAll(cli) : await readInput(cli, source);
  if (name !== '') parseImageOperand(name);
  const chunks = await (await cli.api()).stream('POST', '/images/create', {
    query: {
      fromSrc: remote ? source : '-',
      repo: name || undefined,
      message: flags.text('message') || undefined,
      platform: flags.text('platform').toLowerCase() || undefined,
      changes: flags.all<string>('change'),
    },
    ...(body && { headers: archiveHeaders, body }),
  });
  await showMessages(chunks, cli.process.stdout);
  return 0;
};

async function readInput(cli: Cli, file: string): Promise<Uint8Array> {
  try {
    return await cli.readFile(file);
  } catch (error) {
    throw new CliError((error as Error).message);
  }
}
