// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the scripts and Dockerfiles have variables
import { describe, expect, it } from 'vitest';
import { assumedText } from '../../api';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { ComposeConfig, ComposeService } from '../compose/types';
import { memoryDisk } from '../project/testing/memory-disk';
import { OwnImages } from './own-images';

type Files = Readonly<Record<string, string>>;

async function factsOf(service: ComposeService, files: Files) {
  const text = files['images.yml'];
  const own = new OwnImages({
    disk: memoryDisk(files),
    project: { root: '/repo', files: Object.keys(files).map((name) => `/repo/${name}`) },
    imagesFile: text === undefined ? undefined : { path: '/repo/images.yml', text },
  });
  const config = { services: { app: service } } as unknown as ComposeConfig;
  return imageFacts(service.image, withImageRecords(text, await own.recordsOf({ config, folder: '/repo' })));
}

const built = (dockerfile: string, files: Files = {}, build = {}) =>
  factsOf({ image: 'acme/app:1', build: { context: '.', ...build } }, { Dockerfile: dockerfile, ...files });

const workflow = (steps: string, more = '') => `on: push\njobs:\n  a:\n${more}    steps: [${steps}]\n`;
const dockerfiles = {
  'api/Dockerfile': 'FROM node:22\nEXPOSE 4000\n',
  'web/Dockerfile': 'FROM node:22\nEXPOSE 5000\n',
};

describe('the link from an image to its Dockerfile', () => {
  const portsOf = async (files: Files, image = 'reg.test/shop/api:1.4') =>
    (await factsOf({ image }, { ...dockerfiles, ...files })).ports?.value;

  it.each<[string, string]>([
    ['build.sh', 'docker build -t reg.test/shop/api:1.4 api'],
    [
      'build.sh',
      'docker buildx build --push --platform linux/amd64 \\\r\n  --tag="$REG/api:$(git rev-parse HEAD)" ./api\r\n',
    ],
    ['build.sh', 'IMAGE="${REG:-reg.test}/shop/api"\ndocker build -f api/Dockerfile -t $IMAGE:latest .'],
    ['build.sh', 'for s in web api; do\n  docker build -t reg.test/shop/$s:$TAG $s\ndone'],
    [
      'build.sh',
      '(cd web && docker build -t web .)\ncd api\ndocker build -t api . && docker tag api reg.test/shop/api:$V',
    ],
    ['scripts/build.sh', 'cd "$(dirname "$0")/.."\ndocker build -t reg.test/shop/api:$1 api'],
    ['Makefile', 'IMAGE ?= reg.test/shop/api\nbuild:\n\tdocker build -t $(IMAGE):$(TAG) api\n'],
    ['package.json', '{"scripts": {"image": "docker build -t reg.test/shop/api api"}}'],
    ['compose.yml', 'services: {api: {image: "reg.test/shop/api:${TAG}", build: {context: api}}}'],
    ['.gitlab-ci.yml', 'build: {script: [docker build -t $CI_REGISTRY_IMAGE/api:$CI_COMMIT_SHA api]}'],
    ['.github/workflows/a.yml', workflow('{run: docker build -t reg.test/shop/api ., working-directory: api}')],
    [
      '.github/workflows/a.yml',
      workflow(
        '{id: m, uses: docker/metadata-action@v5, with: {images: "reg.test/shop/${{ matrix.s }}"}}, {uses: docker/build-push-action@v6, with: {context: "./${{ matrix.s }}", tags: "${{ steps.m.outputs.tags }}"}}',
        '    strategy: {matrix: {s: [web, api]}}\n',
      ),
    ],
    [
      '.github/workflows/a.yml',
      workflow(
        '{uses: docker/build-push-action@v6, with: {file: api/Dockerfile, tags: "reg.test/${{ github.repository }}/api:${{ github.sha }}"}}',
      ),
    ],
    ['images.yml', '- {name: reg.test/shop/api, build: api}'],
  ])('is found in %s: %s', async (name, text) => {
    const git = { '.git/config': '[remote "origin"]\n\turl = git@git.test:reg.test/shop.git\n' };
    const isNamedAfterRepository = /CI_REGISTRY|github\.repository/.test(text);
    const image = isNamedAfterRepository ? 'reg.test/reg.test/shop/api:1.4' : undefined;
    expect(await portsOf({ ...git, [name]: text }, image)).toEqual([4000]);
  });

  it.each([
    ['another name', 'docker build -t reg.test/shop/api2:1.4 api'],
    ['a comment', '# docker build -t reg.test/shop/api:1.4 api'],
    ['a name that is all variables', 'docker build -t reg.test/$NAME:$TAG api'],
    ['a tag for another program', 'docker build -t reg.test/shop/api:worker api'],
    ['two Dockerfiles', 'docker build -t reg.test/shop/api:$A api\ndocker build -t reg.test/shop/api:$B web'],
    ['a missing Dockerfile', 'docker build -t reg.test/shop/api:1.4 gone'],
  ])('is not made by %s', async (_, script) => {
    expect(await portsOf({ 'build.sh': script })).toBeUndefined();
  });

  it('leaves an image of the catalogue alone, unless its very tag is built', async () => {
    const script = { 'build.sh': 'docker build -t nginx:own api' };
    expect(await portsOf(script, 'nginx:own')).toEqual([4000]);
    expect(await portsOf(script, 'nginx:1.27')).toEqual([80]);
  });

  it('reads nothing outside the repository', async () => {
    const disk = memoryDisk({ Dockerfile: 'FROM node:22\nEXPOSE 1\n', 'app/.git/HEAD': '' });
    const config = { services: { a: { image: 'acme/a:1', build: { context: '..' } } } } as unknown as ComposeConfig;
    expect(await new OwnImages({ disk }).recordsOf({ config, folder: '/repo/app' })).toEqual([]);
  });
});

describe('a Dockerfile', () => {
  const stages =
    '\uFEFFARG V=22\r\nFROM node:${V}-alpine AS base\r\nARG PORT=3000\r\nUSER node\r\nFROM base AS dev\r\nEXPOSE 9229\r\nFROM base\r\nEXPOSE $PORT\r\nHEALTHCHECK CMD wget -q localhost\r\n';

  it('gives the facts of its last stage, each with its line', async () => {
    const { ports, user, healthCheck, programs } = await built(stages);
    expect(ports).toEqual({ value: [3000], source: { kind: 'dockerfile', path: 'Dockerfile', line: 8 } });
    expect([user?.value, healthCheck?.value.Test]).toEqual(['node', ['CMD-SHELL', 'wget -q localhost']]);
    expect(programs?.value.listedIn).toMatchObject({ name: 'node', base: 'alpine' });
  });

  it('follows the target and the arguments of the build', async () => {
    expect((await built(stages, {}, { target: 'dev' })).ports?.value).toEqual([9229]);
    expect((await built(stages, {}, { args: { PORT: '81' } })).ports?.value).toEqual([81]);
  });

  it.each(['FROM node:22\nARG P\nEXPOSE $P', 'not a Dockerfile', ''])('has no port in %j', async (text) => {
    expect((await built(text)).ports).toBeUndefined();
  });

  it('inherits from a base that the repository builds', async () => {
    const files = { 'base/Dockerfile': 'FROM node:22\nEXPOSE 7000', 'build.sh': 'docker build -t acme/base base' };
    expect((await built('FROM acme/base', files)).ports?.value).toEqual([7000]);
  });

  it('passes the family of its base on, unless it runs something else', async () => {
    expect((await built('FROM postgres:16')).dataVersion?.value).toBe('16');
    expect((await built('FROM postgres:16\nENTRYPOINT ["/backup.sh"]')).family).toBeUndefined();
  });
});

describe('an own proxy', () => {
  const site = 'server { listen 8080; }';
  const nginx = async (steps: string, files: Files = { 'conf/site.conf': site }) =>
    (await built(`FROM nginx:1.27\n${steps}`, files)).definition;

  it.each([
    'COPY conf/site.conf /etc/nginx/conf.d/',
    'COPY conf /etc/nginx/conf.d',
    'COPY conf/*.conf /etc/nginx/conf.d/\nCOPY --from=build /dist /usr/share/nginx/html',
    'WORKDIR /etc/nginx\nCOPY ./conf/site.conf conf.d\nRUN chown -R nginx /etc/nginx/conf.d\nCMD nginx -g "daemon off;"',
    `COPY <<EOF /etc/nginx/conf.d/site.conf\n${site}\nEOF`,
  ])('has the settings of %j', async (steps) => {
    const { files, behaviour } = (await nginx(steps)) ?? {};
    expect([behaviour?.site, String(files?.['/etc/nginx/conf.d/site.conf']).trim()]).toEqual(['nginx', site]);
  });

  it('takes the Dockerfile’s own ignore list in place of .dockerignore', async () => {
    const files = {
      'conf/a.conf': site,
      'conf/b.conf': site,
      '.dockerignore': 'conf/a.conf',
      'Dockerfile.dockerignore': 'conf/b.conf',
    };
    const image = await nginx('COPY conf /etc/nginx/own', files);
    expect(Object.keys(image?.files ?? {}).filter((path) => path.includes('/own/'))).toEqual(['/etc/nginx/own/a.conf']);
  });

  it('loses what a step removes or .dockerignore leaves out, and never holds a key', async () => {
    const files = {
      'conf/a.conf': site,
      'conf/old.conf': site,
      'conf/tls.key': 'secret',
      '.dockerignore': 'conf/old.conf',
    };
    const image = await nginx('RUN rm /etc/nginx/conf.d/*\nCOPY conf /etc/nginx/conf.d', files);
    const inFolder = Object.entries(image?.files ?? {}).filter(([path]) => /conf\.d\/./.test(path));
    expect(Object.fromEntries(inFolder)).toEqual({
      '/etc/nginx/conf.d/a.conf': site,
      '/etc/nginx/conf.d/tls.key': assumedText,
    });
  });

  it.each([
    'RUN sed -i s/80/8080/ /etc/nginx/conf.d/default.conf',
    'RUN echo "server {}" >/etc/nginx/conf.d/default.conf',
    'COPY --from=build /site.conf /etc/nginx/conf.d/',
    'COPY generated.conf /etc/nginx/conf.d/',
    'ENTRYPOINT ["/start.sh"]',
    'CMD envsubst < /t > /etc/nginx/nginx.conf && nginx',
  ])('stays unknown after %j', async (steps) => {
    expect((await nginx(steps))?.unknown).toBe(true);
  });
});
