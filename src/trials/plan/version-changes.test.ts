import { expect, it } from 'vitest';
import { joinVersionChanges } from './version-changes';

it.each([
  ['shop_key', 'shop_key_v2', 'key', true],
  ['shop_key_v3', 'shop_key', 'key', true],
  ['shop_key', 'shop_token', 'key', false],
  ['shop_key', 'shop_key_v2', 'other', false],
])('a secret %s that gives way to %s at the target %s is one change: %s', (old, name, target, isOne) => {
  const path = ['secrets'];
  const fields = [
    { path, old: { source: old, target: 'key' } },
    { path, new: { source: name, target } },
  ];
  expect(joinVersionChanges(fields)).toEqual(isOne ? [{ path, old, new: name }] : fields);
});
