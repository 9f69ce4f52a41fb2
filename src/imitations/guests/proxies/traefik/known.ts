// Names the settings of Traefik on a trial request's way that the simulation doesn't understand.
import { understoodByTraefik as lists } from '../../../../formats/proxies/traefik/understood';
import type { Options, Setup } from './setup';

const pluginSettings = /(?<=^plugin\.[^.]+)\..*/;
const entryPointSetting = /^entrypoints\.([^.]+)\.(.+)/;

/** Returns the full names of the unknown settings of a router, service, middleware or set of TLS options. */
export function unknownOptions(kind: keyof typeof lists, name: string, options: Options): string[] {
  return [...options]
    .filter(([key, value]) => !lists[kind](key, value))
    .map(([key]) => `${kind}.${withoutProvider(name)}.${key.replace(pluginSettings, '')}`);
}

/** Returns the names of the unknown static settings that apply to the requests on an entry point. */
export function unknownStaticOptions({ options, isKnown, refusal }: Setup, entryPoint: string): string[] {
  if (!isKnown) return ['providers'];

  const isUnknown = ([name, value]: readonly [string, string]) => {
    const [, owner, key] = entryPointSetting.exec(name) ?? [];
    if (key === undefined) return !lists.static(name, value);
    return owner === entryPoint.toLowerCase() && !lists.entrypoints(key, value);
  };
  const unknown = [...options].filter(isUnknown).map(([name]) => name);
  return [...unknown, ...refusal.doubts.map((key) => key.toLowerCase())];
}

export const withoutProvider = (name: string): string => name.replace(/@[^@]*$/, '');
