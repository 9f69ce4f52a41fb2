import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import type { Transport } from '../../../src/client/transport';
import { docker } from '../../../src/terminal/docker';
import type { EngineTls } from '../../../src/terminal/host-process';
import { folderWith } from '../../testing/folder';
import { recordedProcess } from './node-process';

let home: string;
beforeAll(() => {
  home = folderWith({});
  const certificates = path.join(home, 'certs');
  fs.mkdirSync(certificates);
  for (const name of ['ca', 'cert', 'key']) fs.writeFileSync(path.join(certificates, `${name}.pem`), `${name}!`);
});

/**
 * Runs a command against an engine that never answers. Returns the address and TLS settings that it used, and its
 * stderr.
 */
async function endpoint(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const asked: [string | undefined, EngineTls | undefined][] = [];
  const refuse = async (): Promise<never> => {
    throw new Error('nobody');
  };
  const nobody: Transport = { label: '', request: refuse, open: refuse, hijack: refuse, close: () => {} };
  const own = recordedProcess({
    args,
    env: { HOME: home, ...env },
    cwd: home,
    connect: (address, tls) => {
      asked.push([address, tls]);
      return nobody;
    },
  });
  await docker(own.process);
  return { asked: asked[0], err: own.err().replaceAll(home, '~') };
}

const all = { ca: 'ca!', cert: 'cert!', key: 'key!' };

it('the docker CLI completes short -H addresses, and prefers -H to DOCKER_HOST', async () => {
  expect((await endpoint(['ps'])).asked).toEqual([undefined, undefined]);
  expect((await endpoint(['-H', 'far', 'ps'])).asked).toEqual(['tcp://far:2375', undefined]);
  expect((await endpoint(['-H', ':3', 'ps'], { DOCKER_HOST: 'tcp://x:1' })).asked).toEqual([
    'tcp://localhost:3',
    undefined,
  ]);
  expect((await endpoint(['ps'], { DOCKER_HOST: 'tcp://x:1' })).err).toBe(
    'Cannot connect to the Docker daemon at tcp://x:1. Is the docker daemon running?\n',
  );
});

it('the docker CLI uses the certificates in DOCKER_CERT_PATH for TLS, and reports a missing one', async () => {
  const env = { DOCKER_HOST: 'tcp://far:2376', DOCKER_TLS_VERIFY: '1', DOCKER_CERT_PATH: path.join(home, 'certs') };
  expect((await endpoint(['ps'], env)).asked).toEqual(['tcp://far:2376', all]);
  expect((await endpoint(['--tls', 'ps'], { ...env, DOCKER_TLS_VERIFY: '' })).asked?.[1]).toEqual({
    ...all,
    skipVerify: true,
  });
  expect((await endpoint(['--tls', 'ps'])).err).toBe(
    'Failed to initialize: unable to resolve docker endpoint: open ~/.docker/ca.pem: no such file or directory\n',
  );
});

it("the docker CLI stores a context's certificates, and uses them when that context is selected", async () => {
  const files = ['ca', 'cert', 'key'].map((name) => `${name}=certs/${name}.pem`).join(',');
  await endpoint(['context', 'create', 'far', '--docker', `host=tcp://far:2376,${files}`]);
  expect((await endpoint(['--context', 'far', 'ps'])).asked).toEqual(['tcp://far:2376', all]);
  expect((await endpoint(['ps'], { DOCKER_CONTEXT: 'far' })).asked).toEqual(['tcp://far:2376', all]);
});

it('the docker CLI warns about a malformed config.json and continues', async () => {
  const folder = path.join(home, 'broken');
  fs.mkdirSync(folder);
  fs.writeFileSync(path.join(folder, 'config.json'), '{ "auths": ');
  const { err } = await endpoint(['--config', folder, 'ps']);
  expect(err).toContain('WARNING: Error parsing config file (~/broken/config.json): unexpected EOF\n');
  expect(err).toContain('Cannot connect to the Docker daemon');
});

it.each([
  ['1.41', undefined, '/v1.41/', '28.2.2'],
  ['1.51', undefined, '/v1.50/', '28.2.2'],
  ['1.55', undefined, '/v1.54/', '29.5.2'],
  ['1.55', '1.44', '/v1.44/', '29.5.2'],
])(
  'with an engine of API %s and DOCKER_API_VERSION=%s, the CLI uses that variable or the newest shared version',
  async (newest, wanted, prefix, version) => {
    const paths: string[] = [];
    const engine: Transport = {
      label: '',
      request: async ({ path: asked }) => {
        paths.push(asked);
        return { status: 200, headers: { 'api-version': newest }, body: [] };
      },
      open: () => Promise.reject(new Error('not asked')),
      hijack: () => Promise.reject(new Error('not asked')),
      close: () => {},
    };
    const run = async (...args: string[]) => {
      const env = { HOME: home, ...(wanted && { DOCKER_API_VERSION: wanted }) };
      const own = recordedProcess({ args, env, cwd: home, connect: () => engine });
      await docker(own.process);
      return own.out();
    };
    await run('service', 'ls');
    const others = paths.filter((asked) => asked !== '/_ping');
    expect(others.length).toBeGreaterThan(0);
    expect(others.filter((asked) => !asked.startsWith(`${prefix}services`))).toEqual([]);
    expect(await run('--version')).toContain(`Docker version ${version}`);
  },
);
