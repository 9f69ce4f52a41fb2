import { expect, it } from 'vitest';
import type { YamlValue } from './values';
import { isSameYaml } from './values';

it('two values are the same only if all their parts are', () => {
  const values: YamlValue[] = [null, 1, '1', [], ['1'], ['2'], {}, { 0: '1' }, { a: 1 }, { a: 2 }, { a: 1, b: [1] }];

  for (const a of values) expect(values.filter((b) => isSameYaml(a, structuredClone(b)))).toEqual([a]);
  expect(isSameYaml({ a: 1, b: 2 }, { b: 2, a: 1 })).toBe(true);
});
