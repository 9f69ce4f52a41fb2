import fc from 'fast-check';
import { expect, it } from 'vitest';
import { lastingList } from './lasting-json';

it('lastingList produces the same text as JSON.stringify, both at first and from its cache', () => {
  fc.assert(
    fc.property(fc.array(fc.dictionary(fc.string(), fc.jsonValue())), (members) => {
      const plain = `${JSON.stringify(members)}\n`;
      expect(lastingList(members).toString()).toBe(plain);
      expect(lastingList(members).toString()).toBe(plain);
    }),
  );
});
