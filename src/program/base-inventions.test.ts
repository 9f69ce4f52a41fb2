// The gate never stops a change because of something that we made up.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { makeChange } from './testing/change';

const stack = (image: string, volume: string, ...constraints: string[]) =>
  JSON.stringify({ services: { app: { image, volumes: [volume], deploy: { placement: { constraints } } } } });
const statusOf = async (...args: Parameters<typeof makeChange>) => (await makeChange(...args).plan()).status;

it.each([
  ['node.labels.db == true', 0],
  ['node.hostname == swarm-3', 1],
])('a move from a named node to %s has the status %i', async (constraint, status) => {
  const pinned = (to: string) => ({ 'stack.yml': stack('acme/app:1', '/srv/app:/work', to) });
  expect(await statusOf(pinned('node.hostname == swarm-2'), pinned(constraint))).toBe(status);
});

it.each([
  ['app.yml', 0],
  ['.gitkeep', 1],
])('another folder in place of one with %s has the status %i', async (name, status) => {
  const mounting = (folder: string) => ({
    'stack.yml': stack('acme/app:1', `./${folder}:/settings`, 'node.role == manager'),
    [`${folder}/${name}`]: 'theme: dark\n',
  });
  expect(await statusOf(mounting('old'), mounting('new'))).toBe(status);
});

it('reads mounted settings only in the repository', async () => {
  const broken = 'server { listen 80; location / { proxy_pass http://nowhere; } }\n';
  const outside = fs.mkdtempSync(path.join(os.tmpdir(), 'node-'));
  onTestFinished(() => fs.rmSync(outside, { recursive: true }));
  fs.mkdirSync(path.join(outside, 'conf'));
  fs.writeFileSync(path.join(outside, 'conf/site.conf'), broken);

  const mounting = (source: string) => ({ 'stack.yml': stack('nginx:1.27', `${source}:/etc/nginx/conf.d`) });
  expect(await statusOf({ 'conf/site.conf': broken }, mounting(path.join(outside, 'conf')))).toBe(0);
  expect(await statusOf({ 'conf/site.conf': broken }, mounting('./conf'))).toBe(1);
});
