// Injects faults from the side bar, and checks the Faults view and the faults' effects.
import assert from 'node:assert/strict';
import { makeNetwork, makeWeb } from './web-service.mjs';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 }, settings: { 'swarmscope.speed': 10 } };
export const follows = 'talk';

export default async function walk(workbench, step) {
  /** Chooses an item from the Break submenu of a row's context menu. */
  async function breakFromMenu(view, text, item) {
    await (await workbench.row(view, text)).click({ button: 'right' });
    const label = (name) => workbench.page.locator('.monaco-menu .action-label', { hasText: name });
    await label(/^Break$/).waitFor();
    await workbench.until(async () => {
      await label(/^Break$/).click();
      return label(item)
        .first()
        .waitFor({ timeout: 1500 })
        .then(() => true);
    }, 'the submenu');
    await workbench.until(async () => {
      await label(item).first().click();
      return label(item)
        .first()
        .waitFor({ state: 'hidden', timeout: 1500 })
        .then(() => true);
    }, 'the menu to close');
  }

  await step('the Faults view is hidden at first, and a network and a service are created for the faults', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    assert.equal(await workbench.tree('Faults').count(), 0);
    await makeNetwork(workbench, 'backend');
    await makeWeb(workbench, 'backend');
    await workbench.clearNotifications();
  });

  await step(
    'a node cut off from gossip is listed under Faults, and differs from the others in Compare Nodes',
    async () => {
      await breakFromMenu('Nodes', 'swarm-3', /^Cut Node Off/);
      await workbench.pick('Choose the traffic to block on swarm-3', 'Gossip (port 7946)');
      await workbench.notification('swarm-3 is cut off: Gossip (port 7946)');
      await workbench.row('Faults', 'swarm-3 is cut off');
      await workbench.rowAction('Services', /^web/, 'Scale Service…');
      await workbench.answer('Number of tasks', '4');
      await workbench.runCommand('Swarmscope: Compare Nodes');
      const page = await workbench.webview('h1:has-text("Compare nodes")');
      await page.locator('h2', { hasText: 'Network backend' }).waitFor();
      await page.locator('td', { hasText: '≠' }).first().waitFor();
      assert.deepEqual((await page.locator('table').last().locator('th').allInnerTexts()).slice(3), [
        'swarm-1',
        'swarm-2',
        'swarm-3',
      ]);
      await workbench.clearNotifications();
      await workbench.shot('compared');
    },
  );

  await step('the Faults view lists dropped large packets, a stale address and a faulty checksum offload', async () => {
    await breakFromMenu('Nodes', 'swarm-2', /^Drop Large Packets/);
    await workbench.pick('Choose which packets are dropped', 'Packets larger than 1400 bytes');
    await workbench.row('Faults', 'The path to swarm-2 drops large packets');
    await workbench.runCommand('Swarmscope: Break Something…', /^Stop a task and leave/);
    await workbench.pick('Choose a container', /^web\.1/);
    await workbench.row('Faults', 'web.1 left a stale DNS record');
    await workbench.runCommand('Swarmscope: Break Something…');
    await workbench.shot('network');
    await workbench.pick('Choose a fault', /checksum offload/);
    await workbench.pick(/node/i, /^swarm-1/);
    await workbench.row('Faults', 'swarm-1 has a faulty checksum offload');
    await workbench.themeOfShots('light');
    await workbench.shot('network-light');
    await workbench.themeOfShots('dark');
  });

  await step('the Faults view lists slow and failing pulls, and Heal Everything clears all faults', async () => {
    await workbench.runCommand('Swarmscope: Break Something…');
    await workbench.pick('Choose a fault', 'Slow down image pulls…');
    await workbench.pick('Choose how much to slow down image pulls', '10 times slower than normal');
    await workbench.row('Faults', 'Image pulls are slow');
    await workbench.runCommand('Swarmscope: Break Something…', /^Make pulls/);
    await workbench.pick('Enter the image that nodes should fail to pull', /^nginx/);
    await workbench.row('Faults', /Pulls of nginx.* fail/);
    await workbench.shot('pulls');
    await workbench.runCommand('Swarmscope: Heal Everything');
    await workbench.tree('Faults').waitFor({ state: 'hidden' });
  });

  await step('a node without IPVS is listed under Faults until it is healed', async () => {
    await workbench.runCommand('Swarmscope: Break Something…', /^Disable IPVS/);
    await workbench.pick(/node/i, /^swarm-3/);
    await workbench.row('Faults', 'swarm-3 has no IPVS');
    await workbench.runCommand('Swarmscope: Heal Everything');
    await workbench.tree('Faults').waitFor({ state: 'hidden' });
  });

  await step('a chaos run with a given seed ends with a report', async () => {
    await workbench.runCommand('Swarmscope: Run Chaos on a Copy…');
    await workbench.pick('duration in simulated time', '10 minutes');
    await workbench.answer('Enter a random seed', '7');
    await workbench.webview('h2:has-text("Faults")');
    await workbench.shot('chaos');
    await workbench.themeOfShots('light');
    await workbench.shot('chaos-light');
    await workbench.themeOfShots('dark');
  });
}
