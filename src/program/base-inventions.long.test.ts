// The gate never stops a change because of something that we made up.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../test/testing/folder';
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
  const outside = folderWith({});
  fs.mkdirSync(path.join(outside, 'conf'));
  fs.writeFileSync(path.join(outside, 'conf/site.conf'), broken);

  const mounting = (source: string) => ({ 'stack.yml': stack('nginx:1.27', `${source}:/etc/nginx/conf.d`) });
  expect(await statusOf({ 'conf/site.conf': broken }, mounting(path.join(outside, 'conf')))).toBe(0);
  expect(await statusOf({ 'conf/site.conf': broken }, mounting('./conf'))).toBe(1);
});

describe('the repository has a copy of a folder on the nodes, and moves it', () => {
  const site = (folder: string, source = '/mnt/share/shop/themes', text = 'theme: dark\n') => ({
    [`${folder}/stack.yml`]: stack('acme/app:1', `${source}:/app/themes`, 'node.role == manager'),
    [`${folder}/themes/site.yml`]: text,
  });
  const plan = (later: Record<string, string>) => makeChange(site('shop'), { shop: null, ...later }).plan();

  it('changes no service, and needs nothing', async () => {
    const { status, out } = await plan(site('stacks/shop'));

    expect(out).not.toMatch(/What changes|Before you deploy/);
    expect(status).toBe(0);
  });

  it('leaves no data behind if it edits the copy too', async () => {
    const { status, out } = await plan(site('stacks/shop', undefined, 'theme: light\n'));

    expect(out).toContain('1 service changes');
    expect(status).toBe(0);
  });

  it('leaves data behind if the path on the nodes changes too', async () => {
    const { status, out } = await plan(site('stacks/shop', '/mnt/other/shop/themes'));

    expect(out).toContain('data-left-behind');
    expect(status).toBe(1);
  });
});
