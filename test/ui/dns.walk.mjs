// Uses the DNS panel: keyboard, completion, history, bulk queries, small windows and all themes.
import assert from 'node:assert/strict';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import http from 'node:http';
import path from 'node:path';
import Docker from 'dockerode';
import { connect, serve } from './real-engine.mjs';
import { createService, makeNetwork, makeWeb } from './web-service.mjs';

export const options = { theme: 'light', viewport: { width: 1280, height: 800 }, settings: { 'swarmscope.speed': 10 } };
export const follows = 'first-minutes';

/** Returns helpers that operate the DNS panel. */
function panelActions(workbench) {
  const panel = () => workbench.webview('#name');
  /** Opens the form's menu and returns one of its elements. */
  const more = async (selector) => {
    const menu = (await panel()).locator('#more');
    if ((await menu.getAttribute('open')) === null) await menu.locator('summary').click();
    return menu.locator(selector);
  };
  const count = async () => (await panel()).locator('#history li').count();
  const grows = async (before) => workbench.until(async () => (await count()) > before, 'an answer');
  const ask = async (name, sentence) => {
    const frame = await panel();
    await frame.locator('#name').fill(name);
    await frame.locator('#name').press('Enter');
    await frame.locator('#summary', { hasText: sentence }).waitFor();
  };
  return { panel, more, count, grows, ask };
}

export default async function walk(workbench, step) {
  await queryNames(workbench, step);
  await watchChanges(workbench, step);
  await applyFixes(workbench, step);
  await resizeAndReload(workbench, step);
  await queryRealSwarm(workbench, step);
}

async function queryNames(workbench, step) {
  const { panel, more, grows } = panelActions(workbench);

  await step('the side bar creates a network and a service on it for the DNS queries', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await makeNetwork(workbench, 'backend');
    await makeWeb(workbench, 'backend');
    await workbench.clearNotifications();
  });

  await step('the DNS panel completes names, queries on Enter, and has the right Tab order', async () => {
    await workbench.runCommand('Swarmscope: Ask DNS…');
    const frame = await panel();
    await frame.locator('#from option').first().waitFor({ state: 'attached' });
    await workbench.shot('empty');
    for (const name of ['web', 'tasks.web', 'web.backend'])
      await frame.locator(`#names option[value="${name}"]`).waitFor({ state: 'attached' });
    await workbench.until(() => frame.evaluate(() => document.activeElement?.id === 'name'), 'the name to have focus');
    await workbench.page.keyboard.type('tasks.web');
    await workbench.press('Enter');
    await grows(0);
    assert.match(await frame.locator('#answer').innerText(), /ANSWER: 3/);
    assert.match(
      await frame.locator('#summary').innerText(),
      /^tasks\.web resolves directly to the addresses of 3 tasks/,
    );
    const order = [];
    for (let i = 0; i < 6; i++) {
      await workbench.press('Tab');
      order.push(await frame.evaluate(() => document.activeElement?.id || document.activeElement?.dataset.text));
    }
    assert.deepEqual(order, ['type', 'ask', 'watch-toggle', 'ask-everywhere', 'more', 'result']);
    await workbench.shot('answer');

    const top = (selector) =>
      frame.locator(selector).evaluate((found) => Math.round(found.getBoundingClientRect().top));
    const formTop = await top('#form');
    await workbench.press('Tab', 'Enter');
    await workbench.until(
      async () => Math.abs((await top('#trace-column')) - (await top('#result'))) <= 1,
      'the steps',
    );
    assert.equal(await top('#form'), formTop);
  });

  await step('the DNS panel shows NXDOMAIN for an unknown name, and repeats a query from its history', async () => {
    const frame = await panel();
    await frame.locator('#name').fill('nobody');
    assert.equal(await frame.locator('#summary').isVisible(), false, 'the last answer is hidden under a new name');
    await frame.locator('#name').press('Enter');
    await grows(1);
    assert.match(await frame.locator('#summary').innerText(), /NXDOMAIN/);
    assert.deepEqual(await frame.locator('#history .said').allInnerTexts(), ['not found', '3 tasks']);
    assert.equal(await frame.locator('#age').isVisible(), false);
    await frame.locator('#history .entry').nth(1).click();
    assert.match(await frame.locator('#summary').innerText(), /tasks\.web/);
    assert.equal(await frame.locator('#name').inputValue(), 'tasks.web');
    await frame.locator('#history .again').first().click();
    await grows(2);
    await workbench.shot('history');
  });

  await step('a run of 1,000 DNS queries can be cancelled, and the panel counts the answers so far', async () => {
    const frame = await panel();
    await frame.locator('#name').fill('tasks.web');
    await (await more('#times')).fill('1000');
    await (await more('#ask-many')).click();
    await frame.locator('#cancel').click();
    await grows(3);
    const caption = await frame.locator('#spread caption').innerText();
    console.log(`    cancelled: ${caption}`);
    assert.ok(Number.parseInt(caption, 10) < 1000);
    await frame.locator('#cancel').waitFor({ state: 'hidden' });
    await workbench.shot('cancelled');
    await (await more('#ask-many')).click();
    await frame.locator('#spread caption', { hasText: '1000' }).waitFor();
    assert.equal(await frame.locator('#spread .fill').count(), 3);
  });

  await step('TALK-8: the DNS trace goes from the container to the engine and back', async () => {
    const frame = await panel();
    assert.deepEqual(
      (await frame.locator('#trace .place').allInnerTexts()).map((text) => text.replace(/\S+$/, '')),
      ['Container ', 'Engine of ', 'Container '],
    );
    await workbench.shot('trace');
  });

  await step(
    'the DNS panel asks from everywhere, copies a dig command, and opens and closes a real resolver port',
    async () => {
      const frame = await panel();
      await frame.locator('#ask-everywhere').click();
      await frame.locator('#everywhere caption', { hasText: 'tasks.web gets the same answer everywhere' }).waitFor();
      for (const old of ['#answer', '#summary', '#trace-column'])
        assert.equal(await frame.locator(old).isVisible(), false, `${old} is of the earlier question`);
      assert.equal(await frame.locator('#status').innerText(), '');
      assert.equal(await frame.locator('#history [aria-current=true]').count(), 0);
      assert.deepEqual(await frame.locator('#everywhere .client').allInnerTexts(), ['web swarm-1, swarm-2, swarm-3']);
      assert.equal(await frame.locator('#everywhere .differs').count(), 0);
      await (await more('#copy-dig')).click();
      await frame.locator('#status', { hasText: /docker exec web\.\S+ dig tasks\.web$/ }).waitFor();
      await (await more('#open-resolver')).click();
      const [, port] = /^dig @127\.0\.0\.1 -p (\d+) /.exec(await frame.locator('#resolvers code').innerText());
      const resolver = new Resolver();
      resolver.setServers([`127.0.0.1:${port}`]);
      assert.equal((await resolver.resolve4('tasks.web')).length, 3);
      await workbench.shot('one-answer');
      await frame.locator('#resolvers button', { hasText: 'Close' }).click();
      await frame.locator('#resolvers').waitFor({ state: 'hidden' });
    },
  );
}

async function watchChanges(workbench, step) {
  const { panel, more, ask } = panelActions(workbench);

  await step('watching a name lists each change, and shows that a caching client keeps the old answer', async () => {
    let frame = await panel();
    await (await more('#cache')).selectOption('ttl');
    await frame.locator('#name').press('Enter');
    await frame.locator('#note', { hasText: 'The client caches this answer for 600 s' }).waitFor();
    await frame.locator('#watch-toggle').click();
    await frame.locator('#watch li').first().waitFor();
    assert.equal(await frame.locator('#watch li').count(), 1);
    await workbench.rowAction('Services', /^web/, 'Scale Service…');
    await workbench.answer('Number of tasks', '4');
    frame = await panel();
    await frame.locator('#watch li', { hasText: 'the client still uses' }).first().waitFor();
    await frame.locator('#name').press('Enter');
    await frame.locator('#note.stale', { hasText: 'It is out of date' }).waitFor();
    await workbench.clearNotifications();
    await workbench.shot('watch');
  });

  await step(
    'the DNS diagram leads from the name through the virtual IP to the tasks, and follows scaling',
    async () => {
      const frame = await panel();
      await frame.locator('#watch-toggle').click();
      await (await more('#cache')).selectOption('none');
      await frame.locator('#name').click();
      await ask('http://web/', 'which forwards to 4 tasks');
      assert.match(
        await frame.locator('.picture').innerText(),
        /web\s+virtual IP on backend\s+[\d.]+ web\s+tasks\s+[\d.]+\s+web\.1\s+swarm-\d/,
      );
      assert.equal(await frame.locator('#answer [data-owner=web]').count(), 1);
      await workbench.shot('picture');
      await frame.locator('#watch-toggle').click();
      await workbench.rowAction('Services', /^web/, 'Scale Service…');
      await workbench.answer('Number of tasks', '3');
      await frame.locator('#summary', { hasText: 'which forwards to 3 tasks' }).waitFor();
      await frame.locator('#watch .removed .target').waitFor();
      await workbench.shot('live');
      await frame.locator('#watch-toggle').click();
    },
  );
}

async function applyFixes(workbench, step) {
  const { panel, ask } = panelActions(workbench);

  await step(
    "the DNS panel offers fixes for a typo and a missing network, and shows each service's answer",
    async () => {
      await makeNetwork(workbench, 'data');
      await createService(workbench, { name: 'store', networks: ['data'] });
      await workbench.row('Services', /store\s*1\/1/);
      await workbench.clearNotifications();
      await workbench.themeOfShots('dark');
      const frame = await panel();
      await ask('stoer', 'stoer doesn’t resolve');
      await frame.getByRole('button', { name: 'Look Up store' }).click();
      await frame.locator('.cause', { hasText: 'share no network' }).waitFor();
      assert.deepEqual(await workbench.accessibility('body', frame), []);
      await workbench.shot('cause');
      await frame.locator('#ask-everywhere').click();
      const goodRow = frame.locator('#everywhere tr', { has: frame.locator('th.good') });
      await goodRow.locator('.client', { hasText: 'store' }).waitFor();
      await workbench.shot('everywhere');
      await frame.getByRole('button', { name: 'Connect web to data' }).click();
      await goodRow.filter({ hasText: 'changed' }).locator('.client', { hasText: 'web' }).waitFor();
      await workbench.notification('web is on the network data');
      await workbench.clearNotifications();
      await workbench.shot('connected');
      await ask('web', 'the virtual IP of web');
    },
  );

  await step('Create Service offers to create a missing network and to fix dnsrr with an ingress port', async () => {
    await workbench.runCommand('Swarmscope: Create Service…');
    await workbench.question('Type a service name');
    await workbench.quickInput.fill('edge nginx');
    await workbench.question(/The service joins the network .*--name edge/);
    await workbench.quickInput.fill('edge nginx --network outer --endpoint-mode dnsrr -p 81:80');
    await workbench.question('DNS round robin doesn’t work with a port in the routing mesh');
    await workbench.shot('fixes');
    await workbench.quickRow(/create the network outer.*host mode/).click();
    await workbench.row('Services', /edge\s*1\/1/);
    await workbench.rowMenu('Services', /^edge/, 'Ask DNS…');
    await (await panel()).locator('#summary.good', { hasText: /^edge resolves to [\d.]+ \(edge\.1/ }).waitFor();
    await ask('web', 'web doesn’t resolve from edge.1');
    await workbench.rowMenu('Services', /^web/, 'Ask DNS…');
    await (await panel()).locator('#summary.good', { hasText: 'the virtual IP of web' }).waitFor();
  });
}

async function resizeAndReload(workbench, step) {
  const { panel, count } = panelActions(workbench);

  await step(
    'the DNS panel is accessible and fits small windows in the light, dark and high-contrast themes',
    async () => {
      for (const theme of ['light', 'dark', 'contrast']) {
        await workbench.theme(theme);
        for (const [width, height] of [
          [1280, 620],
          [760, 620],
        ]) {
          await workbench.page.setViewportSize({ width, height });
          await new Promise((done) => setTimeout(done, 400));
          const frame = await panel();
          assert.deepEqual(await workbench.accessibility('body', frame), []);
          const wide = await frame.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
          assert.ok(wide <= 0, `no sideways scrolling at ${width} in ${theme}: ${wide}`);
          await workbench.shot(`${theme}-${width}`);
        }
      }
      await workbench.page.setViewportSize(options.viewport);
    },
  );

  await step("the services, the DNS panel's selected task and its history survive a reload", async () => {
    const services = async () => (await workbench.rowTexts('Services')).join();
    const listed = await services();
    assert.match(listed, /web/);
    let frame = await panel();
    const [, second] = await frame.locator('#from option').evaluateAll((all) => all.map((option) => option.value));
    await frame.locator('#from').selectOption(second);
    const before = await count();
    await frame.locator('#ask-many').isEnabled();
    await new Promise((done) => setTimeout(done, 500));
    await workbench.reload();
    frame = await panel();
    await workbench.until(async () => (await frame.locator('#from').inputValue()) === second, 'who asked to be chosen');
    assert.equal(await count(), before);
    await workbench.until(async () => (await services()) === listed, 'the same services');
    await workbench.row('Networks', 'backend');
    await workbench.shot('after-reload');
  });
}

async function queryRealSwarm(workbench, step) {
  const { panel, ask } = panelActions(workbench);

  await step(
    'on a real swarm, the DNS panel shows the expected answer, and Ask the Real Swarm needs write access',
    async () => {
      const socketPath = path.join(workbench.dataDir, 'dns.sock');
      const engine = await serve(socketPath);
      try {
        const docker = new Docker({ socketPath });
        await docker.createNetwork({ Name: 'shop', Driver: 'overlay' });
        const TaskTemplate = { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: 'shop' }] };
        await docker.createService({ Name: 'api', TaskTemplate, Mode: { Replicated: { Replicas: 2 } } });
        const frame = await panel();
        const button = frame.getByRole('button', { name: 'Ask the Real Swarm' });
        for (const [access, theme] of [
          ['Read only', 'light'],
          ['Allow changes', 'dark'],
        ]) {
          await workbench.themeOfShots(theme);
          await connect(workbench, socketPath, access);
          await workbench.until(
            async () => (await frame.locator('#from option', { hasText: 'api' }).count()) === 2,
            'api',
          );
          await ask('api', 'which forwards to 2 tasks');
          await frame.locator('#findings h2', { hasText: 'Expected DNS answer, from a simulated copy of' }).waitFor();
          await frame.locator('#age', { hasText: /Answered \d+ s ago/ }).waitFor();
          await workbench.until(async () => (await button.isDisabled()) === (access === 'Read only'), 'the button');
          await workbench.shot('expected');
          assert.ok(
            await button.evaluate((one) => one.scrollHeight <= one.clientHeight && one.scrollWidth <= one.clientWidth),
          );
        }
        await button.click();
        await workbench.dialog('Send a DNS query on the real swarm', 'Ask the Real Swarm');
        await frame
          .locator('#real-answer', { hasText: 'The real swarm’s DNS answer matches the simulated one' })
          .waitFor();
        assert.equal((await docker.listServices()).length, 1, 'the job is removed');
        await workbench.shot('real');

        const send = async (path, body, method = 'POST') => {
          const request = http.request({ socketPath, path, method, headers: { 'content-type': 'application/json' } });
          const [answer] = await once(request.end(JSON.stringify(body)), 'response');
          assert.ok(answer.statusCode < 400, (await answer.toArray()).join(''));
        };
        const [{ NodeID }] = await docker.listTasks();
        const node = (await docker.getNode(NodeID).inspect()).Description.Hostname;
        await send('/lab/faults', { kind: 'cut', node, plane: 'gossip' });
        await send('/lab/clock/step', { milliseconds: 120_000 });
        await send('/lab/clock', { paused: false }, 'PATCH');
        await frame.locator('#name').fill('tasks.api');
        await frame.locator('#ask-everywhere').click();
        await frame.locator('#everywhere caption', { hasText: 'Real answers from' }).waitFor();
        await frame.locator('#everywhere', { hasText: `The DNS answer on ${node} differs` }).waitFor();
        await workbench.shot('real-everywhere');
        await workbench.themeOfShots('light');
        await workbench.shot('real-everywhere-light');
        await workbench.runCommand('Swarmscope: Disconnect and Return to the Simulation');
        await frame.locator('#summary', { hasText: 'the virtual IP of web' }).waitFor();
      } finally {
        engine.kill();
      }
    },
  );
}
