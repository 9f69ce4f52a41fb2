// Edits a stack of the example repository beside the preview of its connections, and then plans the edit.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { options as projectOptions } from './project.walk.mjs';

export const options = projectOptions;
export const follows = 'project';

export default async function walk(workbench, step) {
  const { page } = workbench;
  // The walk before this one leaves a mistake in the project file.
  fs.copyFileSync(path.join(options.folder, 'swarmscope.yml'), path.join(workbench.folder, 'swarmscope.yml'));

  let map;
  const arrows = (status) => map.locator(`#map .arrow[data-status="${status}"]`);
  const underlines = page.locator('.squiggly-error, .squiggly-warning');
  const count = (locator, wanted) =>
    workbench.until(async () => (await locator.count()) === wanted, `${wanted} of ${locator}`);
  const remove = async (line, column, text) => {
    await workbench.goTo(line, column);
    await workbench.press(...[...text].map(() => 'Shift+ArrowRight'));
    await workbench.press('Delete');
  };
  const removeNetwork = () => remove(6, 20, ', default');
  const shots = async (name) => {
    await workbench.shot(name);
    await workbench.themeOfShots('light');
    await workbench.shot(`${name}-light`);
    await workbench.themeOfShots('dark');
  };

  await step("the button in a stack file's title shows it among the other stacks, and deploys nothing", async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.openFile('shop/stack.yml');
    await page.locator('.editor-actions [aria-label^="Preview Map"]').click();

    map = await workbench.webview('#map .box[data-name="shop_cache"]');
    await map.locator('#map .box[data-name="proxy_traefik"]').waitFor();
    assert.equal(await arrows('fails').count(), 0);
    assert.deepEqual(await workbench.rowTexts('Services'), []);
    await workbench.shot('sound');
  });

  await step('removing a network turns the arrow red with one underline, and Undo turns it green', async () => {
    const working = await arrows('works').count();
    await removeNetwork();
    await count(arrows('fails'), 1);
    await count(underlines, 1);
    await shots('broken');

    await workbench.press('Mod+Z');
    await count(arrows('works'), working);
    await count(underlines, 0);
  });

  await step('during a syntax error the last map stays, marked as old', async () => {
    const note = map.locator('#map-note', { hasText: 'This map is old' });
    await remove(6, 29, ']');
    await note.waitFor();
    assert.ok(await map.locator('#map .box[data-name="shop_cache"]').isVisible());
    await workbench.shot('old');

    await workbench.press('Mod+Z');
    await note.waitFor({ state: 'hidden' });
  });

  await step(
    'a fault that only a trial finds has a link to its line, and an underline also without the preview',
    async () => {
      await remove(6, 16, 'edge, ');
      await arrows('fails').first().waitFor();
      await count(underlines, 1);
      await arrows('fails').locator('text').first().click();
      await workbench.shot('selected');
      await map.locator('[data-declaration]').click();
      await workbench.statusItem('Ln 10,');

      await page.locator('.tab', { hasText: 'Map of shop' }).click({ button: 'middle' });
      await count(underlines, 1);
      await workbench.runCommand('File: Revert File');
      await count(underlines, 0);
    },
  );

  await step("an arrow of the running swarm opens its stack file's line", async () => {
    await workbench.runCommand('Swarmscope: Run All Stacks');
    await (await workbench.webview('#stack-list li')).locator('button.primary').click();
    await workbench.notification('All stacks are deployed');
    await workbench.clearNotifications();

    map = await workbench.webview('#map .box[data-name="shop_cache"]');
    await arrows('works')
      .locator('text', { hasText: /^shop\./ })
      .click();
    await map.locator('[data-declaration]').click();
    await workbench.statusItem('Ln 10,');
    await workbench.runCommand('View: Close All Editors');
  });

  await step('the plan draws the broken arrow, links to its line, and asks DNS in the planned state', async () => {
    await workbench.openFile('shop/stack.yml');
    await removeNetwork();
    await workbench.runCommand('Swarmscope: Plan Stack');
    await workbench.pick('Choose the swarm to plan', /The current swarm/);

    const plan = await workbench.webview('figure svg');
    assert.match(await plan.locator('figure').textContent(), /cache:6379/);
    await shots('plan');
    await plan.getByText('Ask DNS').first().click();
    await plan.getByText('After this deployment, cache doesn’t resolve from shop_web.').waitFor();
    assert.deepEqual(await workbench.accessibility('main', plan), []);
    await plan.getByText('Compare with the running swarm').first().scrollIntoViewIfNeeded();
    await shots('plan-dns');

    await plan.getByRole('link', { name: 'stack.yml:5' }).click();
    await workbench.statusItem('Ln 5,');
    await workbench.runCommand('File: Revert File');
  });

  await step('without a project file, the preview finds the other stacks by itself', async () => {
    await workbench.page.locator('.editor-actions [aria-label^="Preview Map"]').click();
    map = await workbench.webview('#map .box[data-name="shop_cache"]');
    fs.rmSync(path.join(workbench.folder, 'swarmscope.yml'));

    await map.locator('#map-note', { hasText: /example values: .*DOMAIN/ }).waitFor();
    await map.locator('#map .box[data-name="proxy_traefik"]').waitFor();
  });
}
