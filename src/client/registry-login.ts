// Logins at registries, as the docker command keeps them in config.json and sends them to an engine.
import { attempt } from '../api/errors';
import { parseReference } from '../formats/reference';
import { fromBase64, toBase64 } from '../sim/base64';

/** The settings keep the login at Docker Hub under this name. */
export const hub = 'https://index.docker.io/v1/';

export interface Credentials {
  readonly username: string;
  readonly password: string;
  /** Some registries give it at a login, to be used in place of the password. */
  readonly identitytoken?: string;
  /** A bearer token that goes to the registry as it is. */
  readonly registrytoken?: string;
}

/** The user's login at one registry. */
export interface Login {
  /** The registry's name for people: `docker.io`, `ghcr.io`. */
  readonly registry: string;
  /** The value of the header `X-Registry-Auth`. */
  readonly auth: string;
}

/** Gives the user's login at an image's registry. Rejects with the reason where a login can't be read. */
export type Logins = (image: string) => Promise<Login | undefined>;

type Auths = Readonly<Record<string, Partial<Credentials> & { readonly auth?: string }>>;

/** The login at a registry. Older settings name a registry by an address with a scheme and a path. */
export function credentialsFor({ auths = {} }: { readonly auths?: Auths }, server: string): Credentials | undefined {
  const entry = auths[server] ?? Object.entries(auths).find(([name]) => hostOf(name) === server)?.[1];
  const { auth, username, password = '', identitytoken, registrytoken } = entry ?? {};
  const text = auth ? new TextDecoder().decode(fromBase64(auth)) : username ? `${username}:${password}` : '';
  const colon = text.indexOf(':');
  if (colon < 0 && !identitytoken && !registrytoken) return undefined;
  const tokens = { ...(identitytoken && { identitytoken }), ...(registrytoken && { registrytoken }) };
  return { username: text.slice(0, colon), password: text.slice(colon + 1), ...tokens };
}

/** The members of a parsed value that are texts. */
export const textsOf = (value: unknown): Record<string, string> =>
  Object.fromEntries(Object.entries(value ?? {}).filter(([, member]) => typeof member === 'string'));

/** The logins of parsed settings. */
export const authsOf = ({ auths }: { readonly auths?: object }): Auths =>
  Object.fromEntries(Object.entries(auths ?? {}).map(([name, entry]) => [name, textsOf(entry)]));

type Environment = Readonly<Record<string, string | undefined>>;

/** The logins in DOCKER_AUTH_CONFIG, which come before the settings and their helpers. Docker ignores an invalid value, too. */
export const authsOfEnvironment = ({ DOCKER_AUTH_CONFIG: text }: Environment): Auths =>
  (text && attempt(() => authsOf(JSON.parse(text)))) || {};

/** The name of an image's registry in the settings. */
export const serverOf = (image: string): string =>
  /^([^/]*[.:][^/]*|localhost)\//.exec(parseReference(image).repository)?.[1] ?? hub;

export const hostOf = (address: string): string => address.replace(/^https?:\/\//, '').split('/')[0]!;

export const asHeader = (value: object): string =>
  toBase64(new TextEncoder().encode(JSON.stringify(value)))
    .replaceAll('+', '-')
    .replaceAll('/', '_');
