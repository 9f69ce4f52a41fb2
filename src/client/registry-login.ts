// Registry logins, as the docker command stores them in config.json and sends them to an engine.
import { attempt } from '../api/errors';
import { parseReference } from '../formats/reference';
import { fromBase64, toBase64 } from '../simulation/runtime/base64';

/** The key of the Docker Hub login in config.json. */
export const dockerHub = 'https://index.docker.io/v1/';

export interface Credentials {
  readonly username: string;
  readonly password: string;
  /** A token that some registries issue at login, for use instead of the password. */
  readonly identitytoken?: string;
  /** A bearer token that is sent to the registry unchanged. */
  readonly registrytoken?: string;
}

export interface Login {
  /** The registry's display name, such as `docker.io` or `ghcr.io`. */
  readonly registry: string;
  /** The value of the header `X-Registry-Auth`. */
  readonly auth: string;
}

/** Returns the user's login for an image's registry. Rejects with the reason if the login can't be read. */
export type LoginLookup = (image: string) => Promise<Login | undefined>;

type Auths = Readonly<Record<string, Partial<Credentials> & { readonly auth?: string }>>;

/** Returns the credentials for a registry. Older config files name a registry by a URL with a scheme and a path. */
export function credentialsFor({ auths = {} }: { readonly auths?: Auths }, server: string): Credentials | undefined {
  const entry = auths[server] ?? Object.entries(auths).find(([name]) => registryHostOf(name) === server)?.[1];
  const { auth, username, password = '', identitytoken, registrytoken } = entry ?? {};
  const text = auth ? new TextDecoder().decode(fromBase64(auth)) : username ? `${username}:${password}` : '';
  const colon = text.indexOf(':');
  if (colon < 0 && !identitytoken && !registrytoken) return undefined;
  const tokens = { ...(identitytoken && { identitytoken }), ...(registrytoken && { registrytoken }) };
  return { username: text.slice(0, colon), password: text.slice(colon + 1), ...tokens };
}

/** Returns only the string-valued fields of a parsed value. */
export const stringFields = (value: unknown): Record<string, string> =>
  Object.fromEntries(Object.entries(value ?? {}).filter(([, member]) => typeof member === 'string'));

export const authsOf = ({ auths }: { readonly auths?: object }): Auths =>
  Object.fromEntries(Object.entries(auths ?? {}).map(([name, entry]) => [name, stringFields(entry)]));

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Returns the logins in DOCKER_AUTH_CONFIG, which take priority over config.json and its helpers. An invalid value is
 * ignored, as by Docker.
 */
export const authsOfEnvironment = ({ DOCKER_AUTH_CONFIG: text }: Environment): Auths =>
  (text && attempt(() => authsOf(JSON.parse(text)))) || {};

/** Returns the key of an image's registry in config.json. */
export const registryKeyOf = (image: string): string =>
  /^([^/]*[.:][^/]*|localhost)\//.exec(parseReference(image).repository)?.[1] ?? dockerHub;

export const registryHostOf = (address: string): string => address.replace(/^https?:\/\//, '').split('/')[0]!;

export const encodeAuthHeader = (value: object): string =>
  toBase64(new TextEncoder().encode(JSON.stringify(value)))
    .replaceAll('+', '-')
    .replaceAll('/', '_');

/**
 * What `--with-registry-auth` sends for a registry without a login. An update without the header would keep the login
 * that the service has stored, and the nodes would offer it to the new registry.
 */
export const emptyLogin = encodeAuthHeader({});
