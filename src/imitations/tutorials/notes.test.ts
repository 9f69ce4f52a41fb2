import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runVerbatim, scriptFolder } from '../../program/sh/testing/run';

const { cwd } = scriptFolder();

function page(text: string) {
  fs.writeFileSync(path.join(cwd, 'page'), text);
  return runVerbatim(cwd, ['page']);
}

it('the shell prints each guess once despite redirections, and mentions --strict with the first', async () => {
  const { out, err } = await page(`#!/bin/bash
    for turn in 1 2; do docker logout; docker login; ping -c1 10.1.2.3; done > /dev/null 2>&1`);
  expect(out).toBe('');
  expect(err).toMatch(/^# No account .*--strict.*\n# 10.1.2.3 .* answers instead\n$/);
});

it('the shell never guesses which service, secret, node or container to remove', async () => {
  const { out } = await page(`exec 3>&1 > /dev/null
docker service create -d --name web --replicas 3 nginx
echo x | docker secret create key -
docker service ps x2kq0v7d1m3n
docker service rm x2kq0v7d1m3n || echo kept >&3
docker service rm <service-id> || echo kept >&3
docker secret rm SECRET_NAME || echo kept >&3
docker node rm -f worker1 || echo kept >&3
docker rm -f 4f2a11223344 web.1.a1b2c3d4e5f6g7h8i9j0k1l2m
docker service ps -q web | wc -l >&3`);
  expect(out).toBe(`${'kept\n'.repeat(4)}3\n`);
});

it('the shell warns only once that the results of Perl and Python are approximate', async () => {
  const { err } = await runVerbatim(cwd, [
    '-c',
    `perl -e 1; perl -e 2; docker run -q --rm python python -c 'print(1)'`,
  ]);
  expect(err).toMatch(/^# .* Perl, Python .* approximate\n$/);
});
