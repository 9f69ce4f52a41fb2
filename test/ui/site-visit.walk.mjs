// A first visit to the website on a laptop: its introduction and its three suggested actions.
import assert from 'node:assert/strict';
import { SiteTab } from './site-tab.mjs';

export const Place = SiteTab;
export const options = { viewport: { width: 1366, height: 768 } };

export default async function walk(site, step) {
  const { page } = site;
  const press = (name) => page.getByRole('button', { name }).click();

  await step("the website's introduction fits on one line, and docker service ls fits the terminal", async () => {
    await site.shows('dns', 'which forwards to 5 tasks');
    const about = await page.getByText('A simulated Docker Swarm in this tab').boundingBox();
    assert.ok(about.height < 24, `the sentence is ${about.height} pixels high`);
    await press('List the services');
    await page.locator('.xterm-rows > div', { hasText: /demo_proxy.*8080->8080\/tcp/ }).waitFor();
    await site.shot('list');
  });

  await step('"Add three tasks" updates the topology, and the DNS answer marks the new tasks', async () => {
    await press('Add three tasks');
    await site.shows('topology', '16 tasks');
    await site.shows('dns', 'The DNS answer has changed since your query: virtual IP · 5 tasks → virtual IP · 8 tasks');
    assert.equal(await page.frameLocator('#dns').locator('.target.new').count(), 3);
    await site.shot('scaled');
  });

  await step('"Drain a node" runs the command, and the topology shows the node as drained', async () => {
    await press('Drain a node');
    await page.locator('.screen', { hasText: '--availability drain swarm-3' }).waitFor();
    const topology = page.frameLocator('#topology');
    await topology.locator('[data-view=table]').click();
    await topology.locator('tr', { hasText: /^swarm-3.*Drain/ }).waitFor();
  });
}
