// The list Learn starts an example and a lesson, and a lens offers the next steps.
import assert from 'node:assert/strict';

export async function tryExample(workbench, step) {
  // Each step brings the topology to the front, so the stack file isn't the active editor.
  const lens = (text) => workbench.page.locator('.codelens-decoration a', { hasText: text }).first().click();
  const tryMore = async (label) => {
    await lens('Try More…');
    await workbench.pick('Choose an action', label);
  };
  let topology;
  const arrow = (ends, status) =>
    topology.locator(`#map .arrow[data-status="${status}"]`).and(topology.getByLabel(ends));
  const toDatabase = /go-demo\b.*go-demo-db/;

  await step('one click starts the example, and the map leads from the outside to its database', async () => {
    await workbench.welcomeButton('Services', 'Learn…');
    await workbench.question('Start with the tutorial');
    assert.match((await workbench.choices('Start with the tutorial'))[0], /^Tutorial/);
    await workbench.shot('learn');
    await workbench.learnRow('Web app behind a proxy');
    await workbench.notification('is running');
    topology = await workbench.webview('#map');
    for (const ends of [/\b80\b.*proxy/, /proxy.*go-demo/, toDatabase]) await arrow(ends, 'works').first().waitFor();
    await topology.locator('#counts', { hasText: '13 tasks' }).waitFor();
    // On a busy machine the tree fills after the notification, so wait for its rows.
    await workbench.row('Services', /^demo\s*\d/);
    await workbench.until(async () => (await workbench.rows('Services').count()) === 6, 'the five services');
    await workbench.shot('started');
  });

  await step('one lens breaks the connection to the database, and another one is the way back', async () => {
    await lens('Break a connection');
    await arrow(toDatabase, 'fails').waitFor();
    await workbench.row('Services', /^go-demo.*reach go-demo-db/);
    await workbench.shot('broken');

    await lens('Reconnect go-demo-db');
    await arrow(toDatabase, 'works').waitFor();
  });

  await step("the DNS panel gives the map's cause, and its repair makes the name resolve", async () => {
    await lens('Break a connection');
    await arrow(toDatabase, 'fails').waitFor();
    await workbench.rowAction('Services', /^go-demo.*reach go-demo-db/, 'Ask DNS…');
    const panel = await workbench.webview('#name');
    await panel.locator('#summary', { hasText: 'NXDOMAIN' }).waitFor();
    const cause = await panel.locator('.cause p').first().innerText();
    assert.match(cause, /share no network/);
    await topology.getByText(cause).first().waitFor({ state: 'attached' });
    await workbench.until(async () => {
      const red = await arrow(toDatabase, 'fails').boundingBox();
      const map = await topology.locator('#map').boundingBox();
      return red.y >= map.y && red.y + red.height <= map.y + map.height;
    }, 'the red arrow to be in view');

    // The fault has one primary button, and the drawing keeps half of its page.
    const primary = (frame) => frame.locator('button.primary:visible');
    await primary(topology).waitFor();
    await workbench.shot('dns-cause');
    assert.equal((await primary(topology).count()) + (await primary(panel).count()), 1);
    const { drawing, button, page } = await primary(topology).evaluate((one) => ({
      drawing: document.querySelector('#map').clientHeight,
      button: one.getBoundingClientRect().bottom,
      page: document.querySelector('main').getBoundingClientRect().bottom,
    }));
    assert.ok(2 * drawing + 1 >= (await topology.evaluate(() => innerHeight)), `the drawing has ${drawing} pixels`);
    assert.ok(button <= page, 'the button is out of view');

    await panel.getByRole('button', { name: 'Fix demo_go-demo → go-demo-db…' }).click();
    await workbench.pick('Choose a fix', 'Add demo_go-demo-db to the network demo_go-demo');
    await workbench.dialog('/data/db', /^(Add|Update)$/);
    // This comes when the update has ended, and would take the place of the next step's notification.
    await workbench.notification('is on the network');
    await panel.locator('#summary.good', { hasText: 'go-demo-db resolves to' }).waitFor();
    await arrow(toDatabase, 'works').waitFor();
    await workbench.shot('dns-repaired');
    await workbench.runCommand('View: Toggle Panel Visibility');
  });

  await step('scaling, draining and updating are in the list of further steps, and scaling can be undone', async () => {
    await workbench.statusItem('1×'); // Time was sped up only until the example was running.
    await tryMore('Scale go-demo');
    await workbench.notificationButton('has 8 replicas', 'Undo');
    await workbench.row('Services', /^go-demo\s*5\/5/);
    await tryMore('Drain swarm-3');
    await workbench.row('Nodes', /swarm-3.*drain/i);
    await topology.locator('[data-view=nodes][aria-pressed=true]').waitFor();
    await workbench.shot('drained');
    await tryMore('Update go-demo');
    await workbench.hoverShows('Services', /^go-demo(?!-db)/, 'vfarcic/go-demo:1.1');
    await workbench.shot('updated');
  });

  await step('the walkthrough shows a picture, and ticks a completed step', async () => {
    await workbench.runCommand('View: Close All Editors'); // The pictures need the space.
    await workbench.runCommand('Welcome: Open Walkthrough...');
    await workbench.quickInput.fill('Swarmscope');
    await workbench.press('Enter');
    const steps = workbench.page.locator('.gettingStartedContainer .getting-started-step');
    await steps.nth(7).waitFor();
    await (await workbench.webview('svg[viewBox="0 0 520 290"]')).locator('svg').waitFor();
    await workbench.shot('walkthrough');
    const dns = steps.nth(2);
    await dns.click();
    await dns.locator('.monaco-button', { hasText: 'Ask DNS' }).click();
    await workbench.until(async () => (await dns.locator('.complete').count()) > 0, 'the step to be ticked');
    await workbench.shot('ticked');
  });

  await step('a lesson ticks a step once the swarm reaches the required state', async () => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.learn('1. Your first service');
    await workbench.page.getByText('Do It for Me').first().click();
    await workbench.page.getByText('Done', { exact: true }).first().waitFor();
    await workbench.row('Services', /^web\s*\d/);
    await workbench.shot('lesson');
  });

  await step("closing the lesson brings the example's swarm back", async () => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.notification('Your own swarm is back');
  });
}
