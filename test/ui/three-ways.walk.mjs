// Goes from Learn… through the talk's three eras, and asks the DNS panel the same question in each.
import assert from 'node:assert/strict';
import { doStep } from './lesson-steps.mjs';
import { createService } from './web-service.mjs';

export const follows = 'lesson';
export const options = { viewport: { width: 1366, height: 768 }, settings: { 'swarmscope.speed': 60 } };

export default async function walk(workbench, step) {
  const panel = () => workbench.webview('#name');
  const ask = async (name, sentence) => {
    await workbench.runCommand('Swarmscope: Ask DNS…');
    const frame = await panel();
    const util = frame.locator('#from option', { hasText: /^util/ }).first();
    await frame.locator('#from').selectOption(await util.getAttribute('value'));
    await frame.locator('#name').fill(name);
    await frame.locator('#name').press('Enter');
    await frame.locator('#summary', { hasText: sentence }).waitFor();
    await workbench.shot(name);
    await workbench.runCommand('View: Toggle Panel Visibility');
  };
  const start = async (version, file) => {
    await workbench.learn(`Three ways to find a name: Docker ${version}`);
    const question = workbench.page.locator('.monaco-dialog-box');
    await question
      .or(workbench.page.locator('.tab', { hasText: file }))
      .first()
      .waitFor();
    if (await question.isVisible()) await workbench.dialog('Give up the unfinished lesson', 'Start the New Lesson');
    await workbench.page.locator('.cell-status-item:visible', { hasText: 'Not done yet' }).waitFor();
    await workbench.page
      .locator('.cell-status-item:visible', { hasText: /^\s*Done/ })
      .first()
      .waitFor({ state: 'hidden' });
  };

  await step("the user's own swarm has a DNS answer, and a search for the meetup finds its five lessons", async () => {
    await workbench.openContainer('Swarmscope');
    await createService(workbench, { name: 'util' });
    await workbench.row('Services', /^util\s*1\/1/);
    await ask('mine', 'mine');

    await workbench.runCommand('Swarmscope: Learn…');
    await workbench.question('or type to search');
    await workbench.shot('learn');
    await workbench.quickInput.fill('meetup');
    await workbench.until(async () => (await workbench.choices('or type to search')).length === 5, 'five rows');
    await workbench.press('Escape');
  });

  await step('in Docker 1.9, the answer comes from the hosts file, and goes stale', async () => {
    await start('1.9', 'hosts-file');
    await doStep(workbench);
    await doStep(workbench);
    await ask('go-demo-db', /resolves to 10\.0\.0\.3 \(go-demo-db on swarm-2\)\. The address comes from \/etc\/hosts/);
    await doStep(workbench);
    await ask('go-demo-db', 'resolves to 10.0.0.3 (go-demo-db, gone)');
  });

  await step('in Docker 1.10, the DNS answers with the container', async () => {
    await start('1.10', 'embedded-dns');
    await doStep(workbench);
    await ask('go-demo-db', /go-demo-db resolves to 10\.0\.0\.3 \(go-demo-db on swarm-2\)\.(?! The address)/);

    await workbench.runCommand('Swarmscope: Break Something…');
    await workbench.pick('Choose a fault', 'Turn off the key-value store');
    await workbench.row('Faults', 'The key-value store is off');
  });

  await step('in Docker 1.12, the DNS answers with the virtual IP', async () => {
    await start('1.12', 'swarm-mode');
    await doStep(workbench);
    await ask('go-demo-db', 'the virtual IP of go-demo-db');
  });

  await step("the user's own DNS history is back after the lessons", async () => {
    await workbench.runCommand('Swarmscope: Leave the Lesson');
    await workbench.runCommand('Swarmscope: Ask DNS…');
    const history = (await panel()).locator('#history li');
    await history.filter({ hasText: 'mine' }).waitFor({ state: 'attached' });
    assert.equal(await history.count(), 1);
  });
}
