import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { dockerRegistry, hasDockerRegistry } from '../../client/node/registry/testing/docker-registry';
import { exposing, imageWith, indexWith } from '../../client/node/registry/testing/images';
import { registryWith, serve } from '../../client/node/registry/testing/servers';
import { recordsIn } from '../../trials/analysis/recording/records-text';
import { run } from '../testing/run';
import { images } from '.';

const useSettings = (settings: object) =>
  vi.stubEnv('DOCKER_CONFIG', folderWith({ 'config.json': JSON.stringify(settings) }));

beforeEach(() => {
  useSettings({});
  vi.stubEnv('DOCKER_AUTH_CONFIG', '');
});
afterEach(() => void vi.unstubAllEnvs());

function projectWith(names: readonly string[], others: Readonly<Record<string, string>> = {}) {
  const services = names.map((image, index) => `  s${index}:\n    image: "${image}"\n`);
  const folder = folderWith({ 'stack.yml': `services:\n${services.join('')}`, ...others });
  const at = (name: string) => path.join(folder, name);
  const read = (name = 'images.yml') => fs.readFileSync(at(name), 'utf8');
  return { folder, at, read, records: () => recordsIn(read()) };
}

const naming = { 'swarmscope.yml': 'images: images.yml\n' };
const shopRegistry = () => serve(registryWith({ 'shop:1': imageWith(exposing(3000)) }));

describe.skipIf(!hasDockerRegistry)('with a real registry', () => {
  it("records facts beside the user's text, and then only what changes (needs docker-registry)", async () => {
    const { host, push, stop } = await dockerRegistry();
    const first = imageWith({ ...exposing(3000), Volumes: { '/data': {} }, User: 'app' });
    await push('acme/shop:1', first);
    const own = `# Mine\n- name:   ${host}/acme/shop   # slow\n  startTime: 8s\n`;
    const project = projectWith([`${host}/acme/shop:1`, `${host}/absent:1`], { ...naming, 'images.yml': own });

    let result = await run(images, project.folder);
    expect(result.out).toContain(`${host}/acme/shop:1 is new: EXPOSE 3000/tcp; VOLUME /data; USER app\n`);
    expect(result.out).toContain(`${host}/absent:1 wasn’t read: ${host} doesn't have this image`);
    expect(result.err).toContain('[2/2]');
    expect(result.status).toBe(1);
    expect(project.read()).toContain(own.replace('# Mine\n', '# Mine\nimages:\n'));
    expect(project.records().get(`${host}/acme/shop:1`)?.digest).toBe(first.digest);

    expect((await run(images, project.folder)).out).toContain(
      '0 changed, 1 unchanged, 1 not read. No file has changed.',
    );

    await push('acme/shop:1', imageWith(exposing(4000)));
    await push('absent:1', imageWith({}));
    result = await run(images, project.folder);
    expect(result.out).toMatch(
      /shop:1 has changed: digest \S+ -> \S+ EXPOSE 3000\/tcp -> 4000\/tcp; VOLUME \/data -> -/,
    );
    expect(result.status).toBe(0);

    const written = project.read();
    await stop();
    expect((await run(images, project.folder)).out).toContain('the connection was refused');
    expect(project.read()).toBe(written);
  });

  it("picks the platform of the project's nodes from an index (needs docker-registry)", async () => {
    const { host, push } = await dockerRegistry();
    await push('shop:1', indexWith({ 'linux/amd64': exposing(1), 'linux/arm64/v8': exposing(2) }));
    const project = projectWith([`${host}/shop:1`], {
      'swarmscope.yml': 'cluster: cluster.yml\n',
      'cluster.yml': 'nodes: [{name: a, role: manager}, {name: pi, count: 2, platform: linux/arm64}]',
    });

    expect((await run(images, project.folder)).out).toContain('is new: EXPOSE 2/tcp');
    expect(project.read('swarmscope.yml')).toBe('cluster: cluster.yml\nimages: images.yml\n');
    expect((await run(images, project.folder, '--platform', 'linux/amd64')).out).toContain('EXPOSE 2/tcp -> 1/tcp');
  });

  it("uses Docker's login or its credential helper (needs docker-registry)", async () => {
    const { host, push } = await dockerRegistry('ci:right');
    await push('shop:1', imageWith(exposing(3000)));
    const { folder, at } = projectWith([`${host}/shop:1`]);
    const outputWith = async (settings: object) => {
      useSettings(settings);
      return (await run(images, folder)).out;
    };

    expect(await outputWith({})).toMatch(/needs a login.*'docker login 127/);
    expect(await outputWith({ auths: { [host]: { auth: btoa('ci:wrong') } } })).toContain('refuses your login');
    expect(fs.readdirSync(folder)).toEqual(['stack.yml']);
    expect(await outputWith({ auths: { [host]: { auth: btoa('ci:right') } } })).toContain('1 new');

    const helper = `#!/bin/sh\necho '{"Username":"ci","Secret":"right"}'\n`;
    fs.writeFileSync(at('docker-credential-tests'), helper, { mode: 0o755 });
    vi.stubEnv('PATH', folder);
    expect(await outputWith({ credHelpers: { [host]: 'tests' } })).toContain('1 unchanged');
  });
});

it('writes and prints no credential of an image', async () => {
  const secret = 'Zq8vK2mW9xT4bN7c';
  const image = imageWith({
    Env: [`API_KEY=${secret}`, `DB=postgres://app:${secret}@db/app`, 'PASSWORD=letmein', 'PORT=3000', secret],
    Entrypoint: ['serve', '--password', 'letmein'],
    Cmd: [`--token=${secret}`],
    Healthcheck: { Test: ['CMD-SHELL', `curl -u admin:${secret} localhost`] },
    Labels: { 'build.key': secret },
    OnBuild: [`ENV KEY=${secret}`],
  });
  const { host } = await serve(registryWith({ 'shop:1': image }));
  const project = projectWith([`${host}/shop:1`]);

  const { out } = await run(images, project.folder, '--format', 'json');

  expect(JSON.parse(out)).toMatchObject({ written: true, images: [{ result: 'new' }] });
  expect(project.read()).toContain('PORT=3000');
  expect(project.read() + out).not.toMatch(new RegExp(`${secret}|letmein`));
});

it('asks for no image whose name lacks a variable, and then prunes nothing', async () => {
  const { host, seen } = await shopRegistry();
  const project = projectWith([`${host}/shop:$SHOP_TAG`], { 'one.env': 'SHOP_TAG=1' });
  await run(images, project.folder, '--variables', project.at('one.env'));

  seen.length = 0;
  const { out, status } = await run(images, project.folder, '--prune');
  expect(out).toContain('its image needs a value for SHOP_TAG');
  expect([status, seen.length, project.records().size]).toEqual([1, 0, 1]);

  fs.writeFileSync(project.at('.env'), 'SHOP_TAG=2');
  await run(images, project.folder);
  expect(project.records().size).toBe(1);
  expect((await run(images, project.folder, '--prune')).out).toContain('shop:1 is no longer used');
  expect(project.records().size).toBe(0);
});

it('after Ctrl-C, records what it has read, and keeps an edit that was made meanwhile', async () => {
  const open = registryWith({ 'a:1': imageWith(exposing(1)) });
  const { host } = await serve((request) => {
    if (!request.url.pathname.includes('/slow/')) return open(request);
    // The fifth image starts only when the first is done.
    if (request.url.pathname.endsWith('/4')) {
      fs.writeFileSync(project.at('images.yml'), '- name: typed\n');
      process.listeners('SIGINT').at(-1)?.('SIGINT');
    }
    return new Promise(() => {});
  });
  const project = projectWith([`${host}/a:1`, ...[1, 2, 3, 4].map((tag) => `${host}/slow:${tag}`)], naming);

  const { status, out } = await run(images, project.folder);

  expect(status).toBe(130);
  expect(out).toContain('1 new, 0 changed, 0 unchanged, 4 not read');
  expect([...project.records().keys()]).toEqual([`${host}/a:1`]);
  expect(project.read()).toContain('- name: typed\n');
});

it.each(['utf8', 'utf16le'] as const)('keeps a byte-order mark and Windows line ends in %s', async (encoding) => {
  const { host } = await shopRegistry();
  const { folder, at } = projectWith([`${host}/shop:1`], naming);
  fs.writeFileSync(at('images.yml'), '\ufeffimages:\r\n- name: café\r\n', encoding);

  await run(images, folder);

  const text = fs.readFileSync(at('images.yml'), encoding);
  expect(text).toMatch(/^\ufeffimages:\r\n- name: café\r\n[\s\S]*3000\/tcp/);
  expect(text).not.toMatch(/[^\r]\n/);
});

it("leaves a file alone that isn't the project's images file, or has a mistake", async () => {
  const { host } = await shopRegistry();
  const { folder, at, read } = projectWith([`${host}/shop:1`], { 'images.yml': 'other: tool\n' });

  expect((await run(images, folder)).out).toMatch(/Wrote \S*images-2\.yml, and named it in \S*swarmscope\.yml/);
  const { status, err } = await run(images, at('stack.yml'), '--images', at('images.yml'));

  expect([status, read()]).toEqual([2, 'other: tool\n']);
  expect(err).toContain('images.yml: must be a list of images');
});

it.each([{}, naming])("doesn't write through a link that leaves the repository (%#)", async (files) => {
  const { host } = await shopRegistry();
  const outside = folderWith({});
  const { folder, at } = projectWith([`${host}/shop:1`], files);
  fs.symlinkSync(path.join(outside, 'new.yml'), at('images.yml'));

  expect((await run(images, folder)).status).toBe(2);
  expect(fs.readdirSync(outside)).toEqual([]);
});
