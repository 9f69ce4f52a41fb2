// Works out where a `proxy_pass` with variables leads, as far as the configuration and the host name decide that.
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';
import { lookUpInMap, patternsOfMap } from './map';
import { isPortableRegex } from './regex';
import type { Scope } from './request';
import { directiveArguments } from './request';

const variableUse = /\$(?:\{(\w+)\}|(\d|\w+))/g;
/** A file may define each variable by many others, so the work needs an end. */
const mostLookups = 100;

export interface PassTarget {
  /** The argument of the pass. The variables that depend on more than the host name are still in it. */
  readonly url: string;
  /** The maps whose result depends on the host name. */
  readonly hostMaps: readonly Directive[];
}

/** Fills in the variables of `set` and `map`. Without a `host`, the maps of host names stay open. */
export function findPassTarget({ args: [written = ''] }: Directive, scope: Scope, host?: string): PassTarget {
  if (!written.includes('$')) return { url: written, hostMaps: [] };

  const sets = scope.flatMap((block) => nginxDirectivesNamed(block, 'set').toReversed());
  const maps = nginxDirectivesNamed(scope.at(-1), 'map');
  const hostMaps = new Set<Directive>();
  let lookups = 0;

  function expand(text: string, given: Readonly<Record<string, string | undefined>>): string {
    return text.replace(variableUse, (whole, braced?: string, plain = '') => {
      const name = braced ?? plain;
      if (Object.hasOwn(given, name)) return given[name] ?? whole;
      if (++lookups > mostLookups) return whole;

      const set = sets.find(({ args }) => args[0] === `$${name}`);
      if (set) return expand(set.args[1] ?? '', given);

      const map = maps.find(({ args }) => args[1] === `$${name}`);
      return (map && evaluate(map, given)) ?? whole;
    });
  }

  function evaluate(map: Directive, given: Readonly<Record<string, string | undefined>>): string | undefined {
    const [source = ''] = map.args;
    if (source === '$host') hostMaps.add(map);

    const value = expand(source, { ...given, host, server_name: directiveArguments(scope, 'server_name')?.[0] });
    const isRead = patternsOfMap(map).every(isPortableRegex) && nginxDirectivesNamed(map.block, 'include').length === 0;
    if (value.includes('$') || !isRead) return undefined;

    const { text, match } = lookUpInMap(map, value);
    return expand(text, { ...given, ...Object.fromEntries(match?.entries() ?? []), ...match?.groups });
  }

  const url = expand(written, {});
  return { url, hostMaps: [...hostMaps] };
}
