// Plans a rolling update: changes its settings, compares two update orders, previews a bad image, applies the update
// and watches it.
import assert from 'node:assert/strict';
import { makeWeb } from './web-service.mjs';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 }, settings: { 'swarmscope.speed': 5 } };

export default async function walk(workbench, step) {
  const page = () => workbench.webview('#scrubber');
  const shows = async (selector, text) => (await page()).locator(selector, { hasText: text }).first().waitFor();

  await step("ORCH-85: a service's menu plans its rolling update on a simulated copy", async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await makeWeb(workbench);
    await workbench.clearNotifications();
    await workbench.rowMenu('Services', 'web', 'Watch or Plan Rolling Update');
    await shows('.verdict', /Done after .* the number of running tasks drops from 3 to 2/);
    await workbench.shot('plan');
  });

  await step('the update planner states the outage of replacing all tasks at once', async () => {
    const parallelism = (await page()).locator('.updateParallelism input');
    const before = await parallelism.inputValue();
    await parallelism.fill('0');
    await shows('.verdict', /web is down for about \d+ to \d+ seconds, plus the time/);
    await workbench.shot('outage');
    await parallelism.fill(before);
    await shows('.verdict', /drops from 3 to 2$/);
  });

  await step(
    'the update planner compares two update orders, and shows that a failing image pauses the update',
    async () => {
      const frame = await page();
      await frame.locator('#compare').click();
      await shows('.side:nth-child(2) .verdict', 'the update keeps 3 or more tasks running');
      await frame.locator('.side:nth-child(1) .image input').fill('nginx:1.28');
      await frame.locator('.side:nth-child(1) .check input').check();
      await shows('.side:nth-child(1) .verdict', 'Paused after');
      await shows('.side:nth-child(1) .command', 'docker service update --image nginx:1.28 web');
      await workbench.shot('compare');
      for (const theme of ['light', 'contrast', 'dark']) {
        await workbench.theme(theme);
        assert.deepEqual(await workbench.accessibility('body', frame), []);
        await workbench.shot(theme);
      }
      await frame.locator('[data-form=table]').click();
      await shows('.side:nth-child(1) td', /runs → .* failed/);
      assert.deepEqual(await workbench.accessibility('body', frame), []);
      await frame.locator('[data-form=picture]').click();
      await frame.locator('#compare').click();
    },
  );

  await step('the update planner applies the planned update and shows its progress', async () => {
    const frame = await page();
    await frame.locator('.check input').uncheck();
    await shows('.verdict', 'Done after');
    await frame.locator('.updateDelay input').fill('10s'); // Makes the update slow enough to watch.
    await frame.locator('[data-act=apply]').click();
    await shows('.verdict', 'Running for');
    await workbench.shot('watch');
    await shows('.verdict', 'Done after');
    await workbench.shot('past');
  });

  await step("the update planner's tab shows the same update after a reload", async () => {
    await workbench.reload();
    await shows('#service', 'web');
    await shows('.verdict', 'Done after');
    await shows('.moment', '3 of 3 run');
  });
}
