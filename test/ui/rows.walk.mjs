// Reads the rows at the side bar's default width, and asks DNS from the rows of a broken connection.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export const options = { viewport: { width: 1366, height: 768 }, settings: { 'swarmscope.speed': 10 } };
export const follows = 'broken-connections';

const stack = `services:
  storefront:
    image: nginx
    environment: {API_URL: 'http://api', DB_URL: 'postgres://orders-db:5432/shop'}
    networks: [front]
    ports: ['8080:80']
    deploy: {replicas: 2}
  api: {image: nginx, networks: [front, back], ports: ['8081:80']}
  orders-db: {image: 'postgres:17', environment: {POSTGRES_PASSWORD: x}, networks: [back]}
  migrate: {image: alpine, command: 'true', networks: [back], deploy: {mode: replicated-job}}
networks: {front: {}, back: {}}
`;

const brokenRow = /^orders-db\s*no shared network$/;

export default async function walk(workbench, step) {
  const file = path.join(workbench.folder, 'rows-stack.yml');

  await step('the rows say what is broken, and none is cut off', async () => {
    fs.writeFileSync(file, stack);
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await workbench.openFile('rows-stack.yml');
    await workbench.runCommand('Swarmscope: Deploy Stack');
    await workbench.answer('Name of the stack', 'shop');
    await workbench.notification('After this change');
    await workbench.clearNotifications();
    fs.rmSync(file);

    await workbench.row('Services', /^migrate\s*completed · alpine:latest$/);
    await workbench.row('Services', /^storefront\s*can't reach orders-db$/);
    assert.deepEqual(await workbench.cutOffRows(), []);

    await workbench.expand('Services', /^storefront/);
    await workbench.row('Services', brokenRow);
    await workbench.expand('Nodes', 'swarm-1');
    await workbench.expand('Networks', /^shop_back/);
    await workbench.shot('rows');
    assert.deepEqual(await workbench.cutOffRows(), []);
  });

  await step("Ask DNS looks up the name that the row names, from the row's service", async () => {
    const failure = /orders-db doesn’t resolve from shop_storefront/;
    await workbench.rowAction('Services', /^storefront/, 'Ask DNS');
    const panel = await workbench.webview('#name');
    await panel.locator('#summary', { hasText: failure }).waitFor();
    await workbench.shot('ask-dns');

    await workbench.rowMenu('Services', /^api:80\s*works/, 'Ask DNS…');
    await panel.locator('#summary.good', { hasText: /^api/ }).waitFor();
    assert.match(await panel.locator('#from option:checked').innerText(), /^shop_storefront/);

    await workbench.themeOfShots('light');
    await workbench.rowAction('Services', brokenRow, 'Ask DNS');
    await panel.locator('#summary', { hasText: failure }).waitFor();
    await workbench.hoverShows('Services', brokenRow, 'Fix:');
    await workbench.shot('light');
  });

  await step('only the failing rows offer the repair', async () => {
    assert.ok((await workbench.menuOf('Services', /^storefront/)).includes('Fix Connection…'));
    assert.deepEqual(await workbench.menuOf('Services', /^api:80/), ['Ask DNS…']);

    await workbench.rowAction('Services', brokenRow, 'Fix Connection');
    await workbench.question('Choose a fix');
    await workbench.shot('repair');
    await workbench.press('Escape');
  });
}
