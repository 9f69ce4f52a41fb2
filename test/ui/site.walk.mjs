import assert from 'node:assert/strict';
import { SiteTab } from './site-tab.mjs';

export const Place = SiteTab;
export const options = { viewport: { width: 1024, height: 768 } };

export default async function walk(site, step) {
  const { page } = site;
  await step(
    'the website opens with the example running and its name resolved, without accessibility findings',
    async () => {
      await site.shows('topology', '13 tasks');
      await site.shows('dns', 'the virtual IP of demo_go-demo, which forwards to 5 tasks');
      await site.shot('first');
      assert.deepEqual(await site.accessibility(), []);
    },
  );

  await step("the website's map follows a broken connection that the terminal adds and removes", async () => {
    const arrow = (status) => page.frameLocator('#topology').locator(`.arrow[data-status="${status}"]`).first();
    await arrow('works').waitFor({ state: 'attached' });
    assert.equal(await arrow('fails').count(), 0);

    await site.type('docker service create -d --name lost -e URL=http://demo_go-demo:8080 nginx');
    await arrow('fails').waitFor({ state: 'attached' });
    await site.shot('broken');
    await site.type('docker service rm lost');
    await arrow('fails').waitFor({ state: 'detached' });
  });

  await step('a "+2" button in the topology expands its group, and Show less collapses it', async () => {
    const topology = page.frameLocator('#topology');
    await topology.locator('[data-view=nodes]').click();
    // The groups fold only where they lack room.
    await page.setViewportSize({ ...options.viewport, height: 560 });
    const more = topology.getByRole('button', { name: /^\+\d/ }).first();
    await more.click();
    await more.waitFor({ state: 'detached' });
    await site.shot('unfolded');
    await topology.getByRole('button', { name: 'Show less' }).click();
    await more.waitFor();
    await page.setViewportSize(options.viewport);
  });

  await step("the DNS panel and the topology's trace report a blocked port and its fix", async () => {
    const [dns, topology] = [page.frameLocator('#dns'), page.frameLocator('#topology')];
    await site.type('iptables -A INPUT -p udp --dport 4789 -j DROP; echo closed-$?');
    await page.locator('.screen', { hasText: 'closed-0' }).waitFor();
    await dns.locator('#name').press('Enter');
    await site.shows('dns', 'Open 4789/udp');
    await topology.locator('#trace-open').click();
    await topology.locator('#trace-what').fill('go-demo');
    await topology.locator('#trace-what').press('Enter');
    await site.shows('topology', 'Open 4789/udp');
    await site.shot('trouble');
    await topology.locator('#trace-open').click();
    await site.type('iptables -F');
  });

  await step(
    "the website's DNS panel follows changes from the terminal, and its fix types a command there",
    async () => {
      const dns = page.frameLocator('#dns');
      await dns.locator('#watch-toggle').click();
      await site.type('docker service scale -d demo_go-demo=0');
      await dns.getByRole('button', { name: 'Scale demo_go-demo…' }).click();
      await page.locator('.screen', { hasText: 'docker service scale demo_go-demo=' }).waitFor();
      await site.type('2 -d');
      await dns.locator('#summary', { hasText: 'forwards to 2 tasks' }).waitFor();
      await site.shot('watch');
      await page.getByRole('button', { name: 'Timeline' }).click();
      await site.shows('timeline', 'Present');
      await site.shot('timeline');
    },
  );

  await step('the website works offline after the first visit', async () => {
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}));
    await page.context().setOffline(true);
    await page.evaluate(() => history.replaceState(null, '', '#empty'));
    // Only this reload forgets the swarm.
    await page.addInitScript(() => {
      if (window !== top || sessionStorage.getItem('cleared')) return;
      sessionStorage.clear();
      sessionStorage.setItem('cleared', 'yes');
    });
    await page.reload();
    await site.prompt();
    await site.type('docker service create -d --name web --replicas 2 nginx');
    await site.shows('topology', '2 tasks');
  });

  await step('containers on the website can mount files created in its terminal', async () => {
    await site.type(
      'mkdir /data; cat /etc/hostname > /data/f; docker run -q --rm -v /data:/d alpine sed s/^/on-/ /d/f',
    );
    await page.locator('.screen', { hasText: 'on-swarm-1' }).waitFor();
  });

  await step(
    "a website lesson ticks a completed step, survives a reload, and restores the user's swarm when it ends",
    async () => {
      await page.selectOption('#lessons', 'first-service');
      await page.getByRole('button', { name: 'Do It for Me' }).click();
      await page.locator('#steps .done').waitFor();
      await page.waitForFunction(() => JSON.parse(sessionStorage.getItem('swarmscope.swarm')).lesson?.done === 1);
      await page.reload();
      await page.locator('#steps .done').waitFor();
      await site.shows('topology', '1 task');
      await site.shot('lesson-after-reload');
      await page.getByRole('button', { name: 'Leave the Lesson' }).click();
      await site.shows('topology', '2 tasks');
    },
  );

  await step('a shared link opens the same swarm in another browser', async () => {
    await page.getByRole('button', { name: 'Share…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Share This Swarm' });
    await dialog.waitFor();
    const link = await dialog.getByLabel('Link to this swarm').inputValue();
    const other = await site.visit({ link });
    await site.shows('topology', '1 service', other);
    await site.type('docker service ls', other);
    await other.locator('.screen', { hasText: /replicated +\d\/2/ }).waitFor();
  });
}
