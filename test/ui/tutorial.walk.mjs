// Follows docs/tutorials/discovery.md after `npm start`, and takes its labels, inputs and file from that page. Then it
// goes on with what the tutorial leaves out. scripts/pictures.mjs takes the manual's pictures during the tutorial.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { demoFolder, demoSource, firstLook } from '../../scripts/build/demo-folder.mjs';
import { applyEdit, tutorialSteps, tutorialText } from '../tutorial-steps.mjs';

export const options = {
  viewport: { width: 1366, height: 768 },
  folder: demoSource,
  copyLike: demoFolder,
  env: firstLook,
};

const blocks = tutorialSteps('discovery');
const notes = blocks.find(({ file }) => file);

function quoted(mark, text) {
  assert.ok(tutorialText('discovery').includes(mark + text + mark), `The tutorial doesn't have ${mark}${text}${mark}.`);
  return text;
}

/** These return a label or an input, and fail if the tutorial doesn't have it. */
const named = (label) => quoted('*', label);
const typed = (text) => quoted('`', text);

/** Returns the selector of the map's arrows with this status and text. */
export const arrow = (status, text) => `#map .arrow[data-status="${status}"][aria-label*="${text}"]`;
const box = (name) => `#map .box[data-name="${name}"]`;
const valuesOf = (items, key) => items.evaluateAll((all, name) => all.map((item) => item.dataset[name]).sort(), key);

export default async function walk(workbench, step) {
  const look = lookInBothThemes(workbench);
  await followTutorial(workbench, step, look);
  await goBeyondTutorial(workbench, step, look);
}

/** Returns a function that checks a page with axe and takes a picture, in the present theme and then in the other. */
function lookInBothThemes(workbench) {
  const themes = ['dark', 'light'];

  return async (name, frame) => {
    for (const theme of [...themes]) {
      if (theme !== themes[0]) await workbench.themeOfShots(theme);
      if (frame) assert.deepEqual(await workbench.accessibility('body', frame), []);
      await workbench.shot(`${name}-${theme}`);
    }
    themes.reverse();
  };
}

/** Returns the actions that both parts share. Each one starts in the palette. */
function paletteActions(workbench) {
  const run = (title, row) => workbench.runCommand(`Swarmscope: ${named(title)}`, row);
  const runs = (service, count) => workbench.row('Services', new RegExp(`^${service}\\s*${count}/${count}`));
  const verdict = async (text) => workbench.webview(`.verdict:has-text("${text}")`);

  return {
    run,
    verdict,
    async createNetwork(name) {
      await run('Create Network…');
      await workbench.answer('Name of the network', name);
      await workbench.row('Networks', name);
    },
    /** A service of a stack has its stack's `row`. */
    async createService(text, row) {
      const [name] = text.split(' ');
      await run('Create Service…');
      await workbench.question('Type a service name');
      await workbench.quickInput.fill(text);
      await workbench.question(`--name ${name} `);
      await workbench.press('Enter');
      await runs(row ?? name, 1);
    },
    async scale(service, count) {
      await run('Scale Service…', service);
      await workbench.answer('Number of tasks', count);
      await runs(service, count);
    },
    /** Returns the DNS panel once it has this answer. */
    async lookUp(name, hasText) {
      const panel = await workbench.webview('#name');
      await panel.locator('#name').fill(name);
      await panel.locator('#name').press('Enter');
      await panel.locator('#summary', { hasText }).waitFor();
      return panel;
    },
    async updateImage(service, image) {
      await run('Update Image (Rolling Update)…', service);
      await workbench.answer('Image of the tasks', image);
      const rollout = await workbench.webview('.chart .fresh');
      assert.equal(await rollout.evaluate(() => document.hasFocus()), false, 'the picture has taken the focus');
      return verdict('Done after');
    },
    async cutOffGossip(node) {
      await run('Break Something…', named('Cut a node off from the network…'));
      await workbench.pick('Choose a node', node);
      await workbench.pick('Choose the traffic to block', named('Gossip (port 7946)'));
      await workbench.row('Faults', `${node} is cut off`);
    },
    /** The table has the drawing's texts, which a canvas doesn't show to a test. */
    async showMissingRecords(node) {
      await run('Show Map');
      const map = await workbench.webview('[data-view=nodes]');
      await map.locator('[data-view=table]').click();
      await map.locator('tr', { hasText: node }).getByText('Gossip cut off · No record of').waitFor();
      await map
        .getByRole('button', { name: named('Nodes') })
        .first()
        .click();
      return map;
    },
    async heal(map) {
      await run('Heal Everything');
      await map.locator('[data-view=table]').click();
      await map.locator('td', { hasText: 'Ready' }).first().waitFor();
      await map.getByText('No record of').first().waitFor({ state: 'hidden', timeout: 150_000 });
    },
    async setNetworks(service, networks) {
      await run('Update Service…', service);
      await workbench.question('Press Enter to finish');
      await workbench.quickInput.fill(named('Networks'));
      await workbench.quickRow('Networks').click();
      await workbench.question('Services on the same network');
      await workbench.check(networks);
      await workbench.pick('Press Enter to finish', named('Apply the changes'));
      await workbench.webview(`#service:text-is("${service}")`);
    },
  };
}

const addressIn = async (panel) => /10(\.\d+){3}/.exec(await panel.locator('#summary').innerText())[0];

/** Fails unless each of a rollout's rows has a grey task of the image `from`, and then a blue one of `to`. */
async function assertReplaced(rollout, count, from, to) {
  for (const [age, image] of Object.entries({ old: from, fresh: to }))
    assert.equal(await rollout.locator(`.chart g.${age}`, { hasText: image }).count(), count, `${age} tasks`);
}

export async function followTutorial(workbench, step, look) {
  await connectServices(workbench, step, look);
  await changeServices(workbench, step, look);
  await previewFile(workbench, step, look);
}

async function connectServices(workbench, step, look) {
  const { run, createNetwork, createService, scale, lookUp } = paletteActions(workbench);
  const tutorial = () => workbench.webview('h1:has-text("Tutorial")');
  let virtualIP;

  await step('the first screen shows the tutorial beside the nodes', async () => {
    await workbench.row(named('Nodes'), 'swarm-3');
    const isLoaded = (picture) => picture.naturalWidth > 0;
    await workbench.until(async () => (await tutorial()).locator('img').last().evaluate(isLoaded), 'the pictures');
    await look('first-screen');
  });

  await step('1 and 2. two services join the network, and their map opens beside the tutorial', async () => {
    await createNetwork(typed('shop'));
    await createService(typed('api traefik/whoami:v1.10 -p 8080:80'));
    await createService(typed('web nginx -e API_URL=http://api'));
    await run('Show Map');
    const map = await workbench.webview(arrow('works', 'from web to api'));
    await tutorial();
    await look('two-services', map);

    await map.locator('#map .network[data-of=web]', { hasText: 'shop' }).click();
    await map.locator('#details-title', { hasText: 'shop' }).waitFor();
    assert.deepEqual(await valuesOf(map.locator('#map [data-member]'), 'name'), ['api', 'web']);
    await look('network', map);
  });

  await step('3. the name resolves to a virtual IP', async () => {
    await run('Ask DNS…');
    const panel = await lookUp(typed('api'), /virtual IP/);
    virtualIP = await addressIn(panel);
    await look('virtual-ip', panel);
  });

  await step('4. scaling keeps the virtual IP, and "tasks." lists the tasks', async () => {
    await scale('api', typed('3'));
    const panel = await workbench.webview('#name');
    await panel.locator('#summary', { hasText: /virtual IP.*3 tasks/ }).waitFor();
    assert.equal(await addressIn(panel), virtualIP);

    await lookUp(typed('tasks.api'), /^tasks\.api.*3 tasks/);
    assert.deepEqual(await panel.locator('#history .said').allInnerTexts(), ['3 tasks', 'virtual IP · 3 tasks']);
    await look('scaled', panel);
  });

  await step('5. the three tasks take turns', async () => {
    const { command, shown } = blocks.find((block) => block.command);
    await run('Open Swarm Terminal');
    await workbench.terminalShows(/of the simulated swarm[\s\S]*\$$/);
    await workbench.terminalType(command);

    const output = await workbench.until(async () => {
      const text = (await workbench.terminalText()).split(`$ ${command}\n`)[1]?.replace(/.*$/, '');
      return shown.test(text) && text;
    }, 'the six answers');
    const answers = output.trim().split('\n');
    assert.equal(new Set(answers).size, 3);
    assert.deepEqual(answers.slice(3), answers.slice(0, 3));
    await look('round-robin');
    await workbench.runCommand(named('View: Toggle Panel Visibility'));
  });
}

async function changeServices(workbench, step, look) {
  const { run, updateImage, verdict, cutOffGossip, showMissingRecords, heal, setNetworks } = paletteActions(workbench);

  await step('6. an update and its rollback show their pictures, in two colours', async () => {
    const rollout = await updateImage('api', typed('traefik/whoami:v1.11'));
    await assertReplaced(rollout, 3, 'v1.10', 'v1.11');
    await look('rollout', rollout);

    await rollout.getByRole('button', { name: named('Roll Back to traefik/whoami:v1.10') }).click();
    await verdict('Rolled back after');
    await assertReplaced(rollout, 3, 'v1.11', 'v1.10');
    await look('rollback', rollout);
  });

  await step('7. a node without gossip has other records, until it is healed', async () => {
    await cutOffGossip(typed('swarm-3'));
    await workbench.row('Nodes', /^swarm-3\s*Gossip cut off/);
    const page = await showMissingRecords('swarm-3');
    await workbench.webview('h1:has-text("Tutorial")');
    await look('gossip');
    await heal(page);
  });

  await step('8. a service without the network has a red arrow, and one button repairs it', async () => {
    await setNetworks('web', []);
    await run('Show Map');
    const map = await workbench.webview(arrow('fails', 'from web to api'));
    const repair = map.getByRole('button', { name: named('Add web to the network shop') });
    await repair.waitFor();
    await map.locator('#map text', { hasText: 'no network' }).waitFor();
    await workbench.clearNotifications();
    await look('no-network', map);

    await repair.click();
    await workbench.webview(arrow('works', 'from web to api'));
  });
}

async function previewFile(workbench, step, look) {
  await step("the preview shows only this folder's stacks, and follows an edit", async () => {
    applyEdit(workbench.folder, notes);
    await workbench.openFile(notes.file);
    await workbench.runCommand(named('View: Toggle Primary Side Bar Visibility'));
    await workbench.page.locator(`.editor-actions [aria-label^="${named('Preview Map')}"]`).click();
    const map = await workbench.webview(arrow('works', 'cache'));
    assert.doesNotMatch(await map.locator('#map').textContent(), /running/);

    await workbench.goTo(7, '    networks: [front,'.length);
    await workbench.press('Shift+End', 'Shift+ArrowLeft', 'Delete');
    await workbench.webview(arrow('fails', 'cache'));
    await workbench.editor.locator('.squiggly-error, .squiggly-warning').first().waitFor();
    await map.locator('.repair button').waitFor();
    await workbench.page.locator('.tab.active', { hasText: 'discovery.md' }).waitFor();
    await look('preview', map);

    await workbench.page.locator('.view-line', { hasText: 'nginx' }).click();
    await workbench.press('Mod+Z');
    await workbench.webview(arrow('works', 'cache'));

    // The checkout around this folder has hundreds of stack files.
    await map.getByRole('button', { name: 'Whole Project' }).click();
    await map.locator('#map .box[data-name^=example]').first().waitFor();
    const services = await valuesOf(map.locator('#map .box:is([data-id^=service], [data-id^=stack])'), 'name');
    assert.deepEqual([...new Set(services.map((name) => name.split('_')[0]))], ['example', 'notes']);
    assert.equal(await map.locator('#map-problems').isVisible(), false);
    await workbench.openContainer('Swarmscope');
  });
}

async function goBeyondTutorial(workbench, step, look) {
  const { run, createNetwork, createService, scale, updateImage, verdict, setNetworks } = paletteActions(workbench);

  await step("an empty swarm's map shows the files, and switches to the swarm and back", async () => {
    await workbench.saveAll();
    await workbench.runCommand('View: Close All Editors');
    await workbench.startOver();
    await workbench.welcome('Services');
    await run('Show Map');
    await (await workbench.webview(box('notes_web'))).getByRole('button', { name: named('Swarm') }).click();

    const empty = await workbench.webview('#map-empty:has-text("no services yet")');
    await look('empty', empty);
    await empty.getByRole('button', { name: named('Files') }).click();
    await workbench.webview(box('notes_web'));
    await workbench.until(async () => (await workbench.page.locator('.tab').count()) === 1, 'one map');
  });

  await step('services without a declared connection are drawn, with their networks', async () => {
    await createNetwork('back');
    await createService('redis');
    await createService('site nginx:1.27');
    await run('Show Map');

    const map = await workbench.webview(box('site'));
    assert.deepEqual(await valuesOf(map.locator('#map .network[data-id="network back"]'), 'of'), ['redis', 'site']);
    await look('unconnected', map);
  });

  await step('requests from the palette take turns', async () => {
    await scale('site', '2');

    const tasks = [];
    for (const page of ['first', 'second']) {
      await workbench.runCommand('Swarmscope: Send HTTP Request…', /^redis\.1/);
      await workbench.answer('Enter the URL', `http://site/?${page}`);
      const answer = await workbench.webview(`h1:has-text("${page}")`);
      tasks.push(/site\.\d/.exec(await answer.locator('body').innerText())?.[0]);
    }
    assert.deepEqual(tasks.sort(), ['site.1', 'site.2']);
    await look('request');
  });

  await step("after an update, the row's menu rolls it back and shows the picture", async () => {
    await updateImage('site', 'nginx:1.28');
    await workbench.runCommand('View: Close All Editors');
    await workbench.rowMenu('Services', /^site/, 'Roll Back Service');
    await workbench.pick('Roll back the service site?', 'Roll Back to nginx:1.27');
    await workbench.statusItem('Rolling back site to nginx:1.27');
    await assertReplaced(await verdict('Rolled back after'), 2, '1.28', '1.27');
  });

  await step('the map shows that two services share no network, and marks only the members', async () => {
    await createService('worker nginx -e CACHE_URL=redis://redis:6379');
    await createNetwork('front');
    await setNetworks('worker', ['front']);
    await run('Show Map');
    const map = await workbench.webview(arrow('fails', 'from worker to redis'));

    await map.locator(box('redis')).press('Enter');
    await map.locator('#details-facts button', { hasText: 'back' }).press('Enter');
    await map.locator('#details-title', { hasText: 'back' }).waitFor();
    assert.deepEqual(await valuesOf(map.locator('#map [data-member]'), 'name'), ['redis', 'site']);
    await workbench.clearNotifications();
    await look('members', map);

    await map.locator('#details-close').click();
    await map.locator('.repair button.primary').click();
    await workbench.webview(arrow('works', 'from worker to redis'));
  });

  await step("only a deployed file is compared with the simulated swarm's ports", async () => {
    const underlines = workbench.page.locator('.editor-instance :is(.squiggly-error, .squiggly-warning)');
    const text = 'services:\n  app:\n    image: nginx:1.27\n    ports: ["9000:80"]\n';
    await createService('holder nginx -p 9000:80');
    await workbench.runCommand('View: Close All Editors');

    // The misspelt key shows that the check has run.
    fs.writeFileSync(path.join(workbench.folder, 'late-stack.yml'), `${text}    hostnam: app\n`);
    await workbench.openFile('late-stack.yml');
    await underlines.first().waitFor();
    assert.equal(await underlines.count(), 1);

    await createService('late_app nginx --label com.docker.stack.namespace=late', 'late');
    await workbench.until(async () => (await underlines.count()) === 2, 'the underline of the port');
  });
}
