import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encode, Message, pairs } from './protobuf';

it('protobuf messages are encoded to the wire format and decoded again', () => {
  const bytes = encode({ 1: 150, 2: 'é', 3: pairs({ a: 'b' }), 4: undefined });
  expect(bytes.toString('hex')).toBe('0896011202c3a91a060a0161120162');
  const message = new Message(bytes);
  expect([message.number(1), message.text(2), [...message.map(3)]]).toEqual([150, 'é', [['a', 'b']]]);
  expect([message.text(1), message.number(2), message.has(4)]).toEqual(['', 0, false]);
});

it('the protobuf reader reads negative numbers, and skips fixed-size fields', () => {
  expect(new Message(Buffer.from('150000000008ffffffffffffffffff01', 'hex')).number(1)).toBe(-1);
});

it.each(['08', '0880', '1205ab', '0b', '0000', `08${'80'.repeat(10)}01`])(
  'the protobuf reader refuses the malformed bytes %s',
  (hex) => {
    expect(() => new Message(Buffer.from(hex, 'hex'))).toThrow('invalid wire-format');
  },
);

it('the protobuf reader either parses random bytes or throws "invalid wire-format"', async () => {
  const errors = new Set<string>();
  await fc.assert(
    fc.property(fc.uint8Array(), (bytes) => {
      try {
        new Message(Buffer.from(bytes)).map(1);
      } catch (error) {
        errors.add(String(error));
      }
    }),
  );
  expect([...errors]).toEqual([expect.stringContaining('invalid wire-format')]);
});
