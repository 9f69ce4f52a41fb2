// Goes back in the cluster's history and continues from there. Then saves the history as a file and opens that file.
import assert from 'node:assert/strict';
import path from 'node:path';
import { makeNetwork, makeWeb } from './web-service.mjs';

export const options = { theme: 'dark', viewport: { width: 1280, height: 900 }, settings: { 'swarmscope.speed': 10 } };

export default async function walk(workbench, step) {
  const panel = () => workbench.webview('#axis');
  const services = () => workbench.rowTexts('Services');

  await step('the timeline lists each change and the client that made it', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await makeNetwork(workbench, 'backend');
    await makeWeb(workbench, 'backend');
    await workbench.clearNotifications();
    await workbench.runCommand('Swarmscope: Swarm Time…', /^\s*Timeline/);
    const page = await panel();
    const created = page.locator('tr', { hasText: 'Create service web' });
    await created.waitFor();
    assert.match(await created.innerText(), /Editor/);
    await page.locator('tr', { hasText: 'web.1: running' }).first().waitFor();
    await workbench.shot('present');
    assert.deepEqual(await workbench.accessibility('body', page), []);
  });

  await step('choosing an earlier moment shows the past in all views, marked as PAST and read-only', async () => {
    const page = await panel();
    await page.locator('tr', { hasText: 'Create network backend' }).locator('button').first().click();
    await workbench.statusItem('PAST');
    await workbench.until(async () => (await services()).length === 0, 'the services to be gone');
    await workbench.row('Networks', 'backend');
    await page.locator('#where', { hasText: 'PAST' }).waitFor();
    await workbench.runCommand('Swarmscope: Create Network…');
    await workbench.answer('Name of the network', 'late');
    await workbench.question('this is the past');
    await workbench.shot('refused');
    await workbench.press('Escape');
    await workbench.shot('past');
    assert.deepEqual(await workbench.accessibility('body', page), []);
  });

  await step('one click in the timeline returns to the present, with nothing lost', async () => {
    await (await panel()).locator('#now').click();
    await workbench.row('Services', /^web/);
  });

  await step('Show in Timeline jumps to a moment of a task, and filters the timeline to that task', async () => {
    await workbench.expand('Services', /^web/);
    await workbench.rowMenu('Services', /^Task 1/, 'Show in Timeline');
    await workbench.question('Choose an event in the history of web.1');
    await workbench.shot('history');
    await workbench.quickRow('web.1: Starting').click();
    await workbench.statusItem('PAST');
    const page = await panel();
    await page.locator('#only', { hasText: 'web.1' }).waitFor();
    assert.equal(await page.locator('tr', { hasText: 'web.2' }).count(), 0);
    await workbench.row('Services', /^Task 1.*Starting/);
    await workbench.runCommand('Swarmscope: Show Map');
    await workbench.activeTab('Map · PAST');
    await workbench.shot('topology');
    await page.locator('#now').click();
    await page.locator('#all').click();
  });

  await step(
    'the swarm can continue from an earlier event chosen by keyboard, and return to the old history',
    async () => {
      const page = await panel();
      await page.locator('#axis').focus();
      await workbench.press('Home');
      await workbench.until(async () => (await services()).length === 0, 'the beginning');
      await workbench.themeOfShots('light');
      await workbench.shot('past-light');
      await page.locator('#fork').click();
      await workbench.notification('The simulation continues from');
      assert.deepEqual(await services(), []);
      await workbench.shot('forked');
      await workbench.notificationButton('The simulation continues from', 'Return to the Previous History');
      await workbench.row('Services', /^web/);
    },
  );

  await step('an old history can be removed from the timeline', async () => {
    await (await panel()).locator('#branches').selectOption({ label: 'Remove old histories of the swarm…' });
    await workbench.pick('Choose which old histories of the swarm to remove', /^1\. With “Continue from/);
    await workbench.dialog('Remove this old history of the swarm', 'Remove');
    await (await panel()).locator('#branches').waitFor({ state: 'hidden' });
    await workbench.row('Services', /^web/);
  });

  await step(
    "Share This Swarm saves a file with the history, which can be viewed and opened as the user's swarm",
    async () => {
      await workbench.runCommand('Swarmscope: Share This Swarm…');
      await workbench.question('Save the Swarm');
      // The dialog fills in a proposed name after a delay, and loses input that is typed too early.
      const value = () => workbench.quickInput.inputValue();
      await workbench.until(async () => (await value()).endsWith('.swarmscope'), 'the proposed name');
      const file = path.join(workbench.folder, 'bug.swarmscope');
      await workbench.until(async () => {
        await workbench.quickInput.fill(file);
        await new Promise((resolve) => setTimeout(resolve, 500));
        return (await value()) === file;
      }, 'the name in the dialog');
      await workbench.press('Enter');
      await workbench.notificationButton('Saved as bug.swarmscope', 'Open the File');
      await workbench.activeTab('bug.swarmscope');
      const page = await workbench.webview('dl');
      await page.locator('td', { hasText: 'Create service web' }).waitFor();
      await workbench.statusItem('FILE: bug.swarmscope');
      await workbench.shot('file');
      // This page has no accessibility check, because it allows no scripts.
      await page.locator('a', { hasText: 'Open as My Swarm' }).click();
      await workbench.notification('now uses bug.swarmscope as your simulated swarm');
      await workbench.row('Services', /^web/);
      await workbench.shot('taken-over');
    },
  );
}
