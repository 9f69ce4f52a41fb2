// Checks that a real swarm never changes unexpectedly: through variables, unconfirmed changes, a reload or a
// workspace's aliases.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { repo } from '../host/host.mjs';
import { connect, serve } from './real-engine.mjs';

export const options = { theme: 'dark', settings: { 'swarmscope.speed': 10 }, viewport: { width: 1366, height: 768 } };
export const follows = 'swarm-terminal';

const stack = `services:
  db:
    image: nginx:1.27
    environment:
      DB_PASSWORD: \${DB_PASSWORD}
    volumes: [data:/data]
    deploy: {replicas: 3}
volumes:
  data:
`;

export default async function walk(workbench, step) {
  const write = (name, text) => {
    fs.mkdirSync(path.dirname(path.join(workbench.folder, name)), { recursive: true });
    fs.writeFileSync(path.join(workbench.folder, name), text);
  };
  const hasLens = (title) => workbench.until(async () => (await workbench.lenses()).includes(title), title);
  const socket = path.join(workbench.dataDir, 'prod.sock');
  const run = (command) => {
    const args = [path.join(repo, 'dist/swarmscope.js'), 'sh', '--host', `unix://${socket}`, '-c', command];
    return execFileSync(process.execPath, args, { encoding: 'utf8' }).trim();
  };
  const password = () => run("docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Env}}' vault_db");
  const server = await serve(socket);
  try {
    await step(
      '.env applies only to the simulation, and deploying to a real swarm asks for a variables file',
      async () => {
        write('vault/vault-stack.yml', stack);
        write('vault/.env', 'DB_PASSWORD=development\n');
        write('vault/prod.env', 'DB_PASSWORD=production\n');
        await workbench.openContainer('Swarmscope');
        await workbench.openFile('vault-stack.yml');
        await hasLens('Variables: vault/.env');
        await connect(workbench, socket);
        await hasLens('Variables: environment only');
        await workbench.lens('Deploy');
        await workbench.answer('Name of the stack', 'vault');
        await workbench.dialogText('The variable DB_PASSWORD isn’t set');
        await workbench.shot('unset');
        await workbench.dialog('The variable DB_PASSWORD isn’t set', 'Choose a File…');
        await workbench.pick('Variables to use for the file vault-stack.yml', /prod\.env/);
        await workbench.dialog('Variables: vault/prod.env', 'Deploy');
        await workbench.notification('The stack vault is deployed');
        await hasLens('Variables: vault/prod.env');
        assert.equal(password(), '[DB_PASSWORD=production]');
      },
    );

    await step(
      'a plan warns that an unset variable empties the password, and lets the user choose a variables file',
      async () => {
        await workbench.lens('Variables:');
        await workbench.pick('Variables to use for the file vault-stack.yml', /Use.only.the.editor/);
        await hasLens('Variables: environment only');
        await workbench.lens('Plan');
        const page = await workbench.webview('.verdict');
        await page.locator('.problem', { hasText: 'DB_PASSWORD isn’t set, so the deployment would clear' }).waitFor();
        await workbench.shot('plan');
        await page.getByText('Variables: environment only').click();
        await workbench.pick('Variables to use for the file vault-stack.yml', /prod\.env/);
        const again = await workbench.webview('a:has-text("Variables: vault/prod.env")');
        assert.doesNotMatch(await again.locator('main').innerText(), /would clear/);
      },
    );

    const hasTasks = (count) =>
      workbench.until(() => run('docker service ls').includes(`${count}/${count}`), `${count} tasks`);
    const scale = async (count) => {
      await workbench.runCommand('Swarmscope: Scale Service…', 'vault_db');
      await workbench.answer('Number of tasks', count);
      return workbench.dialogText('Change the service vault_db?');
    };

    await step('Enter sends a harmless change, and opens the details of a harmful one', async () => {
      for (const [theme, count] of Object.entries({ dark: '4', light: '5' })) {
        await workbench.themeOfShots(theme);
        await workbench.runCommand('View: Close All Editors');
        assert.match(await scale(count), /No service goes down/);
        await workbench.shot(`harmless-${theme}`);
        await workbench.press('Enter');
        await hasTasks(count);

        assert.match(await scale('0'), /replicas: . → 0.*goes down: its . tasks stop.*volume vault_data on swarm-1/s);
        await workbench.shot(`harmful-${theme}`);
        await workbench.press('Enter');
        await workbench.webview('a:has-text("Apply to")');
        await workbench.shot(`details-${theme}`);
        assert.ok(run('docker service ls').includes(`${count}/${count}`));
      }
    });

    await step('the button on the page of details applies the change', async () => {
      await (await workbench.webview('a:has-text("Apply to")')).getByText('Apply to').click();
      await hasTasks(0);
    });

    await step('after a reload, the editor reconnects to the real swarm read-only and notifies the user', async () => {
      write('.vscode/settings.json', JSON.stringify({ 'swarmscope.aliases': { docker: 'echo workspace' } }));
      await workbench.reload();
      await workbench.notification(/Reconnected to the real swarm .*, read only/);
      await workbench.statusItem('READ ONLY');
      await workbench.row('Services', /vault/);
      await workbench.shot('reconnected');
    });

    await step('a read-only connection lists the releases, and rolls back once changes are allowed', async () => {
      await workbench.rowMenu('Services', /^vault/, 'Show Releases');
      const page = await workbench.webview('.release');
      assert.match(await page.locator('main').innerText(), /read-only.*made by another tool.*replicas: 3 → 0/s);
      await workbench.shot('releases');
      await page.getByText('Roll Back to This Release').click();
      await workbench.dialog('Allow changes to', 'Allow Changes');
      await workbench.dialog('Roll back the stack vault to release 1?', 'Roll Back');
      await workbench.notification('The stack vault is back at release 1');
      await hasTasks(3);
      await workbench.runCommand('Swarmscope: Disconnect and Return to the Simulation');
      await workbench.welcome('Services');
    });
  } finally {
    server.kill('SIGKILL');
  }

  await step('Edit Aliases doesn’t copy the workspace’s aliases into the user’s settings', async () => {
    await workbench.runCommand('Swarmscope: Edit Aliases…', /New alias/);
    await workbench.answer('Name of the alias, as you will type it', 'mine');
    await workbench.answer('the command that the alias mine runs', 'docker ps');
    await workbench.quickRow('mine').waitFor();
    await workbench.press('Escape');
    const settings = JSON.parse(fs.readFileSync(path.join(workbench.dataDir, 'data/User/settings.json'), 'utf8'));
    assert.ok('mine' in settings['swarmscope.aliases'] && !('docker' in settings['swarmscope.aliases']));
    fs.rmSync(path.join(workbench.folder, '.vscode/settings.json'));
  });
}
