import { describe, expect, it } from 'vitest';
import { parseReference } from '../../formats/reference';
import type { ImageRecord } from '../../simulation/daemon/images/records';
import { matchRecords, readImageRecord } from '../../simulation/daemon/images/records';
import { emptyConfig } from '../compose/load';
import { memoryDisk } from '../project/testing/memory-disk';
import { copyLimits } from './copied-files';
import { OwnImages } from './own-images';

async function readRecord(files: Record<string, string>, image = 'acme/a') {
  const config = { ...emptyConfig, services: { app: { image } } };
  const [record] = await new OwnImages({ disk: memoryDisk(files) }).recordsOf({ config, folder: '/repo' });
  return readImageRecord(record);
}

const build = (options = '') => `docker build -t acme/a ${options} .`;

describe('the settings of a built server', () => {
  const template = 'ARG TO=a\nENV TO=$TO\nCOPY site /etc/nginx/templates/a.conf.template';

  it.each([
    [template, '', false],
    [template, '--build-arg TO=b', false],
    [template, '--build-arg TO=$TO', true],
    [template, '$OPTIONS', true],
    ['ARG COMMIT\nENV COMMIT=$COMMIT', '', false],
    ['ARG F=site\nCOPY $F /etc/nginx/nginx.conf', '--build-arg F', true],
    ['COPY --chown=1 site /etc/nginx/conf.d/', '', false],
    ['COPY --exclude=x site /etc/nginx/conf.d/', '', true],
  ])('with %j and the options %j are unread: %s', async (steps, options, isUnread) => {
    const record = await readRecord({ Dockerfile: `FROM nginx:1.27\n${steps}`, site: '$TO', 'go.sh': build(options) });
    expect(record?.dockerfile?.hasUnreadSettings).toBe(isUnread);
  });

  it('are read after a large folder of pages', async () => {
    const pages = Object.fromEntries(Array.from({ length: copyLimits.entries + 1 }, (_, at) => [`pages/${at}`, '']));
    const Dockerfile = 'FROM nginx:1.27\nCOPY pages /srv\nCOPY site /etc/nginx/nginx.conf';
    const record = await readRecord({ ...pages, Dockerfile, site: 'events {}', 'go.sh': build() });
    expect(record?.dockerfile?.files['/etc/nginx/nginx.conf']).toBe('events {}');
  });
});

it('an unknown argument gives no port and no variable', async () => {
  const Dockerfile = 'FROM node:22\nARG P=81\nENV PORT=$P MODE=live\nEXPOSE $P';
  const record = await readRecord({ Dockerfile, 'go.sh': build('--build-arg P') });

  expect(record?.config).toMatchObject({ Env: ['MODE=live'] });
  expect(JSON.stringify(record?.config)).not.toContain('81');
});

it.each<[string, Record<string, string>]>([
  ['a manual', { 'README.md': build() }],
  ['a script before a manual', { 'README.md': build('--target dev'), 'go.sh': build() }],
  ['a manual before a script for development', { 'README.md': build(), 'dev.sh': build('--target dev') }],
  ['the script that pushes', { 'a.sh': build('--target dev'), 'b.sh': 'docker build --push -t acme/a:$TAG .' }],
])('the build comes from %s', async (_, files) => {
  const record = await readRecord({ Dockerfile: 'FROM node:22 AS dev\nFROM nginx:1.27', ...files });
  expect(record?.dockerfile?.base).toBe('nginx:1.27');
});

it.each([
  ['latest', 3000, '', 'registry'],
  ['latest', 4000, '', 'dockerfile'],
  ['latest', 4000, `@sha256:${'a'.repeat(64)}`, 'registry'],
  ['1.2', 4000, '', 'registry'],
])('for the tag %s, EXPOSE %i and the digest %j, the %s decides', async (tag, port, digest, source) => {
  const name = `acme/a:${tag}`;
  const old: ImageRecord = { name, source: 'registry', config: { ExposedPorts: { '3000/tcp': {} } } };
  const next = await readRecord({ Dockerfile: `FROM node:22\nEXPOSE ${port}`, 'go.sh': build() }, name);

  expect(next && matchRecords([old, next], parseReference(name + digest))[0]?.source).toBe(source);
});
