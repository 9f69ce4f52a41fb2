// Tests all node states, the time controls and Start Over, in the light theme.
import assert from 'node:assert/strict';
import { makeWeb } from './web-service.mjs';
export const options = { theme: 'light', viewport: { width: 1366, height: 768 }, settings: { 'swarmscope.speed': 10 } };
export const follows = 'scenarios';

const rowLike = (workbench, view, text) =>
  workbench.until(async () => (await workbench.rowTexts(view)).find((row) => text.test(row)), `${text} in ${view}`);

export default async function walk(workbench, step) {
  await step('Create Service starts a service with three tasks', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await makeWeb(workbench);
    await workbench.shot('web');
  });

  await step("Drain Node moves a node's tasks and can be undone, and a paused node can be activated", async () => {
    await workbench.rowAction('Nodes', 'swarm-3', 'Drain Node');
    await rowLike(workbench, 'Nodes', /^swarm-3 Drain · 0 tasks · worker/);
    await rowLike(workbench, 'Services', /^web 3\/3/);
    await workbench.notification('swarm-3 is drained');
    await workbench.shot('drained');
    await workbench.notificationButton('swarm-3 is drained', 'Undo');
    await rowLike(workbench, 'Nodes', /^swarm-3 1 task · worker/);
    await workbench.rowMenu('Nodes', 'swarm-3', 'Pause Node');
    await rowLike(workbench, 'Nodes', /^swarm-3 Pause · 1 task · worker/);
    await workbench.rowAction('Nodes', 'swarm-3', 'Activate Node');
    await rowLike(workbench, 'Nodes', /^swarm-3 1 task · worker/);
  });

  await step("a worker can be promoted and demoted, but the last manager can't be demoted", async () => {
    await workbench.rowMenu('Nodes', 'swarm-2', 'Promote Node to Manager');
    await rowLike(workbench, 'Nodes', /^swarm-2 \d+ tasks? · manager/);
    await workbench.shot('promoted');
    await workbench.rowMenu('Nodes', 'swarm-2', 'Demote Node to Worker');
    await rowLike(workbench, 'Nodes', /^swarm-2 \d+ tasks? · worker/);
    await workbench.clearNotifications();
    await workbench.rowMenu('Nodes', 'swarm-1', 'Demote Node to Worker');
    await workbench.notification('last manager of the swarm');
    await workbench.shot('last-manager');
    await workbench.clearNotifications();
  });

  await step('a powered-off node becomes Down after its missed heartbeats, and its tasks move', async () => {
    await workbench.rowMenu('Nodes', 'swarm-2', 'Power Node Off');
    await rowLike(workbench, 'Nodes', /^swarm-2 Off · Down · \d+ tasks? · worker/);
    await rowLike(workbench, 'Services', /^web 3\/3/);
    await workbench.expand('Services', /^web/);
    await workbench.shot('down');
    await workbench.rowAction('Nodes', 'swarm-2', 'Power Node On');
    await rowLike(workbench, 'Nodes', /^swarm-2 0 tasks · worker/);
  });

  await step('a node that comes back offers to spread the tasks, which the palette finds too', async () => {
    await workbench.notification('has swarm-2 back');
    await workbench.shot('back');
    await workbench.notificationButton('has swarm-2 back', 'Rebalance Tasks');
    await rowLike(workbench, 'Nodes', /^swarm-2 1 task · worker/);
    await workbench.webview('.verdict:has-text("Done after")');
    await workbench.runCommand('View: Close All Editors');
    await workbench.runCommand('Swarmscope: Rebalance Tasks');
    await workbench.notification('would spread the tasks no better');
  });

  await step('a removal needs no confirmation, and Undo and Redo go back and forth', async () => {
    await workbench.rowMenu('Services', /^web/, 'Remove Service…');
    await workbench.welcome('Services');
    await workbench.shot('removed');
    await workbench.notificationButton('Removed: web', 'Undo');
    await rowLike(workbench, 'Services', /^web 3\/3/);
    await workbench.shot('undone');
    await workbench.notificationButton('Undone: Remove service web', 'Redo');
    await workbench.welcome('Services');
    await workbench.runCommand('Swarmscope: Undo');
    await rowLike(workbench, 'Services', /^web 3\/3/);
  });

  await step('a lost quorum is named once, beside the node that is off, and Undo brings it back', async () => {
    await workbench.rowMenu('Nodes', 'swarm-2', 'Promote Node to Manager');
    await rowLike(workbench, 'Nodes', /^swarm-2 \d+ tasks? · manager/);
    await workbench.rowMenu('Nodes', 'swarm-1', 'Power Node Off');
    await rowLike(workbench, 'Nodes', /^No (quorum|leader)/);
    await rowLike(workbench, 'Nodes', /^swarm-1 Off · \d+ tasks? · manager/);
    const shown = await workbench.page.locator('.monaco-workbench').innerText();
    assert.equal(shown.match(/No (quorum|leader)/g).length, 1);
    await workbench.shot('no-quorum-light');
    await workbench.themeOfShots('dark');
    await workbench.shot('no-quorum-dark');
    await workbench.themeOfShots('light');

    await workbench.runCommand('Swarmscope: Undo');
    await rowLike(workbench, 'Nodes', /^swarm-1 \d+ tasks? · leader/);
    await workbench.runCommand('Swarmscope: Undo');
    await rowLike(workbench, 'Nodes', /^swarm-2 \d+ tasks? · worker/);
  });

  await step('Create Network takes flags', async () => {
    await workbench.runCommand('Swarmscope: Create Network…');
    await workbench.question('Name of the network');
    await workbench.quickInput.fill('back --subnet 10.9.0.0/24 --internal');
    await workbench.question('docker network create --driver overlay back --subnet');
    await workbench.shot('network-flags');
    await workbench.press('Enter');
    await workbench.hoverShows('Networks', /^back/, '10.9.0.0/24');
  });

  await step('Add Node refuses a duplicate name and adds a node, and Remove Node removes it', async () => {
    await workbench.runCommand('Swarmscope: Add Node…');
    await workbench.pick('Role of the new node', 'worker');
    await workbench.question('Host name of the new node');
    await workbench.question(/docker swarm join --token WORKER_TOKEN [\d.]+:2377/);
    await workbench.shot('add-node');
    await workbench.quickInput.fill('swarm-1');
    await workbench.quick.getByText('Another node has this name. Choose a different one.').waitFor();
    await workbench.shot('name-taken');
    await workbench.quickInput.fill('spare');
    await workbench.press('Enter');
    await workbench.row('Nodes', 'spare');
    await workbench.clearNotifications();
    await workbench.rowMenu('Nodes', 'spare', 'Remove Node…');
    await workbench.until(
      async () => !(await workbench.rowTexts('Nodes')).some((row) => row.startsWith('spare')),
      'the node to go',
    );
  });

  await step(
    'scaling waits while time is paused and completes after a time step, and the speed can be changed',
    async () => {
      await workbench.viewAction('Nodes', 'Pause Time');
      await workbench.statusItem('paused');
      await workbench.rowMenu('Services', /^web/, 'Scale Service…');
      await workbench.answer('Number of tasks', '5');
      await rowLike(workbench, 'Services', /^web [0-4]\/5/);
      await workbench.statusItem('time is paused');
      await workbench.shot('paused');
      await workbench.viewAction('Nodes', 'Step Time');
      await (await workbench.statusItem(/nodes.*paused/)).click();
      await workbench.question('Simulated time');
      await workbench.shot('time-actions');
      await workbench.quickRow(/Advance time by/).click();
      await workbench.answer('Duration, such as', '20s');
      await rowLike(workbench, 'Services', /^web 5\/5/);
      await workbench.runCommand('Swarmscope: Swarm Time…', /Speed/);
      await workbench.question('Speed of simulated time');
      await workbench.shot('speeds');
      await workbench.quickRow(/^2×/).click();
      await workbench.statusItem('2×');
    },
  );

  await step('the extension host uses almost no processor time once the swarm has settled', async () => {
    await workbench.clearNotifications();
    // About 20 ms of processor time is normal. An endless polling loop would never get below the limit.
    await workbench.until(async () => {
      const before = await workbench.extensionHostTime();
      await workbench.page.waitForTimeout(2_000);
      return (await workbench.extensionHostTime()) - before < 200;
    }, 'two quiet seconds');
  });

  await step('Start Over creates a new empty swarm, and Undo returns to the previous one', async () => {
    await workbench.runCommand('Swarmscope: Start Over…');
    await workbench.welcome('Services');
    await workbench.row('Nodes', 'swarm-3');
    await workbench.shot('started-over');
    await workbench.notificationButton('This is a new swarm', 'Undo');
    await rowLike(workbench, 'Services', /^web 5\/5/);
  });
}
