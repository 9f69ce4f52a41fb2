// Builds requests that match a route, from the hosts, paths and headers that its rule mentions.
import type { RouteRequest } from '../../simulation/daemon/proxy-routes';
import { anyWord } from '../../simulation/daemon/proxy-routes';
import type { HttpRequest } from '../../simulation/unix';
import { httpRequest } from '../../simulation/unix';

export const anyHost = `${anyWord}.test`;

const mostCandidates = 2_000;
const mostRequests = 32;
const longestExample = 200;
const validHost = /^[\w.-]+$/;
const validPath = /^\/[^\s{}]*$/;

export type Listener = Pick<RouteRequest, 'port' | 'isTls'>;

/** Collects the parts that a route's rule mentions, and combines them into requests. */
export class RequestParts {
  readonly hosts: string[] = [];
  readonly paths: string[] = [];
  readonly methods: string[] = [];
  readonly parameters: string[] = [];
  readonly headers: Record<string, string> = {};

  /** Adds a prefix and a path below it, because another route may take just the prefix itself. */
  addPrefix(prefix: string): void {
    this.paths.push(prefix, `${prefix.replace(/\/$/, '')}/${anyWord}`);
  }

  addPathPattern(pattern: string): void {
    for (const example of examplesOf(pattern)) {
      if (example.startsWith('/')) this.addPrefix(example);
      else this.paths.push(`/index${example}`, `/${anyWord}${example}`, `/${example}`);
    }
  }

  addHostPattern(pattern: string): void {
    for (const example of examplesOf(pattern))
      this.hosts.push(example.replace(/^\./, `${anyWord}.`).replace(/\.$/, `.${anyHost}`));
  }

  /** Returns the combinations that the route's own test accepts, for each of its listeners. */
  requests(listeners: readonly Listener[], fits: (request: HttpRequest) => boolean): RouteRequest[] {
    const found: Omit<RouteRequest, keyof Listener>[] = [];
    let count = 0;
    for (const candidate of this.#candidates()) {
      const { method, host, path, headers } = candidate;
      if (fits(httpRequest(path, { method, headers: { ...headers, host } }))) found.push(candidate);
      if (++count >= mostCandidates || found.length >= mostRequests) break;
    }

    return listeners.flatMap((listener) => found.map((request) => ({ ...listener, ...request })));
  }

  *#candidates() {
    const hosts = [...this.hosts, anyHost].map((host) => host.toLowerCase()).filter((host) => validHost.test(host));
    const paths = [...this.paths, '/', `/${anyWord}`].filter((path) => validPath.test(path));
    if (this.parameters.length > 0) paths.push(...paths.map((path) => `${path}?${this.parameters.join('&')}`));
    const headerSets = Object.keys(this.headers).length > 0 ? [this.headers, undefined] : [undefined];

    for (const method of new Set(['GET', ...this.methods]))
      for (const headers of headerSets)
        for (const host of new Set(hosts)) for (const path of new Set(paths)) yield { method, host, path, headers };
  }
}

/** Matches one token of a regular expression, and the quantifier after it. */
const regexToken =
  /(\(\?[a-z]+\)|\((?:\?(?:P?<\w+>|<?[=!]|[a-z]*:))?|\[(?:\\.|[^\]\\])*\]|\\.|.)([?*+]|\{\d+,?\d*\})?\??/g;
const zeroWidth = /^(?:[$^]|\\[AbzZ]|\(\?[a-z]+\))$/;
const characterClass = /^(?:\[.|\\[dDsSwW])/;
const lookAround = /[=!]$/;

/**
 * Returns texts that probably match a regular expression: a short one from its first alternatives, and a longer one
 * from its last. The caller must test them.
 */
export function examplesOf(pattern: string): string[] {
  const tokens = [...pattern.slice(0, 1_000).matchAll(regexToken)];
  return [...new Set([false, true].map((isLong) => exampleOfGroup([...tokens], isLong)))];
}

/** Consumes the tokens up to the end of the current group. */
function exampleOfGroup(tokens: RegExpMatchArray[], isLong: boolean): string {
  const alternatives: string[] = [];
  let text = '';
  const chosen = () => (isLong ? text : (alternatives[0] ?? text));

  for (let token = tokens.shift(); token; token = tokens.shift()) {
    const [, atom = '', quantifier] = token;
    if (atom === ')') return repeated(chosen(), quantifier, isLong);
    if (zeroWidth.test(atom)) continue;

    if (atom === '|') {
      alternatives.push(text);
      text = '';
    } else if (atom.startsWith('(')) {
      const inner = exampleOfGroup(tokens, isLong);
      if (!lookAround.test(atom)) text += inner;
    } else text += repeated(characterFor(atom, quantifier), quantifier, isLong);
  }
  return chosen();
}

function repeated(text: string, quantifier: string | undefined, isLong: boolean): string {
  if (quantifier === '?' || quantifier === '*') return isLong ? text : '';

  const count = quantifier?.startsWith('{') ? Number.parseInt(quantifier.slice(1), 10) : 1;
  return text.repeat(Math.min(count, longestExample)).slice(0, longestExample);
}

function characterFor(atom: string, quantifier: string | undefined): string {
  // A single dot is usually meant as a dot, as in a host name.
  if (atom === '.') return quantifier ? 'x' : '.';
  if (!characterClass.test(atom)) return atom.slice(-1);

  try {
    const allowed = new RegExp(atom);
    return [...`x1${atom}`].find((character) => allowed.test(character)) ?? '';
  } catch {
    return '';
  }
}
