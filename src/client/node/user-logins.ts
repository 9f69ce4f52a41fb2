import { execFile } from 'node:child_process';
import fs from 'node:fs/promises';
import path from 'node:path';
import { memoize } from 'es-toolkit/function';
import { decodeStrictText } from '../../formats/text';
import type { Credentials, Login, LoginLookup } from '../registry-login';
import {
  authsOf,
  authsOfEnvironment,
  credentialsFor,
  dockerHub,
  encodeAuthHeader,
  registryKeyOf,
  stringFields,
} from '../registry-login';
import type { DockerEnvironment } from './docker-contexts';
import { dockerFolder } from './docker-contexts';
import { isolatedOptions } from './programs';

/** The timeout is long, because a credential helper may ask the user to unlock a key ring. */
const helperTimeout = 60_000;

/**
 * Reads the user's registry logins as the docker command does: from DOCKER_AUTH_CONFIG, a credential helper or
 * config.json. Caches them by registry.
 */
export function userLogins(place: DockerEnvironment = {}): LoginLookup {
  const lookUp = memoize((server: string) => loginAt(server, place));
  return async (image) => lookUp(registryKeyOf(image));
}

/** Returns the user's credentials for a registry, by its key in config.json. Rejects if they can't be read. */
export async function userCredentials(server: string, place: DockerEnvironment): Promise<Credentials | undefined> {
  const auths = authsOfEnvironment(place.env ?? process.env);
  return credentialsFor({ auths }, server) ?? storedCredentials(server, place);
}

async function loginAt(server: string, place: DockerEnvironment): Promise<Login | undefined> {
  const found = await userCredentials(server, place);
  return (
    found && {
      registry: server === dockerHub ? 'docker.io' : server,
      auth: encodeAuthHeader({ ...found, serveraddress: server }),
    }
  );
}

const readSettings = async (file: string) => JSON.parse(decodeStrictText(await fs.readFile(file)).trim() || '{}');

/** Docker reads the keys of its settings in any case. */
const helperKey = /^cred(?:sStore|Helpers)$/i;

/** False only if the Docker settings in this folder surely name no credential helper. */
export async function namesCredentialHelper(folder: string): Promise<boolean> {
  try {
    const settings = Object.entries(await readSettings(path.join(folder, 'config.json')));
    return settings.some(([key, value]) => helperKey.test(key) && Object.keys(value ?? '').length > 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ENOENT';
  }
}

async function storedCredentials(server: string, place: DockerEnvironment): Promise<Credentials | undefined> {
  const file = path.join(dockerFolder(place), 'config.json');
  let helper: string | undefined;
  let found: Credentials | undefined;
  try {
    const settings = await readSettings(file);
    helper = stringFields(settings.credHelpers)[server] ?? stringFields(settings).credsStore;
    found = credentialsFor({ auths: authsOf(settings) }, server);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return undefined;
    // The JSON parser's own message isn't used, because it would quote the file's content.
    throw new Error(`${file} can't be read: ${code ?? "it isn't a valid settings file"}`);
  }
  return helper ? askHelper(`docker-credential-${helper}`, server, place) : found;
}

function askHelper(program: string, server: string, { env }: DockerEnvironment): Promise<Credentials | undefined> {
  return new Promise((resolve, reject) => {
    const fail = (why: string) => reject(new Error(`${program} returned no login for ${server}: ${why}`));
    if (/[/\\]/.test(program)) return fail("it isn't the name of a program");
    const child = execFile(program, ['get'], { ...isolatedOptions(env), timeout: helperTimeout }, (error, text) => {
      if (error && text.includes('credentials not found')) return resolve(undefined);
      if (error?.code === 'ENOENT') return fail("it isn't on the PATH");
      if (error) return fail(error.killed ? "it didn't answer" : `it ended with ${error.code ?? error.signal}`);
      try {
        const { Username: username = '', Secret: password } = stringFields(JSON.parse(text));
        if (!password) return resolve(undefined);
        resolve(
          username === '<token>' ? { username: '', password: '', identitytoken: password } : { username, password },
        );
      } catch {
        fail("its answer isn't JSON");
      }
    });
    child.stdin?.on('error', () => {}).end(server);
  });
}
