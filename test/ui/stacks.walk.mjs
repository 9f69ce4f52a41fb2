// Follows a stack from its file: plan, deployment, rows in the Services view, hovers and renaming, and removal.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export const options = { theme: 'dark', settings: { 'editor.fontSize': 14, 'swarmscope.speed': 10 } };
export const follows = 'dns';

const stack = `services:
  web:
    image: nginx:1.27
    ports: ["8080:80"]
    environment:
      DB_HOST: db
      GREETING: "task {{.Task.Slot}} of {{.Service.Name}}"
    networks: [front, back]
    deploy:
      replicas: 3
      update_config: {order: start-first}
  db:
    image: redis:7
    networks: [back]
    deploy:
      placement:
        constraints: [node.role == manager]
networks:
  front:
  back:
`;

/** A typical user's file. It needs a variable, an env file, a network and a node label that don't exist yet. */
const own = `services:
  shop:
    image: ghcr.io/acme/shop:\${TAG:?}
    env_file: [shop.env]
    networks: [edge]
    healthcheck: {test: ["CMD", "curl", "-f", "http://localhost:3000/health"]}
    deploy: {placement: {constraints: [node.labels.disk == ssd]}}
networks:
  edge: {external: true}
`;

export default async function walk(workbench, step) {
  fs.writeFileSync(path.join(workbench.folder, 'shop-stack.yml'), stack);
  fs.writeFileSync(path.join(workbench.folder, 'own-stack.yml'), own);

  await step('Plan tries a stack on a copy of the swarm, and changes nothing', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await workbench.openFile('shop-stack.yml');
    await workbench.until(async () => (await workbench.lenses()).some((lens) => /Plan/.test(lens)), 'the lenses');
    await workbench.lens('Plan');
    await workbench.pick('Choose the swarm to plan', /The current swarm/);
    const page = await workbench.webview('.verdict');
    assert.match(await page.locator('.verdict').innerText(), /All services would be ready after/);
    assert.equal(await page.locator('.changes tr').count(), 4);
    assert.deepEqual(await workbench.rowTexts('Services'), []);
    assert.deepEqual(await workbench.accessibility('body', page), []);
    await workbench.shot('plan');
    await page.locator('a.primary').click();
  });

  await step('deploying from the plan shows the stack and its services in the Services view', async () => {
    await workbench.notification('The stack shop is deployed');
    await workbench.row('Services', /shop.*4\/4/);
    await workbench.row('Services', /^web.*3\/3/);
    // The plan's page is the active editor, so the command compares the plan's file.
    await workbench.runCommand('Swarmscope: What Differs from the File');
    await workbench.notification('The deployed stack shop matches shop-stack.yml');
    await workbench.press('Control+1');
    await workbench.until(
      async () => (await workbench.lenses()).some((lens) => lens.includes('running 3/3')),
      'the state above the service',
    );
    await workbench.shot('deployed');
    await workbench.clearNotifications();
  });

  await step('the plan of an update that would get stuck fails, and links to the stack file', async () => {
    const file = path.join(workbench.folder, 'shop-stack.yml');
    const save = async (text, line) => {
      fs.writeFileSync(file, text);
      await workbench.until(async () => (await workbench.lines()).some((one) => one.includes(line)), 'the new text');
    };
    await save(
      stack
        .replace('redis:7', 'acme/db:2')
        .replace('replicas: 3', 'replicas: 3\n      placement: {constraints: [node.labels.disk == ssd]}'),
      'acme/db',
    );
    await workbench.lens('Plan');
    const page = await workbench.webview('.verdict.bad');
    assert.match(await page.locator('main').innerText(), /would fail.*shop_web is stuck.*shop_db is down for about/s);
    assert.equal(await page.locator('a.primary').innerText(), 'Open shop-stack.yml');
    await workbench.shot('plan-fails');
    await workbench.themeOfShots('light');
    await workbench.shot('plan-fails-light');
    await workbench.press('Control+1');
    await save(stack, 'redis:7');
  });

  await step('a service name in a stack file has a hover, and Rename also changes its references', async () => {
    await workbench.themeOfShots('light');
    await workbench.press('Control+1');
    await workbench.goTo(6, 17);
    await workbench.press('Control+K', 'Control+I');
    await workbench.page.locator('.monaco-hover:visible', { hasText: 'Currently runs on' }).first().waitFor();
    await workbench.shot('hover-light');
    await workbench.press('Escape', 'F2');
    await workbench.page.locator('.rename-box input').fill('store');
    await workbench.press('Enter');
    await workbench.until(async () => {
      const lines = (await workbench.lines()).map((line) => line.trim());
      return lines.includes('DB_HOST: store') && lines.some((line) => line.startsWith('store:'));
    }, 'the new name');
    await workbench.press('Mod+Z', 'Mod+S');
  });

  await step("Remove Stack removes the stack's services", async () => {
    await workbench.rowMenu('Services', 'shop', 'Remove Stack');
    await workbench.notification('The stack shop is removed');
    await workbench.until(async () => (await workbench.rows('Services').count()) === 0, 'the services to go');
  });

  await step('Run It Here deploys a file with missing prerequisites after a single form', async () => {
    await workbench.openFile('own-stack.yml');
    await workbench.until(async () => (await workbench.lenses()).join().startsWith('Map,Plan,Run'), 'the lenses');
    await workbench.lens(/^Run$/);
    const form = await workbench.webview('#form');
    await form.locator('li', { hasText: 'shop.env' }).waitFor();
    assert.match(await form.locator('pre').innerText(), /network create .* edge\n.*--label-add disk=ssd/);
    assert.deepEqual(await workbench.accessibility('body', form), []);
    await workbench.shot('form-light');
    assert.equal(await form.locator('#stack').inputValue(), 'own');
    await form.locator('#stack').fill('mine');
    await form.locator('#fields input').fill('1.4');
    await workbench.press('Enter');
    await workbench.notification('The stack mine is deployed');
    await workbench.hoverShows('Services', /^shop\s*1\/1/, 'shop:1.4');
    await workbench.shot('own');
  });
}
