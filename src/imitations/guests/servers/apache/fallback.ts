// Finds the front controller that answers for a file that Apache lacks.
import { isAtOrBelow } from '../../../../formats/paths';
import { below } from '../../common/site';
import type { Block } from './conf';
import { lastOf } from './conf';
import { matchOf } from './rules';

/** The file that answers, and the query that a rule gives it in place of the request's. */
export interface Fallback {
  readonly file: string;
  readonly query?: string;
}

/** The page of the first rule that fits a missing file, and whose conditions only ask whether it is missing. */
function rewritten(rules: Block, folder: string, root: string, place: string, query: string): Fallback | undefined {
  let applies = true;
  for (const { name, args } of rules) {
    const [first = '', second = '', flags = ''] = args;
    if (name === 'rewritecond') applies &&= /^!-[dfls]$/.test(second);
    if (name !== 'rewriterule') continue;
    const match = applies && !/[[,][FGPR]\b/i.test(flags) && matchOf(first, place.slice(folder.length + 1));
    applies = true;
    const [, page, given] = /^(?:%\{ENV:BASE\}\/)?([\w./-]+?\.(?:php|html))(?:\/[^?]*)?(?:\?(.*))?$/.exec(second) ?? [];
    if (!match || !page) continue;
    const file = below(page.startsWith('/') ? root : folder, page);
    const own = given?.replace(/\$(\d)/g, (_, at) => match[at] ?? '');
    return own === undefined ? { file } : { file, query: /QSA/i.test(flags) && query ? `${own}&${query}` : own };
  }
  return undefined;
}

/** The page that `RewriteRule` or `FallbackResource` names for the missing `place`, in a folder's section or its `.htaccess`. */
export function fallbackOf(
  blocks: readonly (readonly [folder: string, block: Block])[],
  hasRewrite: boolean,
  root: string,
  place: string,
  query: string,
): Fallback | undefined {
  const all = blocks.flatMap(([, block]) => block);
  const [resource] = lastOf(all, 'fallbackresource');
  // The rules of a deeper folder replace those above it.
  const [folder, rules = []] =
    blocks.findLast(([, block]) => block.some(({ name }) => name.startsWith('rewrite'))) ?? [];
  const isOn = hasRewrite && /^on$/i.test(lastOf(all, 'rewriteengine')[0] ?? '');
  let found = isOn && folder ? rewritten(rules, folder, root, place, query) : undefined;
  found ??= resource?.startsWith('/') ? { file: below(root, resource) } : undefined;
  return found && isAtOrBelow(found.file, root) ? found : undefined;
}
