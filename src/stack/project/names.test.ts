import { expect, it } from 'vitest';
import { findVariantWords } from './names';

it.each([
  ['/repo/shop.staging.yml', '/repo/shop.yml', ['staging']],
  ['/home/dev/shop.staging.yml', '/home/dev/shop.yml', ['staging']],
  ['/home/dev/shop-eu.yml', '/home/dev/shop.yml', []],
])('only the words for a stage that %s doesn’t share with %s tell it apart', (path, other, words) => {
  expect(findVariantWords(path, other)).toEqual(words);
});
