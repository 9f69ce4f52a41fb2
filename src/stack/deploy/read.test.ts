import { expect, it } from 'vitest';
import { bytesOf } from '../../formats/octets';
import { readStack } from './read';

const text = 'services: {web: {image: nginx, volumes: ["./public:/srv"]}}';

it.each([
  ['stack.yml', undefined, '/srv/releases/7/stack.yml', '/srv/releases/7/public'],
  ['stack.yml', '/srv/current', '/srv/releases/7/stack.yml', '/srv/current/public'],
  ['../stack.yml', '/srv/current', '/srv/releases/stack.yml', '/srv/public'],
  ['/opt/stack.yml', '/srv/current', '/opt/stack.yml', '/opt/public'],
])('like Docker, reads %s in the shell folder %s from %s, and mounts %s', async (name, shellFolder, file, source) => {
  const read = async (path: string) => (path === file ? bytesOf(text) : Promise.reject(new Error(`no ${path}`)));
  const { config } = await readStack([name], { folder: '/srv/releases/7', shellFolder, env: {}, read });
  expect(config.services.web?.volumes?.[0]?.source).toBe(source);
});
