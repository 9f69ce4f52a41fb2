import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { DialTransport } from '../dial-transport';
import { readRevision } from './git/read-revision';
import { makeRepository } from './git/testing/repository';
import { findProgram } from './programs';
import { realEngine } from './real-engine';
import { userLogins } from './user-logins';

const names = ['git', 'ssh', 'docker-credential-own', 'docker'];

/** Stands in a checkout that has each program. The user's own ones record their folder and their PATH. */
function standInCheckout(entry: string) {
  const { root } = makeRepository({});
  const own = folderWith({});
  for (const name of names) {
    fs.writeFileSync(path.join(root, name), `#!/bin/sh\necho planted >'${own}/ran'\n`, { mode: 0o755 });
    fs.writeFileSync(path.join(own, name), `#!/bin/sh\necho "$PWD $PATH" >'${own}/ran'; exit 1\n`, { mode: 0o755 });
  }
  fs.writeFileSync(path.join(own, 'config.json'), '{"credsStore": "own"}');

  const cwd = process.cwd();
  process.chdir(root);
  vi.stubEnv('PATH', `${entry}:${own}`);
  vi.stubEnv('DOCKER_CONFIG', own);
  onTestFinished(() => {
    process.chdir(cwd);
    vi.unstubAllEnvs();
  });
  return { root, own };
}

describe.skipIf(process.platform === 'win32').each(['.', '', 'bin/..'])('with "%s" on the PATH', (entry) => {
  const starts = {
    git: (root: string) => readRevision(root, 'HEAD'),
    'a credential helper': () => userLogins()('nginx'),
    async ssh() {
      const transport = new DialTransport('x', realEngine({ host: 'ssh://127.0.0.1' }));
      await transport.request({ method: 'GET', path: '/_ping' }).finally(() => transport.close());
    },
  };

  it.each(Object.entries(starts))('%s is the user’s own, and starts outside the checkout', async (_, start) => {
    const { root, own } = standInCheckout(entry);
    fs.mkdirSync(path.join(root, 'bin'));

    await expect(start(root)).rejects.toThrow();
    expect(fs.readFileSync(path.join(own, 'ran'), 'utf8')).toBe(`${path.dirname(process.execPath)} ${own}\n`);
  });

  it('a program of the checkout is found only by its path', () => {
    const { own } = standInCheckout(entry);

    expect(findProgram('docker', process.env)).toBe(path.join(own, 'docker'));
    expect(findProgram('./docker', process.env)).toBe('./docker');
    expect(findProgram('config.json', process.env)).toBeUndefined();
  });
});
