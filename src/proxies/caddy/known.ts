// Names the lines of a Caddyfile that the simulation doesn't understand, or for which the real program may not start.

import {
  alsoAcceptedByCaddy,
  isCaddyCondition,
  understoodByCaddy,
  understoodCaddyCondition,
  understoodGloballyByCaddy,
} from '../../formats/proxies/caddy';
import type { SettingTest } from '../../formats/proxies/known-settings';
import type { ProxyVisit } from '../../simulation/daemon/proxy-routes';
import type { HttpRequest } from '../../simulation/unix';
import type { Files } from '../../simulation/unix/files';
import { noteUnknown } from '../trial/visits';
import type { CaddySite, Directive } from './caddyfile';
import { caddyVersionIn } from './caddyfile';
import { conditionsOfMatcher, matcherOf, matchingDirectives, withMatchers } from './matchers';

const nesting = /^(?:handle|handle_path|handle_errors|route)$/;
const refusing = /^(?:abort|error|respond)$/;
const addressCondition = /^(?:client|remote)_ip$/;
/** Matches the names for which neither Caddy's own authority nor a public one issues a certificate. */
const uncertifiable = /\.(?:example|invalid|lan|test)$|^(?!localhost$)[^.]*$/;
/** Of each of these groups, only one directive acts on a request. */
const exclusive = [['handle', 'handle_path', 'route'], ['reverse_proxy'], ['respond'], ['redir'], ['rewrite']];

/** Returns the unknown lines of a directive and its block. A line is known if one of the lists has it. */
function unknownLines(
  lists: readonly SettingTest[],
  version: string | undefined,
  { words, block }: Directive,
  above: readonly string[] = [],
): string[] {
  const [name = '', ...values] = words;
  const path = [...above, name];
  const isKnown = lists.some((list) => list(path.join('.'), values.join(' '), version));
  if (!isKnown || values.some((value) => value.includes('{{'))) return [path.join(' ')];
  return nesting.test(name) ? [] : block.flatMap((line) => unknownLines(lists, version, line, path));
}

const withoutMatcher = (line: Directive): Directive =>
  matcherOf(line) ? { ...line, words: line.words.toSpliced(1, 1) } : line;

export const unknownGlobalOptions = (options: readonly Directive[], env: ReadonlyMap<string, string>): string[] =>
  options.flatMap((line) => unknownLines([understoodGloballyByCaddy], caddyVersionIn(env), line));

/** Returns the lines in a block and below it for which the real Caddy may not start. They concern all routes. */
export function startRisks(
  block: readonly Directive[],
  env: ReadonlyMap<string, string>,
  outer: readonly Directive[] = [],
): string[] {
  const version = caddyVersionIn(env);
  const matchers = withMatchers([], withMatchers(block, outer));

  return block.flatMap((line) => {
    const [name = ''] = line.words;
    const matcher = name.startsWith('@') ? name : matcherOf(line);
    const conditions = conditionsOfMatcher(matcher, matchers);
    const isKnown = ([kind = '', ...values]: readonly string[]) => isCaddyCondition(kind, values.join(' '), version);
    if (matcher.startsWith('@') && (conditions.length === 0 || !conditions.every(isKnown))) return matcher;
    if (matcher === name) return [];

    const own = unknownLines([understoodByCaddy, alsoAcceptedByCaddy], version, withoutMatcher(line));
    return nesting.test(name) ? [...own, ...startRisks(line.block, env, matchers)] : own;
  });
}

/** Returns true if a site may lack the certificate that it needs, or may use TLS where the simulation doesn't. */
export function hasUnknownTls(
  { host, isSecure, mayBeSecure }: CaddySite['addresses'][number],
  directives: readonly Directive[],
  options: readonly Directive[],
  fs: Files,
): boolean {
  const given = directives.find(({ words }) => words[0] === 'tls')?.words.slice(1) ?? [];
  if (!isSecure) return mayBeSecure || given.length > 0;
  if (given.length === 2) return !given.every((path) => fs.exists(path));

  const has = (line: string) => options.some(({ words }) => words.join(' ') === line);
  if (has('auto_https off')) return true;
  return given[0] !== 'internal' && !has('local_certs') && (uncertifiable.test(host) || host.includes('*'));
}

/**
 * Records the unknown directives and the guards that a trial request meets in a block. Returns the block without
 * those guards.
 */
export function enterBlock(visit: ProxyVisit, block: readonly Directive[], request: HttpRequest): readonly Directive[] {
  const matchers = withMatchers([], block);
  const rewrites = block.some(isRewrite);
  const kept = block.filter((line) => {
    const [name = ''] = line.words;
    if (name.startsWith('@')) return true;

    const matcher = matcherOf(line);
    const conditions = conditionsOfMatcher(matcher, matchers);
    if (refusing.test(name) && conditions.some(([kind = '']) => addressCondition.test(kind))) {
      visit.guards.add('allow list');
      return false;
    }

    for (const [kind = '', ...values] of conditions)
      if (!understoodCaddyCondition(kind, values.join(' '))) visit.unknown.add(matcher);
    if (matcher.startsWith('@') && conditions.length === 0) visit.unknown.add(matcher);

    // A rewrite in this block may make a directive match later.
    const mayMatch = rewrites || matchingDirectives(request, [line, ...matchers], name).length > 0;
    if (mayMatch || name === 'import')
      noteUnknown(visit, unknownLines([understoodByCaddy], caddyVersionIn(visit.process.env), withoutMatcher(line)));
    return true;
  });

  noteUnknown(visit, unknownOrders(kept, request));
  return kept;
}

export const isRewrite = ({ words: [name] }: Directive): boolean =>
  name === 'rewrite' || name === 'uri' || name === 'try_files';

/** Returns the directives of which several match, if the simulation doesn't know which of them Caddy takes. */
function unknownOrders(block: readonly Directive[], request: HttpRequest): string[] {
  return exclusive.flatMap((names) => {
    const found = matchingDirectives(request, block, ...names);
    const matchers = found.map(({ matcher }) => matcher);
    const specific = matchers.filter((matcher) => matcher !== '' && matcher !== '*');
    const isUnclear =
      new Set(matchers).size < matchers.length ||
      (specific.length > 1 && specific.some((matcher) => matcher.startsWith('@'))) ||
      (found.length > 1 && found.some(({ name }) => name === 'route' || name === 'rewrite'));
    return isUnclear ? found.map(({ name }) => name) : [];
  });
}
