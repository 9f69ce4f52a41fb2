// A newcomer's first steps from the palette: forms, a crashing service's row, the DNS panel and the aliases.
import assert from 'node:assert/strict';
import { changeSettings, makeNetwork } from './web-service.mjs';

export const options = { viewport: { width: 1366, height: 768 }, settings: { 'swarmscope.speed': 10 } };

export default async function walk(workbench, step) {
  await findCommands(workbench, step);
  await createServices(workbench, step);
  await explainAddresses(workbench, step);
}

async function type(workbench, text) {
  await workbench.runCommand('Swarmscope: Create Service…');
  await workbench.question('Type a service name');
  await workbench.quickInput.fill(text);
}

async function findCommands(workbench, step) {
  await step('the trees and the status bar say that the swarm is simulated', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await workbench.statusItem('Simulated swarm · 3 nodes');
    for (const view of ['Nodes', 'Services', 'Networks'])
      await workbench.page.locator('.pane-header', { hasText: new RegExp(`${view}.*Simulated swarm`) }).waitFor();
    await workbench.shot('empty');
  });

  await step('the palette finds commands by the words that a newcomer types', async () => {
    const wanted = {
      convert: 'Convert a Compose File',
      compare: 'Compare Nodes',
      gossip: 'Show NetworkDB',
      'round robin': 'Update Service',
      snippet: 'New Stack File',
      rebalance: 'Rebalance Tasks',
      lesson: 'Learn',
    };
    for (const [word, title] of Object.entries(wanted))
      await workbench.until(
        async () => (await workbench.commands(word)).join().includes(title),
        `${title} for ${word}`,
      );

    const maps = (await workbench.commands('Swarmscope map')).filter((title) => /\bMap\b/.test(title));
    assert.deepEqual(maps, ['Swarmscope: Show Map']);
  });
}

async function createServices(workbench, step) {
  await step('a misspelt image creates nothing until the user chooses one', async () => {
    await makeNetwork(workbench, 'web');
    await type(workbench, 'ngin');
    await workbench.press('Enter');
    await workbench.question('Add the image, such as nginx.');

    await workbench.quickInput.fill('postgress');
    await workbench.question(/Type the image after the name.*--name postgress .*IMAGE/);
    await workbench.quickRow('postgres').waitFor();
    await workbench.shot('misspelt');
    await workbench.press('Escape');
  });

  await step('"postgres" and Enter asks for the password, and then runs PostgreSQL', async () => {
    await type(workbench, 'postgres');
    await workbench.press('Enter');
    await workbench.question('doesn’t start without the variable POSTGRES_PASSWORD');
    await workbench.quickInput.fill('hunter2hunter2');
    await workbench.question('--env');
    assert.doesNotMatch(await workbench.quick.innerText(), /hunter2/);
    await workbench.shot('password');

    await workbench.press('Enter');
    await workbench.row('Services', /^postgres\s*1\/1 · postgres:latest$/);
    assert.equal((await workbench.rowTexts('Services')).length, 1);
  });

  await step('drscale takes SERVICE=NUMBER, and drvip says that a service has no virtual IP', async () => {
    await type(workbench, 'web nginx');
    await workbench.press('Enter');
    await workbench.row('Services', /^web\s*1\/1/);
    await workbench.runCommand('Swarmscope: Open Swarm Terminal');
    await workbench.terminalShows(/[$#] *$/);
    await workbench.terminalType('drscale web=4 -d; docker service create -d --name db postgres; drvip db');
    await workbench.terminalShows(/db has no virtual IP/);
    await workbench.row('Services', /^web\s*4\/4/);
    await workbench.runCommand('View: Toggle Panel Visibility');
  });

  await step("every click on a crashing service's row opens its page, which names the missing variable", async () => {
    await workbench.row('Services', /^db\s*exits/);
    await workbench.clearNotifications();
    for (let round = 0; round < 20; round++) {
      for (const name of ['web', 'db']) {
        await (await workbench.row('Services', new RegExp(`^${name}`))).locator('.label-name').click();
        await workbench.activeTab(name);
      }
    }
    assert.doesNotMatch((await workbench.notifications()).join(), /command not found/);

    const page = await workbench.webview('#service h1');
    await page.locator('.cause', { hasText: 'needs the variable POSTGRES_PASSWORD' }).waitFor();
    assert.match(await page.locator('#tasks h2 .term').getAttribute('title'), /^A task is/);
    assert.deepEqual(await workbench.accessibility('body', page), []);
    await workbench.hoverShows('Networks', 'ingress', 'Ingress is the built-in network');
    await workbench.shot('crashed');
    await workbench.runCommand('View: Close All Editors');
  });
}

async function explainAddresses(workbench, step) {
  const panel = () => workbench.webview('#name');
  const isInView = (selector) => (frame) =>
    frame.locator(selector).evaluate((found) => found.getBoundingClientRect().bottom <= window.innerHeight);

  await step('the DNS panel says that "web" is the service, and shows the steps after one click', async () => {
    await workbench.rowMenu('Services', /^web/, 'Ask DNS…');
    const frame = await panel();
    await frame.locator('#summary.good', { hasText: 'This is the service web, and not the network' }).waitFor();
    await workbench.shot('virtual-ip');

    const hasFirstStep = isInView('#trace > :nth-child(2)');
    await frame.getByRole('button', { name: 'Steps of the lookup' }).click();
    await workbench.until(() => hasFirstStep(frame), 'the first step');
    await workbench.shot('steps');
  });

  await step('after a switch to dnsrr, the DNS panel explains the fifth address', async () => {
    await workbench.runCommand('Swarmscope: Update Service…', 'web');
    await workbench.question('Press Enter to finish');
    await workbench.quickInput.fill('round robin');
    await workbench.quickRow('Endpoint mode').waitFor();
    await changeSettings(workbench, { 'Endpoint mode': 'dnsrr' });
    await workbench.question('Press Enter to finish');
    await workbench.press('Enter');

    const frame = await panel();
    await frame.locator('#summary.bad', { hasText: '5 addresses, one of which is an old virtual IP' }).waitFor();
    await frame.locator('#history .again').first().click();
    await frame.locator('#history li').nth(1).waitFor();
    assert.deepEqual(await frame.locator('button.primary:visible').allInnerTexts(), ['Look Up tasks.web']);
    await workbench.clearNotifications();
    for (const theme of ['light', 'dark']) {
      await workbench.theme(theme);
      await frame.locator(`body.vscode-${theme}`).waitFor();
      assert.deepEqual(await workbench.accessibility('body', frame), []);
      await workbench.shot(`old-vip-${theme}`);
    }
  });
}
