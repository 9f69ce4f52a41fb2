import { expect, it } from 'vitest';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { listSettingEdits } from '../../stack/compare/setting-edits';
import { loadStack } from '../../stack/compose/load';
import { connection } from '../report/testing/plans';
import { findCausingEdits } from './causing-edits';

const sourceOf = (web: object, other: object = {}) => {
  const services = { web: { image: 'nginx:1', ...web }, other: { image: 'nginx:1', ...other } };
  const text = JSON.stringify({ services, networks: { a: {}, b: {} }, volumes: { a: {}, b: {} } });
  return loadStack({ files: [{ name: 'shop.yml', text }], folder: '/', env: {} }).sources[0]!;
};

const settings = (word: string) => ({
  networks: [word],
  hostname: word,
  user: word,
  volumes: [`${word}:/data`],
  healthcheck: { test: word },
  deploy: { placement: { constraints: [`node.labels.${word}==1`] } },
});
const edits = listSettingEdits(sourceOf(settings('a'), settings('a')).document, sourceOf(settings('b'), settings('b')));

it.each<[Partial<Problem>, string]>([
  [{ kind: 'connection', code: 'no-shared-network' }, 'networks'],
  [{ kind: 'connection', code: 'wrong-network' }, 'networks'],
  [{ kind: 'connection', code: 'broken-connection' }, 'hostname networks'],
  [{ kind: 'task', symptom: 'unhealthy' }, 'healthcheck'],
  [{ kind: 'task', symptom: 'no-node' }, 'deploy'],
  [{ kind: 'task', symptom: 'exit' }, 'user volumes'],
  [{ kind: 'data' }, 'deploy volumes'],
  [{ kind: 'effect' }, 'deploy healthcheck hostname networks user volumes'],
])('%j comes from its own service’s edits of %s', (facts, expected) => {
  const problem = { code: 'x', level: 'harm', message: say('Broken'), stack: 'shop', services: ['shop_web'], ...facts };
  const found = findCausingEdits(
    { ...problem, connection: connection('shop_web', 'db') } as Problem,
    edits.map((edit) => ({ ...edit, stack: 'shop' })),
  );

  expect(new Set(found.map(({ path }) => path[1]))).toEqual(new Set(['web']));
  expect([...new Set(found.map(({ path }) => path[2]))].sort().join(' ')).toBe(expected);
});
