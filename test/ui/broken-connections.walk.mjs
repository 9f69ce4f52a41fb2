// Deploys a stack with two of four connections broken, and finds them in the notification, the rows and the DNS panel.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export const options = { viewport: { width: 1366, height: 768 }, settings: { 'swarmscope.speed': 10 } };
export const follows = 'sick-topology';

const stack = `services:
  web:
    image: nginx
    environment: {API_URL: 'http://api', DB_URL: 'postgres://db:5432/shop'}
    networks: [front]
  api:
    image: nginx
    environment: {DB_URL: 'postgres://db:5432/shop', CACHE_URL: 'redis://cache:6380'}
    networks: [front, back]
  db: {image: 'postgres:17', environment: {POSTGRES_PASSWORD: x}, networks: [back]}
  cache: {image: 'redis:7', networks: [back]}
networks: {front: {}, back: {}}
`;

export default async function walk(workbench, step) {
  const file = path.join(workbench.folder, 'calls-stack.yml');

  await step('the notification after a deployment names the broken connections, and opens their map', async () => {
    fs.writeFileSync(file, stack);
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await workbench.openFile('calls-stack.yml');
    await workbench.runCommand('Swarmscope: Deploy Stack');
    await workbench.answer('Name of the stack', 'shop');

    const text = await (await workbench.notification('After this change')).innerText();
    assert.match(text, /After this change, 2 connections fail\./);
    await workbench.shot('notification');

    await workbench.notificationButton('After this change', 'Show Map');
    const map = await workbench.webview('#counts');
    await workbench.until(async () => (await map.locator('.arrow[data-status="fails"]').count()) === 2, 'red arrows');
  });

  await step('a row says what its service cannot reach, and its hover has the fix', async () => {
    const row = await workbench.row('Services', /^web\s*can't reach db/);
    assert.equal(await row.locator('.codicon-warning').count(), 1);
    assert.equal(await (await workbench.row('Services', /^db/)).locator('.codicon-warning').count(), 0);
    assert.match((await workbench.tooltip('Services', /^api.*can't reach cache/)).text, /Fix:\sUse\sport\s6379/);
    await workbench.shot('hover');
  });

  await step("the DNS panel offers the chosen service's declared names first", async () => {
    await workbench.themeOfShots('light');
    await workbench.runCommand('Swarmscope: Ask DNS…');
    const panel = await workbench.webview('#name');
    const offered = () =>
      panel.locator('#names option').evaluateAll((all) => all.slice(0, 2).map(({ value }) => value));

    for (const [service, names] of Object.entries({ shop_api: 'cache,db', shop_web: 'db,api' })) {
      // A panel that was hidden lists the previous swarm's containers until its first update arrives.
      await panel.locator('#from option', { hasText: `${service}.2` }).waitFor({ state: 'detached' });
      const container = await panel.locator('#from option', { hasText: service }).getAttribute('value');
      await panel.locator('#from').selectOption(container);
      await workbench.until(async () => String(await offered()) === names, `the names of ${service}`);
    }
    assert.doesNotMatch(await panel.locator('body').innerText(), /shop_cache\.1 was replaced/);
    await workbench.shot('dns');
  });

  await step('the notification after a removal names the connection that lost its server', async () => {
    await workbench.runCommand('Swarmscope: Remove Service…', 'shop_api');
    await workbench.notification('After this change, 1 connection fails: shop_web → api:80.');
    await workbench.shot('removed');
    const toast = await workbench.notification('After this change');
    assert.deepEqual(await toast.locator('.monaco-button').allInnerTexts(), ['Undo'], 'the map is in view');
    fs.rmSync(file);
  });

  await step("Update Image corrects a typo, and typing a value finds a form's setting", async () => {
    await workbench.runCommand('Swarmscope: Update Image (Rolling Update)…', 'shop_web');
    await workbench.answer('Update image of shop_web', 'ngnix:1.27');
    await workbench.row('Services', /^web.*(paused|image).*0\/1/);

    await workbench.runCommand('Swarmscope: Update Image (Rolling Update)…', 'shop_web');
    await workbench.question('probably a typo');
    assert.equal(await workbench.quickInput.inputValue(), 'nginx:1.27');
    await workbench.shot('typo');
    await workbench.press('Escape');

    await workbench.runCommand('Swarmscope: Update Service…', 'shop_web');
    await workbench.question('Update shop_web');
    await workbench.quickInput.fill('dnsrr');
    await workbench.quickRow('Endpoint mode').waitFor();
    await workbench.press('Escape');
  });
}
