// Names the settings of Traefik on a trial request's way that the simulation doesn't understand.

import { findClashingOptions, understoodByTraefik as lists } from '../../formats/proxies/traefik/understood';
import type { Router, Routes } from './routes';
import { withProviderSuffix } from './routes';
import type { Options, Setup } from './setup';

const pluginSettings = /(?<=^plugin\.[^.]+)\..*/;
const entryPointSetting = /^entrypoints\.([^.]+)\.(.+)/;

/** Returns the full names of the unknown settings of a router, service, middleware or set of TLS options. */
export function unknownOptions(kind: keyof typeof lists, name: string, options: Options): string[] {
  const clashing = findClashingOptions([...options.keys()]);
  return [...options]
    .filter(([key, value]) => !lists[kind].isUnderstood(key, value) || clashing.includes(key))
    .map(([key]) => `${kind}.${withoutProvider(name)}.${key.replace(pluginSettings, '')}`);
}

/** Returns the names of the unknown static settings that apply to the requests on an entry point. */
export function unknownStaticOptions({ options, isKnown, refusal }: Setup, entryPoint: string): string[] {
  if (!isKnown) return ['providers'];

  const isUnknown = ([name, value]: readonly [string, string]) => {
    const [, owner, key] = entryPointSetting.exec(name) ?? [];
    if (key === undefined) return !lists.static.isUnderstood(name, value);
    return owner === entryPoint.toLowerCase() && !lists.entrypoints.isUnderstood(key, value);
  };
  const unknown = [...options].filter(isUnknown).map(([name]) => name);
  return [...unknown, ...refusal.doubts.map((key) => key.toLowerCase())];
}

/** Returns the unknown settings of the TLS options that a router has, or else of the default ones. */
export function unknownTlsOptions(router: Router | undefined, { tlsOptions }: Routes): string[] {
  const given = router?.options.get('tls.options') ?? 'default';
  const name = router && given !== 'default' ? withProviderSuffix(given, router.id) : 'default@file';
  const options = tlsOptions.get(name);
  if (options) return unknownOptions('tls.options', name, options);

  return router && given !== 'default' ? [`routers.${withoutProvider(router.id)}.tls.options`] : [];
}

export const withoutProvider = (name: string): string => name.replace(/@[^@]*$/, '');
