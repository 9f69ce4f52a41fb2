// Counts the clicks and text entries of the shortest workflows in the editor, on a small screen.
import assert from 'node:assert/strict';
import path from 'node:path';
import { connect } from './real-engine.mjs';
import { request, serveSickSwarm, sickServices } from './sick-swarm.mjs';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 } };
export const follows = 'doctor';

/** Runs a workflow and returns its number of clicks and entries. An entry is typed text plus Enter. */
async function countActions({ page }, journey) {
  const watch = () => {
    if (globalThis.actions === undefined) {
      addEventListener('pointerdown', (event) => event.isTrusted && globalThis.actions++, true);
      addEventListener(
        'keydown',
        (event) => event.isTrusted && /^(Enter|F1)$/.test(event.key) && globalThis.actions++,
        true,
      );
    }
    globalThis.actions = 0;
  };
  await page.evaluate(watch);
  const frames = [page];
  // A webview has its own events, so the workflow must register each webview that it uses.
  await journey(async (frame) => {
    frames.push(frame);
    await frame.evaluate(watch);
  });
  const counts = await Promise.all(frames.map((frame) => frame.evaluate(() => globalThis.actions)));
  return counts.reduce((sum, count) => sum + count);
}

export default async function walk(workbench, step) {
  await newUserJourneys(workbench, step);
  await operatorJourneys(workbench, step);
}

async function newUserJourneys(workbench, step) {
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
      assert.match(await workbench.welcome('Services'), /No services yet/);
      await opensPanel(() => workbench.viewAction('Services', 'Ask DNS'));
      await (await workbench.webview('#name')).locator('#history li').first().waitFor({ state: 'detached' });
      await workbench.shot('cleared');
      await workbench.runCommand('View: Toggle Panel Visibility');
      await workbench.clearNotifications();
    },
  );

  await step('the palette finds commands by keyword, also the grouped ones', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    for (const [word, title] of Object.entries({
      partition: 'Break Something',
      pause: 'Swarm Time',
      rollback: 'Roll Back',
      'update service': 'Update Service',
      'Swarmscope map': 'Show Map',
      'new stack': 'New Stack File',
    }))
      await workbench.until(
        async () => (await workbench.commands(word)).join().includes(title),
        `${title} for ${word}`,
      );
    assert.equal((await workbench.ownStatusItems()).length, 1);
    await workbench.shot('empty');
  });
}

async function operatorJourneys(workbench, step) {
  const sick = Object.keys(sickServices);
  const labels = () => workbench.visibleLabels('Services');
  const shows = (wanted) => workbench.until(async () => `${await labels()}` === `${wanted}`, `the rows ${wanted}`);
  const socket = path.join(workbench.dataDir, 'sick.sock');
  const engine = await serveSickSwarm(socket);
  const inspect = async (name) => (await request(socket, { method: 'GET', path: `/services/${name}` })).body;
  try {
    await step('all unhealthy services of a large swarm are listed first, with correct task counts', async () => {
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
        await workbench.dialog('shop_checkout', /^(Roll Back|Continue)$/);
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

    await step("a doctor's finding has a button that starts its fix", async () => {
      await workbench.viewAction('Services', 'Diagnose This Swarm');
      const page = await workbench.webview('#report');
      await page.getByRole('button', { name: 'Edit Node Labels…' }).waitFor();
      await workbench.shot('findings-light');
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
