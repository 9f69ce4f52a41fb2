import { createHash } from 'node:crypto';
import fs from 'node:fs/promises';
import path from 'node:path';
import { attempt } from '../../api/errors';
import { csvFields } from '../../formats/csv';
import { decodeStrictText } from '../../formats/text';
import { makeFolder } from '../../simulation/engine/listeners/make-folder';
import { writeWhole } from '../../simulation/engine/listeners/write-whole';
import { stringFields } from '../registry-login';
import type { EngineEndpoint, EngineTls } from './endpoint';
import { homeFolder } from './home';

/** The environment, home folder and platform that determine where the docker command finds its settings. */
export interface DockerEnvironment {
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly home?: string;
  readonly platform?: NodeJS.Platform;
}

export interface DockerContext {
  readonly name: string;
  readonly description: string;
  readonly endpoint: EngineEndpoint;
  /** True for the context that the docker command uses by default. */
  readonly current: boolean;
  readonly ours: boolean;
}

/** The metadata key that marks this extension's contexts. The docker command preserves unknown fields. */
const MARK = 'Swarmscope';

interface Meta {
  readonly Name?: unknown;
  readonly Metadata?: Record<string, unknown>;
  readonly Endpoints?: { readonly docker?: { readonly Host?: unknown; readonly SkipTLSVerify?: unknown } };
}

/** Returns the docker command's settings folder: DOCKER_CONFIG or `~/.docker`. */
export function dockerFolder({ env = process.env, home = homeFolder() }: DockerEnvironment = {}): string {
  return env.DOCKER_CONFIG || path.join(home, '.docker');
}

function metaFile(name: string, place: DockerEnvironment): string {
  return path.join(dockerFolder(place), 'contexts', 'meta', idOf(name), 'meta.json');
}

function idOf(name: string): string {
  return createHash('sha256').update(name).digest('hex');
}

/**
 * Lists the readable Docker contexts, `default` first. The current context is chosen as by the docker command:
 * DOCKER_HOST, then DOCKER_CONTEXT, then config.json.
 */
export async function listDockerContexts(place: DockerEnvironment = {}): Promise<DockerContext[]> {
  const current = await currentContext(place);
  const folder = path.join(dockerFolder(place), 'contexts', 'meta');
  const ids = await fs.readdir(folder).catch(() => []);
  const found = await Promise.all(ids.map((id) => readContext(path.join(folder, id, 'meta.json'), current, place)));
  const named = found.filter((context) => context !== undefined).sort((a, b) => a.name.localeCompare(b.name));
  return [await defaultContext(current, place), ...named];
}

async function currentContext(place: DockerEnvironment): Promise<string> {
  const { env = process.env } = place;
  if (env.DOCKER_HOST) return 'default';
  return env.DOCKER_CONTEXT || (await configuredContext(place)) || 'default';
}

export async function configuredContext(place: DockerEnvironment = {}): Promise<string | undefined> {
  const config = (await readJson(path.join(dockerFolder(place), 'config.json'))) as { currentContext?: unknown };
  return typeof config?.currentContext === 'string' ? config.currentContext : undefined;
}

/**
 * Returns the headers that the docker command adds to each request, such as a proxy's API key. Those of
 * DOCKER_CUSTOM_HEADERS replace all of config.json's. Rejects if that variable is invalid.
 */
export async function configuredHeaders(place: DockerEnvironment = {}): Promise<Record<string, string>> {
  const { env = process.env } = place;
  if (env.DOCKER_CUSTOM_HEADERS) return parseCustomHeaders(env.DOCKER_CUSTOM_HEADERS);

  const config = (await readJson(path.join(dockerFolder(place), 'config.json'))) as { HttpHeaders?: unknown };
  return stringFields(config?.HttpHeaders);
}

/** Returns the keys that leave a terminal, if the user has chosen others than Ctrl-P and Ctrl-Q. */
export async function configuredDetachKeys(place: DockerEnvironment = {}): Promise<string | undefined> {
  return stringFields(await readJson(path.join(dockerFolder(place), 'config.json'))).detachKeys;
}

const headerPair = /^\s*([^=\s]+)\s*=(.*)$/s;

/** Reads the first line of CSV, as Docker does. The error doesn't quote the text, which may have a key. */
function parseCustomHeaders(text: string): Record<string, string> {
  const [line = ''] = text.split(/\r?\n/).filter(Boolean);
  const pairs = attempt(() => csvFields(line))?.map((field) => headerPair.exec(field));
  if (!pairs?.every((pair) => pair !== null))
    throw new Error('DOCKER_CUSTOM_HEADERS must have pairs of the form NAME=VALUE, with commas between them');

  return Object.fromEntries(pairs.map(([, name, value]) => [name, value]));
}

async function defaultContext(current: string, place: DockerEnvironment): Promise<DockerContext> {
  const { env = process.env, platform = process.platform } = place;
  const overTls = env.DOCKER_TLS_VERIFY || env.DOCKER_TLS;
  const socket = platform === 'win32' ? 'npipe:////./pipe/docker_engine' : 'unix:///var/run/docker.sock';
  const host = env.DOCKER_HOST || (overTls ? 'tcp://localhost:2376' : socket);
  const folder = env.DOCKER_CERT_PATH || dockerFolder(place);
  const found = overTls ? await readTls(folder, !env.DOCKER_TLS_VERIFY) : undefined;
  const tls = overTls && !found?.ca ? { ...found, missing: path.join(folder, 'ca.pem') } : found;
  return {
    name: 'default',
    description: env.DOCKER_HOST ? 'DOCKER_HOST' : '',
    endpoint: { host, ...(tls && { tls }) },
    current: current === 'default',
    ours: false,
  };
}

async function readContext(
  file: string,
  current: string,
  place: DockerEnvironment,
): Promise<DockerContext | undefined> {
  const meta = (await readJson(file)) as Meta | undefined;
  const { Name: name, Metadata: metadata } = meta ?? {};
  const host = meta?.Endpoints?.docker?.Host;
  if (typeof name !== 'string' || typeof host !== 'string' || host === '') return undefined;
  const skip = meta?.Endpoints?.docker?.SkipTLSVerify === true;
  const tls = await readTls(path.join(dockerFolder(place), 'contexts', 'tls', idOf(name), 'docker'), skip);
  return {
    name,
    description: typeof metadata?.Description === 'string' ? metadata.Description : '',
    endpoint: { host: withWebPort(host, tls), ...(tls && { tls }) },
    current: name === current,
    ours: metadata?.[MARK] === true,
  };
}

const tcpHostWithoutPort = /^tcp:\/\/(?:\[[^\]]+\]|[^:/]+)(?=\/|$)/;

/** The docker command adds no port to a context's address, so its requests go to the port of HTTP or HTTPS. */
function withWebPort(host: string, tls: EngineTls | undefined): string {
  return host.replace(tcpHostWithoutPort, `$&:${tls ? 443 : 80}`);
}

/** Reads the TLS files in a folder. Returns undefined if there are no certificates and verification isn't skipped. */
async function readTls(folder: string, skipVerify: boolean): Promise<EngineTls | undefined> {
  const read = (name: string) => fs.readFile(path.join(folder, name), 'utf8').catch(() => undefined);
  const [ca, cert, key] = await Promise.all(['ca.pem', 'cert.pem', 'key.pem'].map(read));
  if (!ca && !cert && !skipVerify) return undefined;
  return { ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }), ...(skipVerify && { skipVerify }) };
}

async function readJson(file: string): Promise<unknown> {
  try {
    return JSON.parse(decodeStrictText(await fs.readFile(file)));
  } catch {
    return undefined;
  }
}

/** Returns whether the context with this name is missing, belongs to this extension, or belongs to another program. */
export async function contextOwner(name: string, place: DockerEnvironment = {}): Promise<'nobody' | 'us' | 'other'> {
  const file = metaFile(name, place);
  const there = await fs.stat(file).catch(() => undefined);
  if (!there) return 'nobody';
  const meta = (await readJson(file)) as Meta | undefined;
  return meta?.Metadata?.[MARK] === true ? 'us' : 'other';
}

export async function ownContextHost(name: string, place: DockerEnvironment = {}): Promise<string | undefined> {
  const meta = (await readJson(metaFile(name, place))) as Meta | undefined;
  const host = meta?.Endpoints?.docker?.Host;
  return meta?.Metadata?.[MARK] === true && typeof host === 'string' ? host : undefined;
}

/**
 * Atomically writes a context in the docker command's format, touching no other file. Throws if another program's
 * context has the name, unless `overwrite` is set.
 */
export async function writeContext(
  name: string,
  host: string,
  description: string,
  options: DockerEnvironment & { readonly overwrite?: boolean } = {},
): Promise<void> {
  if (!options.overwrite && (await contextOwner(name, options)) === 'other') {
    throw new Error(`context "${name}" already exists`);
  }
  const file = metaFile(name, options);
  const meta = {
    Name: name,
    Metadata: { Description: description, [MARK]: true },
    Endpoints: { docker: { Host: host, SkipTLSVerify: false } },
  };
  makeFolder(path.dirname(file));
  await writeWhole(file, JSON.stringify(meta), { mode: 0o644 });
}

/** Removes a context that this extension wrote. Returns false if there is no such context. */
export async function removeContext(name: string, place: DockerEnvironment = {}): Promise<boolean> {
  if ((await contextOwner(name, place)) !== 'us') return false;
  await fs.rm(path.dirname(metaFile(name, place)), { recursive: true, force: true });
  return true;
}
