import type { Route } from '../http';

export interface RouteMatch<E> {
  readonly route: Route<E>;
  readonly params: Readonly<Record<string, string>>;
}

interface CompiledRoute<E> {
  readonly route: Route<E>;
  readonly pattern: RegExp;
  readonly names: readonly string[];
}

/**
 * Finds the route of a request. Routes are grouped by method and first path segment, and tried in the given order, so
 * `/services/create` matches before `/services/{id}`.
 */
export class Router<E> {
  readonly #groups = new Map<string, CompiledRoute<E>[]>();

  constructor(routes: readonly Route<E>[]) {
    for (const route of routes) {
      const key = groupKey(route.method, route.path);
      const compiled = compile(route);
      const group = this.#groups.get(key);
      if (group) group.push(compiled);
      else this.#groups.set(key, [compiled]);
    }
  }

  /** Matches a path without version prefix and query, or returns undefined (API-1). HEAD doesn't fall back to GET. */
  match(method: string, path: string): RouteMatch<E> | undefined {
    for (const { route, pattern, names } of this.#groups.get(groupKey(method, path)) ?? []) {
      const found = pattern.exec(path);
      if (!found) continue;
      const params: Record<string, string> = {};
      for (const [index, name] of names.entries()) {
        const value = decode(found[index + 1] ?? '');
        if (value === undefined) return undefined;
        params[name] = value;
      }
      return { route, params };
    }
    return undefined;
  }
}

function groupKey(method: string, path: string): string {
  const end = path.indexOf('/', 1);
  return `${method} ${end < 0 ? path : path.slice(0, end)}`;
}

function compile<E>(route: Route<E>): CompiledRoute<E> {
  const names: string[] = [];
  const source = route.path.replace(/\{(\w+)(\*?)\}|[.+?^$()|[\]\\]/g, (part, name?: string, star?: string) => {
    if (name === undefined) return `\\${part}`;
    names.push(name);
    return star ? '(.+)' : '([^/]+)';
  });
  return { route, pattern: new RegExp(`^${source}$`), names };
}

/** Percent-decodes a text, or returns undefined for an invalid escape such as `%zz`. */
function decode(text: string): string | undefined {
  try {
    return decodeURIComponent(text);
  } catch {
    return undefined;
  }
}
