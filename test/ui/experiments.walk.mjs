// Runs guided experiments (cause a fault, observe the outcomes, heal it), and a chaos run with its report.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { connect, serve } from './real-engine.mjs';
import { makeWeb } from './web-service.mjs';

export const options = { theme: 'dark', viewport: { width: 1280, height: 800 }, settings: { 'swarmscope.speed': 20 } };
export const follows = 'faults';

export default async function walk(workbench, step) {
  const page = () => workbench.webview('#offers');
  const shows = async (selector, text) => (await page()).locator(selector, { hasText: text }).first().waitFor();

  await step(
    'the "Lose a worker" experiment shows the node going down and its tasks returning, and heals',
    async () => {
      await workbench.openContainer('Swarmscope');
      await workbench.row('Nodes', 'swarm-1');
      await makeWeb(workbench);
      await workbench.clearNotifications();
      await workbench.learn('Guided Experiments');
      await shows('#name', 'Lose a worker');
      await (await page()).locator('#break').click();
      await shows('#outcomes .seen', 'mark it as Down');
      await shows('#outcomes .seen', 'runs all its replicas again');
      await workbench.shot('worker');
      await (await page()).locator('#heal').click();
      await shows('#healed', 'The simulated fault has ended');
    },
  );

  await step('an experiment that needs three managers says so, and the page is accessible in every theme', async () => {
    const frame = await page();
    await frame.locator('#offers button', { hasText: 'Lose the leader' }).click();
    await frame.locator('#break').click();
    await shows('#refusal', 'three managers');
    for (const theme of ['light', 'contrast', 'dark']) {
      await workbench.theme(theme);
      assert.deepEqual(await workbench.accessibility('body', frame), []);
      await workbench.shot(theme);
    }
  });

  await step('a chaos run with a given seed ends with a report', async () => {
    await (await page()).locator('#chaos').click();
    await workbench.pick('duration in simulated time', '10 minutes');
    await workbench.answer('Enter a random seed', '7');
    const report = await workbench.webview('td');
    await report.locator('h2', { hasText: 'Faults' }).waitFor();
    await workbench.shot('chaos');
  });

  await step(
    'guided experiments are disabled with a reason on a real swarm, and enabled again in the simulation',
    async () => {
      const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'real-'));
      const socket = path.join(folder, 'd.sock');
      const server = await serve(socket);
      try {
        await workbench.page.locator('.tabs-container .tab', { hasText: 'Guided Experiments' }).click();
        await connect(workbench, socket);
        await shows('#refusal', 'is a real swarm. Experiments run only on the simulated swarm');
        assert.ok(await (await page()).locator('#break').isDisabled());
        await workbench.shot('real');
        await workbench.learn('Guided Experiments');
        await workbench.notification('Return to the simulation first');
        await workbench.runCommand('Swarmscope: Disconnect and Return to the Simulation');
        await (await page()).locator('#break:enabled').waitFor();
      } finally {
        server.kill('SIGKILL');
        fs.rmSync(folder, { recursive: true, force: true });
      }
    },
  );
}
