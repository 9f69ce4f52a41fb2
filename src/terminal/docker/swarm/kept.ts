import type { Config, Secret } from '../../../api';
import { compareNatural } from '../../../formats/natural';
import { fromBase64, toBase64 } from '../../../simulation/runtime/base64';
import type { Api } from '../api';
import { encodePathSegment } from '../api';
import { ago, labelText } from '../cells';
import type { Cli, Handler, Handlers } from '../cli';
import { forEachCollectingErrors } from '../each';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { inspectAll } from '../inspect';
import type { Listing } from '../listing';
import { chosenFormat, expandFormat, printRows } from '../listing';
import { requireNameOrId } from '../names';
import { fileError, resolvePath } from '../paths';
import { readAll } from '../prompt';
import { pairsToMap } from '../service/parts';
import { toGoValue } from '../types/schema';
import { prettyTime } from './pretty-node';

/** Secrets and configs, which share their command handlers. */
type Kind = 'secret' | 'config';
type Kept = Secret & Config;

const headers = { ID: 'ID', Name: 'NAME', CreatedAt: 'CREATED', UpdatedAt: 'UPDATED', Labels: 'LABELS' };
const listings: Readonly<Record<Kind, Listing>> = {
  secret: {
    type: '*secret.secretContext',
    headers: { ...headers, Driver: 'DRIVER' },
    table: '{{.ID}}\t{{.Name}}\t{{.Driver}}\t{{.CreatedAt}}\t{{.UpdatedAt}}',
  },
  config: {
    type: '*config.configContext',
    headers,
    table: '{{.ID}}\t{{.Name}}\t{{.CreatedAt}}\t{{.UpdatedAt}}',
  },
};

function list(kind: Kind): Handler {
  return async ({ cli, flags }) => {
    const api = await cli.api();
    const found = await api.get<Kept[]>(`/${kind}s`, { filters: flags.filters() });
    const format = expandFormat(listings[kind], await chosenFormat(cli, flags, `${kind}Format`), flags.is('quiet'));
    const sorted = [...found].sort((one, other) => compareNatural(one.Spec.Name, other.Spec.Name));
    const rows = sorted.map((one) => ({ row: row(cli, kind, one), labels: one.Spec.Labels }));
    printRows(cli, listings[kind], format, rows);
    return 0;
  };
}

function row(cli: Cli, kind: Kind, { ID, Spec, CreatedAt, UpdatedAt }: Kept) {
  return {
    ID,
    Name: Spec.Name,
    CreatedAt: ago(cli, CreatedAt),
    UpdatedAt: ago(cli, UpdatedAt),
    Labels: labelText(Spec.Labels),
    ...(kind === 'secret' && { Driver: Spec.Driver?.Name ?? '' }),
  };
}

/** The maximum number of bytes read from a file or stdin. The engine's own size limit is lower. */
const mostRead = { secret: 2 * 500 * 1024, config: 2 * 1000 * 1024 };

async function contentOf(cli: Cli, kind: Kind, path: string): Promise<Uint8Array> {
  if (path === '') throw new Error(`${kind} file is required`);
  const from = `error reading from ${path === '-' ? 'STDIN' : path}`;
  const read = async () => {
    if (path === '-') return readAll(cli);
    try {
      return await cli.process.files.read(resolvePath(cli.process.cwd, path));
    } catch (error) {
      const { code } = error as { readonly code?: string };
      throw new Error(`${from}: ${code === 'EISDIR' ? 'read' : 'open'} ${path}: ${fileError(error)}`);
    }
  };
  const data = await read();
  if (data.length === 0) throw new Error(`${from}: data is empty`);
  return data.slice(0, mostRead[kind]);
}

function specOf(flags: FlagValues, name: string, data: Uint8Array | undefined) {
  return {
    Name: name,
    Labels: pairsToMap(flags.all('label')),
    ...(data && { Data: toBase64(data) }),
    ...(flags.text('driver') !== '' && { Driver: { Name: flags.text('driver') } }),
    ...(flags.text('template-driver') !== '' && { Templating: { Name: flags.text('template-driver') } }),
  };
}

function create(kind: Kind): Handler {
  return async ({ cli, flags, operands: [name = '', file = ''] }) => {
    const driven = flags.text('driver') !== '';
    if (driven && file !== '') throw new CliError('When using secret driver secret data must be empty');
    const read = () =>
      contentOf(cli, kind, file).catch((error: Error) => {
        if (kind === 'secret') throw new CliError(error.message);
        throw new CliError(`Error reading content from ${JSON.stringify(file)}: ${error.message}`);
      });
    const data = driven ? undefined : await read();
    const api = await cli.api();
    const { ID } = await api.post<{ readonly ID: string }>(`/${kind}s/create`, { body: specOf(flags, name, data) });
    cli.out(`${ID}\n`);
    return 0;
  };
}

function inspect(kind: Kind): Handler {
  return async ({ cli, flags, operands }) => {
    const api = await cli.api();
    const format = flags.is('pretty') ? 'pretty' : flags.text('format');
    if (format.startsWith('pretty') && format !== 'pretty') {
      throw new CliError('cannot supply extra formatting options to the pretty template');
    }
    const type = kind === 'secret' ? 'swarm.Secret' : 'swarm.Config';
    if (format !== 'pretty') {
      const find = async (name: string) => {
        const raw = await textOf(api, kind, name);
        return { raw, value: toGoValue(JSON.parse(raw), type) };
      };
      await inspectAll(cli, operands, format, find, 1);
      return 0;
    }
    const texts: string[] = [];
    for (const name of operands) texts.push(pretty(kind, JSON.parse(await textOf(api, kind, name)) as Kept));
    cli.out(texts.join(''));
    return 0;
  };
}

const textOf = (api: Api, kind: Kind, name: string) =>
  api.text(`/${kind}s/${encodePathSegment(requireNameOrId(kind, name))}`);

function pretty(kind: Kind, { ID, Spec, CreatedAt, UpdatedAt }: Kept): string {
  const labels = Object.entries(Spec.Labels ?? {})
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([key, value]) => `\n - ${key}${value === '' ? '' : `=${value}`}`);
  const labelled = labels.length > 0 ? `\nLabels:${labels.join('')}` : '';
  const [created, updated] = [prettyTime(CreatedAt), prettyTime(UpdatedAt)];
  if (kind === 'secret') {
    return `ID:              ${ID}\nName:              ${Spec.Name}${labelled}\nDriver:            ${Spec.Driver?.Name ?? ''}\nCreated at:        ${created}\nUpdated at:        ${updated}\n`;
  }
  const data = new TextDecoder().decode(fromBase64(Spec.Data ?? ''));
  return `ID:\t\t\t${ID}\nName:\t\t\t${Spec.Name}${labelled}\nCreated at:            \t${created}\nUpdated at:            \t${updated}\nData:\n${data}\n`;
}

function remove(kind: Kind): Handler {
  return async ({ cli, operands }) => {
    const api = await cli.api();
    return forEachCollectingErrors(operands, async (name) => {
      await api.delete(`/${kind}s/${encodePathSegment(requireNameOrId(kind, name))}`);
      cli.out(`${name}\n`);
    });
  };
}

const commandsOf = (kind: Kind): Handlers => ({
  [`${kind} ls`]: list(kind),
  [`${kind} create`]: create(kind),
  [`${kind} inspect`]: inspect(kind),
  [`${kind} rm`]: remove(kind),
});

export const secretAndConfigHandlers: Handlers = { ...commandsOf('secret'), ...commandsOf('config') };
