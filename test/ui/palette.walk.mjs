// Types the title of each command into the palette, and then follows a few commands to their ends.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { repo } from '../host/host.mjs';

export const options = {
  viewport: { width: 1366, height: 768 },
  // Without a history, the palette sorts as it does for a newcomer.
  settings: { 'swarmscope.speed': 10, 'workbench.commandPalette.history': 0 },
};

const data = 'Secrets, Configs and Volumes';

const stack = `services:
  web:
    image: nginx:1.27
    deploy: {replicas: 3}
  api:
    image: nginx:1.27
    secrets: [one, two, three]
    configs: [{source: notes, target: /usr/share/nginx/html/notes.txt}]
secrets: {one: {file: README.md}, two: {file: README.md}, three: {file: README.md}}
configs: {notes: {file: README.md}}
`;

/** VS Code sorts the palette by the whole label, so its own commands of these names come before "Swarmscope: …". */
const wonByEditor = ['Go to File', 'Inspect', 'Undo', 'Redo', 'Settings'];

/** "Swarm" also matches "Swarmscope", so the commands that this one lists come before it. */
const listOfOthers = 'Swarm Time';

const keywordsAndDots = /…| \(.*\)$/g;

function listTitles() {
  const texts = JSON.parse(fs.readFileSync(path.join(repo, 'package.nls.json'), 'utf8'));
  return [...new Set(Object.entries(texts).flatMap(([key, title]) => (key.startsWith('command.') ? title : [])))];
}

/** Returns the titles that the palette offers now, each with the first command that typing it finds. */
async function typeEachTitle(workbench) {
  const findFirst = async (text) => {
    await workbench.quickInput.fill(`>${text}`);
    return workbench.firstCommand();
  };

  const found = new Map();
  await workbench.press('F1');
  for (const title of listTitles()) {
    const label = `Swarmscope: ${title}`;
    const first = await findFirst(title.replace(keywordsAndDots, ''));
    if (first === label || (await findFirst(label)) === label) found.set(title, first);
  }
  await workbench.press('Escape');
  return found;
}

export default async function walk(workbench, step) {
  const run = (title, row) => workbench.runCommand(`Swarmscope: ${title}`, row);
  const shots = async (name) => {
    await workbench.shot(`${name}-dark`);
    await workbench.themeOfShots('light');
    await workbench.shot(`${name}-light`);
    await workbench.themeOfShots('dark');
  };

  await step('an empty swarm has the commands for its nodes, and none for what it lacks', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    assert.equal((await workbench.commands('remove node'))[0], 'Swarmscope: Remove Node…');
    assert.ok(!(await workbench.commands('rotate config')).some((title) => title.includes('Rotate Config')));
  });

  await step('the title of each command finds that command first', async () => {
    fs.writeFileSync(path.join(workbench.folder, 'shop-stack.yml'), stack);
    await workbench.openFile('shop-stack.yml');
    await run('Deploy Stack');
    await workbench.answer('Name of the stack', 'shop');
    await workbench.row('Services', /^web\s*3\/3/);

    const found = await typeEachTitle(workbench);
    assert.ok(found.size > 90, `only ${found.size} commands are offered`);
    for (const [title, first] of found) {
      const label = `Swarmscope: ${title}`;
      const typed = title.replace(keywordsAndDots, '');
      if (first === label || typed === listOfOthers) continue;

      const isOurs = (one) => !wonByEditor.includes(typed) || one.startsWith('Swarmscope: ');
      await workbench.until(async () => (await workbench.commands(typed)).find(isOurs) === label, `${label} first`);
    }
  });

  await step('a new config comes into sight, and its row adds it to a service', async () => {
    await workbench.runCommand('View: Close All Editors');
    await run('Create Config…');
    await workbench.answer('Name that services use', 'site');
    await workbench.pick('Choose the source', 'Type the content as one line');
    await workbench.answer('Enter the content as one line', 'hello');
    await workbench.until(async () => (await workbench.visibleLabels(data)).includes('site'), 'the row of the config');
    await shots('config');

    await workbench.rowMenu(data, /^site/, 'Add to a Service… (Secret, Config)');
    await workbench.pick('Choose a service', 'shop_web');
    await workbench.notification('shop_web has the config site at /site.');
    await workbench.clearNotifications();
  });

  await step('an update to a misspelt image names the cause, and offers the right image', async () => {
    await run('Update Image (Rolling Update)…', 'shop_web');
    await workbench.answer('Image of the tasks', 'ngnix:1.28');
    const toast = await workbench.notification(/The update of shop_web is paused.*ngnix:1\.28/s);
    assert.deepEqual(await toast.locator('.monaco-button').allInnerTexts(), [
      'Use nginx:1.28…',
      'Roll Back to nginx:1.27',
    ]);
    await workbench.webview('body:has-text("Failed: 1")');
    await shots('misspelt');
    await workbench.clearNotifications();
    await workbench.runCommand('View: Close All Editors');
    await run('Diagnose This Swarm');
    await workbench.webview('.problem');
    await shots('diagnosis');
  });

  await step('a reload keeps the page of a service', async () => {
    await workbench.runCommand('View: Close All Editors');
    await run('Open the Page of a Service', 'shop_api');
    await workbench.webview('#service h1');
    // In a browser, VS Code saves its open tabs only every five seconds.
    await workbench.page.waitForTimeout(7_000);
    await workbench.reload();
    await workbench.webview('#service h1:has-text("shop_api")');
    await shots('reloaded');
  });
}
