// Starts in an empty window: the shortest way to a DNS answer, and the words that find a command.
import assert from 'node:assert/strict';
import { countActions } from '../count-actions.mjs';

export async function askFirstQuestion(workbench, step) {
  await step('a new user gets from an empty window to a DNS answer for their own service in five actions', async () => {
    await workbench.openContainer('Explorer');
    const actions = await countActions(workbench, async (countIn) => {
      await workbench.openContainer('Swarmscope');
      await workbench.welcomeButton('Services', 'Create Service');
      await workbench.question('Type a service name');
      await workbench.quickInput.fill('web nginx');
      await workbench.question(/no network yet.*--name web nginx/);
      await workbench.press('Enter');
      await workbench.rowAction('Services', /^web/, 'Ask DNS');
      const panel = await workbench.webview('#name');
      await countIn(panel);
      const fix = panel.getByRole('button', { name: 'Create a Network and Connect web' });
      await fix.waitFor();
      await workbench.shot('no-network');
      await fix.click();
      await panel.locator('#summary.good', { hasText: 'the virtual IP of web, which forwards to 1 task' }).waitFor();
    });
    assert.equal(actions, 5);
    await workbench.shot('answered');
  });

  await step(
    'one click opens the DNS panel from the Services and Networks title bars and from the welcome text',
    async () => {
      const opensPanel = async (click) => {
        await workbench.runCommand('View: Toggle Panel Visibility');
        await workbench.page.locator('.part.panel').waitFor({ state: 'hidden' });
        await click();
        await workbench.webview('#name');
      };
      for (const view of ['Services', 'Networks']) await opensPanel(() => workbench.viewAction(view, 'Ask DNS'));
      await workbench.startOver();
      assert.match(await workbench.welcome('Services'), /No services yet[\s\S]*Create Service/);
      await opensPanel(() => workbench.viewAction('Services', 'Ask DNS'));
      await (await workbench.webview('#name')).locator('#history li').first().waitFor({ state: 'detached' });
      await workbench.shot('cleared');
      await workbench.runCommand('View: Toggle Panel Visibility');
      await workbench.clearNotifications();
    },
  );

  await step('the trees and the status bar say that the swarm is simulated', async () => {
    await workbench.statusItem('Simulated swarm · 3 nodes');
    for (const view of ['Nodes', 'Services', 'Networks'])
      await workbench.page.locator('.pane-header', { hasText: new RegExp(`${view}.*Simulated swarm`) }).waitFor();
    assert.equal((await workbench.ownStatusItems()).length, 1);
    await workbench.shot('empty');
  });

  await step('the palette finds commands by the words that a newcomer types', async () => {
    const wanted = {
      convert: 'Convert a Compose File',
      compare: 'Compare Nodes',
      gossip: 'Compare Nodes',
      snippet: 'New Stack File',
      lesson: 'Learn',
      partition: 'Break Something',
      pause: 'Swarm Time',
      'new stack': 'New Stack File',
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
