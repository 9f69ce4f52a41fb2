import { describe, expect, it } from 'vitest';
import { assumedText } from '../../api';
import type { ProjectDisk } from '../project/disk';
import { memoryDisk } from '../project/testing/memory-disk';
import type { Build } from './build';
import { copyLimits } from './copied-files';
import { dockerfileRecord } from './dockerfile-record';
import { maxInstructions } from './stages';

type Files = Readonly<Record<string, string>>;

const buildAt = (name: string, args = {}): Build => ({ context: '/repo', dockerfile: `/repo/${name}`, args });

/** The repository builds the image `own/NAME` from the file NAME. */
function recordOn(disk: ProjectDisk, args = {}) {
  const buildOf = async (image: string) => {
    const [, name] = /^own\/(\w+)/.exec(image) ?? [];
    return name === undefined ? undefined : buildAt(name);
  };
  return dockerfileRecord('acme/app', buildAt('app', args), { root: '/repo', disk, images: undefined, buildOf });
}
const recordOf = (app: string, files: Files = {}, args = {}) => recordOn(memoryDisk({ app, ...files }), args);

describe('the base of a Dockerfile', () => {
  it.each<[string, string | undefined]>([
    ['FROM node:22@sha256:abc', 'node:22'],
    ['FROM node:22 AS Build\nFROM build', 'node:22'],
    ['ARG BASE\nFROM $BASE', undefined],
  ])('in %j is %s', async (text, base) => {
    expect((await recordOf(text))?.dockerfile).toMatchObject({ base });
  });

  it('is the default if the build’s argument isn’t known', async () => {
    expect((await recordOf('ARG V=22\nFROM node:$V', {}, { V: '*' }))?.dockerfile?.base).toBe('node:22');
  });

  it('stays the own image if that image’s Dockerfile is missing', async () => {
    expect((await recordOf('FROM own/gone'))?.dockerfile?.base).toBe('own/gone:latest');
  });

  it('is not followed round a circle of own images', async () => {
    const record = await recordOf('FROM own/a', { a: 'FROM own/b', b: 'FROM own/a' });
    expect(record?.dockerfile?.base).toMatch(/^own\//);
  });
});

describe('the configuration in a Dockerfile', () => {
  it.each<[string, object]>([
    ['CMD exec node "my app.js"', { Cmd: ['node', 'my app.js'] }],
    ['CMD migrate && serve', { Cmd: ['/bin/sh', '-c', 'migrate && serve'] }],
    ['CMD ["/bin/sh", "-e", "start"]', { Cmd: ['/bin/sh', '-e', 'start'] }],
    ['WORKDIR /srv', { WorkingDir: '/srv' }],
    ['ARG PORT\nEXPOSE $PORT', { ExposedPorts: { '81/tcp': {} } }],
    ['ENV PORT=82\nEXPOSE $PORT', { ExposedPorts: { '82/tcp': {} } }],
    ['ENV PORT=82\nLABEL PORT=83\nEXPOSE $PORT', { ExposedPorts: { '82/tcp': {} } }],
  ])('is read from %j', async (steps, config) => {
    expect((await recordOf(`ARG PORT=81\nFROM node:22\n${steps}`))?.config).toMatchObject(config);
  });

  it('is not read above the limit of instructions', async () => {
    expect(await recordOf(`FROM node:22\n${'USER a\n'.repeat(maxInstructions)}`)).toBeUndefined();
  });
});

describe('the programs that a Dockerfile adds', () => {
  const factsOf = async (steps: string) => (await recordOf(`FROM node:22\n${steps}`))?.dockerfile;

  it.each([
    ['RUN apk add curl=8.5', 'curl', true],
    ['RUN apt-get install netcat-openbsd', 'nc', true],
    ['ADD probe /usr/bin/probe', 'probe', true],
    ['RUN apk del curl', 'curl', false],
    ['RUN <<EOF\n# no curl here\ntrue\nEOF', 'curl', false],
  ])('with %j include %s: %s', async (steps, program, expected) => {
    expect((await factsOf(steps))?.added.includes(program)).toBe(expected);
  });

  it.each([
    ['COPY probe /usr/bin/', undefined],
    ['COPY . /app', undefined],
    ['RUN npm ci', 'packages'],
    ['RUN ./install.sh', 'anything'],
    ['COPY bin/ /usr/local/bin/', 'anything'],
  ])('with %j may also be %s', async (steps, expected) => {
    expect((await factsOf(steps))?.alsoAdds).toBe(expected);
  });
});

describe('the files that a Dockerfile copies into a server', () => {
  const site = 'server {}';
  const context = { 'conf/a.conf': site, 'conf/node_modules/b.conf': site, sites: site, 'page.html': 'Hello' };
  const factsOf = async (steps: string, files: Files = {}) =>
    (await recordOf(`FROM nginx:1.27\n${steps}`, { ...context, ...files }))?.dockerfile;

  it.each<[string, Files]>([
    ['ADD conf/a.conf /srv/b.conf', { '/srv/b.conf': site }],
    ['COPY conf /srv', { '/srv/a.conf': site }],
    ['COPY conf /srv/', { '/srv/a.conf': site }],
    ['COPY sites /etc/nginx/', { '/etc/nginx/sites': site }],
    ['COPY conf/a.conf srv/', { '/srv/a.conf': site }],
    ['WORKDIR /app\nCOPY conf/a.conf /srv/', { '/srv/a.conf': site }],
    ['COPY page.html /srv/', { '/srv/page.html': '' }],
    ['COPY conf /srv\nRUN unlink /srv/a.conf', {}],
    ['RUN apk add curl', {}],
    ['COPY --from=certs /tls.key /etc/nginx/', { '/etc/nginx/tls.key': assumedText }],
    ['ARG P=81\nCOPY <<EOF /srv/a.conf\nlisten $P;\nEOF', { '/srv/a.conf': 'listen 81;\n' }],
    ['ARG P=81\nCOPY <<"EOF" /srv/a.conf\nlisten $P;\nEOF', { '/srv/a.conf': 'listen $P;\n' }],
  ])('with %j are %j', async (steps, expected) => {
    const { files, hasUnreadSettings } = (await factsOf(steps)) ?? {};
    expect({ files, hasUnreadSettings }).toEqual({ files: expected, hasUnreadSettings: false });
  });

  const large = '#'.repeat(copyLimits.characters / 4);
  const many = (count: number, ending: string, text: string) =>
    Object.fromEntries(Array.from({ length: count }, (_, index) => [`many/${index}${ending}`, text]));

  it.each<[string, string, Files]>([
    ['another stage has the file', 'COPY --from=build conf/a.conf /etc/nginx/', {}],
    ['another stage fills a folder above the settings', 'COPY --from=build /out/ /etc', {}],
    ['a script runs', 'COPY conf /srv\nRUN ./configure.sh', {}],
    ['a file is too large', 'COPY big.conf /srv/', { 'big.conf': `${large}#` }],
    ['the files are too large together', 'COPY many /srv', many(5, '.conf', large)],
    ['there are too many files', 'COPY many /etc/nginx', many(copyLimits.entries + 1, '', '')],
    ['a start script names the settings', 'COPY a.sh /docker-entrypoint.d/', { 'a.sh': 'cp a /etc/nginx/a.conf' }],
    ['a start script sets variables', 'COPY a.envsh /docker-entrypoint.d/', { 'a.envsh': 'export A=1' }],
  ])('are unknown if %s', async (_, steps, files) => {
    const facts = await factsOf(steps, files);
    expect([facts?.hasUnreadSettings, facts?.files]).toEqual([true, {}]);
  });

  it('stay known beside a start script that only prepares pages', async () => {
    const facts = await factsOf('COPY a.sh /docker-entrypoint.d/', { 'a.sh': 'date > /srv/index.html' });
    expect(facts?.hasUnreadSettings).toBe(false);
  });

  it('are unknown if a link is among the settings', async () => {
    const disk = memoryDisk({ app: 'FROM nginx:1.27\nCOPY conf /etc/nginx', 'conf/a.conf': site });
    const record = await recordOn({ ...disk, list: async () => [{ name: 'a.conf', kind: 'link' }] });
    expect(record?.dockerfile?.hasUnreadSettings).toBe(true);
  });

  it('are not read for the image of a language', async () => {
    expect((await recordOf('FROM node:22\nCOPY conf /srv', context))?.dockerfile?.files).toEqual({});
  });
});
