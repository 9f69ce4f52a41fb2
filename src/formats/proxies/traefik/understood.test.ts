import { expect, it } from 'vitest';
import type { TraefikSetting } from './table';
import { traefikSettings } from './table';
import { understoodByTraefik } from './understood';

function keysBelow(setting: TraefikSetting | undefined): string[] {
  return (setting?.fieldsIn(undefined) ?? []).flatMap((field) => {
    const inner = keysBelow(field);
    const name = field.name === '*' ? 'x' : field.name;
    return inner.length > 0 ? inner.map((key) => `${name}.${key}`) : name;
  });
}

it.each<[keyof typeof understoodByTraefik, TraefikSetting | undefined]>([
  ['static', traefikSettings.static],
  ['entrypoints', traefikSettings.static.at('entrypoints.x')],
  ['routers', traefikSettings.routes.at('http.routers.x')],
  ['services', traefikSettings.routes.at('http.services.x')],
  ['serverstransports', traefikSettings.routes.at('http.serverstransports.x')],
  ['middlewares', traefikSettings.routes.at('http.middlewares.x')],
  ['tls.options', traefikSettings.routes.at('tls.options.x')],
])('each of the table’s settings in %s is either harmless or steering', (kind, group) => {
  const keys = keysBelow(group);
  expect(keys).not.toEqual([]);
  expect(keys.filter((key) => !understoodByTraefik[kind].isSorted(key))).toEqual([]);
});
