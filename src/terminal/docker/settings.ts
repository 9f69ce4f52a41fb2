import type { HostFiles } from '../host-process';
import type { Cli } from './cli';
import { CliError } from './errors';
import { behindLinks, replaceFile } from './local-files';
import type { CliOutput } from './output';
import { fileError, inFolder } from './paths';

/** What counts of `config.json`, the docker command's settings. Names are those of the file. */
export interface Settings {
  readonly currentContext?: string;
  readonly detachKeys?: string;
  readonly pruneFilters?: readonly string[];
  readonly auths?: Readonly<
    Record<string, Readonly<Partial<Record<'auth' | 'username' | 'password' | 'identitytoken', string>>>>
  >;
  /** Programs that keep credentials, for all registries or for single ones. */
  readonly credsStore?: string;
  readonly credHelpers?: Readonly<Record<string, string>>;
  readonly proxies?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Formats of lists, as `psFormat`. */
  readonly [name: string]: unknown;
}

/** The settings in a folder; a file that cannot be read is told of, by the name that the folder was given, and counts as empty. */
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

/** Variables about proxies that containers and builds of an engine get, in both spellings, unless they were given. */
export function proxyVariables({ proxies }: Settings, host: string, given: ReadonlySet<string>): string[] {
  const chosen = proxies?.[host] ?? proxies?.default ?? {};
  return Object.entries(proxyNames).flatMap(([key, name]) => {
    const value = chosen[key];
    if (!value) return [];
    return [name, name.toLowerCase()].filter((one) => !given.has(one)).map((one) => `${one}=${value}`);
  });
}

/** Writes settings back with what else is in the file, indented as the docker command does. A new file is its owner's alone. */
export async function writeSettings({ process, configFolder }: Cli, settings: Settings): Promise<void> {
  const { files } = process;
  const path = behindLinks(files, inFolder(configFolder, 'config.json'));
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
