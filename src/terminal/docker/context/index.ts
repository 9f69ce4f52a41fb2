import { parseGoBool } from '../../../formats/go-numbers';
import { goQuote } from '../../../formats/template/literals';
import { ellipsis } from '../../../formats/width';
import type { NearEntry } from '../../../simulation/unix/archive/tar';
import { readTar, writeTar } from '../../../simulation/unix/archive/tar';
import type { Cli, Handler, Handlers } from '../cli';
import { forEachCollectingErrors } from '../each';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { splitOnce } from '../flags/lists';
import { inspectAll } from '../inspect';
import type { Listing } from '../listing';
import { expandFormat, printRows } from '../listing';
import { fileError, resolvePath } from '../paths';
import { readAll } from '../prompt';
import { writeSettings } from '../settings';
import { toGoValue } from '../types/schema';
import type { ContextMeta } from './store';
import {
  chosenContext,
  contextFolder,
  currentContext,
  listContexts,
  readCertificates,
  readContext,
  writeCertificates,
  writeContext,
} from './store';

const listing: Listing = {
  type: '*formatter.clientContextContext',
  headers: { Name: 'NAME', Description: 'DESCRIPTION', DockerEndpoint: 'DOCKER ENDPOINT', Error: 'ERROR' },
  table: '{{.Name}}{{if .Current}} *{{end}}\t{{.Description}}\t{{.DockerEndpoint}}\t{{.Error}}',
  quiet: '{{.Name}}',
};
const longestError = 45;

const namePattern = '^[a-zA-Z0-9][a-zA-Z0-9_.+-]+$';

function checkName(name: string): void {
  if (name === '') throw new CliError('context name cannot be empty');
  if (name === 'default') throw new CliError('"default" is a reserved context name');
  if (new RegExp(namePattern).test(name)) return;
  const rule = `names are validated against regexp ${goQuote(namePattern)}`;
  throw new CliError(`context name ${goQuote(name)} is invalid, ${rule}`);
}

const list: Handler = async ({ cli, flags }) => {
  const current = await currentContext(cli);
  const contexts = await listContexts(cli);
  const rows = contexts.map(({ Name, Metadata, Endpoints }) => ({
    Name,
    Description: Name === 'default' ? 'Current DOCKER_HOST based configuration' : String(Metadata?.Description ?? ''),
    DockerEndpoint: Endpoints?.docker?.Host ?? '',
    Current: Name === current,
    Error: '',
  }));
  if (!rows.some(({ Current }) => Current)) {
    const why = await readContext(cli, current).then(
      () => '',
      (error: Error) => error.message,
    );
    const missing = { Name: current, Description: '', DockerEndpoint: '', Current: true };
    rows.push({ ...missing, Error: ellipsis(why, longestError) });
    rows.sort((one, other) => (one.Name < other.Name ? -1 : 1));
  }
  const format = expandFormat(
    listing,
    flags.is('quiet') ? 'table' : flags.text('format') || 'table',
    flags.is('quiet'),
  );
  printRows(
    cli,
    listing,
    format,
    rows.map((row) => ({ row })),
  );
  if (cli.process.env.DOCKER_HOST) {
    const advice = 'To use a context, either set the global --context flag, or unset DOCKER_HOST environment variable.';
    cli.error(`Warning: DOCKER_HOST environment variable overrides the active context. ${advice}\n`);
  }
  return 0;
};

const show: Handler = async ({ cli }) => {
  cli.out(`${await currentContext(cli)}\n`);
  return 0;
};

const use: Handler = async ({ cli, operands }) => {
  if (operands.length !== 1) throw new CliError(`accepts 1 arg(s), received ${operands.length}`);
  const name = operands[0]!;
  if (name !== 'default') {
    checkName(name);
    await readContext(cli, name);
  }
  const { env, isReal } = cli.process;
  // Refuse the switch. The shell sets DOCKER_CONTEXT itself, so the script would stay on the old engine while the
  // user's other terminals moved to the new one.
  if (isReal && env.DOCKER_CONTEXT === 'default' && name !== 'default')
    throw new CliError(
      `This shell stays with the engine of --host: use --context ${name}, or unset DOCKER_CONTEXT first`,
    );
  await setCurrent(cli, name);
  cli.out(`${name}\n`);
  cli.error(`Current context is now ${goQuote(name)}\n`);
  if (name !== 'default' && cli.process.env.DOCKER_HOST) {
    const advice = `To use ${goQuote(name)}, either set the global --context flag, or unset DOCKER_HOST environment variable.`;
    cli.error(`Warning: DOCKER_HOST environment variable overrides the active context. ${advice}\n`);
  }
  return 0;
};

/**
 * Stores the current context in the terminal if it keeps its own, or else in the settings file, leaving the other
 * settings unchanged.
 */
async function setCurrent(cli: Cli, name: string): Promise<void> {
  const chosen = chosenContext(cli);
  if (chosen) {
    chosen.name = name;
    return;
  }
  const { currentContext: before, ...rest } = await cli.settings();
  const wanted = name === 'default' ? undefined : name;
  if (before === wanted) return;
  const settings = { auths: {}, ...rest, ...(wanted && { currentContext: wanted }) };
  await writeSettings(cli, settings);
}

const create: Handler = async ({ cli, flags, operands }) => {
  const name = operands[0]!;
  await checkFree(cli, name);
  const from = flags.text('from');
  if (from !== '' && flags.changed('docker')) throw new CliError('cannot use --docker flag when --from is set');
  if (flags.changed('docker')) {
    const { endpoint, certificates } = await endpointOf(cli, flags);
    await writeContext(cli, { Name: name, Metadata: described(flags, {}), Endpoints: { docker: endpoint } });
    await writeCertificates(cli, name, certificates);
  } else {
    const source = from || (await currentContext(cli));
    const old = await readContext(cli, source);
    await writeContext(cli, { ...old, Name: name, Metadata: described(flags, old.Metadata) });
    await writeCertificates(cli, name, await readCertificates(cli, source));
  }
  cli.out(`${name}\n`);
  cli.error(`Successfully created context ${goQuote(name)}\n`);
  return 0;
};

async function checkFree(cli: Cli, name: string): Promise<void> {
  checkName(name);
  const there = await readContext(cli, name).catch(() => undefined);
  if (there) throw new CliError(`context ${goQuote(name)} already exists`);
}

function described(flags: FlagValues, before: ContextMeta['Metadata']): ContextMeta['Metadata'] {
  const description = flags.text('description');
  return description === '' ? before : { ...before, Description: description };
}

/** Parses `--docker host=...,ca=...` into an endpoint and its certificates. Throws with Docker's error message. */
async function endpointOf(cli: Cli, flags: FlagValues) {
  const options = new Map(flags.all('docker').map((pair) => [splitOnce(pair, '=')[0], splitOnce(pair, '=')[1] ?? '']));
  const fail = (why: string) => new CliError(`unable to create docker endpoint config: ${why}`);
  const known = ['from', 'host', 'ca', 'cert', 'key', 'skip-tls-verify'];
  const unknown = [...options.keys()].filter((key) => !known.includes(key));
  if (unknown.length > 0) throw fail(unknown.map((key) => `unrecognized config key: ${key}`).join('\n'));
  const from = options.get('from');
  if (from !== undefined) {
    const { Endpoints } = await readContext(cli, from).catch((error: Error) => {
      throw fail(error.message);
    });
    return { endpoint: Endpoints.docker ?? {}, certificates: await readCertificates(cli, from) };
  }
  const certificates = new Map<string, Uint8Array>();
  for (const key of ['ca', 'cert', 'key']) {
    const path = options.get(key);
    if (!path) continue;
    const data = await cli.readFile(path).catch((error: Error) => {
      throw fail(error.message);
    });
    certificates.set(`${key}.pem`, data);
  }
  const host = options.get('host') ?? '';
  if (host !== '' && !host.includes('://'))
    throw fail(`invalid docker endpoint options: unable to parse docker host \`${host}\``);
  const skip = options.get('skip-tls-verify');
  return { endpoint: { Host: host, SkipTLSVerify: skip === undefined ? false : boolOf(skip, fail) }, certificates };
}

function boolOf(text: string, fail: (why: string) => CliError): boolean {
  try {
    return parseGoBool(text);
  } catch {
    throw fail(`skip-tls-verify: parsing ${goQuote(text)}: invalid syntax`);
  }
}

const update: Handler = async ({ cli, flags, operands }) => {
  const name = operands[0]!;
  checkName(name);
  const old = await readContext(cli, name);
  const changed = flags.changed('docker') ? await endpointOf(cli, flags) : undefined;
  const Endpoints = changed ? { ...old.Endpoints, docker: changed.endpoint } : old.Endpoints;
  await writeContext(cli, { ...old, Metadata: described(flags, old.Metadata), Endpoints });
  if (changed) await writeCertificates(cli, name, changed.certificates);
  cli.out(`${name}\n`);
  cli.error(`Successfully updated context ${goQuote(name)}\n`);
  return 0;
};

const remove: Handler = async ({ cli, flags, operands }) => {
  const current = await currentContext(cli);
  const force = flags.is('force');
  return forEachCollectingErrors(operands, async (name) => {
    if (name === 'default') throw new CliError('context "default" cannot be removed');
    if (name === current && !force) {
      throw new CliError(`context ${goQuote(name)} is in use, set -f flag to force remove`);
    }
    if (name === current) await setCurrent(cli, 'default');
    const folder = contextFolder(cli, 'meta', name);
    if (!force && !(await cli.process.files.kind(folder))) {
      throw new CliError(`context ${goQuote(name)} does not exist`);
    }
    for (const one of [folder, contextFolder(cli, 'tls', name)])
      if (await cli.process.files.kind(one)) await cli.process.files.remove(one);
    cli.out(`${name}\n`);
  });
};

const inspect: Handler = async ({ cli, flags, operands }) => {
  const names = operands.length > 0 ? operands : [await currentContext(cli)];
  await inspectAll(cli, names, flags.text('format'), async (name) => {
    const context = await readContext(cli, name);
    const certificates = [...(await readCertificates(cli, name)).keys()];
    const memory = '<IN MEMORY>';
    const value = {
      ...context,
      TLSMaterial: certificates.length > 0 ? { docker: certificates } : {},
      Storage: {
        MetadataPath: name === 'default' ? memory : contextFolder(cli, 'meta', name),
        TLSPath: name === 'default' ? memory : contextFolder(cli, 'tls', name),
      },
    };
    return { value: toGoValue(value, 'context.contextWithTLSListing') };
  });
  return 0;
};

const exportContext: Handler = async ({ cli, operands: [name = '', file = `${name}.dockercontext`] }) => {
  if (name !== 'default') checkName(name);
  if (file === '-' && cli.process.stdout.isTerminal) {
    throw new CliError('cowardly refusing to export to a terminal, specify a file path');
  }
  const path = resolvePath(cli.process.cwd, file);
  if (file !== '-' && (await cli.process.files.kind(path))) throw new CliError(`open ${file}: file exists`);
  const folder = (folderName: string) =>
    ({ name: folderName, kind: 'folder', mode: 0o700, time: 0, data: new Uint8Array() }) as const;
  const one = (fileName: string, mode: number, data: Uint8Array) =>
    ({ name: fileName, kind: 'file', mode, time: 0, data }) as const;
  const meta = new TextEncoder().encode(JSON.stringify(await readContext(cli, name)));
  const certificates = [...(await readCertificates(cli, name))];
  const archive = writeTar([
    one('meta.json', 0o644, meta),
    folder('tls'),
    ...(certificates.length > 0 ? [folder('tls/docker')] : []),
    ...certificates.map(([certificate, data]) => one(`tls/docker/${certificate}`, 0o600, data)),
  ]);
  if (file === '-') cli.process.stdout.write(archive);
  else {
    await cli.process.files.write(path, archive, 0o600);
    cli.error(`Written file ${goQuote(file)}\n`);
  }
  return 0;
};

const importContext: Handler = async ({ cli, operands: [name = '', file = ''] }) => {
  await checkFree(cli, name);
  const data = file === '-' ? await readAll(cli) : await fileOf(cli, file);
  let entries: readonly NearEntry[];
  try {
    entries = readTar(data);
  } catch (error) {
    throw new CliError((error as Error).message);
  }
  const meta = entries.find((entry) => entry.name === 'meta.json');
  if (!meta) throw new CliError('invalid context: no metadata found');
  await writeContext(cli, { ...(JSON.parse(new TextDecoder().decode(meta.data)) as ContextMeta), Name: name });
  const certificates = entries.filter((entry) => /^tls\/docker\/[^/]+$/.test(entry.name) && entry.kind === 'file');
  await writeCertificates(cli, name, new Map(certificates.map((one) => [one.name.split('/')[2]!, one.data])));
  cli.out(`${name}\n`);
  cli.error(`Successfully imported context ${goQuote(name)}\n`);
  return 0;
};

async function fileOf(cli: Cli, file: string): Promise<Uint8Array> {
  try {
    return await cli.process.files.read(resolvePath(cli.process.cwd, file));
  } catch (error) {
    throw new CliError(`open ${file}: ${fileError(error)}`);
  }
}

export const contextHandlers: Handlers = {
  'context ls': list,
  'context show': show,
  'context use': use,
  'context create': create,
  'context update': update,
  'context rm': remove,
  'context inspect': inspect,
  'context export': exportContext,
  'context import': importContext,
};
