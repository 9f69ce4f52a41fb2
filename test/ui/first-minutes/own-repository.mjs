// A user opens a repository of stacks: one click shows what is broken and why, and the preview follows one file.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { makeNetwork } from '../web-service.mjs';

const names = 'auth billing chat crm docs forum git mail photos search status tickets wiki'.split(' ');
const broken = ['auth', 'wiki'];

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

const appStack = (name) => `services:
  web:
    image: nginx:1.27
    environment: {CACHE_URL: "redis://cache:6379"}
    networks: [edge, default]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.${name}.rule=Host(\`${name}.example.com\`)
        - traefik.http.services.${name}.loadbalancer.server.port=${broken.includes(name) ? 81 : 80}
  cache: {image: "redis:7"}
networks: {edge: {external: true}}
`;

/** Returns true if all the items lie inside the visible part of the map. */
const areOnScreen = (items) =>
  items.evaluateAll((all) => {
    const view = document.querySelector('#map').getBoundingClientRect();
    const isInside = ({ left, top, right, bottom }) =>
      left >= view.left && top >= view.top && right <= view.right && bottom <= view.bottom;
    return all.length > 0 && all.every((item) => isInside(item.getBoundingClientRect()));
  });

export async function openRepository(workbench, step) {
  const at = (name) => path.join(workbench.folder, name);
  fs.writeFileSync(at('proxy.stack.yml'), proxyStack);
  for (const name of names) fs.writeFileSync(at(`${name}.stack.yml`), appStack(name));

  let map;
  const onScreen = (selector) => workbench.until(() => areOnScreen(map.locator(selector)), `${selector} on the screen`);

  await step('the empty Services view counts the stacks, and offers one button and links', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.until(async () => /Found 14 stacks/.test(await workbench.welcome('Services')), 'the count');

    const choices = await workbench.page
      .locator('.pane:has([aria-label^="Services"]) .welcome-view-content a')
      .allInnerTexts();
    assert.deepEqual(choices, ['Show Map', 'Learn…', 'Connect to a Real Swarm', 'Run All Stacks', 'Create Service']);
    assert.equal(await workbench.page.locator('.welcome-view-content .monaco-button:visible').count(), 1);
  });

  await step('one click shows the broken arrows, their proxy and their causes, and deploys nothing', async () => {
    await workbench.welcomeButton('Services', 'Show Map');
    map = await workbench.webview('#map-problems .problem');
    await onScreen('#map [data-name=proxy_traefik], #map [data-red], #map .arrow[data-status=fails][data-id^=service]');

    const red = await map.locator('#map [data-red]').evaluateAll((boxes) => boxes.map((box) => box.dataset.name));
    assert.deepEqual(red, ['auth_web', 'wiki_web']);
    assert.match(await map.locator('#map-problems').innerText(), /Problems: 2.*auth.*81.*wiki.*81/s);
    assert.match(await map.locator('#map-engine').innerText(), /^Docker 29/);
    assert.deepEqual(await workbench.rowTexts('Services'), []);
    await workbench.shot('first-answer');
  });

  await step('a row selects its arrow, and Fit shows the whole project', async () => {
    await map.locator('.problem', { hasText: 'wiki' }).click();
    await map.locator('#map-problems li:has([aria-pressed=true]) .repair button', { hasText: 'wiki_web' }).waitFor();
    assert.deepEqual(await workbench.accessibility('body', map), []);

    await map.getByRole('button', { name: 'Whole Project' }).click();
    await map.locator('#map .box[data-name^=mail]').first().waitFor({ state: 'attached' });
    await map.locator('#fit').click();
    await onScreen('#map .box');
    await workbench.shot('fit');
    await workbench.runCommand('View: Close All Editors');
  });

  await step(
    "a file's preview shows its stack with its neighbours, and an edit brings its arrow into view",
    async () => {
      await workbench.openFile('tickets.stack.yml');
      await workbench.page.locator('.editor-actions [aria-label^="Preview Map"]').click();
      map = await workbench.webview('#map .box[data-name=tickets_cache]');
      await onScreen('#map .box[data-name^=tickets_]');
      const boxes = await map.locator('#map .box').evaluateAll((all) => all.map((box) => box.dataset.name));
      assert.deepEqual(boxes, ['tickets.example.com', 'proxy_traefik', 'tickets_cache', 'tickets_web']);
      await workbench.shot('file');

      await map.getByRole('button', { name: 'Whole Project' }).click();
      await map.locator('#map').evaluate((scroller) => scroller.scrollTo(0, 0));
      await workbench.page.locator('.view-line', { hasText: 'nginx' }).click();
      await workbench.goTo(5, '    networks: [edge,'.length);
      await workbench.press('Shift+End', 'Shift+ArrowLeft', 'Delete');
      await onScreen('#map .arrow[data-status=fails][aria-label*="from tickets_web"]');
      await workbench.shot('edited');
      await workbench.runCommand('File: Revert File');
      await workbench.runCommand('View: Close All Editors');
    },
  );

  const runAll = async () => {
    await workbench.runCommand('Swarmscope: Run All Stacks');
    await (await workbench.webview('#stack-list li')).locator('button.primary').click();
  };
  const runsOnDocker28 = async () => {
    map = await workbench.webview('#map .arrow[data-status=works][aria-label*="to tickets_web"]');
    assert.match(await map.locator('#map-engine').innerText(), /^Docker 28/);
  };

  await step("on an empty swarm, Run All Stacks takes the preview's version of Docker without asking", async () => {
    for (const name of names.slice(0, -2)) fs.rmSync(at(`${name}.stack.yml`));
    fs.writeFileSync(at('proxy.stack.yml'), proxyStack.replace('v3.6', 'v3.3'));
    fs.writeFileSync(at('prod.json'), JSON.stringify({ snapshot: 1, engine: '28.5.2', networks: [] }));
    fs.writeFileSync(at('swarmscope.yml'), 'cluster: prod.json\n');
    await runAll();
    await runsOnDocker28();
    await workbench.shot('running');
  });

  await step("it asks before it replaces a swarm with the user's network, on which an old Traefik fails", async () => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.startOver();
    await workbench.welcome('Services');
    await makeNetwork(workbench, 'mine');

    await runAll();
    await workbench.dialog('These stacks fare differently there: proxy', 'Switch to Docker 28');
    await runsOnDocker28();
  });
}
