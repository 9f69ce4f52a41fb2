// Finds the front controller that handles an Apache request for a missing file.
import { isAtOrBelow } from '../../../../formats/paths';
import { joinWithin } from '../../../../simulation/daemon/guests/site';
import type { Block } from './conf';
import { lastDirectiveArgs } from './conf';
import { matchApachePattern } from './rules';

/** The file that handles the request, and the query string that a rewrite rule substitutes for the request's. */
export interface Fallback {
  readonly file: string;
  readonly query?: string;
}

/**
 * Returns the target of the first rewrite rule that matches a missing file and whose conditions only test that the file
 * is missing.
 */
function rewritten(rules: Block, folder: string, root: string, place: string, query: string): Fallback | undefined {
  let applies = true;
  for (const { name, args } of rules) {
    const [first = '', second = '', flags = ''] = args;
    if (name === 'rewritecond') applies &&= /^!-[dfls]$/.test(second);
    if (name !== 'rewriterule') continue;
    const match = applies && !/[[,][FGPR]\b/i.test(flags) && matchApachePattern(first, place.slice(folder.length + 1));
    applies = true;
    const [, page, given] = /^(?:%\{ENV:BASE\}\/)?([\w./-]+?\.(?:php|html))(?:\/[^?]*)?(?:\?(.*))?$/.exec(second) ?? [];
    if (!match || !page) continue;
    const file = joinWithin(page.startsWith('/') ? root : folder, page);
    const own = given?.replace(/\$(\d)/g, (_, at) => match[at] ?? '');
    return own === undefined ? { file } : { file, query: /QSA/i.test(flags) && query ? `${own}&${query}` : own };
  }
  return undefined;
}

/**
 * Returns the page that `RewriteRule` or `FallbackResource` names for the missing file `place`, in a `<Directory>`
 * section or an `.htaccess` file.
 */
export function fallbackOf(
  blocks: readonly (readonly [folder: string, block: Block])[],
  hasRewrite: boolean,
  root: string,
  place: string,
  query: string,
): Fallback | undefined {
  const all = blocks.flatMap(([, block]) => block);
  const [resource] = lastDirectiveArgs(all, 'fallbackresource');
  // A subdirectory's rewrite rules replace those of its parents.
  const [folder, rules = []] =
    blocks.findLast(([, block]) => block.some(({ name }) => name.startsWith('rewrite'))) ?? [];
  const isOn = hasRewrite && /^on$/i.test(lastDirectiveArgs(all, 'rewriteengine')[0] ?? '');
  let found = isOn && folder ? rewritten(rules, folder, root, place, query) : undefined;
  found ??= resource?.startsWith('/') ? { file: joinWithin(root, resource) } : undefined;
  return found && isAtOrBelow(found.file, root) ? found : undefined;
}
