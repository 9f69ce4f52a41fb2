// Reads the rows of the user's services: tooltips, menus, a pending task, and their accessible names.
import assert from 'node:assert/strict';
import { createService } from '../web-service.mjs';

export async function inspectRows(workbench, step) {
  await step('every kind of row has a tooltip in Markdown', async () => {
    await workbench.expand('Services', /^postgres/);
    await workbench.expand('Networks', /^web/);
    const kinds = [
      ['Nodes', 'swarm-1', /Role[\s\S]*manager, leader/],
      ['Services', /^postgres/, /Image[\s\S]*postgres/],
      ['Services', /^Task 1/, /State[\s\S]*Running/],
      ['Networks', /^web/, /Subnet[\s\S]*10\.0\.1\.0\/24/],
      ['Networks', /^postgres/, /Image[\s\S]*postgres/],
    ];
    for (const [view, row, text] of kinds) {
      const tooltip = await workbench.tooltip(view, row);
      assert.match(tooltip.text, text);
      assert.ok(tooltip.markdown, `${row} in Markdown`);
      await workbench.shot(`tooltip-${view}-${String(row).replace(/\W/g, '')}`);
    }
  });

  await step("each row's context menu offers only the actions that apply to it", async () => {
    const service = await workbench.menuOf('Services', /^site/);
    assert.ok(service.includes('Scale Service…') && !service.includes('Roll Back Service'));
    const task = await workbench.menuOf('Services', /^Task 1/);
    assert.ok(task.some((entry) => entry.startsWith('Why Here')) && task.some((entry) => entry.startsWith('Ask DNS')));
    const node = await workbench.menuOf('Nodes', 'swarm-2');
    assert.ok(node.includes('Promote Node to Manager') && !node.includes('Demote Node to Worker'));
    assert.ok(node.includes('Power Node Off') && !node.includes('Power Node On'));
    const network = await workbench.menuOf('Networks', 'web');
    assert.ok(network.includes('Remove Network…'));
    await (await workbench.row('Services', /^site/)).click({ button: 'right' });
    await workbench.shot('menu');
    await workbench.press('Escape');
  });

  await step("a network that a service uses can't be removed", async () => {
    await workbench.rowMenu('Networks', 'web', 'Remove Network…');
    await workbench.notification(/These services still use the network web: .*postgres/);
    await workbench.shot('network-in-use');
    await workbench.clearNotifications();
  });

  await step('a pending task shows why it waits, in its row and in an explanation page', async () => {
    await createService(workbench, {
      name: 'picky',
      settings: { 'Placement constraints': 'node.labels.disk==ssd' },
    });
    await workbench.expand('Services', /^picky/);
    await workbench.row('Services', /^Task 1\s*no suitable node/);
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

  await step('the side bar has no accessibility violations of its own', async () => {
    // Ignores violations in VS Code's own markup. It nests buttons in a view's header, which is a button too. It also
    // puts no space between a row's label and description, so the text differs from the row's accessible name.
    const excluded =
      /^(nested-interactive: .*class="pane-header|label-content-name-mismatch: .*class="monaco-list-row)/;
    const violations = await workbench.accessibility('.sidebar');
    assert.deepEqual(
      violations.filter((violation) => !excluded.test(violation)),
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
