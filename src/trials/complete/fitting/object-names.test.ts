import { expect, it } from 'vitest';
import { openVariables } from './variables';

const exampleIn = (name: string) => openVariables([{ configs: { a: { name } } }], () => undefined)[0]?.example;

it('shortens an example only if the name of its config would be too long', () => {
  expect(exampleIn('rules-$RULES_OF_THE_SHOP_DIGEST')).toBe('rules-of-the-shop-digest');
  expect(exampleIn(`${'r'.repeat(53)}-$RULES_OF_THE_SHOP_DIGEST`)).toBe('rules-of');
});
