import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { addressParseError } from './go-addresses';
import { canonicalIp, isInSubnet, parseIp, parseSubnet } from './ip-addresses';

it('parses exactly the addresses that Go takes, without a zone, and never throws', async () => {
  const piece = fc.constantFrom(
    '0',
    '1',
    '01',
    '255',
    '256',
    'ffff',
    '0x7f',
    '.',
    ':',
    '::',
    '1.2.3.4',
    '1:2:3:',
    '%a',
  );
  const pieces = fc.array(piece, { maxLength: 8 }).map((parts) => parts.join(''));

  await fc.assert(
    fc.property(fc.oneof(pieces, fc.ipV4Extended(), fc.ipV6()), (text) => {
      const isValid = addressParseError(text) === undefined && !text.includes('%');
      expect(parseIp(text) !== undefined).toBe(isValid);
    }),
    { numRuns: 1_000 },
  );
});

it.each([
  ['10.0.0.9', '10.0.0.1/24', true],
  ['10.0.1.9', '10.0.0.1/24', false],
  ['fd00::1', '0.0.0.0/0', false],
  ['10.0.0.9', '10.0.0.0/33', undefined],
])('looks for %s in %s: %s', (address, range, expected) => {
  const subnet = parseSubnet(range);
  expect(subnet && isInSubnet(parseIp(address)!, subnet)).toBe(expected);
});

it.each([
  ['192.0.2.1', '192.0.2.1'],
  ['2001:DB8:0:0:1:0:0:0053', '2001:db8::1:0:0:53'],
  ['2001:db8:0:1:1:1:1:1', '2001:db8:0:1:1:1:1:1'],
  ['::ffff:c000:202', '::ffff:192.0.2.2'],
  ['::192.0.2.2', '::c000:202'],
  ['FE80::1%Eth0', 'fe80::1%Eth0'],
  ['192.0.2.01', undefined],
  ['', undefined],
])('Go prints the address %j as %j', (text, printed) => expect(canonicalIp(text)).toBe(printed));
