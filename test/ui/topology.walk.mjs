// Uses the topology: selecting, scaling, draining, finding and tracing, also as tables and by keyboard.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { makeNetwork, makeWeb } from './web-service.mjs';

export const options = { theme: 'dark', viewport: { width: 1280, height: 800 }, settings: { 'swarmscope.speed': 10 } };

/** Returns helpers that operate the topology. */
function topologyActions(workbench) {
  const page = () => workbench.webview('#counts');
  const shows = async (selector, text) => (await page()).locator(selector, { hasText: text }).first().waitFor();
  /** Selects an object by searching for its name. */
  const choose = async (name, kind) => {
    const frame = await page();
    await frame.locator('#find').fill(name);
    await frame.locator('#find').press('Enter');
    await frame.locator('#details-kind', { hasText: kind }).waitFor();
    await frame.locator('#details-title', { hasText: name }).waitFor();
  };
  /** Chooses an item from the selected object's menu. */
  const menu = async (item) => {
    await (await page()).locator('#details-actions button', { hasText: 'More…' }).click();
    await workbench.menuItem(item);
  };
  return { page, shows, choose, menu };
}

export default async function walk(workbench, step) {
  await changeSwarm(workbench, step);
  await navigateAndTrace(workbench, step);
  await exportAndShowTables(workbench, step);
  await showPast(workbench, step);
}

async function changeSwarm(workbench, step) {
  const { page, shows, choose, menu } = topologyActions(workbench);

  await step("the topology opens from the Nodes view's title bar, and counts nodes, services and tasks", async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await makeNetwork(workbench, 'backend');
    await makeNetwork(workbench, 'frontend');
    await makeWeb(workbench, 'backend');
    await workbench.clearNotifications();
    await workbench.viewAction('Nodes', 'Show Map');
    await shows('#counts', '3 nodes · 1 service · 3 tasks');
    await workbench.shot('open');
  });

  await step("the topology opened from a service's row selects that service, and follows its scaling", async () => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.rowMenu('Services', /^web/, 'Show Map');
    await shows('#details-title', 'web');
    await (await page()).locator('#details-actions button', { hasText: 'Scale' }).click();
    await workbench.answer('Number of tasks', '6');
    await shows('#counts', '6 tasks');
    await shows('#details-facts dd', '6/6');
    await workbench.clearNotifications();
    await workbench.shot('scaled');
  });

  await step(
    "ORCH-100: draining a node from the topology's menu reports its replaced tasks, and can be undone",
    async () => {
      await choose('swarm-3', 'Node');
      await menu('Drain Node');
      await shows('#story', /was replaced|were replaced/);
      await shows('#details-facts dd', 'Drain');
      await workbench.notification('swarm-3 is drained');
      await workbench.shot('drained');
      await workbench.notificationButton('swarm-3 is drained', 'Undo');
      await shows('#details-facts dd', 'Active');
    },
  );

  await step('the topology shows a standalone container, and Undo restarts it after a crash', async () => {
    await workbench.runCommand('Swarmscope: Open Swarm Terminal');
    await workbench.terminalShows(/\$$/);
    await workbench.terminalType('docker run -d --name solo nginx');
    await shows('#counts', '6 tasks · 1 container');
    await workbench.press('Mod+J');
    await choose('solo', 'Container');
    await shows('#details-facts dd', '172.17.0.2');
    await workbench.shot('container');
    await workbench.runCommand('Swarmscope: Break Something…', /^Crash a container/);
    await workbench.pick('Choose a container', 'solo');
    await workbench.notification('solo crashed');
    await (await page()).locator('#details').waitFor({ state: 'hidden' });
    await workbench.notificationButton('solo crashed', 'Undo');
    await shows('#counts', '1 container');
    await workbench.clearNotifications();
  });

  await step('dragging a service onto a network connects it, and dragging a node onto Pause pauses it', async () => {
    const frame = await page();
    const { mouse } = workbench.page;
    const middle = async (selector) => {
      const { x, y, width, height } = await frame.locator(selector).first().boundingBox();
      return [x + Math.min(width / 2, 60), y + Math.min(height / 2, 18)];
    };
    /** Drags the selected object. */
    const drag = async (to) => {
      await mouse.move(...(await middle('.here')));
      await mouse.down();
      await mouse.move(900, 500, { steps: 4 });
      await mouse.move(...(await to()), { steps: 4 });
      await workbench.shot('dragged');
      await mouse.up();
    };
    await choose('frontend', 'Network');
    const rail = await middle('.here');
    await choose('web', 'Service');
    await drag(() => rail);
    await shows('#details-facts dd', 'frontend');
    await workbench.notification('web is on the network frontend');
    await workbench.clearNotifications();
    await choose('swarm-2', 'Node');
    await drag(() => middle('[data-drop=pause]'));
    await shows('#details-facts dd', 'Pause');
    await workbench.notificationButton('swarm-2 is paused', 'Undo');
    await workbench.notification('Undone: Pause swarm-2');
    await workbench.clearNotifications();
    await shows('#details-facts dd', 'Active');
  });
}

async function navigateAndTrace(workbench, step) {
  const { page, shows } = topologyActions(workbench);

  await step(
    'arrow keys move through the topology with spoken labels, Enter opens details and Escape closes them',
    async () => {
      const frame = await page();
      const here = () => frame.evaluate(() => document.activeElement?.getAttribute('aria-label'));
      await frame.locator('#details-close').click();
      await workbench.until(async () => /^Node, swarm-2, worker/.test(await here()), 'the focus to be on the node');
      await workbench.press('Home', 'ArrowDown');
      assert.match(await here(), /^Task, web\.\d, Running, swarm-1/);
      await workbench.press('Enter');
      await shows('#details-kind', 'Task');
      await frame.waitForFunction(() => document.activeElement?.textContent === 'Why Here?');
      await workbench.press('Escape');
      await frame.locator('#details').waitFor({ state: 'hidden' });
      assert.match(await here(), /^Task, web\.\d/);
    },
  );

  await step('the topology traces an HTTP request from the selected task to the task that responds', async () => {
    const frame = await page();
    await frame.locator('#trace-open').click();
    await frame.locator('#trace-what').fill('http://web/');
    await frame.locator('#trace-what').press('Enter');
    await shows('#details-actions', 'status 200');
    assert.match((await frame.locator('#details-stops li').allInnerTexts()).join('\n'), /web\.\d port 80/);
    await workbench.shot('traced');
    await frame.locator('#trace-open').click();
  });
}

async function exportAndShowTables(workbench, step) {
  const { page, shows } = topologyActions(workbench);

  await step('the topology is saved as SVG and as PNG', async () => {
    await (await page()).locator('#save').click();
    await (await page()).locator('#svg').click();
    await workbench.question('Save the picture');
    await workbench.press('Enter');
    await workbench.notification('The picture is saved in map.svg');
    const text = fs.readFileSync(path.join(workbench.folder, 'map.svg'), 'utf8');
    assert.match(text, /^<svg .*>web\.1<.*<\/svg>\s*$/s);
    await (await page()).locator('#save').click();
    await (await page()).locator('#png').click();
    await workbench.question('Save the picture');
    await workbench.press('Enter');
    await workbench.notification('The picture is saved in map.png');
    const png = fs.readFileSync(path.join(workbench.folder, 'map.png'));
    assert.equal(png.subarray(1, 4).toString(), 'PNG');
    // The PNG has twice the screen's resolution and covers the whole picture.
    const [width, height] = [png.readUInt32BE(16), png.readUInt32BE(20)];
    const stage = await (await page()).locator('#ground').boundingBox();
    assert.equal(width, Math.ceil(stage.width) * 2);
    assert.ok(height > 600 && png.length > 20_000, `${width} × ${height}, ${png.length} bytes`);
    await workbench.clearNotifications();
  });

  await step(
    'the topology is accessible in every theme, and its tables list the same tasks and containers',
    async () => {
      const frame = await page();
      await frame.locator('#find').fill('');
      for (const theme of ['light', 'contrast', 'dark']) {
        await workbench.theme(theme);
        await frame.locator('[data-view=nodes]').click();
        assert.deepEqual(await workbench.accessibility('body', frame), []);
        await workbench.shot(theme);
      }
      await frame.locator('[data-view=table]').click();
      await shows('#tables caption', 'Containers without a Service · 1');
      await shows('#tables caption', 'Tasks · 6');
      assert.equal(await frame.locator('#tables table').last().locator('tbody tr', { hasText: 'Running' }).count(), 6);
      assert.deepEqual(await workbench.accessibility('body', frame), []);
      await workbench.shot('table');
    },
  );
}

async function showPast(workbench, step) {
  const { page, shows } = topologyActions(workbench);

  await step(
    "going back in time re-runs the topology's trace, and its tab title updates even in the background",
    async () => {
      const frame = await page();
      await frame.locator('[data-view=nodes]').click();
      await frame.locator('#trace-open').click();
      await frame.locator('#trace-from').selectOption({ index: 1 });
      await frame.locator('#trace-what').fill('web');
      await frame.locator('#trace-what').press('Enter');
      await shows('#details-actions', 'NOERROR');
      await workbench.runCommand('Swarmscope: Swarm Time…', /^\s*Timeline/);
      const timeline = await workbench.webview('#axis');
      const when = timeline.locator('tr', { hasText: 'Create network' }).last().locator('button').first();
      await when.click();
      await frame.locator('#details').waitFor({ state: 'hidden' });
      await workbench.shot('nobody-to-ask');
      const tab = (text) => workbench.page.locator('.tabs-container .tab', { hasText: text });
      await tab(/Map · PAST/).waitFor();
      await workbench.learn('Manual');
      await timeline.locator('#now').click();
      await tab(/^Map$/).waitFor();
    },
  );
}
