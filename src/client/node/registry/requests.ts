// Sends requests politely and safely: it waits when a server says so, and no login follows a redirect.
import { setTimeout } from 'node:timers/promises';
import { Authorities } from './authorities';
import type { Request, Response } from './exchange';
import { exchange } from './exchange';
import type { Variables } from './proxy';
import { isLoopbackUrl } from './proxy';

export interface RequestOptions {
  readonly env: Variables;
  readonly signal: AbortSignal;
  /** The hosts, with their ports, that may use plain HTTP or any certificate. Loopback addresses always may. */
  readonly insecure?: readonly string[];
  /** Is told before each wait for a busy server. */
  readonly onWait?: (host: string, seconds: number) => void;
  readonly sleep?: (milliseconds: number) => Promise<unknown>;
}

/** Returns the header `Authorization` for a response with status 401, or undefined if there is none to send. */
export type Authorize = (refusal: Response) => Promise<string | undefined>;

const maxRedirects = 5;
const maxAttempts = 4;
const maxWaitSeconds = 60;

const redirects = [301, 302, 303, 307, 308];
const busy = [429, 502, 503, 504];

export class Requests {
  /** The present wait of each origin. All its requests share it. */
  readonly #pauses = new Map<string, Promise<unknown>>();
  /** The answers of the origins that have asked for a longer wait than we make. */
  readonly #refusals = new Map<string, Response>();
  readonly #authorities: Authorities;

  constructor(private readonly options: RequestOptions) {
    this.#authorities = new Authorities(options.env);
  }

  isInsecure(url: URL): boolean {
    return isLoopbackUrl(url) || (this.options.insecure ?? []).includes(url.host);
  }

  /** Parses an address that a server has named. Throws unless it is as safe as the server's own. */
  addressFrom(server: URL, text: string): URL {
    const url = URL.parse(text, server.href);
    if (!url || !/^https?:$/.test(url.protocol) || url.username || url.password)
      throw new Error(`${server.host} points to an invalid address`);
    if (isLoopbackUrl(url) && !isLoopbackUrl(server))
      throw new Error(`${server.host} points to ${url.host}, which is this machine`);
    if (url.protocol === 'http:' && !this.isInsecure(url))
      throw new Error(
        `${server.host} points to ${url.host} without HTTPS. To allow that, add --insecure-registry ${url.host}`,
      );
    return url;
  }

  /**
   * Sends a request and follows its redirects. `authorization` goes only to the first address. A later address gets one
   * only if it asks, and `authorize` agrees. The body of a POST may be a login too, so its redirect is the answer.
   */
  async follow(request: Request, authorize: Authorize, authorization?: string): Promise<Response> {
    let response = await this.#authorized(request, authorize, authorization);

    for (let hops = 0; redirects.includes(response.status) && request.method !== 'POST'; hops++) {
      const { location } = response.headers;
      if (location === undefined) break;
      if (hops === maxRedirects) throw new Error(`${request.url.host} redirects more than ${maxRedirects} times`);

      response = await this.#authorized({ ...request, url: this.addressFrom(response.url, location) }, authorize);
    }
    return response;
  }

  async #authorized(request: Request, authorize: Authorize, first?: string): Promise<Response> {
    const sendWith = (authorization?: string) =>
      this.#patiently({ ...request, headers: { ...request.headers, ...(authorization && { authorization }) } });

    const response = await sendWith(first);
    const second = response.status === 401 ? await authorize(response) : undefined;
    return second === undefined || second === first ? response : sendWith(second);
  }

  async #patiently(request: Request): Promise<Response> {
    const { env, signal, onWait, sleep = (time) => setTimeout(time, undefined, { signal }) } = this.options;
    const { origin, host } = request.url;
    const trusted = this.isInsecure(request.url) ? 'any' : await this.#authorities.trustedFor([request.registry, host]);

    for (let attempt = 1; ; attempt++) {
      await this.#pauses.get(origin);
      const refusal = this.#refusals.get(origin);
      if (refusal) return refusal;

      const isLast = attempt === maxAttempts;
      const response = await exchange(request, { env, signal, trusted }).catch((error: NodeJS.ErrnoException) => {
        // A server may close a kept connection just as we use it again.
        if (error.code !== 'ECONNRESET' || isLast) throw error;
      });
      if (!response) continue;
      if (!busy.includes(response.status)) return response;

      const asked = retryAfterSeconds(response);
      if (asked !== undefined && asked > maxWaitSeconds) this.#refusals.set(origin, response);
      const isHopeless = asked === undefined ? remainingPulls(response) === 0 : asked > maxWaitSeconds;
      if (isLast || isHopeless) return response;

      const seconds = asked ?? 2 ** (attempt - 1);
      onWait?.(host, seconds);
      this.#pauses.set(origin, Promise.all([this.#pauses.get(origin), sleep(seconds * 1_000)]));
    }
  }
}

/** Reads the header `Retry-After`, which has seconds or a date. */
export function retryAfterSeconds({ headers }: Response): number | undefined {
  const text = headers['retry-after'] ?? '';
  if (/^\d+$/.test(text)) return Number(text);

  const milliseconds = Date.parse(text) - (Date.parse(headers.date ?? '') || Date.now());
  return Number.isNaN(milliseconds) ? undefined : Math.max(0, Math.ceil(milliseconds / 1_000));
}

/** Reads Docker Hub's header `RateLimit-Remaining`, such as `76;w=21600`. */
export function remainingPulls({ headers }: Response): number | undefined {
  const count = Number.parseInt(String(headers['ratelimit-remaining']), 10);
  return count >= 0 ? count : undefined;
}
