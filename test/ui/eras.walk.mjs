// Looks at each view with an engine from before swarm mode. It follows no walk, because the next ones would keep its era.
import assert from 'node:assert/strict';

export const options = {
  theme: 'light',
  viewport: { width: 1366, height: 768 },
  settings: { 'swarmscope.speed': 10, 'swarmscope.era': '1.9' },
};

export default async function walk(workbench, step) {
  await step('TALK-3: the status bar names the old era, and the views offer only what it has', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.statusItem('Docker 1.9');
    await workbench.until(
      async () => /Services came with Docker 1\.12/.test(await workbench.welcome('Services')),
      'why',
    );
    await workbench.runCommand('Swarmscope: Create Service…');
    await workbench.notification('Docker 1.9 has no swarms or services');
    await workbench.clearNotifications();

    await workbench.viewAction('Nodes', 'Show Map');
    const map = await workbench.webview('#empty button:has-text("Learn…")');
    assert.match(await map.locator('#empty').innerText(), /Docker 1\.9 has no swarms/);
    await workbench.runCommand('Swarmscope: Ask DNS…');
    const panel = await workbench.webview('#name');
    await panel.locator('#start', { hasText: 'Docker 1.9 has no services' }).waitFor();
    await workbench.shot('empty');
    await panel.getByRole('button', { name: 'Open Swarm Terminal' }).click();
  });

  await step('TALK-3: the DNS panel finds a container in the hosts file, where dig finds nothing', async () => {
    await workbench.terminalType('docker network create -d overlay multi');
    await workbench.row('Networks', 'multi');
    await workbench.terminalType('for n in db util; do docker run -d --name $n --net multi nginx; done; echo up-$?');
    await workbench.terminalShows('up-0');

    await workbench.runCommand('Swarmscope: Ask DNS…');
    const panel = await workbench.webview('#name');
    await panel.locator('#start').getByRole('button', { name: 'db' }).click();
    await panel.locator('#summary.good', { hasText: 'The address comes from /etc/hosts' }).waitFor();
    assert.match(await panel.locator('#answer').innerText(), /NXDOMAIN/);
    await workbench.themeOfShots('dark');
    await workbench.shot('hosts');
  });
}
