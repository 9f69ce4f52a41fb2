// Follows a lesson on a laptop's screen, restarts it, and returns to the user's own swarm.
import assert from 'node:assert/strict';
import { createService } from './web-service.mjs';

export const follows = 'restore';
export const options = { viewport: { width: 1366, height: 768 } };

export default async function walk(workbench, step) {
  const { page } = workbench;
  const cellItem = (text) => page.locator('.cell-status-item', { hasText: text }).first();
  const scroll = async (pixels) => {
    await page
      .locator('.notebookOverlay')
      .first()
      .hover({ position: { x: 8, y: 200 } });
    for (let left = Math.abs(pixels); left > 0; left -= 50) await page.mouse.wheel(0, Math.sign(pixels) * 120);
  };
  const runFirstCell = async () => {
    await page.locator('.code-cell-row').first().hover();
    await page.locator('.code-cell-row .run-button-container .action-label').first().click();
  };
  const shots = async (name) => {
    for (const theme of ['light', 'dark']) {
      await workbench.themeOfShots(theme);
      await workbench.shot(`${name}-${theme}`);
    }
  };

  await step('a new change withdraws Redo, which the palette has too', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.runCommand('Swarmscope: Drain Node');
    await workbench.pick('Choose a node', 'swarm-2');
    await workbench.notificationButton('swarm-2 is drained', 'Undo');
    await workbench.notification('Undone: Drain swarm-2');
    await workbench.runCommand('Swarmscope: Redo');
    await workbench.notification('Redone: Drain swarm-2');
    await workbench.runCommand('Swarmscope: Undo');
    await workbench.notification('Undone: Drain swarm-2');

    await createService(workbench, { name: 'mine' });
    await workbench.row('Services', /^mine/);
    await workbench.runCommand('Swarmscope: Redo');
    await workbench.notification('There is no change to redo');
    await workbench.row('Services', /^mine/);
  });

  await step('old histories have names', async () => {
    await workbench.runCommand('Swarmscope: Swarm Time…', /^\s*Timeline/);
    const timeline = await workbench.webview('#branches');
    await timeline.locator('#branches').selectOption({ label: 'Remove old histories of the swarm…' });
    // Earlier walks may have left more histories than the list has room for.
    await workbench.question('Choose which old histories');
    await workbench.quickInput.fill('Drain swarm-2');
    await workbench.quickRow(/With “Drain swarm-2” · no services/).waitFor();
    await workbench.shot('histories');
    await workbench.press('Escape');
    await shots('timeline');
    await workbench.runCommand('View: Toggle Panel Visibility');
  });

  await step('after an error, a cell shows the whole message, its state and the hint', async () => {
    await workbench.learn('1. Your first service');
    await workbench.welcome('Services');
    await page.locator('.pane-header', { hasText: /Services.*Lesson/ }).waitFor();
    await cellItem('Do It for Me').click();
    await cellItem(/^\s*Done/).waitFor();
    const notebook = await workbench.webview('.output');
    await notebook
      .getByText(/converged/)
      .first()
      .waitFor();

    // Without the service, the next step's commands fail.
    await workbench.runCommand('Swarmscope: Undo');
    await workbench.notification('Undone: Create service web');
    await scroll(500);
    await cellItem('Do It for Me').click();
    const error = notebook.locator('.output code', { hasText: /not found|no such service/i });
    await error.waitFor();
    await cellItem('Hint').waitFor();
    await page.locator('.code-cell-row .view-lines', { hasText: /Not\sdone\syet:\sthere\sis\sno/ }).waitFor();
    await workbench.shot('error');
    assert.ok(
      await error.evaluate((code) => code.getBoundingClientRect().right <= window.innerWidth),
      'the error fits',
    );
    for (const text of ['Not done yet', 'Hint', 'Do It for Me']) {
      const fits = await cellItem(text).evaluate((item) => {
        const bar = item.closest('.cell-status-left').getBoundingClientRect();
        return item.scrollWidth <= item.clientWidth && item.getBoundingClientRect().right <= bar.right + 1;
      });
      assert.ok(fits, `"${text}" fits`);
    }
    await cellItem('Hint').click();
    await workbench.notification('takes the name of the service');
    await shots('error-and-hint');
  });

  await step('Start Over restarts the lesson', async () => {
    await scroll(-1000);
    await workbench.runCommand('Swarmscope: Start Over…');
    await workbench.notification('The lesson starts again');
    await workbench.welcome('Services');
    await cellItem(/^\s*Done/).waitFor({ state: 'hidden' });
    await cellItem('Not done yet').waitFor();
    await page.locator('.cell-status-item .codicon-notebook-state-success').first().waitFor({ state: 'hidden' });
    await shots('restarted');
  });

  await step("the user's own swarm comes back, and the lesson's cells can't touch it", async () => {
    await workbench.runCommand('Swarmscope: Leave the Lesson');
    await workbench.row('Services', /^mine/);
    await runFirstCell();
    await workbench.notification('This lesson isn’t running');
    await shots('left');
    assert.equal(await workbench.rows('Services', /^web/).count(), 0);
  });

  await step('an example leaves the lesson, and starts nothing while a port of it is taken', async () => {
    await createService(workbench, { name: 'holder', settings: { 'Publish ports': '8080:80' } });
    await workbench.learn('1. Your first service');
    await workbench.welcome('Services');
    await workbench.learn('Web app behind a proxy');
    await workbench.row('Services', /^mine/);
    await workbench.notification('It needs the port 8080, which your service holder uses');
    await shots('no-room');
    assert.equal(await workbench.rows('Services', /^demo/).count(), 0);

    await workbench.notificationButton('It needs the port 8080', 'Start on a New Swarm');
    await workbench.row('Services', /^demo.*\/13/);
  });

  await step(
    'a mystery takes the place of an unfinished lesson only after a question, and hints lead to its end',
    async () => {
      await workbench.runCommand('View: Close All Editors');
      await workbench.runCommand('Swarmscope: Learn…');
      await workbench.question('Go on with the selected lesson');
      await page.locator('.quick-input-list .monaco-list-row.focused', { hasText: '1. Your first service' }).waitFor();
      await workbench.shot('course');
      await workbench.learnRow('Solve a Mystery…');
      await workbench.answer('The same number gives the same mystery', '5');
      await workbench.dialog('Give up the unfinished lesson “Your first service”', 'Start the New Lesson');

      await workbench.row('Services', /^orders\s*1\/1/);
      await cellItem('Hint').click();
      await workbench.notificationButton('Begin with the name', 'Next Hint');
      await workbench.notification('These commands show the cause');
      await shots('mystery');
      assert.equal(await workbench.rows('Services', /reach/).count(), 0);
      await workbench.notificationButton('These commands show the cause', 'Let the Views Explain');
      await workbench.row('Services', /^shop.*reach orders/);

      await cellItem('Do It for Me').click();
      await page.locator('.monaco-dialog-box', { hasText: 'shop and orders share no network' }).waitFor();
      await shots('solved');
      await workbench.dialog('You finished the lesson “Mystery 5”', 'Return to My Swarm');
      await workbench.row('Services', /^demo/);
    },
  );

  await step('the tutorial leaves the lesson too', async () => {
    await workbench.learn('Lose a worker');
    await workbench.welcome('Services');
    await workbench.learn('Tutorial');
    await workbench.row('Services', /^demo/);
  });
}
