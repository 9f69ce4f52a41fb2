// Converts a Compose file from the empty Services view, and fixes stack files.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { options as projectOptions } from './project.walk.mjs';

export const options = { ...projectOptions, viewport: { width: 1366, height: 768 } };

const compose = `services:
  db:
    image: redis:7 # the sessions
    mem_limit: 300m
    ports: ["127.0.0.1:6379:6379"]
    volumes: [data:/data]
volumes:
  data:
`;

const shop = `services:
  web:
    image: nginx:1.27
    environment: [URL=redis://cache:6379]
    privileged: true
    cpus: 0.5
    deploy:
      replicas: 2
  cache:
    image: redis:7
`;

export default async function walk(workbench, step) {
  const { page } = workbench;
  const at = (name) => path.join(workbench.folder, name);
  const read = (name) => fs.readFileSync(at(name), 'utf8');
  const line = (hasText) => page.locator('.view-line', { hasText }).first().waitFor();
  const showsSteps = async () =>
    (await workbench.webview('ol pre')).locator('pre', { hasText: 'swarmscope deploy' }).waitFor();
  for (const name of fs.readdirSync(workbench.folder)) fs.rmSync(at(name), { recursive: true });
  fs.writeFileSync(at('compose.yaml'), compose);

  await step('the welcome view opens the converted file beside a page with the steps', async () => {
    await workbench.openContainer('Swarmscope');
    await page.getByText('Convert Your Compose File').click();
    await line(/memory:\s300m/);
    await showsSteps();
    assert.deepEqual(fs.readdirSync(workbench.folder), ['compose.yaml']);

    await workbench.shot('converted');
    await workbench.themeOfShots('light');
    await workbench.shot('converted-light');
    await workbench.themeOfShots('dark');

    await workbench.runCommand('File: Save');
    await workbench.until(
      () => fs.existsSync(at('stack.yml')) && read('stack.yml').includes('# the sessions'),
      'the file',
    );
    // The saved file replaces the untitled one and takes the focus, which would close the next command's palette.
    await page.locator('.monaco-editor.focused[data-uri$="stack.yml"]:not([data-uri^="untitled:"])').waitFor();
    await page.locator('.tab.dirty').waitFor({ state: 'detached' });
  });

  await step('an open Compose file offers Convert', async () => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.openFile('compose.yaml');
    await workbench.until(async () => (await workbench.lenses()).join().includes('Convert'), 'the lens');
    await workbench.shot('compose');
    await workbench.lens(/^Convert/);
    await workbench.activeTab('stack-2.yml');
    await showsSteps();
    await workbench.runCommand('View: Revert and Close Editor');
  });

  await step('Fix All applies only the safe fixes of the open file', async () => {
    fs.writeFileSync(at('shop.yml'), shop);
    fs.writeFileSync(at('shop.prod.yml'), 'services:\n  cache:\n    networks: [vault]\nnetworks:\n  vault:\n');
    fs.writeFileSync(at('swarmscope.yml'), 'stacks:\n  shop: {files: [shop.yml, shop.prod.yml]}\n');
    await workbench.runCommand('View: Close All Editors');
    await workbench.openFile('shop.yml');
    await page.locator('.squiggly-error').first().waitFor();

    await workbench.runCommand('Fix All');
    await line(/cpus:\s"0.5"/);
    await line(/privileged/);
  });

  await step('a quick fix edits the override that has caused the problem', async () => {
    const fix = page.locator('.action-widget').getByText('Add "web" to the network "vault" (shop.prod.yml)');
    await workbench.goTo(4, 33);
    await workbench.until(async () => {
      await workbench.press('Escape', 'Mod+.');
      return fix.waitFor({ timeout: 3_000 }).then(
        () => true,
        () => false,
      );
    }, 'the fix');
    await workbench.shot('other-file');
    await workbench.press('Enter');

    await workbench.openFile('shop.prod.yml');
    await line(/\[default,\svault\]/);
  });
}
