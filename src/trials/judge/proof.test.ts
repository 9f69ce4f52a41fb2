import { expect, it } from 'vitest';
import type { Problem } from '../../problems/problem';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import { judge } from './judge';
import { failedLookup, fileProblem, plan } from './testing/problems';

const harm = (code: string, more = {}) => fileProblem(code, { level: 'harm', ...more });

function levelOn(image: string, problem: Problem, config?: object) {
  const dockerfile = {
    path: 'Dockerfile',
    lines: {},
    base: 'nginx:1.27',
    files: {},
    removed: [],
    added: [],
    hasUnreadSettings: false,
  };
  const records = config && withImageRecords(undefined, [{ name: image, source: 'dockerfile', config, dockerfile }]);
  const images = new Map([
    ['shop_db', imageFacts(image, records)],
    ['shop_cache', imageFacts('redis:7')],
  ]);
  return judge([problem], { images })[0]?.level;
}

it('a harm that rests on the server stops only for a known image', () => {
  expect(levelOn('postgres:17', harm('own-name-too-late'))).toBe('harm');
  expect(levelOn('acme/postgres:17', harm('own-name-too-late'))).toBe('doubt');
  expect(levelOn('acme/app:1', harm('own-name-too-late'))).toBe('doubt');
});

it('a built image stays known unless its Dockerfile changes the server', () => {
  expect(levelOn('acme/web:1', harm('port-not-served'), {})).toBe('harm');
  expect(levelOn('acme/web:1', harm('port-not-served'), { Entrypoint: ['/start.sh'] })).toBe('doubt');
});

it('the image of the server counts, and not that of its client', () => {
  expect(levelOn('acme/app:1', harm('port-not-served', { server: 'shop_cache' }))).toBe('harm');
});

it('the files, Docker’s rules, data and credentials count for any image', () => {
  const codes = ['unknown-name', 'ignored-name', 'anonymous-volume', 'secret-as-password'];
  expect(codes.map((code) => levelOn('acme/app:1', harm(code)))).toEqual(codes.map(() => 'harm'));
});

it('a cause without a proof is a doubt, and a warning stays one', () => {
  expect(levelOn('postgres:17', harm('local-path'))).toBe('doubt');
  expect(levelOn('postgres:17', harm('search-skipped'))).toBe('doubt');
  expect(levelOn('postgres:17', harm('local-path', { level: 'warning' }))).toBe('warning');
});

it('another stack’s connection stops a stack only if it worked before, or if that stack has to change', () => {
  const levelOf = (more: Parameters<typeof failedLookup>[0]) => judge([failedLookup(more)], { plan })[0]?.level;

  expect(levelOf({ service: 'blog_web' })).toBe('note');
  expect(levelOf({ service: 'blog_web', before: 'works' })).toBe('harm');
  expect(levelOf({ service: 'blog_web', fault: { kind: 'settings', service: 'shop_db' } })).toBe('harm');
  expect(levelOf({})).toBe('harm');
});
