import { expect, it } from 'vitest';
import { run } from '../testing/run';
import { explain } from './command';

it('explain answers a status or a line of a log, and still corrects a misspelt code', async () => {
  expect((await run(explain, '502')).out).toMatch(/port-not-served.*network-troubles\.md#proxies/s);
  expect((await run(explain, 'getaddrinfo', 'ENOTFOUND', 'db')).out).toContain('no-shared-network');
  await expect(run(explain, 'idel-timeout')).rejects.toThrow('idle-timeout');
});

it('explain lists the three likeliest causes of a symptom, and all of them if asked', async () => {
  const listed = async (...args: string[]) => (await run(explain, ...args)).out.match(/^- `.*/gm) ?? [];
  const all = await listed('--all', 'timeout');

  expect(await listed('timeout')).toEqual(all.slice(0, 3));
  expect((await run(explain, 'timeout')).out).toContain(`\`--all\` to list all ${all.length} causes`);
  expect((await run(explain, '503')).out).not.toContain('--all');
});
