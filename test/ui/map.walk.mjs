// Uses the map of connections: finds a broken arrow, opens its line, repairs it, and reads a map of 60 services.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export const options = { viewport: { width: 1366, height: 768 }, settings: { 'swarmscope.speed': 10 } };
export const follows = 'topology';

const edgeStack = `services:
  traefik:
    image: traefik:v3.6
    command:
      - --providers.swarm.exposedbydefault=false
      - --providers.swarm.network=public
      - --entrypoints.web.address=:80
    ports: ["80:80"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    deploy: {placement: {constraints: [node.role==manager]}}
networks:
  default: {name: public}
`;

const appStack = (name, databaseNetwork) => `services:
  web:
    image: nginx:1.27
    environment: {API_URL: "http://api:8080"}
    networks: [public, default]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.${name}.rule=Host(\`${name}.example.com\`)
        - traefik.http.services.${name}.loadbalancer.server.port=80
  api:
    image: acme/api
    environment:
      DB_URL: postgres://db:5432/app
      CACHE_URL: redis://cache:6379
      QUEUE_URL: amqp://queue:5672
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example}
    networks: [${databaseNetwork}]
  cache:
    image: redis:7
networks:
  public: {external: true}
  back: {}
`;

const otherStacks = 'auth billing crm blog chat docs forum git mail photos search status tickets wiki'.split(' ');

function mapActions(workbench) {
  const page = () => workbench.webview('#counts');

  const run = async (line) => {
    await workbench.runCommand('Swarmscope: Open Swarm Terminal');
    await workbench.terminalShows(/\$$/);
    await workbench.terminalType(`clear; ${line}; echo ended-$?`);
    await workbench.terminalShows(/ended-0/);
    await workbench.press('Mod+J');
  };

  const deploy = (stacks) => {
    for (const [name, text] of stacks) fs.writeFileSync(path.join(workbench.folder, `${name}.stack.yml`), text);
    return run(
      `for s in ${stacks.map(([name]) => name).join(' ')}; do docker stack deploy -d -c $s.stack.yml $s; done`,
    );
  };

  const counts = async (status, count) =>
    (await page())
      .locator('#map-legend')
      .getByRole('button', { name: `${status} ${count}`, exact: true })
      .waitFor();

  const shots = async (name) => {
    for (const theme of ['light', 'contrast', 'dark']) {
      await workbench.themeOfShots(theme);
      await workbench.shot(`${name}-${theme}`);
    }
  };

  return { page, run, deploy, counts, shots };
}

/** Returns the boxes' names with their places in the picture, from the top down. */
const placesIn = (frame) =>
  frame.locator('#map .box').evaluateAll((boxes) =>
    boxes
      .map((box) => [box.dataset.name, box.querySelector('rect')])
      .map(([name, { x, y }]) => ({ name, x: x.baseVal.value, y: y.baseVal.value }))
      .sort((a, b) => a.y - b.y),
  );

export default async function walk(workbench, step) {
  await readSmallMap(workbench, step);
  await followChanges(workbench, step);
}

async function readSmallMap(workbench, step) {
  const { page, deploy, counts, shots } = mapActions(workbench);

  await step('the topology opens with the map, from the outside inwards, and each result has its shape', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await deploy([
      ['edge', edgeStack],
      ['shop', appStack('shop', 'back')],
    ]);
    await workbench.runCommand('Swarmscope: Show Map');
    await counts('works', 3);
    await counts('fails', 1);

    const frame = await page();
    const way = ['shop.example.com', 'edge_traefik', 'shop_web', 'shop_api', 'shop_db'];
    assert.deepEqual(
      (await placesIn(frame)).map(({ name }) => name).filter((name) => way.includes(name)),
      way,
    );

    assert.match(await frame.locator('#map-problems').innerText(), /shop_api → db:5432.*share no network/s);
    await frame.locator('#map .box[data-red]', { hasText: '1/1 running' }).waitFor();

    const shapes = await frame
      .locator('#map .arrow path')
      .evaluateAll((icons) => icons.map((icon) => icon.getAttribute('d')));
    assert.equal(new Set(shapes).size, 4);
  });

  await step('a service shows what it needs, and the keyboard leads to the cause of its broken arrow', async () => {
    const frame = await page();
    await frame.locator('#map .box[data-name=shop_api]').press('Enter');
    await frame.locator('.needs li', { hasText: /shop_db.*fails/ }).waitFor();
    await frame.locator('.neededBy li', { hasText: 'shop_web' }).waitFor();
    await workbench.shot('service');

    await frame.locator('#map .box[data-name=shop_db]').focus();
    await workbench.press('ArrowUp', 'Enter');
    await frame.locator('#details', { hasText: /share no network.*shop_db is on shop_back.*db:5432/s }).waitFor();
    await workbench.press('Escape');
    await frame.locator('#map .arrow[data-status=fails]:focus').click();

    assert.deepEqual(await workbench.accessibility('body', frame), []);
    await shots('5');
  });

  await step('the filter, the export and the table show the broken arrow, and its link opens its line', async () => {
    const frame = await page();
    await frame.locator('#find').fill('fails');
    await frame.locator('#only').click();
    await workbench.until(async () => (await placesIn(frame)).length === 2, 'the ends of the broken arrow');

    for (const format of ['svg', 'png']) {
      fs.rmSync(path.join(workbench.folder, `map.${format}`), { force: true });
      await frame.locator('#save').click();
      await frame.locator(`#${format}`).click();
      await workbench.question('Save the picture');
      await workbench.press('Enter');
      await workbench.notification(`map.${format}`);
    }
    assert.match(fs.readFileSync(path.join(workbench.folder, 'map.svg'), 'utf8'), />db:5432</);
    await workbench.clearNotifications();

    await frame.locator('[data-view=table]').click();
    await frame.locator('#tables caption', { hasText: 'Connections · 1' }).waitFor();
    await frame.locator('#tables .connections button').click();
    await workbench.shot('table');
    await frame.locator('[data-declaration]').click();
    await workbench.statusItem(`${'db:5432'.length} selected`);
    assert.match((await workbench.lines()).join('\n'), /DB_URL.*db:5432/);

    await frame.locator('#find').fill('');
    await frame.locator('[data-view=connections]').click();
    await workbench.shot('beside');
    await workbench.runCommand('View: Close All Editors');
  });
}

async function followChanges(workbench, step) {
  const { page, run, deploy, counts, shots } = mapActions(workbench);

  await step('a repair turns the arrow green, and moves no box', async () => {
    await workbench.runCommand('Swarmscope: Show Map');
    await counts('fails', 1);
    const before = await placesIn(await page());

    await run('docker service update -d --network-add shop_back shop_api');
    await counts('works', 4);
    assert.deepEqual(await placesIn(await page()), before);
  });

  await step('at 60 services, the sound stacks fold, and the broken one stays open and readable', async () => {
    const stacks = otherStacks.map((name) => [name, appStack(name, name === 'crm' ? 'back' : 'default')]);
    await deploy(stacks.slice(0, 4));
    await counts('works', 15);
    await shots('20');

    await deploy(stacks.slice(4));
    await counts('works', 45);
    await shots('60');

    const frame = await page();
    const { height } = await frame.locator('#map .box[data-name=crm_db] text').first().boundingBox();
    assert.ok(height >= 11, `the name is ${height} pixels high`);
    assert.equal(await frame.locator('#map .arrow[data-status=fails]').count(), 1);

    await frame.locator('#map .folded[data-name=wiki]').click();
    await frame.locator('#map .box[data-name=wiki_db]').waitFor();
    await frame.getByRole('button', { name: 'Fold the stack wiki' }).click();
    await frame.locator('#map .folded[data-name=wiki]').waitFor();
  });
}
