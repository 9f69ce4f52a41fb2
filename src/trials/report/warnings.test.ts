import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import type { Entry } from './report';
import { foldWarnings } from './warnings';

const folded = (...codes: Entry['code'][]) =>
  foldWarnings(
    codes.map((code, index) => ({ code, message: 'Text.', places: [{ file: 's.yml', line: index + 1 }] })),
    english,
  );

it('shows a few warnings of a kind in full, and the places of more', () => {
  expect(folded('held-port', 'held-port', 'held-port')).toHaveLength(3);
  expect(folded('held-port', 'held-port', 'held-port', 'held-port', 'bad-image')).toMatchObject([
    { affects: [{ message: '… and 3 more: s.yml:2, s.yml:3, s.yml:4' }] },
    { code: 'bad-image' },
  ]);
});

it('makes one problem of the data on nodes, which ends with the setting for one node', () => {
  expect(folded('local-data', 'bad-image', 'local-path').map(({ message }) => message)).toEqual([
    'Text.',
    expect.stringMatching(/s\.yml:1, s\.yml:3.*only one node.*swarmscope\.yml\.$/),
  ]);
  expect(folded('local-data')[0]?.message).toMatch(/^Text\. If your swarm has only one node/);
});
