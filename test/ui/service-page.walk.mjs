// Opens a service's page from its row and its box, and uses its buttons. Also reads a stack's log and YAML.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export const options = { viewport: { width: 1366, height: 768 }, settings: { 'swarmscope.speed': 10 } };

const stack = `services:
  store:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: hunter2hunter2}
    volumes: ['data:/var/lib/postgresql/data']
  site:
    image: nginx:1.27
    environment: {DB_HOST: 'store:5432', DB_PASSWORD: hunter2hunter2}
    configs: [{source: notes, target: /notes.md}]
    ports: ['8080:80']
  mailer: {image: alpine, command: [sh, -c, 'echo FATAL: no mail server; exit 3']}
volumes: {data: {}}
configs: {notes: {file: README.md}}
`;

export default async function walk(workbench, step) {
  const file = path.join(workbench.folder, 'page-stack.yml');
  const page = () => workbench.webview('#service h1');
  const shows = async (selector, hasText) => (await page()).locator(selector, { hasText }).first().waitFor();
  const press = async (name) => (await page()).getByRole('button', { name, exact: true }).click();
  const clickRow = async (text) => (await workbench.row('Services', text)).locator('.label-name').click();

  await step("a click on a row opens the service's page, which hides its credentials", async () => {
    fs.writeFileSync(file, stack);
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await workbench.openFile('page-stack.yml');
    await workbench.runCommand('Swarmscope: Deploy Stack');
    await workbench.answer('Name of the stack', 'blog');
    await clickRow(/^site\s*1\/1 · port 8080 · nginx:1\.27$/);

    await shows('#connections tr', /store:5432.*works/);
    await shows('#usage tr', /Task 1swarm-\d0\.\d\d \(no limit\)[\d.]+MiB/);
    await shows('#names', /tasks\.blog_site10\./);
    await shows('#mounts', '/notes.mdconfig · blog_notes');
    await shows('#variables', 'DB_PASSWORD(hidden)');
    await shows('#log', /\d\d:\d\d:\d\d site\.1 \| /);
    await workbench.clearNotifications();
    await workbench.shot('page');
  });

  await step('the page follows its Scale button, and leads to the JSON, the DNS panel and the file', async () => {
    await press('Scale');
    await workbench.answer('Number of tasks', '3');
    await shows('header', '3/3 running');
    await shows('#tasks', 'Task 3');

    await press('JSON');
    await workbench.activeTab('blog_site.json');
    await clickRow(/^site/);
    await press('Ask DNS');
    await (await workbench.webview('#name')).locator('#summary', { hasText: 'virtual IP of blog_site' }).waitFor();
    await workbench.runCommand('View: Toggle Panel Visibility');
    await press('Go to File');
    await workbench.activeTab('page-stack.yml');
    await workbench.statusItem('Ln 6,');
    await workbench.runCommand('View: Close All Editors');
  });

  await step("a failing service's page has the cause and the log, and is accessible in both themes", async () => {
    await clickRow(/^mailer\s*exits/);
    await shows('.cause', '3');
    await shows('#log', 'FATAL: no mail server');
    await workbench.clearNotifications();
    for (const theme of ['light', 'dark']) {
      await workbench.theme(theme);
      await (await page()).locator(`body.vscode-${theme}`).waitFor();
      assert.deepEqual(await workbench.accessibility('body', await page()), []);
      await workbench.shot(`failing-${theme}`);
    }
  });

  await step('a click on a box opens the page beside the map', async () => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.runCommand('Swarmscope: Show Map');
    const box = '#map .box[data-name=blog_store]';
    await (await workbench.webview(box)).locator(box).click();
    await shows('#mounts', 'volume · blog_data');
    assert.ok(await (await workbench.webview(box)).locator('#details').isHidden());
    assert.deepEqual(await workbench.accessibility('body', await page()), []);
    await workbench.shot('beside');
    await workbench.runCommand('View: Close All Editors');
  });

  await step('a stack has a log, and shows its YAML without its file', async () => {
    fs.rmSync(file);
    await workbench.rowMenu('Services', /^blog\s*\d/, 'Show YAML');
    await workbench.activeTab('blog.running.yml');
    await workbench.until(
      async () => /DB_PASSWORD: \$\{DB_PASSWORD/.test((await workbench.lines()).join('\n')),
      'the YAML',
    );
    await workbench.shot('yaml');

    await workbench.rowMenu('Services', /^blog\s*\d/, 'Show Logs');
    await workbench.outputShows(/^\d\d:\d\d:\d\d\smailer\.1\s\|\sFATAL/m);
    await workbench.rowMenu('Services', /^store/, 'Go to File');
    await workbench.statusItem('Ln 24,');
    await workbench.shot('stack-log');
  });
}
