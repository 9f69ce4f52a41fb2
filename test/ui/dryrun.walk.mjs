// Compares a real swarm with its stack file: read-only plans, differences, and a simulated copy of the swarm.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { repo } from '../host/host.mjs';
import { connect, serve } from './real-engine.mjs';

export const options = { theme: 'dark', settings: { 'editor.fontSize': 14 } };
export const follows = 'rollout';

const stack = `services:
  web:
    image: nginx:1.27 # the newest
    deploy:
      replicas: 2
`;

/** Creates a Docker context in a home folder, as `docker context create` does. */
function makeContext(home, name, host) {
  const folder = path.join(home, '.docker/contexts/meta', createHash('sha256').update(name).digest('hex'));
  fs.mkdirSync(folder, { recursive: true });
  const meta = { Name: name, Metadata: {}, Endpoints: { docker: { Host: host, SkipTLSVerify: false } } };
  fs.writeFileSync(path.join(folder, 'meta.json'), JSON.stringify(meta));
}

export default async function walk(workbench, step) {
  const file = path.join(workbench.folder, 'shop-stack.yml');
  fs.writeFileSync(file, stack);
  const socket = path.join(workbench.folder, 'prod.sock');
  const engine = await serve(socket);
  const run = (...args) => {
    args.unshift(path.join(repo, 'dist/swarmscope.js'));
    const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', cwd: workbench.folder });
    assert.equal(status, 0, stderr);
  };
  try {
    const host = ['--host', `unix://${socket}`];
    const line =
      'docker stack deploy -d -c shop-stack.yml shop; docker service update -d --replicas 4 --image nginx:1.26 shop_web';
    run('sh', ...host, '-c', line);
    run('snapshot', ...host, '-o', 'prod.json');
    makeContext(path.join(workbench.dataDir, 'home'), 'prod', `unix://${socket}`);
    // Waits for the plan for this cluster. Looks up the webview each time, because each plan replaces the page.
    const plannedFor = (cluster) =>
      workbench.until(async () => {
        const page = await workbench.webview('.verdict');
        const text = await page.locator('body').innerText();
        return text.includes(`on a copy of ${cluster}.`) && page;
      }, `the plan for ${cluster}`);
    await step("Plan runs against a real swarm's context or a saved snapshot", async () => {
      await workbench.openContainer('Swarmscope');
      await workbench.row('Nodes', 'swarm-1');
      await workbench.openFile('shop-stack.yml');
      await workbench.until(async () => (await workbench.lenses()).some((lens) => /Plan/.test(lens)), 'the lenses');
      await workbench.lens('Plan');
      await workbench.question('Choose the swarm to plan');
      await workbench.shot('choice');
      await workbench.pick('Choose the swarm to plan', /prod$/);
      const page = await plannedFor('prod');
      assert.match(await page.locator('.changes').innerText(), /shop_web/);
      await workbench.shot('plan');
      await page.locator('a', { hasText: 'Another Swarm…' }).click();
      await workbench.pick('Choose the swarm to plan', /A saved snapshot/);
      await workbench.question('Choose a snapshot');
      // The file dialog opens on a folder, and accepts another path only after it has read that folder.
      const typed = workbench.quickInput;
      await workbench.until(async () => (await typed.inputValue()).startsWith('/'), 'the folder of the dialog');
      await workbench.until(async () => {
        await typed.fill(path.join(workbench.folder, 'prod.json'), { timeout: 5_000 });
        await workbench.press('Enter');
        await typed.waitFor({ state: 'hidden', timeout: 5_000 });
        return true;
      }, 'the dialog to take the file');
      await plannedFor('prod.json');
    });
    await step('the workspace remembers the swarm chosen for plans after a reload', async () => {
      await workbench.reload();
      await workbench.themeOfShots('light');
      await workbench.openFile('shop-stack.yml');
      await workbench.until(async () => (await workbench.lenses()).some((lens) => /Plan/.test(lens)), 'the lenses');
      await workbench.lens('Plan');
      await plannedFor('prod.json');
      await workbench.shot('remembered-light');
      await workbench.themeOfShots('dark');
    });
    await step('What Differs from the File shows a diff between the real stack and its file', async () => {
      await workbench.openContainer('Swarmscope');
      await connect(workbench, socket);
      await workbench.row('Services', /^web/);
      await workbench.openFile('shop-stack.yml');
      await workbench.runCommand('Swarmscope: What Differs from the File');
      await workbench.answer('Name of the stack', 'shop');
      await workbench.page.locator('.monaco-diff-editor .line-delete').first().waitFor();
      await workbench.shot('differences');
    });
    await step('Open a Copy of This Swarm runs the services in a simulation marked as a copy', async () => {
      await workbench.runCommand('Swarmscope: Open a Copy of This Swarm');
      await workbench.notification('This is a simulated copy');
      // The status bar must show the mark before that notification, not only at the next minute's refresh.
      assert.equal(await workbench.page.locator('.statusbar-item', { hasText: 'COPY OF' }).count(), 1);
      await workbench.row('Services', /^web.*4\/4/);
      await workbench.themeOfShots('light');
      await workbench.shot('copy-light');
    });
  } finally {
    engine.kill();
  }
}
