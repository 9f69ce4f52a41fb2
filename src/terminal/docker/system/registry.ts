import type { Credentials } from '../../../client/registry-login';
import {
  authsOfEnvironment,
  credentialsFor,
  dockerHub,
  encodeAuthHeader,
  registryHostOf,
  registryKeyOf,
} from '../../../client/registry-login';
import { shortestHubPassword } from '../../../formats/reference';
import { toBase64 } from '../../../simulation/runtime/base64';
import { madeUpPassword } from '../../../simulation/unix/programs/accounts/passwords';
import { DaemonError } from '../api';
import type { Cli, Handler } from '../cli';
import { CliError } from '../errors';
import { inFolder } from '../paths';
import { readAll, readLine, secretLine } from '../prompt';
import type { Settings } from '../settings';
import { writeSettings } from '../settings';

const passwordHint = `# The simulated Docker Hub takes any password of ${shortestHubPassword} or more characters: make one up, and don't type your real one`;

/** Returns the user name that is logged in to Docker Hub, or an empty string. */
export async function dockerHubUser(cli: Cli): Promise<string> {
  return credentialsFor(await cli.settings(), dockerHub)?.username ?? '';
}

/**
 * Returns a message that this shell doesn't run credential helpers, if one holds the user's real login for a registry
 * or would store a new one (`isNew`).
 */
function aboutHelper(cli: Cli, { auths, credHelpers, credsStore }: Settings, server: string, isNew = false) {
  const helper = credHelpers?.[server] ?? (isNew || auths?.[server] ? credsStore : undefined);
  if (!helper || !cli.process.isReal) return undefined;
  return `docker-credential-${helper} keeps the login at ${server}, and this shell doesn't run it`;
}

function refuseHelper(about: string | undefined): void {
  if (about) throw new CliError(`${about}: use a terminal of your own, or --config with another folder`);
}

/** Returns the `X-Registry-Auth` header (URL-safe base64) with which the engine accesses a private image. */
export async function registryAuth(cli: Cli, image: string): Promise<string> {
  const settings = loginsFor(cli, await cli.settings(), image);
  const about = aboutHelper(cli, settings, registryKeyOf(image));
  if (about) cli.warn(`${about}: trying without a login`);
  return authFor(settings, image);
}

/**
 * Returns the `X-Registry-Auth` header for a service. Throws if a credential helper holds the login, because the
 * service would store an empty one in place of the login that its nodes need.
 */
export function serviceAuth(cli: Cli, stored: Settings, image: string): string {
  const settings = loginsFor(cli, stored, image);
  refuseHelper(aboutHelper(cli, settings, registryKeyOf(image)));
  return authFor(settings, image);
}

/**
 * Returns the settings that hold the login for an image's registry. A login from the environment overrides the stored
 * one.
 */
function loginsFor(cli: Cli, stored: Settings, image: string): Settings {
  const given = { auths: authsOfEnvironment(cli.process.env) };
  return credentialsFor(given, registryKeyOf(image)) ? given : stored;
}

function authFor(settings: Settings, image: string): string {
  const server = registryKeyOf(image);
  const found = credentialsFor(settings, server);
  return encodeAuthHeader(found ? { ...found, serveraddress: server } : {});
}

/** Returns the `X-Registry-Config` header with all logins, which a build needs to pull base images. */
export function allAuths(cli: Cli, { auths }: Settings): string {
  const settings = { auths: { ...auths, ...authsOfEnvironment(cli.process.env) } };
  const all = Object.keys(settings.auths).map((server) => [server, credentialsFor(settings, server)]);
  return encodeAuthHeader(Object.fromEntries(all));
}

/** Returns the `config.json` of a user who is logged in to the most common public registries. */
export function loggedInConfigJson(username: string): string {
  const auth = base64(`${username}:${madeUpPassword(username)}`);
  const servers = [dockerHub, 'ghcr.io', 'quay.io', 'registry.gitlab.com'];
  return JSON.stringify({ auths: Object.fromEntries(servers.map((server) => [server, { auth }])) }, undefined, '\t');
}

function base64(text: string): string {
  return toBase64(new TextEncoder().encode(text));
}

export const login: Handler = async ({ cli, flags, operands }) => {
  const fromInput = flags.changed('password-stdin');
  if (fromInput && flags.changed('password')) {
    throw new CliError('conflicting options: cannot specify both --password and --password-stdin');
  }
  if (fromInput && !flags.changed('username')) {
    throw new CliError('the --password-stdin option requires --username to be set');
  }
  for (const name of ['username', 'password']) {
    if (flags.changed(name) && flags.text(name) === '') throw new CliError(`${name} is empty`);
  }
  if (flags.changed('password')) {
    cli.error('WARNING! Using --password via the CLI is insecure. Use --password-stdin.\n');
  }
  const asked = operands[0] ?? '';
  const isHub = asked === '' || asked === 'docker.io';
  const server = isHub ? dockerHub : registryHostOf(asked);
  refuseHelper(aboutHelper(cli, await cli.settings(), server, true));
  const stored = credentialsFor(await cli.settings(), server);
  const given = {
    username: flags.text('username'),
    password: fromInput ? new TextDecoder().decode(await readAll(cli)).replace(/\r?\n$/, '') : flags.text('password'),
  };
  const answered =
    stored && !given.username && !given.password
      ? await tryStored(cli, server, stored)
      : await authenticate(
          cli,
          server,
          await typedIn(cli, server, given, stored?.username ?? '').catch((error) => {
            if (fromInput || !cli.process.guesses || error.message === '') throw error;
            return cli.process.guesses.accountFor(cli, given);
          }),
        ).catch(async (error) => {
          // The simulation's default Docker Hub login is dropped when a script tries its own, even if that one is
          // refused.
          const isAssumed =
            !cli.process.isReal &&
            server === dockerHub &&
            stored &&
            stored.password === madeUpPassword(stored.username);
          // Keep the default login if the password is a placeholder, which a tutorial's reader would replace with a
          // valid one.
          const isMeant = !cli.process.guesses?.isPlaceholder(given.password);
          const isRefused = error instanceof DaemonError && error.httpStatus === 401;
          if (isAssumed && isMeant && isRefused) await forget(cli, [dockerHub]);
          const { clock, isReal, stderr } = cli.process;
          const isAtPrompt = !isReal && clock.timeout === undefined && stderr.isTerminal;
          if (!isAtPrompt || !isRefused || !error.message.includes('//registry-1.docker.io/')) throw error;
          throw new CliError(`${error.message}\n${passwordHint}`);
        });
  if (answered !== '') cli.out(`${answered}\n`);
  return 0;
};

async function tryStored(cli: Cli, server: string, stored: Credentials): Promise<string> {
  cli.error(`Authenticating with existing credentials... [Username: ${stored.username}]\n`);
  cli.error("\n Info -> To login with a different account, run 'docker logout' followed by 'docker login'\n\n\n");
  try {
    return await authenticate(cli, server, stored);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    cli.error(`Login did not succeed, error: ${error.message}\n`);
    return authenticate(cli, server, await typedIn(cli, server, { username: '', password: '' }, stored.username));
  }
}

/** Prompts for the user name and password, unless they were given. */
async function typedIn(cli: Cli, server: string, given: Credentials, before: string): Promise<Credentials> {
  if (given.username !== '' && given.password !== '') return given;
  if (!cli.process.stdin.isTerminal) {
    throw new CliError('Error: Cannot perform an interactive login from a non TTY device');
  }
  let { username, password } = given;
  if (username === '') {
    if (server === dockerHub) {
      cli.out(
        "Log in with your Docker ID or email address to push and pull images from Docker Hub. If you don't have a Docker ID, head over to https://hub.docker.com/ to create one.\n",
      );
    }
    cli.out(before === '' ? 'Username: ' : `Username (${before}): `);
    username = (await readLine(cli)).trim() || before;
    if (username === '') throw new CliError('Error: Non-null Username Required');
  }
  if (password === '') {
    cli.out('Password: ');
    password = await secretLine(cli.process.stdin);
    cli.out('\n');
    if (password === '') throw new CliError('Error: Password Required');
  }
  return { username, password };
}

async function authenticate(cli: Cli, server: string, credentials: Credentials): Promise<string> {
  const body = { ...credentials, serveraddress: server };
  const isMadeUp = cli.process.guesses && body.password === madeUpPassword(body.username);
  type Answer = { readonly Status?: string; readonly IdentityToken?: string };
  const { Status, IdentityToken } = await (await cli.api()).post<Answer>('/auth', { body }).catch((error): Answer => {
    // A made-up account is accepted, because it stands in for the real one that a tutorial's reader would type.
    if (isMadeUp && /login attempt to/.test(error.message)) return { Status: 'Login Succeeded' };
    throw error;
  });
  const settings = await cli.settings();
  const helper = settings.credHelpers?.[server] ?? settings.credsStore;
  if (helper) {
    throw new CliError(
      `Error saving credentials: error storing credentials - err: exec: "docker-credential-${helper}": executable file not found in $PATH, out: \`\``,
    );
  }
  const identitytoken = IdentityToken || credentials.identitytoken;
  const auth = base64(`${credentials.username}:${identitytoken ? '' : credentials.password}`);
  if (settings.auths?.[server]?.auth !== auth) {
    cli.error(
      `\nWARNING! Your credentials are stored unencrypted in '${inFolder(cli.configFolder, 'config.json')}'.\nConfigure a credential helper to remove this warning. See\nhttps://docs.docker.com/go/credential-store/\n\n`,
    );
  }
  await keep(cli, { ...settings.auths, [server]: { auth, ...(identitytoken && { identitytoken }) } });
  return Status ?? '';
}

async function keep(cli: Cli, auths: Settings['auths']): Promise<void> {
  // `auths` comes first in the file, as docker writes it.
  const { auths: _, ...others } = await cli.settings();
  await writeSettings(cli, { auths: auths ?? {}, ...others });
}

export const logout: Handler = async ({ cli, operands }) => {
  const asked = operands[0] ?? '';
  const server = asked === '' ? dockerHub : registryHostOf(asked);
  refuseHelper(aboutHelper(cli, await cli.settings(), server));
  cli.out(`Removing login credentials for ${server}\n`);
  await forget(cli, asked === '' ? [dockerHub] : [asked, server, `http://${server}`, `https://${server}`]);
  return 0;
};

async function forget(cli: Cli, servers: readonly string[]): Promise<void> {
  const { auths = {} } = await cli.settings();
  if (!servers.some((name) => name in auths)) return;
  await keep(cli, Object.fromEntries(Object.entries(auths).filter(([name]) => !servers.includes(name))));
}
