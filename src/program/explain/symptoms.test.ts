import { expect, it } from 'vitest';
import { run } from '../testing/run';
import { explain } from './command';

it('explain answers a status or a line of a log, and still corrects a misspelt code', async () => {
  expect((await run(explain, '502')).out).toMatch(/port-not-served.*network-troubles\.md#proxies/s);
  expect((await run(explain, 'getaddrinfo', 'ENOTFOUND', 'db')).out).toContain('no-shared-network');
  await expect(run(explain, 'idel-timeout')).rejects.toThrow('idle-timeout');
});

const listCodes = (out: string) =>
  [...out.matchAll(/^- `([\w-]+)`|^Code: `([\w-]+)`/gm)].map(([, listed, own]) => listed ?? own);

it.each([
  ['connect ECONNREFUSED 127.0.53.53:5432', ['name-collision']],
  ['dial tcp 10.0.0.14:8080: i/o timeout', ['mesh-address']],
  ['connect ECONNREFUSED 127.0.0.1:6379', ['own-localhost']],
  ['FATAL: no pg_hba.conf entry for host "10.0.0.2", user "shop"', ['hidden-client']],
  ['FATAL: no pg_hba.conf entry for host "10.0.3.2", user "shop"', ['login-refused']],
  ['java.net.UnknownHostException: 0a1b2c3d4e5f', ['former-task-name']],
  ['getaddrinfo EAI_AGAIN pay.example.com', ['outside-name-server', 'no-way-out', 'search-skipped']],
])('the address in %j decides', async (text, codes) => {
  expect(listCodes((await run(explain, text)).out)).toEqual(codes);
});

it.each([
  ['dial tcp 10.0.3.14:8080: i/o timeout', "explain --context NAME 'ERROR'"],
  [
    'connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.2, upstream: "http://10.0.3.9:80/"',
    'explain --context',
  ],
  ['getaddrinfo ENOTFOUND db', 'explain --context'],
  ['404 page not found', 'doctor --context'],
])('explain says that %j shows no cause, and how to find it', async (text, command) => {
  const { out } = await run(explain, text);

  expect(out).toContain('The text doesn’t show the cause');
  expect(out).toContain(`swarmscope ${command}`);
});

it('--all adds the causes to which an error doesn’t point', async () => {
  const codes = listCodes((await run(explain, '--all', 'connect ECONNREFUSED 127.0.0.1:6379')).out);
  expect(codes.slice(0, 2)).toEqual(['own-localhost', 'port-not-served']);
});
