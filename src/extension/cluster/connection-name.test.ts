import { expect, it } from 'vitest';
import type { Transport } from '../../client/transport';
import { ConnectionNames } from './connection-name';

const engine = (Name: unknown) =>
  ({ request: async () => ({ status: 200, headers: {}, body: { Name } }) }) as unknown as Transport;
const at = (host: string, label = host) => ({ label, endpoint: { host } });

it.each([
  [at('ssh://me@prod.example.com', 'prod'), 'manager-1', 'prod'],
  [at('ssh://me@prod.example.com:2222'), 'manager-1', 'prod.example.com'],
  [at('unix:///run/user/1/docker.sock'), 'manager-1', 'manager-1'],
  [at('tcp://127.0.0.1:2375'), 'manager-1', 'manager-1'],
  [at('unix:///run/d.sock'), '$(bug) [x](y)', 'unix:///run/d.sock'],
])('the connection %j to an engine named %s is shown as %s', async (place, own, name) => {
  expect(await new ConnectionNames().of(place, engine(own))).toBe(name);
});

it('two engines with the same name get different connection names, which stay stable', async () => {
  const names = new ConnectionNames();
  const given = [];
  for (const socket of 'abab') given.push(await names.of(at(`unix:///${socket}`), engine('node')));
  expect(given).toEqual(['node', 'node (2)', 'node', 'node (2)']);
});
