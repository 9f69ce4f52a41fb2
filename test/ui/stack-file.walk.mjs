// Edits a stack file with problems: underlines while typing, quick fixes, and the pages that explain them.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export const options = { theme: 'dark', settings: { 'editor.fontSize': 14 } };
export const follows = 'stacks';

const stack = `services:
  web:
    image: nginx:1.27
    ports: ["8080:80"]
    environment:
      DB_HOST: db
    networks: [front]
    restart: always
    deploy:
      replicas: 3
      endpoint_mode: dnsrr
      placement:
        constraints: [node.labels.zone == a]
  db:
    image: postgres:16
    volumes: [/var/lib/postgresql/data]
    networks: [back]
networks:
  front:
  back:
`;

/** Returns the messages and codes in the Problems panel. */
async function problems(workbench) {
  const rows = workbench.page.locator(
    '.markers-panel .monaco-list-row .marker-message-line, .markers-panel .monaco-list-row .marker-code',
  );
  return rows.allInnerTexts();
}

/** Opens the quick fixes at the cursor, and returns the one with this title. */
async function offered(workbench, title) {
  const fix = workbench.page.locator('.action-widget').getByText(title);
  // Retries, because on a busy machine the menu closes when more underlines arrive, and a page may take the focus late.
  await workbench.until(async () => {
    await workbench.press('Control+1', 'Control+.');
    return fix.waitFor({ timeout: 3000 }).then(
      () => true,
      () => false,
    );
  }, 'the quick fixes');
  return fix;
}

export default async function walk(workbench, step) {
  await fixProblems(workbench, step);
  await completeKeysAndSnippets(workbench, step);
}

async function fixProblems(workbench, step) {
  fs.writeFileSync(path.join(workbench.folder, 'faulty-stack.yml'), stack);

  await step("the Explorer's context menu offers Run It Here only for files named like stack files", async () => {
    const menuOf = async (name) => (await workbench.menuOf('Files Explorer', name)).join();
    await workbench.openContainer('Explorer');
    await workbench.until(async () => /Run It Here/.test(await menuOf(/^stack\.yml/)), 'the menu of a stack file');
    for (const name of ['README.md', 'talk.swarmtest.yml'])
      assert.doesNotMatch(await menuOf(name), /Stack|Run It Here/);
  });

  await step('the Problems panel lists the problems of a stack file', async () => {
    await workbench.openFile('faulty-stack.yml');
    await workbench.page.locator('.squiggly-error').first().waitFor();
    await workbench.runCommand('Problems: Focus on Problems View');
    await workbench.until(
      async () => (await problems(workbench)).join(' ').includes('doesn’t resolve'),
      'the problems',
    );
    await workbench.shot('problems');
  });

  await step("a click on a problem's code opens the page that explains it", async () => {
    await workbench.page
      .locator('.markers-panel .marker-code', { hasText: 'no-shared-network' })
      .first()
      .click({ modifiers: ['ControlOrMeta'] });
    const page = await workbench.webview('h1');
    assert.match(await page.locator('h1').innerText(), /share no network/);
    await workbench.shot('page');
  });

  await step('a quick fix adds the missing network and clears the problem', async () => {
    await workbench.press('Control+1');
    await workbench.activeTab('faulty-stack.yml');
    await workbench.goTo(6, 17);
    const fix = await offered(workbench, 'Add "web" to the network "back"');
    await workbench.shot('quick-fixes');
    await fix.click();
    await workbench.until(
      async () => (await workbench.lines()).some((line) => /networks: \[(front, back|back, front)\]/.test(line)),
      'the edit',
    );
    await workbench.until(
      async () => !(await problems(workbench)).join(' ').includes('doesn’t resolve'),
      'the problem to go',
    );
  });

  await step(
    'an override file is checked with its base, and a repeated problem has one message and one fix',
    async () => {
      const both = (entry) => `services:\n  web:\n    ${entry}\n  api:\n    ${entry}\n`;
      fs.writeFileSync(path.join(workbench.folder, 'shop-stack.yml'), both('image: node:22-alpine'));
      fs.writeFileSync(
        path.join(workbench.folder, 'shop-stack.prod.yml'),
        both('healthcheck: {test: wget -qO- localhost:3000}'),
      );
      await workbench.openFile('shop-stack.prod.yml');
      const shown = async () => (await problems(workbench)).join(' ');
      await workbench.until(async () => /The same applies to 1 more: api/.test(await shown()), 'the merged message');
      assert.doesNotMatch(await shown(), /has no image/);
      await workbench.goTo(3, 38);
      const fix = await offered(workbench, 'Change to "127.0.0.1" in 2 places');
      await workbench.shot('merged');
      await fix.click();
      await workbench.until(
        async () => (await workbench.lines()).filter((line) => line.includes('127.0.0.1:3000')).length === 2,
        'both edits',
      );
      await workbench.page.locator('.squiggly-hint').first().waitFor();
      assert.doesNotMatch(await shown(), /overrides "shop-stack.yml"/);
      fs.writeFileSync(path.join(workbench.folder, 'shop-stack.yml'), 'services:\n  web:\n    image: node:22-alpine\n');
      await workbench.until(
        async () => /"api" has no image/.test(await shown()),
        'the check after a change of the base',
      );
      fs.writeFileSync(path.join(workbench.folder, 'shop-stack.yml'), both('image: node:22-alpine'));
      await workbench.until(async () => !/has no image/.test(await shown()), 'the message to go');
      await workbench.openFile('faulty-stack.yml');
    },
  );

  await step('hovering over a problem in a stack file shows its explanation', async () => {
    await workbench.theme('light');
    await workbench.goTo(11, 24);
    await workbench.press('Control+K', 'Control+I');
    await workbench.page.locator('.monaco-hover:visible', { hasText: 'routing mesh' }).first().waitFor();
    await workbench.shot('hover-light');
  });

  await step('a quick fix silences a problem on its line', async () => {
    await workbench.press('Escape');
    const isListed = async () => (await problems(workbench)).join(' ').includes('routing mesh');
    assert.ok(await isListed());

    const fix = await offered(workbench, 'Ignore "dnsrr-ingress-port" on this line');
    await workbench.shot('ignore-light');
    await fix.click();
    await workbench.until(async () => !(await isListed()), 'the problem to go');

    await workbench.press('Control+Z');
    await workbench.until(isListed, 'the problem to return');
  });
}

async function completeKeysAndSnippets(workbench, step) {
  await step('completion offers stack file keys, with an explanation', async () => {
    await workbench.press('Escape');
    await workbench.goTo(15, 23);
    await workbench.press('Enter');
    await workbench.page.keyboard.type('hea', { delay: 50 });
    // On a busy machine the suggestions sometimes don't appear, so the last key is typed again.
    await workbench.until(async () => {
      await workbench.page.waitForTimeout(1_500);
      if (await workbench.suggests('healthcheck')) return true;
      for (const key of ['Escape', 'Backspace', 'a']) await workbench.press(key);
    }, 'the suggestion');
    assert.match(await workbench.suggested('healthcheck'), /healthy/);
    await workbench.shot('keys');
  });

  await step("a snippet adapts to the file's indentation, and offers the file's networks as choices", async () => {
    const text = 'networks: {front: {}, back: {}}\nservices:\n    web:\n        image: nginx\n        ';
    fs.writeFileSync(path.join(workbench.folder, 'new-stack.yml'), text);
    await workbench.openFile('new-stack.yml');
    await workbench.goTo(5, 9);
    await workbench.page.keyboard.type('swarm-', { delay: 50 });
    await workbench.suggested('swarm-use-network');
    assert.equal(await workbench.suggests('swarm-stack'), false);
    await workbench.shot('snippets');
    await workbench.page.keyboard.type('use-net', { delay: 50 });
    await workbench.until(async () => !(await workbench.suggests('swarm-use-config')), 'the list to narrow');
    await workbench.suggested('swarm-use-network');
    await workbench.press('Tab');
    await workbench.suggested('back');
    assert.deepEqual((await workbench.lines()).slice(4), ['        networks:', '            - front']);
    await workbench.shot('choices');
    await workbench.press('Escape');
  });

  await step(
    'the secret snippet adds a secrets section below the services, and an empty file suggests swarm-stack first',
    async () => {
      fs.writeFileSync(path.join(workbench.folder, 'secret-stack.yml'), 'services:\n  web:\n    image: nginx\n    ');
      fs.writeFileSync(path.join(workbench.folder, 'empty-stack.yml'), '');
      await workbench.openFile('secret-stack.yml');
      await workbench.goTo(4, 5);
      await workbench.page.keyboard.type('swarm-use-secret', { delay: 50 });
      await workbench.until(async () => !(await workbench.suggests('swarm-use-config')), 'the list to narrow');
      await workbench.suggested('swarm-use-secret');
      await workbench.press('Tab');
      await workbench.until(async () => (await workbench.lines()).length > 6, 'the snippet');
      assert.deepEqual((await workbench.lines()).slice(3, 10), [
        ...['    secrets:', '      - source: db_password', '        mode: 0400', ''],
        ...['secrets:', '  db_password:', '    external: true'],
      ]);
      await workbench.press('Escape');
      await workbench.saveAll();
      await workbench.runCommand('View: Close All Editors');
      await workbench.press('Mod+P');
      await workbench.quickInput.fill('empty-stack.yml');
      await workbench.quickRow('empty-stack.yml').click();
      await workbench.activeTab('empty-stack.yml');
      await workbench.editor.click();
      assert.equal((await workbench.suggestions())[0], 'swarm-stack');
      await workbench.press('Escape');
    },
  );
}
