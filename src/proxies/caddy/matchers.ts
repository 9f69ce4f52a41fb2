import { parsePath } from '../../simulation/daemon/guests/http';
import { askedHost, askedPath } from '../../simulation/daemon/guests/site';
import type { HttpRequest } from '../../simulation/unix';
import { isAddressInNetwork, regexOrNoMatch } from '../haproxy/rules';
import type { Directive } from './caddyfile';

/** A directive that matches a request, split into its matcher, its other arguments and its block. */
interface Meant {
  readonly name: string;
  readonly matcher: string;
  readonly rest: readonly string[];
  readonly lines: readonly Directive[];
}

/** Returns true if a host name matches a site's name, such as `*.example.com`. */
export const matchesSiteHost = (wanted: string, host: string): boolean =>
  wanted === '' || wanted === host || (wanted.startsWith('*.') && host.replace(/^[^.]+/, '*') === wanted);

/** Returns true if a text matches a wildcard pattern, such as `/api/*` or `*.css`. */
export const matchesWildcards = (wanted: string, text: string): boolean =>
  new RegExp(`^${wanted.split(/\*+/).map(RegExp.escape).join('.*')}$`).test(text);

const privateRanges = ['10.0.0.0/8', '127.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'];

/** Returns the conditions of a named matcher or of `not`: the one on the same line, or those in its block. */
const conditionsOf = ({ words, block, isOpen }: Directive): readonly Directive[] =>
  words.length > 1 ? [{ words: words.slice(1), block, isOpen }] : block;

function holds(condition: Directive, request: HttpRequest): boolean {
  const [kind, ...values] = condition.words;
  const [first = '', second] = values;
  const { client = '127.0.0.1', headers } = request;
  switch (kind) {
    case 'not':
      return !holdAll(conditionsOf(condition), request);
    case 'path':
      return values.some((one) => matchesWildcards(one.toLowerCase(), askedPath(request).toLowerCase()));
    case 'path_regexp':
      return regexOrNoMatch(second ?? first).test(askedPath(request));
    case 'host':
      return values.some((one) => matchesSiteHost(one, askedHost(request)));
    case 'method':
      return values.includes(request.method);
    case 'header': {
      const given = headers[first.replace('!', '').toLowerCase()];
      return given === undefined
        ? first.startsWith('!')
        : !first.startsWith('!') && matchesWildcards(second ?? '*', given);
    }
    case 'query': {
      const { query } = parsePath(request.path);
      return values
        .map((pair) => pair.split('='))
        .every(([name = '', value]) => query.has(name) && (value === '*' || query.get(name) === value));
    }
    case 'client_ip':
    case 'remote_ip':
      return values
        .flatMap((one) => (one === 'private_ranges' ? privateRanges : one))
        .some((one) => isAddressInNetwork(client, one));
    default:
      return false;
  }
}

/**
 * Returns true if a request meets a matcher's conditions. Conditions of the same kind (or for the same header or
 * parameter) are ORed, and all others are ANDed.
 */
function holdAll(conditions: readonly Directive[], request: HttpRequest): boolean {
  const keyOf = ({ words: [kind, first] }: Directive, at: number) =>
    kind === 'not' ? at : kind === 'header' || kind === 'query' ? `${kind} ${first?.split('=')[0]}` : kind;
  const met = new Set(conditions.flatMap((one, at) => (holds(one, request) ? [keyOf(one, at)] : [])));
  return conditions.every((one, at) => met.has(keyOf(one, at)));
}

/** Returns true if a request matches a path, or a named matcher such as `@api`. */
function fits(matcher: string, block: readonly Directive[], request: HttpRequest): boolean {
  if (matcher.startsWith('/')) return matchesWildcards(matcher, askedPath(request));
  return holdAll(block.filter(({ words }) => words[0] === matcher).flatMap(conditionsOf), request);
}

/** Returns a directive's matcher, or an empty string if it has none. */
export function matcherOf({ words: [name, matcher = '', ...rest] }: Directive): string {
  const isValue = rest.length === 0 && (name === 'redir' || name === 'root' || name === 'rewrite');
  return !isValue && name !== 'try_files' && /^(?:[/@]|\*$)/.test(matcher) ? matcher : '';
}

/** Returns the words of each condition that a matcher has, including those under `not`. */
export function conditionsOfMatcher(matcher: string, block: readonly Directive[]): (readonly string[])[] {
  if (matcher.startsWith('/')) return [['path', matcher]];

  const wordsIn = (line: Directive): (readonly string[])[] =>
    conditionsOf(line).flatMap((inner) => (inner.words[0] === 'not' ? wordsIn(inner) : [inner.words]));
  return block.filter(({ words }) => words[0] === matcher).flatMap(wordsIn);
}

/** Returns a block's directives that have one of these names and match the request, longest path first. */
export function matchingDirectives(
  request: HttpRequest,
  block: readonly Directive[],
  ...names: readonly string[]
): Meant[] {
  const found = block.flatMap((line): Meant[] => {
    const [name = '', ...rest] = line.words;
    if (!names.includes(name)) return [];
    const lines = line.block;
    const matcher = matcherOf(line);
    if (matcher === '') return [{ name, matcher, rest, lines }];
    // In Caddy 1, a path matches as a prefix.
    const isOld = name === 'proxy' || (name === 'basicauth' && rest.length === 3);
    const isMeant = matcher === '*' || (isOld ? askedPath(request).startsWith(matcher) : fits(matcher, block, request));
    return isMeant ? [{ name, matcher, rest: rest.slice(1), lines }] : [];
  });
  // Directives with named matchers stay in file order.
  const rank = ({ matcher }: Meant) => (matcher.startsWith('@') ? 1 : matcher.length * 2 * Number(matcher !== '*'));
  return found.sort((a, b) => rank(b) - rank(a));
}

const isMatcher = ({ words }: Directive): boolean => words[0]?.startsWith('@') ?? false;

/** Returns an inner block's lines, plus the outer block's named matchers that it doesn't redefine. */
export const withMatchers = (inner: readonly Directive[], outer: readonly Directive[]): readonly Directive[] => [
  ...inner,
  ...outer.filter((line) => isMatcher(line) && !inner.some(({ words }) => words[0] === line.words[0])),
];

/** Returns true if a directive would send the response to a request. */
function answers(line: Directive, block: readonly Directive[], request: HttpRequest): boolean {
  const [name = ''] = line.words;
  const isFinal = /^(?:handle|handle_path|route)$/.test(name)
    ? line.block.some((one) => answers(one, withMatchers(line.block, block), request))
    : /^(?:abort|error|file_server|redir|respond|reverse_proxy)$/.test(name) &&
      !line.block.some(({ words }) => words[0] === 'pass_thru');
  return isFinal && matchingDirectives(request, withMatchers([line], block), name).length > 0;
}

/** Returns a `route`'s directives up to the first that responds to the request, plus its named matchers. */
export function reachedDirectives(route: readonly Directive[], request: HttpRequest): readonly Directive[] {
  const last = route.findIndex((line) => answers(line, route, request));
  return last < 0 ? route : withMatchers(route.slice(0, last + 1), route);
}
