import type { HostFiles } from '../host-process';
import type { Cli } from './cli';
import { CliError } from './errors';
import { followLinkChain, replaceFile } from './local-files';
import type { CliOutput } from './output';
import { fileError, inFolder } from './paths';

/** The supported fields of `config.json`, the docker CLI's settings file, named as in the file. */
export interface Settings {
  readonly currentContext?: string;
  readonly detachKeys?: string;
  readonly pruneFilters?: readonly string[];
  readonly auths?: Readonly<
    Record<string, Readonly<Partial<Record<'auth' | 'username' | 'password' | 'identitytoken', string>>>>
  >;
  /** The credential helper programs: one for all registries, and overrides for individual registries. */
  readonly credsStore?: string;
  readonly credHelpers?: Readonly<Record<string, string>>;
  readonly proxies?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Other settings, including the default formats of list commands, such as `psFormat`. */
  readonly [name: string]: unknown;
}

/**
 * Reads `config.json` in a folder. A missing or invalid file counts as empty. An invalid one prints a warning, with
 * `named` as the folder's name.
 */
export async function readSettings(
  folder: string,
  named: string,
  files: HostFiles,
  output: CliOutput,
): Promise<Settings> {
  const path = inFolder(folder, 'config.json');
  let text: string;
  try {
    text = new TextDecoder().decode(await files.read(path));
  } catch {
    return {};
  }
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Settings;
    throw new Error('not an object');
  } catch (error) {
    const { message } = error as Error;
    const why = message.startsWith('Unexpected end') ? 'unexpected EOF' : message;
    output.error(`WARNING: Error parsing config file (${inFolder(named, 'config.json')}): ${why}\n`);
    return {};
  }
}

const proxyNames = {
  httpProxy: 'HTTP_PROXY',
  httpsProxy: 'HTTPS_PROXY',
  noProxy: 'NO_PROXY',
  ftpProxy: 'FTP_PROXY',
  allProxy: 'ALL_PROXY',
} as const;

/**
 * Returns the settings' proxy variables for an engine's containers and builds, in upper and lower case. Omits the names
 * in `given`.
 */
export function proxyVariables({ proxies }: Settings, host: string, given: ReadonlySet<string>): string[] {
  const chosen = proxies?.[host] ?? proxies?.default ?? {};
  return Object.entries(proxyNames).flatMap(([key, name]) => {
    const value = chosen[key];
    if (!value) return [];
    return [name, name.toLowerCase()].filter((one) => !given.has(one)).map((one) => `${one}=${value}`);
  });
}

/** Writes `config.json`, including its unknown fields, indented as the docker CLI does. A new file gets mode 0600. */
export async function writeSettings({ process, configFolder }: Cli, settings: Settings): Promise<void> {
  const { files } = process;
  const path = followLinkChain(files, inFolder(configFolder, 'config.json'));
  if (process.isReal && (await files.kind(path))) {
    try {
      JSON.parse(new TextDecoder().decode(await files.read(path)).trim() || '{}');
    } catch (error) {
      throw new CliError(`${path} can't be read, so a change would lose its content: ${fileError(error)}`);
    }
  }
  await files.makeFolder(configFolder);
  const text = new TextEncoder().encode(JSON.stringify(settings, undefined, '\t'));
  await replaceFile(process, path, [text], (await files.mode(path).catch(() => undefined)) ?? 0o600);
}
