// Shows the topology of a large, unhealthy swarm on a laptop screen, and finds the database and the unhealthy services.
import assert from 'node:assert/strict';
import { sickServices, simulateSickSwarm } from './sick-swarm.mjs';

export const options = { viewport: { width: 1366, height: 768 } };
export const follows = 'dns';

export default async function walk(workbench, step) {
  const page = () => workbench.webview('#counts');
  const sick = Object.keys(sickServices);

  await step('the topology counts the unhealthy services, and can filter its table to them', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await simulateSickSwarm(workbench);
    await workbench.runCommand('Swarmscope: Show Map');
    const frame = await page();
    const button = frame.getByRole('button', { name: `${sick.length} failing services` });
    await button.waitFor();
    await workbench.shot('opened');
    await frame.locator('[data-view=nodes]').click();
    await workbench.shot('nodes');
    await frame.locator('[data-view=networks]').click();
    await workbench.shot('networks');
    await button.click();
    await frame.locator('[data-view=table]').click();
    const names = frame.locator('#tables table').nth(2).locator('tbody th');
    await workbench.until(async () => (await names.count()) === sick.length, 'the sick services');
    assert.deepEqual(await names.allInnerTexts(), sick);
    await button.click();
    await frame.locator('[data-view=nodes]').click();
    await workbench.themeOfShots('light');
    await workbench.shot('light');
  });

  await step("a click on the database's task group in the topology selects its service", async () => {
    const frame = await page();
    await frame.locator('#find').fill('shop_db.1');
    await frame.locator('#find').press('Enter');
    await frame.locator('#details-facts dd', { hasText: 'swarm-2' }).first().waitFor();
    // The details narrow the diagram, and its tasks move in the next frame.
    const widthOf = (selector) => frame.locator(selector).evaluate((element) => element.clientWidth);
    await workbench.until(async () => (await widthOf('#canvas')) === (await widthOf('#stage')), 'the new layout');
    await workbench.shot('database');
    const { x, y } = await frame.locator('.here').boundingBox();
    await workbench.page.mouse.click(x + 8, y + 8);
    await frame.locator('#details-kind', { hasText: 'Service' }).waitFor();
    assert.equal(await frame.locator('#details-title').innerText(), 'shop_db');
  });

  await step('Ask DNS in the topology resolves the selected service from a task of the same stack', async () => {
    await (await page()).locator('#details-actions button', { hasText: 'More…' }).click();
    await workbench.menuItem('Ask DNS…');
    const panel = await workbench.webview('#name');
    await panel.locator('#summary.good', { hasText: 'the virtual IP of shop_db' }).waitFor();
    assert.match(await panel.locator('#from option:checked').textContent(), /^shop_/);
    await workbench.shot('asked');
  });
}
