// Creates services in the forms and the terminal, and asks DNS about them.
import assert from 'node:assert/strict';
import { changeSettings, makeNetwork, openMore } from '../web-service.mjs';

async function type(workbench, text) {
  await workbench.runCommand('Swarmscope: Create Service…');
  await workbench.question('Type a service name');
  await workbench.quickInput.fill(text);
}

export async function createServices(workbench, step) {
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

  await step('Create Service needs only a name and an image, and offers the other settings under More…', async () => {
    await type(workbench, 'draft nginx:1.27');
    await openMore(workbench);
    await changeSettings(workbench, { Replicas: '2' });
    await workbench.question('Press Enter to finish');
    await workbench.shot('create-more');
    await workbench.quick.locator('[aria-label^="Back"]').click();
    await workbench.question('Type a service name and choose an image');
    assert.equal(await workbench.quickInput.inputValue(), 'draft nginx:1.27');
    await workbench.quickInput.fill('site nginx:1.27');
    await openMore(workbench);
    await changeSettings(workbench, { 'Publish ports': '8080:80' });
    await workbench.quick.getByText('nginx:1.27 · 2 replicas').waitFor();
    await workbench.shot('create-summary');
    await workbench.press('Enter');
    await workbench.row('Services', /^site\s*2\/2/);
  });

  await step('Create Service refuses a port that another service publishes, and accepts a free one', async () => {
    await type(workbench, 'other nginx');
    await workbench.question('--name other ');
    await openMore(workbench);
    await changeSettings(workbench, { 'Publish ports': '8080:80' });
    await workbench.question('site already publishes port 8080');
    await workbench.shot('port-refused');
    await workbench.answer(': Publish ports', '8081:80');
    await workbench.question('Press Enter to finish');
    await workbench.press('Enter');
    await workbench.row('Services', /^other\s*1\/1/);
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

export async function explainAddresses(workbench, step) {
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
    for (const theme of ['dark', 'light']) {
      await workbench.theme(theme);
      await frame.locator(`body.vscode-${theme}`).waitFor();
      assert.deepEqual(await workbench.accessibility('body', frame), []);
      await workbench.shot(`old-vip-${theme}`);
    }
    await workbench.runCommand('View: Toggle Panel Visibility');
    await workbench.runCommand('View: Close All Editors');
  });
}
