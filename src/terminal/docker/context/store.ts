import { compareNatural } from '../../../formats/natural';
import { goQuote } from '../../../formats/template/literals';
import { sha256 } from '../../../simulation/swarm/ca/sha256';
import type { ChosenContext } from '../../host-process';
import type { Cli } from '../cli';

import { CliError } from '../errors';
import { defaultHost, fileError, inFolder } from '../paths';

/** A context as the docker CLI stores it in `contexts/meta/<hash of its name>/meta.json`. */
export interface ContextMeta {
  readonly Name: string;
  readonly Metadata: Readonly<Record<string, unknown>>;
  readonly Endpoints: { readonly docker?: { readonly Host?: string; readonly SkipTLSVerify?: boolean } };
}

/**
 * Returns the name of the active context, taken from the flags, the environment, the terminal's choice or the settings,
 * in that order.
 */
export async function currentContext(cli: Cli): Promise<string> {
  const { env } = cli.process;
  if (cli.globals.text('context')) return cli.globals.text('context');
  if (cli.globals.changed('host') || env.DOCKER_HOST) return 'default';
  return env.DOCKER_CONTEXT || chosenContext(cli)?.name || (await cli.settings()).currentContext || 'default';
}

/** Returns the context chosen in this terminal, or undefined if the command uses a different settings folder. */
export function chosenContext({ process, configFolder }: Cli): ChosenContext | undefined {
  return process.chosenContext?.folder === configFolder ? process.chosenContext : undefined;
}

/** Returns the folder that holds a context's metadata or its certificates. */
export function contextFolder(cli: Cli, kind: 'meta' | 'tls', name: string): string {
  return inFolder(cli.configFolder, 'contexts', kind, sha256(name));
}

/** Returns the `default` context, whose host comes from `-H` or DOCKER_HOST. */
function defaultContext(cli: Cli): ContextMeta {
  const Host = cli.globals.text('host') || cli.process.env.DOCKER_HOST || defaultHost;
  return { Name: 'default', Metadata: {}, Endpoints: { docker: { Host, SkipTLSVerify: false } } };
}

/** Reads a context by name. Throws with Docker's error message if it doesn't exist. */
export async function readContext(cli: Cli, name: string): Promise<ContextMeta> {
  if (name === 'default') return defaultContext(cli);
  const path = inFolder(contextFolder(cli, 'meta', name), 'meta.json');
  const fail = (why: string) => new CliError(`context ${goQuote(name)}: ${why}`);
  let text: string;
  try {
    text = new TextDecoder().decode(await cli.process.files.read(path));
  } catch (error) {
    throw fail(`context not found: open ${path}: ${fileError(error)}`);
  }
  try {
    return JSON.parse(text) as ContextMeta;
  } catch (error) {
    throw fail(`parsing ${path}: ${(error as Error).message}`);
  }
}

/** Returns all stored contexts and the default one, sorted by name. */
export async function listContexts(cli: Cli): Promise<ContextMeta[]> {
  const folder = inFolder(cli.configFolder, 'contexts', 'meta');
  const ids = await cli.process.files.list(folder).catch(() => []);
  const found: ContextMeta[] = [];
  for (const id of ids) {
    const data = await cli.process.files.read(inFolder(folder, id, 'meta.json')).catch(() => undefined);
    if (data) found.push(JSON.parse(new TextDecoder().decode(data)) as ContextMeta);
  }
  return [...found, defaultContext(cli)].sort((one, other) => compareNatural(one.Name, other.Name));
}

export async function writeContext(cli: Cli, meta: ContextMeta): Promise<void> {
  const folder = contextFolder(cli, 'meta', meta.Name);
  await cli.process.files.makeFolder(folder);
  await cli.process.files.write(inFolder(folder, 'meta.json'), JSON.stringify(meta));
}

/** Returns the contents of a context's TLS certificates, by file name. */
export async function readCertificates(cli: Cli, name: string): Promise<ReadonlyMap<string, Uint8Array>> {
  if (name === 'default') return new Map();
  const folder = inFolder(contextFolder(cli, 'tls', name), 'docker');
  const names = await cli.process.files.list(folder).catch(() => []);
  const found = new Map<string, Uint8Array>();
  for (const file of [...names].sort()) found.set(file, await cli.process.files.read(inFolder(folder, file)));
  return found;
}

/** Replaces all of a context's TLS certificates. */
export async function writeCertificates(cli: Cli, name: string, files: ReadonlyMap<string, Uint8Array>): Promise<void> {
  const folder = contextFolder(cli, 'tls', name);
  if (await cli.process.files.kind(folder)) await cli.process.files.remove(folder);
  if (files.size === 0) return;
  await cli.process.files.makeFolder(inFolder(folder, 'docker'));
  for (const [file, data] of files) await cli.process.files.write(inFolder(folder, 'docker', file), data, 0o600);
}
