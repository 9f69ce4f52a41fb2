import { expect, it } from 'vitest';
import { projectOfFolder } from '../../../stack/project/project';
import { memoryDisk } from '../../../stack/project/testing/memory-disk';
import { completeStack } from '../fitting/complete-stack';
import { repositoryFitter } from './repository-fitter';

/** Returns the repository's paths that the stack `shop` gets in place of what it mounts. */
async function copiesFor(web: object, paths: readonly string[], settings = ''): Promise<string[]> {
  const configs = { 'site-conf-v2': { external: true } };
  const volumes = { nas: { driver_opts: { type: 'nfs', device: ':/export/shop/conf.d' } } };
  const disk = memoryDisk({
    'swarmscope.yml': settings,
    'shop/stack.yml': JSON.stringify({ services: { web: { image: 'nginx', ...web } }, configs, volumes }),
    'blog/stack.yml': 'services:\n  site: {image: caddy}\n',
    ...Object.fromEntries(paths.map((path) => [path, ''])),
  });

  const fitted = await repositoryFitter(await projectOfFolder('/repo', disk), disk.read, () => false);
  const stack = await completeStack(
    ['shop/stack.yml'],
    { folder: '/repo', env: {}, read: disk.read },
    { fillsGaps: true },
  );
  const { loaded, assumptions } = await fitted(stack);

  const sources = [
    ...(loaded.config.services.web?.volumes ?? []).map(({ source }) => source),
    loaded.config.configs['site-conf-v2']?.file,
  ];
  const copies = sources.flatMap((source) => source?.split('/repo/')[1] ?? []);
  expect(assumptions.filter(({ kind }) => kind === 'copy')).toHaveLength(copies.length);
  return copies;
}

const mounts = (...volumes: string[]) => ({ volumes });
const config = { configs: [{ source: 'site-conf-v2', target: '/etc/nginx/nginx.conf' }] };

it.each<[object, string[], string[], string?]>([
  [mounts('/nas/infra/shop/conf.d:/c'), ['shop/conf.d/a.conf', 'blog/conf.d/a.conf'], ['shop/conf.d']],
  [mounts('nas:/c'), ['shop/conf.d/a.conf'], ['shop/conf.d']],
  [mounts('/nas/nginx.conf:/c'), ['conf/nginx.conf'], ['conf/nginx.conf']],
  [mounts('/nas/nginx.conf:/c'), ['a/nginx.conf', 'b/nginx.conf'], []],
  [mounts('/nas/nginx.conf:/c'), ['blog/nginx.conf'], []],
  [mounts('/nas/nginx.conf:/c'), ['templates/nginx.conf'], []],
  [mounts('/nas/web/config:/c'), ['config/a.conf'], []],
  [mounts('/nas/a/config:/a', '/nas/b/config:/b'), ['shop/config/a.conf'], []],
  [mounts('/nas/shop:/c'), ['shop/notes.txt'], []],
  [mounts('/nas/shop/db:/var/lib/postgresql/data'), ['shop/db/init.sql'], []],
  [config, ['x/site.conf', 'x/other.conf'], ['x/site.conf']],
  [config, ['x/nginx.conf'], ['x/nginx.conf']],
  [config, ['x/nginx.conf', 'y/nginx.conf'], []],
  [config, ['x/nginx.conf', 'y/nginx.conf'], ['y/nginx.conf'], 'copies: {site-conf-v2: y/nginx.conf}'],
  [mounts('/nas/all/one:/c'), ['blog/one/a.conf'], ['blog/one'], 'copies: {/nas/all/: blog}'],
  [mounts('/nas/all/../../../etc:/c'), [], [], 'copies: {/nas/all: blog}'],
])('a service with %j and the files %j gets %j', async (web, paths, expected, settings) => {
  expect(await copiesFor(web, paths, settings)).toEqual(expected);
});
