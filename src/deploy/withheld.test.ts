// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import { expect, it } from 'vitest';
import { findDefaultedValues } from '../stack/change/unset-uses';
import { encodeRecord } from '../stack/releases/record';
import { openSwarm, tagged } from './testing/machine';

const { client, newStack } = await openSwarm();
type Stack = ReturnType<typeof newStack>;

const token = 'Zq7xKv9wAb12';
const inVariable = tagged({ a: 1 }, { environment: { API_TOKEN: token } });
const inSecret = (tag: number, key: object = { file: 'key' }) => ({
  ...tagged({ a: tag }, { secrets: ['key'] }),
  secrets: { key },
});
const files = { key: `${token}\n` };

const listTelling = async (stack: Stack) =>
  (await stack.history()).records
    .filter((record) => JSON.stringify(record).includes(token))
    .map(({ number }) => number);

it('a token that moves into a secret leaves the records, and the engine’s earlier spec still allows a rollback', async () => {
  const stack = newStack();
  await stack.deploy(inVariable);
  await stack.deploy(inSecret(2), { files });
  expect([await listTelling(stack), (await stack.history()).records[0]?.mark]).toEqual([[], undefined]);

  await stack.rollBack('previous');
  expect(await stack.describe()).toBe(`a:1 API_TOKEN=${token}`);
});

it('a rollback stops once the engine has forgotten the value too', async () => {
  const stack = newStack();
  await stack.deploy(inVariable);
  for (const tag of [2, 3]) await stack.deploy(inSecret(tag), { files });

  await expect(stack.rollBack(1)).rejects.toThrow('is a secret now');
  expect(await stack.describe()).toBe('a:3');
});

it('the last good release stays whole while its successors fail', async () => {
  const stack = newStack();
  await stack.deploy(inVariable);
  for (const tag of [2, 3]) await stack.deploy(inSecret(tag), { files, outcome: 'failed' });
  expect(await listTelling(stack)).toEqual([1]);
});

it.each([
  [token, []],
  ['another', [1]],
])('with %s in an external secret, the records %j keep the token', async (contents, telling) => {
  const stack = newStack();
  const name = `${stack.name}-key`;
  await client.secrets.create({ Name: name, Data: btoa(`${contents}\n`) });
  await stack.deploy(inVariable);
  await stack.deploy(inSecret(2, { external: true, name }));
  expect(await listTelling(stack)).toEqual(telling);
});

it('the next release takes the hashes out of earlier records, and comparing a secret writes nothing', async () => {
  const stack = newStack();
  const { record } = await stack.deploy(inSecret(1), { files });
  const hashed = record && encodeRecord({ ...record, secrets: { [`${stack.name}_key`]: 'salt:hash' } });
  await client.configs.remove(hashed?.Name ?? '');
  if (hashed) await client.configs.create(hashed);

  const secrets = await client.secrets.list();
  expect((await stack.deploy(inSecret(1), { files: { key: `${token}\r\n` } })).outcome).toBe('unchanged');
  expect(await client.secrets.list()).toEqual(secrets);

  await stack.deploy(inSecret(2), { files });
  expect([await stack.results(), JSON.stringify((await stack.history()).records)]).toEqual([
    ['1 succeeded', '2 succeeded'],
    expect.not.stringContaining('salt:hash'),
  ]);
});

it.each([
  ['MODE', 'live', {}, []],
  ['MODE', '${X:-other}', { X: 'live' }, ['X']],
  ['MODE', '${OLD}', { OLD: 'live' }, ['X']],
  ['PASSWORD', 'live', {}, ['X']],
])('if %s was %s with %j, a new default loses %j', async (name, before, env, lost) => {
  const stack = newStack();
  await stack.deploy(tagged({ a: 1 }, { environment: { [name]: before } }), { env });
  const { loaded, history } = await stack.release(tagged({ a: 1 }, { environment: { [name]: '${X:-test}' } }));
  expect(findDefaultedValues(history.cluster, loaded, stack.name, {}).map(({ variable }) => variable)).toEqual(lost);
});

it('another order of the same variables replaces no task', async () => {
  const stack = newStack();
  await stack.deploy(tagged({ a: 1 }, { environment: { B: '1' } }));
  await stack.hotfix('a', 'A=1');
  await stack.deploy(tagged({ a: 1 }, { environment: { A: '1', B: '1' } }));
  expect(await stack.describe()).toBe('a:1 B=1 A=1');

  await stack.deploy(tagged({ a: 1 }, { environment: { A: '2', B: '1' } }));
  expect(await stack.describe()).toBe('a:1 A=2 B=1');
});
