// One registry: its address, the user's login for it, and its limit of pulls.
import { attempt, messageOf } from '../../../api/errors';
import { shownOutput } from '../../../formats/credentials';
import type { Credentials } from '../../registry-login';
import { dockerHub, stringFields } from '../../registry-login';
import { userCredentials } from '../user-logins';
import type { Response } from './exchange';
import type { Variables } from './proxy';
import type { Requests } from './requests';
import { remainingPulls, retryAfterSeconds } from './requests';
import type { Challenge } from './tokens';
import { basicAuthorization, challengeOf, requestToken, tokenIn } from './tokens';

const manifestTypes = [
  'application/vnd.oci.image.index.v1+json',
  'application/vnd.oci.image.manifest.v1+json',
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.docker.distribution.manifest.v2+json',
].join(', ');

const maxQuotedLength = 200;

interface StoredLogin {
  readonly credentials?: Credentials;
  /** Why the login can't be read. Public images need none, so this matters only after a refusal. */
  readonly problem?: string;
}

export class RemoteRegistry {
  /** The pulls that the registry still allows, if it says so. */
  remaining: number | undefined;

  #address: Promise<URL> | undefined;
  #login: Promise<StoredLogin> | undefined;
  /** The last header `Authorization` for each repository. */
  readonly #authorizations = new Map<string, string | undefined>();

  constructor(
    /** The registry as images name it, such as `docker.io`. */
    readonly name: string,
    private readonly requests: Requests,
    private readonly env: Variables,
  ) {}

  /** Returns the digest of a tag, if the registry tells it. Docker Hub doesn't count this request as a pull. */
  async digestOf(repository: string, tag: string): Promise<string | undefined> {
    const response = await this.#request('HEAD', repository, `manifests/${tag}`);
    if (response.status === 405 || response.status === 501) return undefined;

    await this.#requireSuccess(response);
    return response.headers['docker-content-digest']?.toString();
  }

  /** Throws if the registry has said that it allows no more pulls. */
  async requirePull(): Promise<void> {
    if (this.remaining === 0) throw new Error(await this.#limitText());
  }

  manifest(repository: string, reference: string): Promise<Buffer> {
    return this.#get(repository, `manifests/${reference}`);
  }

  blob(repository: string, digest: string): Promise<Buffer> {
    return this.#get(repository, `blobs/${digest}`);
  }

  async #get(repository: string, path: string): Promise<Buffer> {
    const response = await this.#request('GET', repository, path);
    await this.#requireSuccess(response);
    return response.body;
  }

  async #request(method: 'GET' | 'HEAD', repository: string, path: string): Promise<Response> {
    this.#address ??= this.#findAddress();
    const url = new URL(`${repository}/${path}`, await this.#address);

    const authorize = async (refusal: Response) => {
      const challenge = challengeOf(refusal);
      if (!challenge) return undefined;
      // The target of a redirect may have its own token service, which is asked without the login.
      if (refusal.url.origin !== url.origin) return this.#answer(challenge, repository, undefined);

      const authorization = await this.#answer(challenge, repository, (await this.#storedLogin()).credentials);
      this.#authorizations.set(repository, authorization);
      return authorization;
    };

    const request = { method, url, registry: url.host, headers: { accept: manifestTypes } };
    const response = await this.requests.follow(request, authorize, this.#authorizations.get(repository));
    this.remaining = remainingPulls(response) ?? this.remaining;
    return response;
  }

  /** Tries HTTPS, and then plain HTTP if that is allowed. All images share the result, so a dead host costs one wait. */
  async #findAddress(): Promise<URL> {
    const host = this.name === 'docker.io' ? 'registry-1.docker.io' : this.name;
    const reach = async (url: URL) => {
      await this.requests.follow({ method: 'GET', url, registry: url.host }, async () => undefined);
      return url;
    };

    const secure = new URL(`https://${host}/v2/`);
    if (!this.requests.isInsecure(secure)) return reach(secure);
    return reach(secure).catch(() => reach(new URL(`http://${host}/v2/`)));
  }

  #storedLogin(): Promise<StoredLogin> {
    this.#login ??= userCredentials(this.name === 'docker.io' ? dockerHub : this.name, { env: this.env }).then(
      (credentials) => ({ credentials }),
      (error: unknown) => ({ problem: messageOf(error) }),
    );
    return this.#login;
  }

  async #answer(challenge: Challenge, repository: string, login: Credentials | undefined) {
    if (challenge.scheme === 'basic') return basicAuthorization(login);
    if (login?.registrytoken) return `Bearer ${login.registrytoken}`;

    // The answer of a token service isn't quoted, because it may repeat the login.
    const response = await requestToken(this.requests, challenge, repository, login);
    await this.#requireSuccess({ ...response, body: Buffer.alloc(0) }, `the token service ${response.url.host}`);
    return `Bearer ${tokenIn(response)}`;
  }

  async #requireSuccess(response: Response, service?: string): Promise<void> {
    const { status, url } = response;
    if (status === 200) return;
    if (status === 401 || status === 403) throw new Error(await this.#refusalText());
    if (status === 429) throw new Error(await this.#limitText(retryAfterSeconds(response)));
    if (status === 404 && !service) throw new Error(`${this.name} doesn't have this image. Check its name, or push it`);

    throw new Error(`${service ?? url.host} answered with status ${status}${quotedError(response)}`);
  }

  async #refusalText(): Promise<string> {
    const { credentials, problem } = await this.#storedLogin();
    if (problem) return `${this.name} needs a login, but ${problem}`;
    if (credentials)
      return `${this.name} refuses your login for this image. Check its name, or run ${this.#loginCommand}`;
    return `${this.name} needs a login, or doesn't have this image. Check its name, or run ${this.#loginCommand}`;
  }

  async #limitText(seconds?: number): Promise<string> {
    const when = seconds ? `in ${Math.ceil(seconds / 60)} min` : 'later';
    const { credentials } = await this.#storedLogin();
    const other = credentials ? '' : `, or after ${this.#loginCommand}`;
    return `${this.name} allows no more requests for now. Try again ${when}${other}`;
  }

  get #loginCommand(): string {
    return this.name === 'docker.io' ? "'docker login'" : `'docker login ${this.name}'`;
  }
}

function quotedError({ body }: Response): string {
  const { message } = stringFields(attempt(() => JSON.parse(body.toString()).errors[0]));
  return message ? `: ${shownOutput(message.slice(0, 10 * maxQuotedLength)).slice(0, maxQuotedLength)}` : '';
}
