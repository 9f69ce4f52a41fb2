// Repairs broken connections from the map, from an underline and from a row.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { repo } from '../host/host.mjs';
import { options as projectOptions } from './project.walk.mjs';
import { connect, serve } from './real-engine.mjs';

export const options = projectOptions;

const proxyStack = `services:
  traefik:
    image: traefik:v3.6
    command: [--providers.swarm.network=edge, --entrypoints.web.address=:80, --providers.swarm.exposedbydefault=false]
    ports: ["80:80"]
    networks: [edge]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    deploy: {placement: {constraints: [node.role==manager]}}
networks: {edge: {external: true}}
`;

const shopStack = `services:
  web:
    image: nginx:1.27
    environment:
      CACHE_URL: redis://cache:6379 # sessions
      API_URL: http://apii
    networks: [edge, default]
    labels:
      # The public address.
      - traefik.enable=true
      - traefik.http.routers.shop.rule=Host(\`shop.example.com\`)
      - traefik.http.services.shop.loadbalancer.server.port=80
  api: {image: traefik/whoami}
  cache: {image: "redis:7", networks: [back]}
networks: {edge: {external: true}, back: {}}
`;

export default async function walk(workbench, step) {
  const { page } = workbench;
  const at = (name) => path.join(workbench.folder, name);
  for (const name of fs.readdirSync(workbench.folder)) fs.rmSync(at(name), { recursive: true });
  fs.writeFileSync(at('proxy.stack.yml'), proxyStack);
  fs.writeFileSync(at('shop.stack.yml'), shopStack.replaceAll('\n', '\r\n'));

  let map;
  const offer = (text, place = '#map-problems') => map.locator(`${place} .repair button`, { hasText: text });
  const problems = (count) =>
    workbench.until(
      async () => (await map.locator('#map-problems .repair button').count()) === count,
      `${count} repairs`,
    );
  // The row shows its problem while the tasks still start, and a tree that is redrawn passes no row to a command.
  const fixFromRow = async (text) => {
    await workbench.row('Services', text);
    await workbench.restOf('Services');
    await workbench.rowMenu('Services', text, 'Fix Connection…');
  };
  const shots = async (name) => {
    await workbench.shot(name);
    await workbench.themeOfShots('light');
    await workbench.shot(`${name}-light`);
    await workbench.themeOfShots('dark');
  };

  await step("each cause on the project's map offers its repair, and Undo takes the edit back", async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.welcomeButton('Services', 'Show Map');
    map = await workbench.webview('#map-problems .problem');
    await problems(3);
    assert.deepEqual(await workbench.accessibility('body', map), []);
    await shots('causes');

    await offer('Add shop_web to the network shop_back').click();
    await page.locator('.view-line', { hasText: /\[edge,\sdefault,\sback\]/ }).waitFor();
    await offer('shop_back').waitFor({ state: 'detached' });
    await problems(2);
    await workbench.shot('edited');

    await workbench.press('Mod+Z');
    await problems(3);
  });

  await step('the underline of misplaced labels moves them, with their comment and line ends', async () => {
    await workbench.goTo(8, 6);
    await workbench.press('Mod+.');
    await page.locator('.action-widget .monaco-list-row', { hasText: 'Move the labels of web' }).waitFor();
    await workbench.shot('quick-fix');
    await workbench.press('Enter');
    await map.locator('#map .arrow[data-status=works][aria-label*="to shop_web"]').waitFor();

    await workbench.runCommand('File: Save');
    const moved = '    deploy:\r\n      labels:\r\n        # The public address.\r\n        - traefik.enable=true\r\n';
    await workbench.until(() => fs.readFileSync(at('shop.stack.yml'), 'utf8').includes(moved), 'the moved labels');
  });

  await step("an arrow's details correct a misspelt name", async () => {
    await map.locator('#map .arrow text', { hasText: 'apii' }).click();
    await offer('Change "apii" to "api"', '#details-map').waitFor();
    await shots('details');

    await offer('Change "apii" to "api"', '#details-map').click();
    await map.locator('#map .arrow[data-status=works][aria-label*="to shop_api"]').waitFor({ state: 'attached' });
    await workbench.runCommand('File: Revert File');
    await workbench.runCommand('View: Close All Editors');
  });

  await step('a running service without a file gets an update, from its row or from the map', async () => {
    await workbench.runCommand('Swarmscope: Open Swarm Terminal');
    await workbench.terminalType('docker service create -d --name cache redis:7');
    await workbench.terminalType('docker service create -d --name site -e URL=redis://cache:6379 nginx');
    await workbench.terminalType('docker service create -d --name docs -p 8080:81 nginx');

    await fixFromRow(/^site\s*can't reach cache/);
    await workbench.question('Choose a fix');
    await workbench.shot('row');
    await workbench.pick('Choose a fix', /Add cache to a new network cache-net/);

    await workbench.runCommand('View: Toggle Panel Visibility');
    await workbench.runCommand('Swarmscope: Show Map');
    map = await workbench.webview('#map .arrow[data-status=works][aria-label*="to cache"]');
    await offer('Change the port 81 to 80 in docs').waitFor();
    await shots('running');

    await offer('Change the port 81 to 80 in docs').click();
    await map.locator('#map .arrow[data-status=works][aria-label*="to docs"]').waitFor();
    await workbench.notificationButton('docs is updated', 'Undo');
    await map.locator('#map .arrow[data-status=fails][aria-label*="to docs"]').waitFor();
  });

  await step("a running stack's row edits its file", async () => {
    await workbench.runCommand('Swarmscope: Open Swarm Terminal');
    await workbench.terminalType('docker service rm cache site docs; docker network create -d overlay edge');
    await workbench.terminalType('docker stack deploy -d -c shop.stack.yml shop');

    await fixFromRow(/^web\s*can't reach cache/);
    await workbench.pick('Choose a fix', /Add shop_web to the network shop_back/);
    await page.locator('.view-line', { hasText: /\[edge,\sdefault,\sback\]/ }).waitFor();
    await workbench.notification('Deploy the stack');
    await workbench.runCommand('File: Revert File');
    await workbench.runCommand('View: Close All Editors');
    await workbench.runCommand('View: Toggle Panel Visibility');
  });

  await step('a real swarm gets the update only after its forecast is confirmed', async () => {
    const socket = path.join(workbench.dataDir, 'prod.sock');
    const run = (command) => {
      const args = [path.join(repo, 'dist/swarmscope.js'), 'sh', '--host', `unix://${socket}`, '-c', command];
      return execFileSync(process.execPath, args, { encoding: 'utf8' }).trim();
    };
    const target = () => run("docker service inspect -f '{{(index .Spec.EndpointSpec.Ports 0).TargetPort}}' wiki");
    const server = await serve(socket);

    try {
      run('docker service create -d --name wiki -p 8080:81 nginx');
      await connect(workbench, socket);
      await fixFromRow(/^wiki\s*port 8080 fails/);
      await workbench.pick('Choose a fix', /Change the port 81 to 80 in wiki/);
      await workbench.dialogText('Change the port 81 to 80 in wiki?');
      await workbench.shot('real');
      assert.equal(target(), '81');

      await workbench.dialog('Change the port 81 to 80 in wiki?', 'Update');
      await workbench.until(() => target() === '80', 'the new port');
    } finally {
      server.kill();
    }
  });
}
