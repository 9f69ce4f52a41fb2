// Follows an operator through a large, unhealthy swarm on a small screen, and counts the clicks.
import assert from 'node:assert/strict';
import path from 'node:path';
import { countActions } from './count-actions.mjs';
import { connect } from './real-engine.mjs';
import { request, serveSickSwarm, sickServices } from './sick-swarm.mjs';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 } };
export const follows = 'doctor';

export default async function walk(workbench, step) {
  const sick = Object.keys(sickServices);
  const labels = () => workbench.visibleLabels('Services');
  const shows = (wanted) => workbench.until(async () => `${await labels()}` === `${wanted}`, `the rows ${wanted}`);
  const socket = path.join(workbench.dataDir, 'sick.sock');
  const engine = await serveSickSwarm(socket);
  const inspect = async (name) => (await request(socket, { method: 'GET', path: `/services/${name}` })).body;
  try {
    await step('all unhealthy services of a large swarm are listed first, with correct task counts', async () => {
      await workbench.openContainer('Swarmscope');
      await connect(workbench, socket, 'Read only');
      await workbench.until(
        async () => `${(await labels()).slice(0, sick.length).sort()}` === `${sick}`,
        'the sick rows',
      );
      await workbench.row('Services', /^monitoring_agent.*0\/4/);
      await workbench.row('Services', /^mail_db.*0\/1/);
      assert.match((await workbench.ownStatusItems()).join('|'), /^[^|]*REAL: swarm-1[^|]*READ ONLY\s*$/);
      assert.equal(await workbench.page.getByText('sick.sock').filter({ visible: true }).count(), 0);
      assert.equal(await workbench.tree('Stacks').count(), 0);
      await workbench.clearNotifications();
      await workbench.shot('sick');
    });

    await step("a crashed service's log opens in at most two clicks", async () => {
      const actions = await countActions(workbench, async () => {
        await workbench.rowAction('Services', /^shop_payments/, 'Show Logs');
        await workbench.outputShows(/\d\d:\d\d:\d\d\spayments\.1\s.*FATAL:\sDATABASE_URL/);
      });
      assert.ok(actions >= 1 && actions <= 2, `${actions} actions`);
      await workbench.shot('log');
    });

    await step('Show Logs explains why a service has no log lines', async () => {
      await workbench.runCommand('Swarmscope: Show Logs');
      assert.match(
        (await workbench.choices('Choose a service or a task'))[0],
        /^analytics_warehouse ?0\/1 · no node has/,
      );
      await workbench.shot('logs-list');
      await workbench.pick('Choose a service or a task', 'ci_artifacts');
      await workbench.outputShows(/no\scontainer\shas\sstarted[\s\S]*disk==ssd/);
      await workbench.shot('no-log');
    });

    await step('a paused update is rolled back in three clicks from a read-only connection', async () => {
      const before = await labels();
      const actions = await countActions(workbench, async () => {
        const { text } = await workbench.tooltip('Services', /^shop_checkout/);
        assert.match(text, /docker service rollback shop_checkout\s+Roll Back.*Update Image.*Show Logs.*Copy Command/);
        await workbench.shot('hover');
        await workbench.hoverLink(/Roll Back to [\w./:-]+/.exec(text)[0]);
        await workbench.dialog(/Allow changes to swarm-1( \(\d\))?\?/, 'Allow Changes');
        await workbench.dialog('shop_checkout', 'Roll Back');
        await workbench.until(
          async () => /^rollback/.test((await inspect('shop_checkout')).UpdateStatus.State),
          'the rollback',
        );
      });
      assert.equal(actions, 3);
      await request(socket, { method: 'POST', path: '/lab/clock/step', body: { milliseconds: 60_000 } });
      await workbench.hoverShows('Services', /^shop_checkout\s*2\/2/, /Image:\s\S*checkout:1\.4/);
      assert.deepEqual(await labels(), before, 'no row has moved');
      await workbench.themeOfShots('light');
      await workbench.shot('rolled-back-light');
    });

    await step("a doctor's problem has a button that starts its fix", async () => {
      await workbench.viewAction('Services', 'Diagnose This Swarm');
      const page = await workbench.webview('#report');
      await page.getByRole('button', { name: 'Edit Node Labels…' }).waitFor();
      await workbench.shot('problems-light');
      await page.getByRole('button', { name: 'Edit Node Labels…' }).click();
      await workbench.question('Choose a node');
      await workbench.press('Escape');
    });

    await step(
      'the service filter can show only unhealthy services, and an empty result offers to clear it',
      async () => {
        await workbench.viewAction('Services', 'Filter Services');
        await workbench.pick('Type a name, an image', 'Only failing services');
        await shows(sick.filter((name) => name !== 'shop_checkout'));
        await workbench.viewAction('Services', 'Clear the Filter');
        await workbench.viewAction('Services', 'Filter Services');
        await workbench.answer('Type a name, an image', 'nothing-like-this');
        assert.doesNotMatch(await workbench.welcome('Services'), /no services yet/i);
        await workbench.welcomeButton('Services', 'Clear the Filter');
      },
    );

    await step('the service filter matches text, and Go to Service finds a service by its port', async () => {
      await workbench.viewAction('Services', 'Filter Services');
      await workbench.answer('Type a name, an image', 'postgres ci');
      await shows(['ci_db']);
      await workbench.shot('filtered-light');
      await workbench.runCommand('Swarmscope: Go to Service…');
      await workbench.question('Type a name, an image');
      await workbench.quickInput.fill('9090');
      await workbench.until(async () => (await workbench.choices('Type a name, an image')).length === 1, 'one match');
      await workbench.shot('go-to-light');
      await workbench.press('Enter');
      await workbench.until(
        async () => (await (await workbench.row('Services', /^prometheus/)).getAttribute('aria-selected')) === 'true',
        'the selected row',
      );
      await workbench.shot('found-light');
      await workbench.runCommand('Swarmscope: Disconnect and Return to the Simulation');
    });
  } finally {
    engine.kill();
  }
}
