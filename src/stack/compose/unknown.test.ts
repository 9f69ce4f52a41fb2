// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import { expect, it } from 'vitest';
import { loadStack } from './load';
import { hasUnknownPart, omitUnknown, readValue, standInFor } from './unknown';

it('an unknown value has its known parts, and its variables as the file writes them', () => {
  const text = 'services: {a: {image: x, user: "$site_x/${B:?why}x/${SET}"}}';
  const files = [{ name: 'a.yml', text }];
  const { config, unset } = loadStack({ files, folder: '/', env: { SET: '1' }, keepUnset: true });

  expect(readValue(config.services.a?.user ?? '', unset)).toEqual({
    isKnown: false,
    knownParts: ['', '/', 'x/1'],
    written: '$site_x/${B:?why}x/1',
  });
  expect(readValue('plain', unset)).toEqual({ isKnown: true, knownParts: ['plain'], written: 'plain' });
});

it('a variable of another stack is written in the usual form', () => {
  expect(readValue(`${standInFor('PROXY_NET')}-1`).written).toBe('${PROXY_NET}-1');
});

it('omitUnknown leaves out each entry and list item with an unknown part', () => {
  const unknown = standInFor('A');
  const value = { user: unknown, map: { [unknown]: 1, b: null }, list: [{ source: unknown, target: '/a' }, 'b'] };

  expect(omitUnknown(value)).toEqual({ map: { b: null }, list: ['b'] });
  expect([hasUnknownPart(value), hasUnknownPart(omitUnknown(value))]).toEqual([true, false]);
});
