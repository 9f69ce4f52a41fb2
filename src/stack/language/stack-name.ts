import type { ComposeConfig } from '../compose/types';

/** The maximum length of a service's name, including the stack's prefix. */
const maxNameLength = 63;

/**
 * Guesses a stack's name from its file's path: `shop-stack.yml` is `shop`, and a plain `stack.yml` takes its folder's
 * name. The name is cut to leave room for the service names.
 */
export function guessStackName(path: string, services: readonly string[] = []): string {
  const parts = path.split(/[\\/]/).filter(Boolean);
  const own = (parts.at(-1) ?? '')
    .replace(/\.ya?ml$/i, '')
    .replace(/[-_.]?(stack|docker-compose|compose)$/i, '')
    .replace(/^(docker-stack|docker-compose|stack|compose)[-_.]/i, '');
  const name = /^(docker|stack|compose)?$/i.test(own) ? (parts.at(-2) ?? 'stack') : own;
  const word = name.replace(/[^a-zA-Z0-9_-]+/g, '-');
  const room = maxNameLength - 1 - Math.max(30, ...services.map((service) => service.length));
  return word.slice(0, Math.max(1, room)).replace(/^-+|-+$/g, '') || 'stack';
}

/**
 * Returns the stack name that the files imply by using a full name of their own service or network, as in
 * `http://shop_api:3000`. Returns undefined if they imply none, or several.
 */
export function statedStackName(texts: readonly string[], { services, networks }: ComposeConfig): string | undefined {
  const isMade = (key: string) => !networks[key]?.external;
  const own = new Set([...Object.keys(services), ...['default', ...Object.keys(networks)].filter(isMade)]);
  const others = new Set(Object.entries(networks).map(([key, { name }]) => name ?? key));
  const found = new Set<string>();
  for (const [, word = ''] of texts.flatMap((text) => [...text.matchAll(scopedNames)]))
    for (let at = word.indexOf('_'); at > 0; at = word.indexOf('_', at + 1))
      if (own.has(word.slice(at + 1)) && !own.has(word) && !others.has(word)) found.add(word.slice(0, at));
  return found.size === 1 ? [...found][0] : undefined;
}

/** Matches words with an underscore that are used as an address or as a proxy's network. */
const scopedNames =
  /(?:\/\/|@|\btasks\.|\bnetwork["']?\s*[=:]\s*["']?|\bserver\s+)([a-z0-9][\w-]*_[\w-]+)(?=[:/;,"'\s]|$)/gim;
