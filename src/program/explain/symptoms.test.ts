import { expect, it } from 'vitest';
import { run } from '../testing/run';
import { explain } from './command';

it('explain answers a status or a line of a log, and still corrects a misspelt code', async () => {
  expect((await run(explain, '502')).out).toMatch(/port-not-served.*network-troubles\.md#proxies/s);
  expect((await run(explain, 'getaddrinfo', 'ENOTFOUND', 'db')).out).toContain('no-shared-network');
  await expect(run(explain, 'idel-timeout')).rejects.toThrow('idle-timeout');
});
