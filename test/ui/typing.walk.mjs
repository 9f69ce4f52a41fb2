// Breaks a connection by typing, with no map open, and then supplies a missing file from the preview.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { options as projectOptions } from './project.walk.mjs';

export const options = projectOptions;

const stack = `services:
  web:
    image: nginx:1.27
    environment:
      CACHE_HOSTNAME: cache
      CACHE_PORT: 6379
  cache: {image: "redis:7", command: [redis-server, --save, ""]}
  api:
    image: traefik/whoami:v1.10
    env_file: backend/.env
`;

export default async function walk(workbench, step) {
  const { page } = workbench;
  const at = (name) => path.join(workbench.folder, name);
  for (const name of fs.readdirSync(workbench.folder)) fs.rmSync(at(name), { recursive: true });
  fs.writeFileSync(at('shop.stack.yml'), stack);
  fs.writeFileSync(at('mine.txt'), 'REDIS_URL=redis://cache:6379\n');

  // The missing env file has an underline from the start.
  const underline = page.locator('.squiggly-error').nth(1);
  const shots = async (name) => {
    await workbench.shot(name);
    await workbench.themeOfShots('light');
    await workbench.shot(`${name}-light`);
    await workbench.themeOfShots('dark');
  };

  await step('a wrong port is underlined at its value', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.openFile('shop.stack.yml');
    await workbench.goTo(6, 23);
    await workbench.press('Backspace');
    await underline.waitFor();

    await workbench.goTo(4, 1);
    await workbench.runCommand('Go to Next Problem (Error, Warning, Info)');
    await workbench.statusItem('Ln 6, Col 19');
    await shots('underline');
    await workbench.press('Escape');
  });

  await step('a setting turns these underlines off', async () => {
    fs.mkdirSync(at('.vscode'));
    fs.writeFileSync(at('.vscode/settings.json'), '{"swarmscope.stackFiles.checkConnections": false}');
    await underline.waitFor({ state: 'detached' });
    await workbench.runCommand('File: Revert File');
  });

  let map;
  await step("the preview's note is one line, and a click shows its details", async () => {
    await page.locator('.editor-actions [aria-label^="Preview "]').click();
    map = await workbench.webview('#map .box[data-name="shop_api"]');
    const details = map.getByText('This preview deploys nothing.');
    assert.equal(await details.isVisible(), false);
    assert.ok((await map.locator('#map-note').boundingBox()).height < 36);
    await shots('note');

    await map.locator('#map-note summary').click();
    await details.waitFor();
    assert.deepEqual(await workbench.accessibility('#map-note', map), []);
  });

  await step('a box names its missing file, and takes the one that the user chooses', async () => {
    await map.locator('#map .box', { hasText: 'backend/.env is missing' }).click();
    await shots('missing');
    await map.getByRole('button', { name: 'Choose the File…' }).click();
    await workbench.quickRow('mine.txt').click();

    await map.locator('#map .arrow[data-status="works"]').nth(1).waitFor();
    assert.match(fs.readFileSync(at('backend/.env'), 'utf8'), /^REDIS_URL/);
  });
}
