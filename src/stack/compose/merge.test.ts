import { expect, it } from 'vitest';
import { loadStack } from './load';

function merged(...layers: object[]) {
  const files = layers.map((web, at) => ({ name: `${at}.yml`, text: JSON.stringify({ services: { web } }) }));
  return loadStack({ files, folder: '/', env: {} }).config.services.web;
}

it.each(['other', 'labels', 'replicas', 'retries', 'parallelism', 'max_attempts', 'constructor'])(
  'the variable %s is merged like any other',
  (name) => {
    const valueAfter = (value: string) =>
      merged({ environment: { [name]: 'a' } }, { environment: { [name]: value } })?.environment?.[name];
    expect(valueAfter('b')).toBe('b');
    expect(valueAfter('')).toBe('a');
  },
);

it('of an empty variable and one without a value, the later one wins', () => {
  const environment = { A: '', B: null, C: null };
  const result = merged({ environment: { A: null, B: '', C: 'c' } }, { environment });
  expect(result?.environment).toEqual({ ...environment, C: 'c' });
});

it('a later file may set the keys of those names to zero or to an empty text', () => {
  const settings = (count: number, text: string) => ({
    healthcheck: { retries: count },
    deploy: {
      replicas: count,
      labels: { team: text },
      update_config: { parallelism: count },
      rollback_config: { parallelism: count },
      restart_policy: { max_attempts: count },
    },
  });
  expect(merged(settings(2, 'web'), settings(0, ''))).toMatchObject(settings(0, ''));
});
