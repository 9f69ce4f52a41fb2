// Plans a stack that runs nowhere against the last commit, and then against the default branch.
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
    await (await pageWith('with the last commit')).getByText('Plan Again').click();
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
}
