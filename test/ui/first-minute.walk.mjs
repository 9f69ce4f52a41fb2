// A newcomer's first minute: an example runs after one click, and the next steps are one click each.
import assert from 'node:assert/strict';

/** As `npm start` does it. */
export const options = { viewport: { width: 1440, height: 900 }, env: { SWARMSCOPE_FIRST_LOOK: '1' } };

export default async function walk(workbench, step) {
  await step('the views and the README are in front', async () => {
    await workbench.row('Nodes', 'swarm-1');
    const readme = await workbench.webview('h1');
    assert.equal(await readme.locator('h1').innerText(), 'Try a swarm');
    await workbench.shot('first-look');
  });

  await step('one click starts an example next to the topology, within ten seconds', async () => {
    const began = Date.now();
    await workbench.welcomeButton('Services', 'Start with an Example');
    const picture = async () => {
      const topology = await workbench.webview('#counts');
      await topology.locator('#counts', { hasText: '13 tasks' }).waitFor();
      console.log(`    from click to the picture: ${Date.now() - began} ms`);
    };
    const running = async () => {
      await workbench.notification('is running');
      console.log(`    from click to the running example: ${Date.now() - began} ms`);
      await workbench.shot('running');
    };
    // On a busy machine the message may be gone before the picture is there.
    await Promise.all([picture(), running()]);
    await workbench.shot('started');
    const [stack, ...services] = await workbench.rowTexts('Services');
    assert.match(stack, /^demo \d/);
    assert.equal(services.length, 5);
  });

  await step('scale, drain and update are one click each, and can be undone', async () => {
    await workbench.statusItem('1×'); // time ran faster only until the example ran
    await workbench.press('Control+1');
    await workbench.lens('Scale go-demo');
    await workbench.notificationButton('has 8 replicas', 'Undo');
    await workbench.row('Services', /^go-demo\s*5\/5/);
    await workbench.lens('Drain swarm-3');
    await workbench.row('Nodes', /swarm-3.*drain/i);
    await workbench.shot('drained');
    await workbench.lens('Update go-demo');
    await workbench.row('Services', /^go-demo.*vfarcic\/go-demo:1\.1/);
    await workbench.shot('updated');
  });

  await step('the walkthrough shows a picture, and ticks a step that is done', async () => {
    await workbench.runCommand('View: Close All Editors'); // the pictures need room
    await workbench.runCommand('Welcome: Open Walkthrough...');
    await workbench.quickInput.fill('Swarmscope');
    await workbench.press('Enter');
    const steps = workbench.page.locator('.gettingStartedContainer .getting-started-step');
    await steps.nth(6).waitFor();
    await (await workbench.webview('svg[viewBox="0 0 520 290"]')).locator('svg').waitFor();
    await workbench.shot('walkthrough');
    const dns = steps.nth(3);
    await dns.click();
    await dns.locator('.monaco-button', { hasText: 'Ask the DNS' }).click();
    await workbench.until(async () => (await dns.locator('.complete').count()) > 0, 'the step to be ticked');
    await workbench.shot('ticked');
  });

  await step('a lesson ticks a step when the swarm is as it wants', async () => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.runCommand('Swarmscope: Start a Lesson…');
    await workbench.pick('Each lesson uses a new swarm', '1. Your first service');
    await workbench.page.getByText('Do It for Me').first().click();
    await workbench.page.getByText('Done', { exact: true }).first().waitFor();
    await workbench.row('Services', /^web.*nginx/);
    await workbench.shot('lesson');
  });

  await step('a new swarm takes the lesson’s ticks away', async () => {
    await workbench.runCommand('Swarmscope: Start Over…');
    await workbench.dialog('Start over with a new swarm?', 'Start Over');
    await workbench.page.getByText('Done', { exact: true }).first().waitFor({ state: 'hidden' });
  });
}
