// Plans a stack that runs nowhere against the last commit, and then against the default branch. Its underlines say the same.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 } };

const stack = (volume, port) => `services:
  api:
    image: acme/api:1
    environment: {DB_URL: "postgres://db:${port}/shop"}
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example}
    volumes: ["${volume}:/var/lib/postgresql/data"]
volumes:
  ${volume}:
`;

export default async function walk(workbench, step) {
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
  const env = { PATH: process.env.PATH };
  const git = (line) => execFileSync('git', [...author, ...line.split(' ')], { cwd: workbench.folder, env });
  const write = (name, text) => fs.writeFileSync(path.join(workbench.folder, name), text);
  const pageWith = (text) => workbench.webview(`main:has-text("${text}")`);

  write('swarmscope.yml', 'stacks: {shop: shop-stack.yml}\n');
  write('shop-stack.yml', stack('rows', 5433));
  for (const line of ['init -q -b main', 'add -A', 'commit -qm First', 'checkout -qb topic']) git(line);
  write('shop-stack.yml', stack('tables', 5432));

  await step('Plan compares a stack that doesn’t run with the last commit, and asks nothing', async () => {
    await workbench.openFile('shop-stack.yml');
    await workbench.until(async () => (await workbench.lenses()).some((lens) => /Plan/.test(lens)), 'the lenses');
    await workbench.lens('Plan');

    const page = await pageWith('with the last commit');
    assert.match(await page.locator('.verdict').innerText(), /data stays behind/);
    assert.match(await page.locator('main').innerText(), /data-left-behind.*Fixed.*5433/s);
    assert.doesNotMatch(await page.locator('nav').innerText(), /Deploy/);
    assert.deepEqual(await workbench.accessibility('body', page), []);
    await workbench.shot('last-commit');
  });

  await step('after a commit, nothing changes', async () => {
    git('commit -qam Second');
    // The commit marks the page as outdated, which replaces its frame.
    const planAgain = async () => (await pageWith('with the last commit')).getByText('Plan Again').click();
    await planAgain().catch(planAgain);
    await pageWith('Nothing would change.');
  });

  await step('the default branch is offered beside the swarms, and still shows the harm', async () => {
    await workbench.themeOfShots('light');
    await (await pageWith('Nothing would change.')).getByText('Another Swarm…').click();
    await workbench.question('Choose the swarm to plan');
    await workbench.shot('choices');
    await workbench.pick('Choose the swarm to plan', /The branch main/);

    const page = await pageWith('with main (');
    assert.match(await page.locator('main').innerText(), /shop_rows/);
    await workbench.shot('branch');
  });

  await editAndRun(workbench, step, write);
}

async function editAndRun(workbench, step, write) {
  const underlines = workbench.page.locator('.editor-instance :is(.squiggly-warning, .squiggly-error)');
  let themes = ['light', 'dark'];
  const look = async (name) => {
    await workbench.shot(`${name}-${themes[0]}`);
    await workbench.themeOfShots(themes[1]);
    await workbench.shot(`${name}-${themes[1]}`);
    themes = themes.toReversed();
  };

  await step('a renamed volume is underlined before it is saved, and the map lists it', async () => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.openFile('shop-stack.yml');
    await workbench.goTo(10, 9);
    await workbench.page.keyboard.type('2');
    await workbench.goTo(8, 22);
    await workbench.page.keyboard.type('2');

    await workbench.lens('Map');
    await workbench.webview('#map-problems .problem:has-text("shop_tables")');
    await workbench.runCommand('View: Toggle Problems');
    await workbench.page.locator('.markers-panel .monaco-list-row', { hasText: /now mounts shop_tables2/ }).waitFor();
    await look('renamed-volume');
    await workbench.runCommand('View: Toggle Panel Visibility');
  });

  await step('a quick fix accepts the harm', async () => {
    await underlines.first().waitFor();
    await workbench.page.locator('.view-line', { hasText: 'postgresql/data' }).click();
    await workbench.goTo(8, 20);
    await workbench.press('Mod+.');
    const offered = workbench.page.locator('.action-widget .monaco-list-row');
    await offered.filter({ hasText: 'Accept this harm' }).waitFor();
    await workbench.shot('quick-fixes');
    assert.doesNotMatch((await offered.allInnerTexts()).join(), /isn’t a stack file/);
    await workbench.until(async () => {
      if (/Accept this harm/.test(await workbench.page.locator('.action-widget .focused').innerText())) return true;
      await workbench.press('ArrowDown');
      return false;
    }, 'the quick fix to have the focus');
    await workbench.press('Enter');

    await workbench.webview('#map-note:has-text("Nothing that Swarmscope could test fails")');
    assert.match((await workbench.lines())[7], /# swarmscope-accept data-left-behind:db tables/);
  });

  await step('Run asks nothing, and the removal of a service is undone', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.lens(/^Run$/);
    await workbench.notification('The stack shop is deployed');
    await workbench.runCommand('Swarmscope: Remove Service…', 'shop_api');
    await workbench.rows('Services', /^api/).waitFor({ state: 'detached' });
    await workbench.notificationButton('Removed: shop_api', 'Undo');
    await workbench.row('Services', /^api\s*1\/1/);
    await look('undone');
  });

  await step('the map and Run All Stacks name a stack of another swarm', async () => {
    write('trial-stack.yml', 'services:\n  web:\n    image: nginx:1.27\n    deploy:\n      replicas: 2\n');
    write('swarmscope.yml', 'stacks:\n  shop: shop-stack.yml\n  trial: {files: [trial-stack.yml], swarm: staging}\n');
    await workbench.runCommand('View: Close All Editors');
    await workbench.clearNotifications();
    await workbench.openFile('trial-stack.yml');
    await workbench.lens('Map');
    const map = await workbench.webview('#map-note:has-text("tested apart")');
    await map.locator('#map-note summary').click();
    await look('apart');

    await workbench.runCommand('Swarmscope: Run All Stacks');
    await workbench.webview('#left-out:has-text("trial-stack.yml")');
    await look('left-out');
  });
}
