import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import type { Entry } from './report';
import { foldWarnings } from './warnings';

const folded = (...codes: Entry['code'][]) =>
  foldWarnings(
    codes.map((code, index) => ({ code, message: 'Text.', places: [{ file: 's.yml', line: index + 1 }] })),
    english,
  );

it('gives a cause one entry, with its other places below it', () => {
  expect(folded('held-port', 'held-port', 'bad-image')).toMatchObject([
    { affects: [{ message: '… and 1 more: s.yml:2' }] },
    { code: 'bad-image' },
  ]);
});

it('keeps warnings apart that have no place, or that name another value', () => {
  const two = (code: string, places: Entry['places']) => ['A.', 'B.'].map((message) => ({ code, message, places }));
  expect(foldWarnings(two('held-port', []), english)).toHaveLength(2);
  expect(foldWarnings(two('unknown-name', [{ file: 's.yml', line: 1 }]), english)).toHaveLength(2);
});

it('makes one entry of the data on nodes, which ends with the setting for one node', () => {
  expect(folded('local-data', 'bad-image', 'local-path')).toMatchObject([
    { code: 'bad-image' },
    {
      affects: [{ message: '… and 1 more: s.yml:3' }, { message: expect.stringContaining('[local-data, local-path]') }],
    },
  ]);
});

it('makes a note of it if nothing suggests a second node', () => {
  const warnings = ['local-data', 'local-path'].map((code) => ({ code, message: 'Text.' }));
  expect(foldWarnings(warnings, english, true)).toMatchObject([
    { severity: 'note', message: expect.stringMatching(/^Nothing .* second node/) },
  ]);
});
