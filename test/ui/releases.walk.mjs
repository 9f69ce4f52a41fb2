// Keeps the releases of a stack open while the editor and the command line deploy it to a "real" swarm.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { repo } from '../host/host.mjs';
import { connect, serve } from './real-engine.mjs';

export const options = { viewport: { width: 1366, height: 768 } };
export const follows = 'palette';

const stack = `services:
  web:
    image: nginx:1.27
    configs: [{source: page, target: /usr/share/nginx/html/index.html}]
configs:
  page: {file: index.html}
`;

export default async function walk(workbench, step) {
  const folder = path.join(workbench.folder, 'site');
  const write = (name, text) => fs.writeFileSync(path.join(folder, name), text);
  const socket = path.join(workbench.dataDir, 'releases.sock');
  const page = () => workbench.webview('.release');
  const succeeds = async (number) =>
    (await page()).locator('.release h2', { hasText: `Release ${number} succeeded` }).waitFor();

  const server = await serve(socket);
  try {
    await step('the dialog of a deployment names the file of a config that has changed', async () => {
      fs.mkdirSync(folder);
      write('site-stack.yml', stack);
      write('index.html', 'one');
      await workbench.openContainer('Swarmscope');
      await workbench.row('Nodes', 'swarm-1');
      await connect(workbench, socket);
      await workbench.openFile('site-stack.yml');
      await workbench.lens('Deploy');
      await workbench.answer('Name of the stack', 'site');
      await workbench.dialog('Deploy the stack site?', 'Deploy');
      await workbench.notification('The stack site is deployed');
      await workbench.clearNotifications();

      write('index.html', 'two');
      for (const theme of ['light', 'dark']) {
        await workbench.themeOfShots(theme);
        await workbench.lens('Deploy');
        assert.match(await workbench.dialogText('Deploy the stack site?'), /index\.html has changed/);
        await workbench.shot(`deploy-${theme}`);
        await workbench.dialog('Deploy the stack site?', theme === 'dark' ? 'Deploy' : 'Cancel');
      }
      await workbench.notification('The stack site is deployed');
    });

    await step('a lens opens the releases, which get the result of a deployment from the command line', async () => {
      await workbench.lens('Releases');
      await succeeds(2);
      assert.match(await (await page()).locator('main').innerText(), /configs: site_page → site_page_v2/);

      write('site-stack.yml', stack.replace('1.27', '1.28'));
      const program = path.join(repo, 'dist/swarmscope.js');
      const args = [program, 'deploy', '--host', `unix://${socket}`, '--yes', '-c', 'site-stack.yml', 'site'];
      await promisify(execFile)(process.execPath, args, { cwd: folder });
      await workbench.until(async () => {
        const titles = await (await page()).locator('.release h2').allInnerTexts();
        return /^Release 3\s+succeeded/.test(titles[0]);
      }, 'the result of release 3');
    });

    await step('the palette opens the same page, and its button shows the plan of a rollback', async () => {
      for (const theme of ['light', 'dark']) {
        await workbench.runCommand('View: Close All Editors');
        await workbench.themeOfShots(theme);
        await workbench.runCommand('Swarmscope: Show Releases');
        await succeeds(3);
        await workbench.shot(`releases-${theme}`);
        await (await page()).getByText('Roll Back to This Release').last().click();
        await workbench.dialogText('Roll back the stack site to release 1?');
        await workbench.shot(`rollback-${theme}`);
        await workbench.dialog('Roll back the stack site to release 1?', 'Cancel');
      }
      await workbench.runCommand('Swarmscope: Disconnect and Return to the Simulation');
      await workbench.welcome('Services');
    });
  } finally {
    server.kill('SIGKILL');
  }
}
