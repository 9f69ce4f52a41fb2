import { expect, it } from 'vitest';
import { parseReference } from '../../../formats/reference';
import { matchRecords } from './records';
import { tagsNameOtherPrograms } from './same-program';

it.each([
  ['frontend', 'backend', true],
  ['frontend-1.2', 'backend-1.2', true],
  ['api-prod', 'worker-prod', true],
  ['nginx', 'php-fpm', true],
  ['frontend-1.2', 'frontend-1.3', false],
  ['api-staging', 'api-prod', false],
  ['api', 'api-hotfix', false],
  ['main', 'develop', false],
  ['1.2-alpine', '1.2-bookworm', false],
  ['sha-abcdefa', 'sha-1b2c3d4', false],
  ['latest', 'worker', false],
])('the tags %s and %s name different programs: %s', (one, other, expected) => {
  expect(tagsNameOtherPrograms(`acme/shop:${one}`, `acme/shop:${other}`)).toBe(expected);
  expect(tagsNameOtherPrograms(`acme/shop:${other}`, `acme/shop:${one}`)).toBe(expected);
});

it('all tags of a known image are one program', () => {
  expect(tagsNameOtherPrograms('node:iron', 'node:jod')).toBe(false);
});

it('the record of a tag is a hint for its other versions, and not for another program', () => {
  const records = [{ name: 'acme/shop:frontend-1', source: 'registry', config: {} } as const];

  expect(matchRecords(records, parseReference('acme/shop:frontend-2'))).toMatchObject([{ isHint: true }]);
  expect(matchRecords(records, parseReference('acme/shop:backend-1'))).toEqual([]);
});
