// Diagnoses the simulation, and then an unhealthy swarm reached through a socket.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { repo } from '../host/host.mjs';
import { connect, serve } from './real-engine.mjs';

export const follows = 'terminal';

const sickness = `
docker service create -d --name payments alpine sh -c 'echo "FATAL: <b>DATABASE_URL</b> is not set"; exit 3'
docker service create -d --name search --reserve-memory 64G nginx
docker service create -d --name db --constraint node.hostname==swarm-2 --mount src=data,dst=/data nginx
docker network create -d overlay front; docker network create -d overlay back
docker service create -d --name cache --network back redis
docker service create -d --name shop --network front -e CACHE_URL=redis://cache acme/shop`;

export default async function walk(workbench, step) {
  let page;
  const press = (name) => page.getByRole('button', { name }).first().click();
  const shows = (text) => page.getByText(text).first().waitFor();

  await step('Diagnose This Swarm finds no problems in a new simulation, and its network probe succeeds', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await workbench.runCommand('Swarmscope: Diagnose This Swarm');
    page = await workbench.webview('#report');
    await shows('No errors or warnings');
    await press('Probe the Network');
    await workbench.pick('Choose the network to test', 'A temporary network');
    await shows('From / to');
    assert.equal(await page.getByRole('cell', { name: '✓✓✓' }).count(), 9);
    assert.equal(await page.getByRole('cell', { name: 'works' }).count(), 3);
    await press('What If');
    await shows('no task can be rescheduled');
    await workbench.shot('healthy');
  });

  await step('the report shows its time, and is outdated as soon as the manager loses its power', async () => {
    await shows(/Diagnosed at .*\d:\d\d/);
    assert.equal(await page.locator('#outage').count(), 0);
    await workbench.rowMenu('Nodes', 'swarm-1', 'Power Node Off');
    await shows('This report was made before that');
    await workbench.activeTab('Diagnosis (outdated)');
    await workbench.shot('outdated');
    await workbench.startOver();
    await workbench.row('Nodes', 'swarm-1');
  });

  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'doctor-'));
  const socket = path.join(folder, 's');
  const engine = await serve(socket);
  const run = (script) =>
    execFileSync(
      process.execPath,
      [path.join(repo, 'dist/swarmscope.js'), 'sh', '--host', `unix://${socket}`, '-c', script],
      { encoding: 'utf8' },
    );
  try {
    await step(
      "the doctor shows a real swarm's problems, and disables the probe on a read-only connection",
      async () => {
        run(sickness);
        await connect(workbench, socket, 'Read only');
        await workbench.row('Services', /exits with 3/);
        await press('Diagnose Again');
        await shows('FATAL: <b>DATABASE_URL</b> is not set');
        await shows('The task needs 64GiB');
        assert.ok(await page.getByRole('button', { name: 'Probe the Network' }).isDisabled());
        await press('What If');
        await shows('db: waits for swarm-2');
        await page.getByRole('button', { name: 'Show search' }).first().press('Space');
        await workbench.until(
          async () => (await (await workbench.row('Services', 'search')).getAttribute('aria-selected')) === 'true',
          'the selected row',
        );
        assert.deepEqual(await workbench.accessibility('main', page), []);
        await workbench.shot('sick');
        await workbench.themeOfShots('light');
        await workbench.shot('sick-light');
      },
    );

    await step("Ask DNS on a broken connection's problem opens the DNS panel with that query", async () => {
      await shows('shop and cache share no network');
      await press('Ask DNS');
      const panel = await workbench.webview('#name');
      await panel.getByText('cache is on back').waitFor();
      assert.equal(await panel.locator('#name').inputValue(), 'cache:6379');
      assert.deepEqual(await panel.locator('#history .said').allInnerTexts(), ['no shared network']);
      await workbench.shot('connection');
    });

    await step(
      'the probe of a real swarm starts after a confirmation, and cleans up when the editor disconnects',
      async () => {
        await workbench.runCommand('Swarmscope: Disconnect and Return to the Simulation');
        await connect(workbench, socket);
        await press('Diagnose Again');
        await press('Show Logs');
        await press('Probe the Network');
        await workbench.pick('Choose the network to test', 'A temporary network');
        await workbench.dialog('without root', 'Start the Probe');
        await shows('Starting a test task on each node');
        await workbench.runCommand('Swarmscope: Disconnect and Return to the Simulation');
        await shows(/Cancelled|another swarm/);
        await workbench.until(() => !run('docker service ls; docker network ls').includes('probe'), 'the clean-up');
      },
    );

    await step("the editor explains why a real swarm's task is pending", async () => {
      await connect(workbench, socket, 'Read only');
      await workbench.expand('Services', /^search/);
      await workbench.rowMenu('Services', /^Task 1/, 'Why Here, Why Pending?');
      const why = await workbench.webview('#why-search1-is-pending');
      await why.getByText('64GiB wanted').first().waitFor();
      await workbench.shot('why');
    });

    await step(
      "the doctor's report and the DNS answer are marked as stale when the swarm stops responding",
      async () => {
        await workbench.runCommand('Swarmscope: Diagnose This Swarm');
        page = await workbench.webview('#report');
        await press('Ask DNS');
        const panel = await workbench.webview('#name');
        await panel.locator('#summary').waitFor();
        engine.kill();
        await shows('This report was made before that');
        await panel.locator('#outage').waitFor();
        await workbench.clearNotifications();
        await workbench.themeOfShots('dark');
        await workbench.shot('outage');
        await workbench.runCommand('Swarmscope: Disconnect and Return to the Simulation');
      },
    );
  } finally {
    engine.kill();
    fs.rmSync(folder, { recursive: true, force: true });
  }
}
