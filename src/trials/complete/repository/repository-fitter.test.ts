import { describe, expect, it } from 'vitest';
import { projectOfFolder } from '../../../stack/project/project';
import { memoryDisk } from '../../../stack/project/testing/memory-disk';
import { completeStack } from '../fitting/complete-stack';
import { completeInRepository } from './complete-in-repository';

type Files = Readonly<Record<string, string>>;

/** Returns what is assumed about the mounts of a service. `existing` are the paths that this machine has. */
async function assumedFor(service: object, files: Files, existing: readonly string[] = []): Promise<string[]> {
  const configs = { 'site-conf': { external: true }, own: { file: 'stack.yml' } };
  const volumes = { nas: { driver_opts: { type: 'nfs', device: ':/export' } } };
  const disk = memoryDisk({
    'shop/stack.yml': JSON.stringify({ services: { web: { image: 'nginx', ...service } }, configs, volumes }),
    'blog/stack.yml': 'services:\n  site: {image: caddy}\n',
    ...files,
  });

  const repository = await projectOfFolder('/repo', disk);
  const { stacks } = await completeInRepository(
    [{ stack: 'shop' }],
    { repository, read: disk.read, exists: (path) => existing.includes(path) },
    () => completeStack(['shop/stack.yml'], { folder: '/repo', env: {}, read: disk.read }, { fillsGaps: true }),
  );
  return stacks.flatMap(({ assumptions }) =>
    assumptions.map(({ kind, line }) => (kind === 'copy' ? line.replace(/.* a copy of \/repo\//, '') : kind)),
  );
}

const mounts = (volume: string) => ({ volumes: [volume] });
const empty = (...paths: string[]): Files => Object.fromEntries(paths.map((path) => [path, '']));

describe('the repository’s copy', () => {
  it.each<[string, string, string[]]>([
    ['/nas/sites:/c', 'shop/sites/a.conf', ['shop/sites']],
    ['/nas/sites:/c', 'shop/sites/README.md', []],
    ['/nas/sites:/c', 'config/sites/a.conf', ['config/sites']],
    ['/nas/sites:/c', 'frontend/sites/a.conf', []],
    ['/nas/blog/nginx.conf:/c', 'blog/nginx.conf', ['blog/nginx.conf']],
    ['/nas/config:/c', 'shop/config/a.conf', ['shop/config']],
    ['/nas/config:/c', 'shop/tools/config/a.conf', []],
    ['./gone/nginx.conf:/c', 'shop/nginx.conf', []],
  ])('of the mount %s, given %s, is %j', async (volume, path, expected) => {
    expect(await assumedFor(mounts(volume), empty(path))).toEqual(expected);
  });

  it('isn’t needed for a path that this machine has', async () => {
    expect(await assumedFor(mounts('/nas/sites:/c'), empty('shop/sites/a.conf'), ['/nas/sites'])).toEqual([]);
  });

  it.each<[string, string, string[]]>([
    ['site-conf', 'site/conf.yml', ['site/conf.yml']],
    ['site-conf', 'site/conf.toml', []],
    ['site-conf', 'blog/site-conf.yml', []],
    ['own', 'shop/own.yml', []],
  ])('of the config %s, given %s, is %j', async (source, path, expected) => {
    expect(await assumedFor({ configs: [{ source, target: '/etc/a.yml' }] }, empty(path))).toEqual(expected);
  });
});

describe('Traefik’s files', () => {
  const traefik = (volume: string, ...command: string[]) => ({ image: 'traefik:v3.6', command, ...mounts(volume) });
  const directory = (path: string) => `--providers.file.directory=${path}`;

  it('come from the repository for a volume on a file server', async () => {
    const files = { 'conf/traefik.yml': 'entryPoints: {}\nproviders: {}\n' };
    expect(await assumedFor(traefik('nas:/etc/traefik'), files, ['/repo/conf'])).toEqual(['conf']);
  });

  it.each<[string, object, string[]]>([
    ['the provider’s directory', traefik('/nas/x:/rules', directory('/rules')), ['proxy']],
    ['a folder above it', traefik('/nas/x:/opt', directory('/opt/rules')), ['proxy']],
    ['a file in it', traefik('/nas/x.yml:/rules/x.yml', directory('/rules')), ['proxy']],
    ['the folder of the static file', traefik('/nas/x:/etc/traefik', directory('/etc/traefik')), ['proxy']],
    ['another folder', traefik('/nas/x:/logs', directory('/rules')), []],
    ['a folder that this machine has', traefik('/here:/rules', directory('/rules')), []],
    ['all settings, as no flag names a provider', traefik('/nas/x:/etc/traefik'), []],
  ])('that stay unread are assumed to change no label only where they might: %s', async (_, service, expected) => {
    expect(await assumedFor(service, empty('shop/traefik/a.txt'), ['/here'])).toEqual(expected);
  });
});
