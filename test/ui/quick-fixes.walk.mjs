// Makes everyday mistakes in a committed stack file, and repairs each with the first quick fix.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 } };

const stack = `services:
  web:
    image: nginx:1.27
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]
    volumes:
      - rows:/var/lib/postgresql/data
    deploy: {placement: {constraints: [node.hostname==swarm-1]}}
secrets: {db_password: {external: true}}
volumes:
  rows:
`;

export default async function walk(workbench, step) {
  const { page } = workbench;
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
  const env = { PATH: process.env.PATH };
  const git = (line) => execFileSync('git', [...author, ...line.split(' ')], { cwd: workbench.folder, env });
  const at = (name) => path.join(workbench.folder, name);

  for (const name of fs.readdirSync(workbench.folder)) fs.rmSync(at(name), { recursive: true });
  fs.writeFileSync(at('swarmscope.yml'), 'stacks: {shop: shop-stack.yml}\n');
  fs.writeFileSync(at('shop-stack.yml'), stack);
  fs.writeFileSync(at('README.md'), '# Shop\n');
  for (const line of ['init -q -b main', 'add -A', 'commit -qm First']) git(line);

  const problems = page.locator('.markers-panel .monaco-list-row:has(.marker-message-line)');
  const problem = (text) => problems.filter({ hasText: text });
  const offered = page.locator('.action-widget .monaco-list-row.action');
  const shownText = async () => (await workbench.lines()).join('\n').trim();
  const typeAt = async (line, column, text) => {
    await workbench.goTo(line, column);
    await page.keyboard.type(text);
  };
  const look = async (name, prepare = async () => {}) => {
    for (const theme of ['light', 'dark']) {
      await workbench.themeOfShots(theme);
      await prepare();
      await workbench.shot(`${name}-${theme}`);
    }
  };

  /** The menu closes when more underlines arrive, so this opens it until its first entry is the wanted one. */
  const openFixes = (first) =>
    workbench.until(async () => {
      await workbench.press('Escape', 'Mod+.');
      const [title = ''] = await offered.first().allInnerTexts();
      return first.test(
        title ||
          (await offered
            .first()
            .innerText({ timeout: 5_000 })
            .catch(() => '')),
      );
    }, `the first quick fix ${first}`);

  const repair = async (name, first) => {
    await look(name, () => openFixes(first));
    await workbench.press('Enter');
    await workbench.until(async () => (await shownText()) === stack.trim(), 'the repaired text');
    await problems.first().waitFor({ state: 'detached' });
  };

  const renameVolume = async () => {
    await typeAt(14, 7, '2');
    await typeAt(10, 13, '2');
    await problem('now mounts shop_rows2').waitFor();
  };

  await step('a misspelt secret is corrected', async () => {
    await workbench.runCommand('View: Toggle Problems');
    await workbench.openFile('shop-stack.yml');
    await typeAt(7, 50, 's');
    await problem('Did you mean "db_password"').waitFor();
    await repair('secret', /^Change to "db_password"/);
  });

  const eraseAt = async (line, column, count = 1) => {
    await workbench.goTo(line, column);
    await workbench.press(...Array(count).fill('Delete'));
  };
  const expectOnly = async (text, line) => {
    await problem(text).waitFor();
    // The trial's underlines come later.
    await page.waitForTimeout(2_000);
    assert.equal(await problems.count(), 1);
    assert.match(await problems.innerText(), new RegExp(`Ln ${line},`));
  };

  await step('a slip of indentation has one entry on its line, and the first fix repairs it', async () => {
    await eraseAt(5, 1);
    await expectOnly('It belongs directly under "db"', 5);
    await repair('slip', /^Indent the line directly under "db"/);
  });

  await step('a variable on the level of its key goes back', async () => {
    await eraseAt(7, 1, 2);
    await expectOnly('It belongs directly under "environment"', 7);
    await repair('variable', /^Indent the line directly under "environment"/);
  });

  await step('a lost bracket has one entry on its line, and comes back', async () => {
    await eraseAt(8, 26);
    await expectOnly('lacks a closing ]', 8);
    await repair('bracket', /^Add the closing \]/);
  });

  await step('the last commit repairs what no small edit can', async () => {
    await eraseAt(8, 26);
    await typeAt(8, 14, '[');
    await problem('yaml-syntax').waitFor();
    await workbench.press('F8', 'Escape');
    await repair('commit', /^Restore line 8 from the last commit/);
  });

  await step('a misspelt variable of the image has one entry on its line', async () => {
    await eraseAt(7, 18);
    await expectOnly('needs "POSTGRES_PASSWORD_FILE"', 7);
    await repair('required', /^Change to "POSTGRES_PASSWORD_FILE"/);
  });

  await step('a misspelt image has one underline, on its own line', async () => {
    await typeAt(3, 14, 'g');
    await problem(/Ln 3,/).waitFor();
    assert.equal(await problems.count(), 1);
    await repair('image', /^Change the image to nginx:1.27/);
  });

  await step('a renamed volume stays in Problems behind another tab, and beside a mistake above it', async () => {
    await renameVolume();
    await workbench.runCommand('File: Save');
    await workbench.openFile('README.md');
    await page.waitForTimeout(2_000);
    assert.equal(await problem('now mounts shop_rows2').count(), 1);
    await look('other-tab');

    await workbench.openFile('shop-stack.yml');
    await workbench.goTo(3, 22);
    await page.keyboard.insertText('\nports');
    await problem('yaml-syntax').waitFor();
    await page.waitForTimeout(2_000);
    assert.match(await problem('now mounts shop_rows2').innerText(), /Ln 11,/);
    await workbench.runCommand('File: Revert File');
  });

  await step('its first quick fix restores the name', async () => {
    await workbench.goTo(10, 12);
    await repair('volume', /^Restore db.volumes/);
  });

  await step('the plan shows an accepted harm as accepted, until a commit outdates it', async () => {
    await renameVolume();
    await openFixes(/^Restore/);
    assert.match(await offered.last().innerText(), /^Accept this harm/);
    await workbench.press('ArrowUp', 'Enter');
    await problems.first().waitFor({ state: 'detached' });
    await workbench.runCommand('File: Save');
    await workbench.runCommand('View: Toggle Panel Visibility');

    await workbench.lens('Plan');
    const plan = await workbench.webview('.verdict:has-text("you have accepted")');
    assert.match(await plan.locator('.problem').innerText(), /accepted: data-left-behind.*shop-stack.yml:10 accepts/s);
    await look('accepted');

    git('commit -qam Second');
    await workbench.webview('.verdict:has-text("is outdated. There is another commit")');
    await look('outdated');
  });

  await step(
    'Plan Stack in a diagnosis plans for that swarm, although plans compare with the last commit',
    async () => {
      await (await workbench.webview('.outdated')).getByText('Another Swarm…').click();
      await workbench.pick('Choose the swarm to plan', /The last commit/);
      await workbench.webview('.verdict:has-text("Nothing would change")');
      await workbench.runCommand('View: Close All Editors');

      await workbench.runCommand('Swarmscope: Open Swarm Terminal');
      await workbench.terminalType(
        'docker service create -d --name shop_web -l com.docker.stack.namespace=shop --reserve-memory 64G nginx',
      );
      await workbench.runCommand('Swarmscope: Diagnose This Swarm');
      await (await workbench.webview('#report')).getByRole('button', { name: 'Plan Stack' }).first().click();
      await workbench.webview('main:has-text("on a copy of the simulated swarm")');
    },
  );
}
