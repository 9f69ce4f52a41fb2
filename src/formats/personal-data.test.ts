import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { hidePersonalData } from './personal-data';

const personal = [
  ...['anna@example.org', 'Anna.Lee+shop@mail.example.co.uk', "o'neil@example.org", 'jörg@bücher.example'],
  ...['anna%40example.org', 'anna.(hidden)@example.org'],
  ...['4111111111111111', '4111 1111 1111 1111', '5555-5555-5555-4444', '378282246310005', '3782 822463 10005'],
  ...['2223003122003222', '6011 0000 0000 0004 123', '4111 1111 1111 1112'],
  ...['DE89370400440532013000', 'de89370400440532013000', 'DE89 3704 0044 0532 0130 00', 'NO93 8601 1117 947'],
  ...['GB82WEST12345698765432', 'FR14 2004 1010 0505 0001 3M02 606'],
];
const places = [
  '§',
  'failed for §: full',
  'to=<§>',
  '{"to":"§"}',
  "'§'.",
  'GET /users/§/bills',
  '(§), retry',
  'to:§.',
  '["http://shop","§"]',
];

it.each(personal)('%s is hidden wherever it stands', (data) => {
  const hidden = places.map((place) => hidePersonalData(place.replace('§', data)));
  expect(hidden).toEqual(places.map((place) => place.replace('§', '(hidden)')));
});

it.each([
  'router web@docker, package left-pad@1.3.0, image app@sha256:4f0c',
  'postgres://(hidden)@db.example.com/shop and app:(hidden)@db.example.com:3306',
  'git@example.com:acme/shop.git',
  'at 1798754951468, 20270104093005 and 1798754951468711000',
  'discarded order 4111111111111112, account DE89370400440532013001',
  'request 41111111-1111-1111-4111-111111111111 took 0.4111111111111111',
])('%s stays', (line) => expect(hidePersonalData(line)).toBe(line));

it('a mistyped number is hidden if the line says what it is', () => {
  expect(hidePersonalData('bad card 4111111111111112')).toBe('bad card (hidden)');
  expect(hidePersonalData('bad IBAN DE89370400440532013001')).toBe('bad IBAN (hidden)');
});

it('exactly one check digit makes a card number', async () => {
  const digits = fc.string({ unit: fc.constantFrom(...'0123456789'), minLength: 14, maxLength: 14 });
  const isHidden = (number: string) => hidePersonalData(number) !== number;
  const law = fc.property(digits, (start) => {
    expect([...'0123456789'].filter((last) => isHidden(`4${start}${last}`))).toHaveLength(1);
  });
  await fc.assert(law, { seed: 45 });
});
