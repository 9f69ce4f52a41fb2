// Tests large clusters. Chaos asks which services to copy, and a simulation that exceeds its memory limit stops without
// harming the editor and can be reopened.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export const options = {
  theme: 'dark',
  viewport: { width: 1280, height: 800 },
  settings: { 'swarmscope.speed': 100, 'swarmscope.memoryLimit': 64 },
};
export const follows = 'first-minutes';

export default async function walk(workbench, step) {
  const { keyboard } = workbench.page;
  const grown = (text) =>
    workbench.until(async () => (await workbench.rowTexts('Services')).some((row) => row.startsWith(text)), text);

  await step(
    'a chaos run on more than 500 tasks asks which services to copy, and refuses too large a selection',
    async () => {
      await workbench.openContainer('Swarmscope');
      await workbench.row('Nodes', 'swarm-1');
      // The view's button would open it on the focused row, and an earlier walk may have left a worker there.
      await workbench.runCommand('Swarmscope: Open Swarm Terminal');
      await workbench.terminalShows(/\$$/);
      await workbench.page.locator('.terminal-wrapper.active .xterm-helper-textarea').focus();
      await keyboard.insertText(
        'docker service create -d --name api nginx; docker service create -d --name web --replicas 501 nginx',
      );
      await keyboard.press('Enter');
      await grown('web 501/501');
      await workbench.runCommand('Swarmscope: Run Chaos on a Copy…');
      await workbench.pick('duration in simulated time', '10 minutes');
      await workbench.answer('Enter a random seed', '7');
      await workbench.question('Choose the services to copy, with up to 500 tasks in total');
      await workbench.shot('asked');
      await workbench.pick('too large to copy', 'web');
      // The earlier selection is kept, so a second click on web deselects it.
      await workbench.question('These services have 501 tasks');
      await workbench.shot('too-many');
      await workbench.pick('too large to copy', 'web', 'api');
      const report = await workbench.webview('td');
      await report.locator('h2', { hasText: 'Faults' }).waitFor();
      await workbench.shot('report');
    },
  );

  const scale = async () => {
    await workbench.rowMenu('Services', /^web/, 'Scale Service…');
    await workbench.answer('Number of tasks', '80000');
  };
  const outgrow = async () => {
    await scale();
    await workbench.notification('more memory than its limit of 64 MB');
  };

  await step('exceeding the memory limit ends only the simulation, and Undo Last Change restores it', async () => {
    await outgrow();
    await workbench.shot('ended');
    assert.match(await workbench.welcome('Nodes'), /not running[\s\S]*Open Again/);
    await workbench.notificationButton('more memory than its limit of 64 MB', 'Undo Last Change');
    await grown('web 501/501');
    await workbench.press('Escape');
  });

  await step(
    'after the memory limit is raised, the swarm reopens and scales without running out of memory',
    async () => {
      await outgrow();
      await workbench.press('Escape');
      await workbench.runCommand('Preferences: Open Settings (UI)');
      await workbench.page.locator('.settings-editor .monaco-editor').first().waitFor();
      await keyboard.insertText('swarmscope.memoryLimit');
      const setting = workbench.page.locator('.settings-editor .setting-item-contents', { hasText: 'Memory Limit' });
      const limit = setting.locator('.setting-item-control input');
      await limit.fill('2048');
      await workbench.shot('setting');
      // VS Code saves a setting after a pause in typing.
      const settings = path.join(workbench.dataDir, 'data/User/settings.json');
      await workbench.until(() => fs.readFileSync(settings, 'utf8').includes('2048'), 'the setting to be kept');
      await workbench.until(async () => {
        await workbench.press('Escape');
        return (await workbench.page.locator('.settings-editor:visible').count()) === 0;
      }, 'the settings to close');
      await workbench.welcomeButton('Nodes', 'Open Again');
      // A node's row appears under the pointer, and its hover would cover the services.
      await workbench.page.mouse.move(1, 1);
      await workbench.row('Services', /^web/);
      await workbench.shot('again');
      // If the simulation ended before it responded, the input box is still open.
      await workbench.press('Escape');
      await scale();
      await workbench.until(
        async () => (await workbench.rowTexts('Services')).some((row) => /^web \d+\/80000/.test(row)),
        'the service to be scaled',
      );
      await workbench.page.waitForTimeout(2_000);
      assert.ok(!(await workbench.notifications()).some((text) => text.includes('more memory')));
    },
  );
}
