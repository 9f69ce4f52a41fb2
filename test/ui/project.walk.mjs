// Follows the example repository: all its stacks in the simulation, and then one of them on a real swarm.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import Docker from 'dockerode';
import { repo } from '../host/host.mjs';
import { connect, serve } from './real-engine.mjs';

export const options = {
  folder: path.join(repo, 'examples/repository'),
  viewport: { width: 1366, height: 768 },
  settings: { 'swarmscope.speed': 10 },
};

export default async function walk(workbench, step) {
  const at = (name) => path.join(workbench.folder, name);
  fs.writeFileSync(at('try-stack.yml'), 'services:\n  web: {image: nginx}\n');

  await step('the empty Services view offers to run all stacks, after one form', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await workbench.shot('empty');
    await workbench.welcomeButton('Services', 'Run All Stacks');

    const form = await workbench.webview('#form');
    await form.locator('#stack-list li').first().waitFor();
    assert.match(await form.locator('#stack-list').innerText(), /^proxy.*\nblog.*\nshop.*\+ shop\/prod.yml\nwiki/);
    assert.match(await form.locator('#left-out').innerText(), /try-stack.yml: not listed/);
    assert.deepEqual(await form.locator('#fields code').allInnerTexts(), ['ADMIN_MAIL']);
    assert.equal(await form.locator('pre').innerText(), 'docker secret create wiki_password FILE');
    assert.deepEqual(await workbench.accessibility('body', form), []);
    await workbench.shot('form');
    await workbench.themeOfShots('light');
    await workbench.shot('form-light');

    await form.locator('button.primary').click();
    await workbench.notification('All stacks are deployed');
    await workbench.row('Services', /shop.*4\/4/);
    await workbench.row('Services', /wiki.*1\/1/);
    await workbench.shot('running');
  });

  await step('Undo removes them all', async () => {
    await workbench.notificationButton('All stacks are deployed', 'Undo');
    await workbench.until(async () => (await workbench.rowTexts('Services')).length === 0, 'no services');
  });

  await step("Deploy takes the project's name and files, and its variables only when they are chosen", async () => {
    const socket = path.join(workbench.dataDir, 'real.sock');
    const engine = await serve(socket);
    try {
      await new Docker({ socketPath: socket }).createNetwork({ Name: 'edge', Driver: 'overlay' });
      await connect(workbench, socket);
      await workbench.openFile('prod.yml');
      await workbench.until(async () => (await workbench.lenses()).includes('Plan'), 'the lenses');
      await workbench.runCommand('Swarmscope: Deploy Stack');
      await workbench.dialog('The variable DOMAIN isn’t set', 'Choose a File…');
      await workbench.question('Variables to use for the file prod.yml');
      await workbench.shot('variables');
      await workbench.pick('Variables to use for the file prod.yml', /Use the variables from swarmscope.yml/);

      const text = await workbench.dialogText('Deploy the stack shop');
      assert.match(text, /shop\/stack.yml, shop\/prod.yml[\s\S]*common.env/);
      await workbench.dialog('Deploy the stack shop', 'Cancel');
      await workbench.runCommand('Swarmscope: Disconnect and Return to the Simulation');
    } finally {
      engine.kill();
    }
  });

  await step('a mistake in the project file is marked, and stops the command', async () => {
    fs.appendFileSync(at('swarmscope.yml'), 'host: ssh://manager\n');
    await workbench.openFile('swarmscope.yml');
    await workbench.page.locator('.squiggly-error').waitFor();
    await workbench.runCommand('Swarmscope: Run All Stacks');
    await workbench.notification(/swarmscope.yml:7:1: "host" is not allowed/);
    await workbench.shot('mistake');
  });
}
