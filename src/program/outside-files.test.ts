import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { check } from './check';
import { connections, plan } from './simulations';
import { run } from './testing/run';

const notes = 'purple walrus diary\n';

function repositoryWith(stack: object, outside = notes) {
  const top = folderWith({
    'private/notes': outside,
    'repo/notes': notes,
    'repo/.git/config': outside,
    'repo/stack.yml': JSON.stringify(stack),
  });
  fs.symlinkSync(path.join(top, 'private'), path.join(top, 'repo/link'), 'junction');
  return path.join(top, 'repo/stack.yml');
}

const printing = (file: string, script = 'cat /n') => ({
  services: {
    a: {
      image: 'alpine:3.20',
      command: ['sh', '-c', `${script}; exit 1`],
      configs: [{ source: 'n', target: '/n' }],
      deploy: { restart_policy: { max_attempts: 1 } },
    },
  },
  configs: { n: { file } },
});

it.each(['../private/notes', './.git/config', './link/notes'])('no plan quotes a log that prints %s', async (file) => {
  const { status, out, err } = await run(plan, '--format', 'json', repositoryWith(printing(file)));

  expect([status, err]).toEqual([1, expect.stringContaining('--show-values')]);
  expect(out).toContain('exits with 1: (hidden)');
  expect(out).not.toMatch(/purple|walrus/);
});

it('a log stays hidden if the container encodes the file', async () => {
  const { out } = await run(plan, repositoryWith(printing('../private/notes', "sed 's/./& /g' /n")));
  expect(out).toContain('exits with 1: (hidden)\n');
});

it('a plan quotes a file of the repository, and any file with --show-values', async () => {
  expect((await run(plan, repositoryWith(printing('./notes')))).out).toContain(notes);
  expect((await run(plan, '--show-values', repositoryWith(printing('../private/notes')))).out).toContain(notes);
});

it('no command quotes a host name from an outside env_file', async () => {
  const services = { a: { image: 'acme/a:1', env_file: '../private/notes' } };
  const file = repositoryWith({ services }, 'DB_HOST=narwhal\n');

  for (const command of [check, plan, connections])
    expect(JSON.stringify(await run(command, '--format', 'json', file))).not.toContain('narwhal');
  expect((await run(connections, '--show-values', file)).out).toContain('narwhal');
});
