// Tours the side bar as a new user, in the light theme: empty views, tooltips, menus, documents, logs, pending tasks,
// errors and undo.
import assert from 'node:assert/strict';
import { changeSettings, createService, openMore } from './web-service.mjs';

export const options = {
  theme: 'light',
  viewport: { width: 1440, height: 900 },
  settings: { 'swarmscope.speed': 5 },
};

const rowLike = (workbench, view, text) =>
  workbench.until(async () => (await workbench.rowTexts(view)).find((row) => text.test(row)), `${text} in ${view}`);

export default async function walk(workbench, step) {
  await createServicesAndNetworks(workbench, step);
  await inspectRows(workbench, step);
  await undoChanges(workbench, step);
  await checkAccessibility(workbench, step);
}

async function createServicesAndNetworks(workbench, step) {
  await step('the empty Services view explains itself and offers Create Service', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    assert.match(await workbench.welcome('Services'), /No services yet[\s\S]*Create Service/);
    await workbench.shot('empty');
  });

  await step('Create Service needs only a name and an image, and offers the other settings under More…', async () => {
    await workbench.runCommand('Swarmscope: Create Service…');
    await workbench.question('has no network yet');
    await workbench.shot('create');
    await workbench.quickInput.fill('site nginx:1.27');
    await openMore(workbench);
    await changeSettings(workbench, { Replicas: '2' });
    await workbench.question('Press Enter to finish');
    await workbench.shot('create-more');
    await workbench.quick.locator('[aria-label^="Back"]').click();
    await workbench.question('Type a service name and choose an image');
    assert.equal(await workbench.quickInput.inputValue(), 'site nginx:1.27');
    await workbench.quickInput.fill('web nginx:1.27');
    await openMore(workbench);
    await changeSettings(workbench, { 'Publish ports': '8080:80' });
    await workbench.quick.getByText('nginx:1.27 · 2 replicas').waitFor();
    await workbench.shot('create-summary');
    await workbench.press('Enter');
    await rowLike(workbench, 'Services', /^web 2\/2/);
  });

  await step('Create Service refuses a port that another service publishes, and accepts a free one', async () => {
    await workbench.runCommand('Swarmscope: Create Service…');
    await workbench.question('Type a service name and choose an image');
    await workbench.quickInput.fill('other nginx');
    await workbench.question('--name other ');
    await openMore(workbench);
    await changeSettings(workbench, { 'Publish ports': '8080:80' });
    await workbench.question('web already publishes port 8080');
    await workbench.shot('port-refused');
    await workbench.answer(': Publish ports', '8081:80');
    await workbench.question('Press Enter to finish');
    await workbench.press('Enter');
    await rowLike(workbench, 'Services', /^other 1\/1/);
  });

  await step("a network that a service uses can't be removed", async () => {
    await workbench.runCommand('Swarmscope: Create Network…');
    await workbench.answer('Name of the network', 'backend');
    await workbench.row('Networks', 'backend');
    await createService(workbench, { name: 'db', image: 'mongo', networks: ['backend'] });
    await rowLike(workbench, 'Services', /^db 1\/1/);
    await workbench.clearNotifications();
    await workbench.rowMenu('Networks', 'backend', 'Remove Network…');
    await workbench.notification('These services still use the network backend: db.');
    await workbench.shot('network-in-use');
    await workbench.clearNotifications();
  });
}

async function inspectRows(workbench, step) {
  await step('every kind of row has a tooltip in Markdown', async () => {
    await workbench.expand('Services', /^db/);
    await workbench.expand('Networks', /^backend/);
    const kinds = [
      ['Nodes', 'swarm-1', /Role[\s\S]*manager, leader/],
      ['Services', /^db/, /Image[\s\S]*mongo/],
      ['Services', /^Task 1/, /State[\s\S]*Running/],
      ['Networks', /^backend/, /Subnet[\s\S]*10\.0\.1\.0\/24/],
      ['Networks', /^db/, /Image[\s\S]*mongo/],
    ];
    for (const [view, row, text] of kinds) {
      const tooltip = await workbench.tooltip(view, row);
      assert.match(tooltip.text, text);
      assert.ok(tooltip.markdown, `${row} in Markdown`);
      await workbench.shot(`tooltip-${view}-${String(row).replace(/\W/g, '')}`);
    }
  });

  await step("each row's context menu offers only the actions that apply to it", async () => {
    const service = await workbench.menuOf('Services', /^web/);
    console.log(`    service: ${service.join(', ')}`);
    assert.ok(service.includes('Scale Service…') && !service.includes('Roll Back Service'));
    const task = await workbench.menuOf('Services', /^Task 1/);
    console.log(`    task: ${task.join(', ')}`);
    assert.ok(task.some((entry) => entry.startsWith('Why Here')) && task.some((entry) => entry.startsWith('Ask DNS')));
    const node = await workbench.menuOf('Nodes', 'swarm-2');
    console.log(`    node: ${node.join(', ')}`);
    assert.ok(node.includes('Promote Node to Manager') && !node.includes('Demote Node to Worker'));
    assert.ok(node.includes('Power Node Off') && !node.includes('Power Node On'));
    const network = await workbench.menuOf('Networks', 'backend');
    console.log(`    network: ${network.join(', ')}`);
    assert.ok(network.includes('Remove Network…'));
    await (await workbench.row('Services', /^web/)).click({ button: 'right' });
    await workbench.shot('menu');
    await workbench.press('Escape');
  });

  await step('a pending task shows why it waits, in its row and in an explanation page', async () => {
    await createService(workbench, {
      name: 'picky',
      settings: { 'Placement constraints': 'node.labels.disk==ssd' },
    });
    await workbench.expand('Services', /^picky/);
    await rowLike(workbench, 'Services', /^Task 1 no suitable node/);
    await workbench.shot('pending');
    await workbench.rowAction('Services', /^Task 1.*no suitable node/, 'Why Here, Why Pending?');
    const page = await workbench.webview('h1, h2');
    const text = await workbench.until(async () => {
      const shown = await page.locator('body').innerText();
      return shown.includes('swarm-3') && shown;
    }, 'the explanation');
    assert.match(text, /disk/);
    await workbench.shot('why');
  });

  await step("Show Logs streams a service's log into an output channel", async () => {
    await workbench.rowMenu('Services', /^db/, 'Show Logs');
    await workbench.until(
      async () => (await workbench.page.locator('.part.panel .view-line').allInnerTexts()).join('').length > 0,
      'lines in the panel',
    );
    await workbench.shot('logs');
  });
}

async function undoChanges(workbench, step) {
  await step('Undo in the notification reverts scaling a service', async () => {
    await workbench.rowMenu('Services', /^web/, 'Scale Service…');
    await workbench.answer('Number of tasks', '4');
    await rowLike(workbench, 'Services', /^web 4\/4/);
    await workbench.shot('scaled');
    await workbench.notificationButton('web scaled to 4', 'Undo');
    await rowLike(workbench, 'Services', /^web 2\/2/);
    await workbench.clearNotifications();
  });

  await step('Roll Back Service reverts an image update', async () => {
    await workbench.rowMenu('Services', /^other/, 'Update Image (Rolling Update)…');
    await workbench.answer('Image of the tasks', 'nginx:1.27');
    await workbench.hoverShows('Services', /^other\s*1\/1/, 'nginx:1.27');
    assert.ok((await workbench.menuOf('Services', /^other/)).includes('Roll Back Service'));
    await workbench.rowMenu('Services', /^other/, 'Roll Back Service');
    await workbench.hoverShows('Services', /^other\s*1\/1/, 'nginx:latest');
    await workbench.shot('rolled-back');
  });
}

async function checkAccessibility(workbench, step) {
  await step('the side bar has no accessibility findings of its own', async () => {
    // Ignores findings in VS Code's own markup. It nests buttons in a view's header, which is a button too. It also
    // puts no space between a row's label and description, so the text differs from the row's accessible name.
    const excluded =
      /^(nested-interactive: .*class="pane-header|label-content-name-mismatch: .*class="monaco-list-row)/;
    const findings = await workbench.accessibility('.sidebar');
    assert.deepEqual(
      findings.filter((finding) => !excluded.test(finding)),
      [],
    );
    for (const view of ['Nodes', 'Services', 'Networks']) {
      // A row may change between the two reads, so a mismatch has to last.
      await workbench.until(async () => {
        const texts = await workbench.rowTexts(view);
        const names = await workbench.rows(view).evaluateAll((rows) => rows.map((row) => row.ariaLabel));
        for (const [at, text] of texts.entries())
          assert.ok(names[at].replace(/\s+/g, ' ').startsWith(text), `${names[at]} says what is seen: ${text}`);
        return texts.length > 0;
      }, `the accessible names in ${view}`);
    }
  });
}
