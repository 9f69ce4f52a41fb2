// The registries' token protocol: a refusal names a service, which trades the login for a token.
import { attempt } from '../../../api/errors';
import type { Credentials } from '../../registry-login';
import { stringFields } from '../../registry-login';
import type { Response } from './exchange';
import type { Requests } from './requests';

export interface Challenge {
  readonly scheme: 'basic' | 'bearer';
  /** The address that made the challenge. */
  readonly server: URL;
  readonly parameters: ReadonlyMap<string, string>;
}

const bearerScheme = /(?:^|,)\s*bearer\s/i;
const basicScheme = /(?:^|,)\s*basic\b/i;
const parameter = /\b(realm|service|scope)=(?:"([^"]*)"|([^\s,]*))/gi;
const headerValue = /^[\x21-\x7e]+$/;

export function challengeOf({ url: server, headers }: Response): Challenge | undefined {
  const text = headers['www-authenticate'] ?? '';
  const start = text.search(bearerScheme);
  if (start < 0) return basicScheme.test(text) ? { scheme: 'basic', server, parameters: new Map() } : undefined;

  // Another scheme may follow with the same names, so the first value counts.
  const found = [...text.slice(start).matchAll(parameter)].reverse();
  const parameters = new Map(found.map(([, name = '', quoted, bare = '']) => [name.toLowerCase(), quoted ?? bare]));
  return { scheme: 'bearer', server, parameters };
}

export function basicAuthorization(login: Credentials | undefined): string | undefined {
  if (!login?.username) return undefined;
  return `Basic ${Buffer.from(`${login.username}:${login.password}`).toString('base64')}`;
}

/** Asks the challenge's token service for the right to pull a repository. Without a login, it asks anonymously. */
export function requestToken(
  requests: Requests,
  { server, parameters }: Challenge,
  repository: string,
  login: Credentials | undefined,
): Promise<Response> {
  const realm = parameters.get('realm');
  if (!realm) throw new Error(`${server.host} asks for a token, but names no token service`);

  const url = requests.addressFrom(server, realm);
  const registry = server.host;
  const service = parameters.get('service');
  const scopes = [...new Set([`repository:${repository}:pull`, ...(parameters.get('scope')?.split(' ') ?? [])])];

  if (login?.identitytoken) {
    const form = new URLSearchParams({
      grant_type: 'refresh_token',
      refresh_token: login.identitytoken,
      client_id: 'swarmscope',
      scope: scopes.join(' '),
      ...(service && { service }),
    });
    const headers = { 'content-type': 'application/x-www-form-urlencoded' };
    return requests.follow({ method: 'POST', url, registry, headers, body: form.toString() }, async () => undefined);
  }

  if (service) url.searchParams.set('service', service);
  for (const scope of scopes.filter(Boolean)) url.searchParams.append('scope', scope);
  const basic = basicAuthorization(login);
  const onlyForService = async (refusal: Response) => (refusal.url.origin === url.origin ? basic : undefined);
  return requests.follow({ method: 'GET', url, registry }, onlyForService, basic);
}

/** Returns the token in a token service's answer. Throws if there is none. */
export function tokenIn({ url, body }: Response): string {
  const fields = stringFields(attempt(() => JSON.parse(body.toString())));
  const token = fields.token || fields.access_token || '';
  if (!headerValue.test(token)) throw new Error(`the token service ${url.host} sent no token`);
  return token;
}
