import { describe, expect, it, vi } from 'vitest';
import { parseReference } from '../../formats/reference';
import type { ComposeConfig } from '../compose/types';
import { scriptLimits } from '../project/scripts/repository-scripts';
import { memoryDisk } from '../project/testing/memory-disk';
import { buildOfImage, findBuilds } from './find-builds';
import type { OwnImagesOptions } from './own-images';
import { OwnImages } from './own-images';

type Files = Readonly<Record<string, string>>;

const dockerfiles = { 'api/Dockerfile': 'FROM node:22', 'web/Dockerfile': 'FROM node:22' };

describe('the build of an image', () => {
  async function contextOf(image: string, files: Files, isExact = false) {
    const source = { root: '/repo', disk: memoryDisk({ ...dockerfiles, ...files }) };
    const paths = Object.keys(files).map((name) => `/repo/${name}`);
    const build = await buildOfImage(parseReference(image), await findBuilds(paths, source), source, isExact);
    return build?.context.replace('/repo/', '');
  }
  const script = (...builds: string[]) => ({ 'build.sh': builds.map((rest) => `docker build -t ${rest}`).join('\n') });

  it.each<[string, string, boolean]>([
    ['$REGISTRY/shop-$PART-api', 'reg.test/shop-eu-api', true],
    ['$REGISTRY/shop-$PART-api', 'reg.test/blog-eu-api', false],
    ['$REGISTRY/api', 'reg.test/web', false],
    ['acme/a$PART-a', 'acme/a-a', true],
    ['acme/a-$PART-a', 'acme/a-a', false],
    ['acme/api', 'acme/api-docs', false],
    ['acme/api:1.3', 'acme/api:1.4', true],
    ['acme/api:1.3', 'acme/api:worker', false],
    ['acme/api:$TAG', 'acme/api:worker', true],
  ])('named %s is taken for %s: %s', async (written, image, fits) => {
    expect(await contextOf(image, script(`${written} api`))).toBe(fits ? 'api' : undefined);
  });

  it('is the one with the very tag, before one with a variable, before another release', async () => {
    expect(await contextOf('a:2', script('a:1 web', 'a:$TAG web', 'a:2 api'))).toBe('api');
    expect(await contextOf('a:2', script('a:1 web', 'a:$TAG api'))).toBe('api');
  });

  it('has the very name and tag, if that is asked for', async () => {
    expect(await contextOf('acme/a:2', script('acme/a:2 api'), true)).toBe('api');
    expect(await contextOf('acme/a:2', script('acme/a:1 api'), true)).toBeUndefined();
    expect(await contextOf('acme/a:2', script('$OWNER/a:2 api'), true)).toBeUndefined();
  });

  it('is unknown if its target is', async () => {
    expect(await contextOf('a', script('a --target $STAGE api'))).toBeUndefined();
    expect(await contextOf('a', script('a --target dev api', 'a --target prod api'))).toBeUndefined();
  });

  it('skips a command whose Dockerfile is missing', async () => {
    expect(await contextOf('a', script('a gone', 'a api'))).toBe('api');
  });

  it.each<[string, string]>([
    ['build.sh', 'docker build -t a $ROOT/api'],
    ['package.json', '{"scripts": {"image": "docker build -t a api", "test": "node test"}}'],
    ['.circleci/config.yml', 'jobs: {image: {steps: [{run: {command: docker build -t a api}}]}}'],
    ['Makefile', 'FLAGS = -t a\nimage-build:\n\tdocker build $(FLAGS) api'],
  ])('is found in %s', async (name, text) => {
    expect(await contextOf('a', { [name]: text })).toBe('api');
  });

  it.each<[string, string, string]>([
    ['a plain text file', 'notes.txt', 'docker build -t a api'],
    ['a YAML file without a mapping', 'a.yml', '# docker build -t a api'],
    ['a script above the limit', 'build.sh', `docker build -t a api\n${'\n'.repeat(scriptLimits.bytes)}`],
  ])('is not read from %s', async (_, name, text) => {
    expect(await contextOf('a', { [name]: text })).toBeUndefined();
  });

  it('is searched once, and a lock file with a package named "build" isn’t parsed', async () => {
    const disk = memoryDisk({ ...script('a api'), 'pnpm-lock.yaml': 'packages:\n  node-gyp-build: 4.8.4' });
    const read = vi.spyOn(disk, 'read');
    const realPath = vi.spyOn(disk, 'realPath');
    const paths = ['/repo/build.sh', '/repo/pnpm-lock.yaml'];

    const builds = await findBuilds(paths, { root: '/repo', disk });
    expect(await findBuilds(paths, { root: '/repo', disk })).toBe(builds);
    expect(read.mock.calls.flat()).toEqual(paths);
    // A file is parsed only after its links have been resolved.
    expect(realPath.mock.calls.flat().filter((path) => paths.includes(path))).toEqual(['/repo/build.sh']);
  });
});

describe('the search for a stack’s own images', () => {
  const script = (image: string) => ({ ...dockerfiles, 'build.sh': `docker build -t ${image} api` });
  const recordsOf = (service: object, options: OwnImagesOptions, folder = '/repo') =>
    new OwnImages(options).recordsOf({ config: { services: { app: service } } as unknown as ComposeConfig, folder });

  it.each(['nginx:1.27', 'nginx:stable-alpine'])('doesn’t touch the disk for %s', async (image) => {
    const fail = () => Promise.reject(new Error('The disk was read.'));
    expect(await recordsOf({ image }, { disk: { list: fail, stat: fail, read: fail, realPath: fail } })).toEqual([]);
  });

  it('takes a usual base for the public image, whatever a script builds', async () => {
    const files = { ...script('nginx:1.27'), Dockerfile: 'FROM nginx:1.27' };
    const [record] = await recordsOf({ image: 'acme/a', build: {} }, { disk: memoryDisk(files) });
    expect(record?.dockerfile?.base).toBe('nginx:1.27');
  });

  it('reaches up to the workspace without a repository, but not into another folder', async () => {
    const disk = memoryDisk({ ...script('acme/a'), 'stacks/stack.yml': '' });
    const count = async (folder: string, workspace?: string) =>
      (await recordsOf({ image: 'acme/a' }, { disk, workspace }, folder)).length;

    expect(await count('/repo/stacks', '/repo')).toBe(1);
    expect(await count('/repo/stacks')).toBe(0);
    expect(await count('/repo', '/elsewhere')).toBe(1);
  });

  it('keeps the default of an argument that the stack names without a value', async () => {
    const disk = memoryDisk({ Dockerfile: 'ARG V=22\nFROM node:$V' });
    const [record] = await recordsOf({ image: 'acme/a', build: { args: { V: null } } }, { disk });
    expect(record?.dockerfile?.base).toBe('node:22');
  });
});
