// The page loses nothing that its user has made, and the lessons of the talk and the faults run to their end on it.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { SiteTab } from './site-tab.mjs';

export const Place = SiteTab;
export const options = { viewport: { width: 1366, height: 768 } };

const seed = Number(process.env.SEED ?? 1);

/** Each makes a change, of which only some touch the services and nodes that the views list. */
const changes = [
  (name) => `echo x | docker secret create ${name} -`,
  (name) => `echo x | docker config create ${name} -`,
  (name) => `docker volume create ${name}`,
  (name) => `docker network create ${name}`,
  (name) => `docker service create -d --name ${name} nginx`,
  (name) => `docker pull -q redis && docker tag redis ${name}`,
  (name) => `docker exec box touch /home/${name}`,
  (name) => `docker node update --label-add ${name} swarm-2`,
  () => 'docker exec box apk add drill',
  () => 'docker volume prune -af',
];

/** Prints a checksum of all that the changes can touch. */
const describeSwarm = `{ ${[
  'for kind in secret config volume network service; do docker $kind ls -q; done',
  'docker images --format {{.Repository}} | grep -v nginx',
  'docker exec box sh -c "ls /home; which drill"',
  'docker node inspect swarm-2 -f {{.Spec.Labels}}',
].join('; ')}; } 2>&1 | sort | md5sum`;

export default async function walk(site, step) {
  await keepSwarm(site, step);
  await mixLessonsAndFiles(site, step);
  await followLessons(site, step);
}

async function keepSwarm(site, step) {
  const { page } = site;
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  const back = page.getByRole('button', { name: 'Back to the Previous Swarm' });
  const volumes = () => site.run('docker volume ls -q | grep own');
  const reload = async () => {
    await page.reload();
    await site.prompt();
  };
  const follow = (hash) => page.evaluate((link) => location.assign(link), hash);

  await step('a new #empty replaces the example', async () => {
    await site.shows('topology', '13 tasks');
    await follow('#empty');
    await back.waitFor();
    assert.equal(await site.run('docker service ls -q'), '');
  });

  await step(`LAW: after random changes, a reload finds the same swarm (SEED=${seed})`, async () => {
    await site.setSpeed(60);
    await site.run('docker run -d --name box alpine sleep 1000000000');
    const rounds = await fc.sample(fc.shuffledSubarray(changes, { minLength: 2, maxLength: 4 }), { seed, numRuns: 4 });

    const seen = new Set();
    for (const [round, chosen] of rounds.entries()) {
      const commands = chosen.map((change, index) => change(`n${round}x${index}`)).join('; ');
      const before = await site.run(`{ ${commands}; } >/dev/null 2>&1; ${describeSwarm}`);
      await reload();
      assert.equal(await site.run(describeSwarm), before, commands);
      seen.add(before);
    }
    assert.ok(seen.size > 1, 'the checksum notices the changes');
  });

  await step('a shared link leaves a way back, also after a reload, and a good link ends the error', async () => {
    await press('Share…');
    await page.getByRole('dialog', { name: 'Share This Swarm' }).waitFor();
    const { hash } = new URL(await page.getByLabel('Link to this swarm').inputValue());
    await press('Close');
    await site.run('docker volume create own');

    await follow(hash.slice(0, 40));
    await page.locator('#told', { hasText: 'the link is damaged' }).waitFor();
    assert.equal(await volumes(), 'own');

    await follow(hash);
    await page.locator('#told:empty').waitFor({ state: 'attached' });
    await page.waitForFunction(() => !JSON.parse(sessionStorage['swarmscope.swarm']).journal.includes('"own"'));
    await reload();
    assert.equal(await volumes(), '');
    await site.shot('way-back');

    await back.click();
    await page.waitForFunction(() => JSON.parse(sessionStorage['swarmscope.swarm']).journal.includes('"own"'));
    assert.equal(await volumes(), 'own');
  });

  await step('so do Start Over, and a link that loads the page anew', async () => {
    const hasOwn = (has) =>
      page.waitForFunction(
        (is) => JSON.parse(sessionStorage['swarmscope.swarm']).journal.includes('"own"') === is,
        has,
      );

    for (const replace of [() => press('Start Over'), () => page.goto(`${site.url}?anew#empty`)]) {
      await replace();
      await hasOwn(false);
      assert.equal(await volumes(), '');
      await back.click();
      await hasOwn(true);
    }
  });
}

async function chooseLesson(page, name) {
  const label = await page.locator(`#lessons option[value="${name}"]`).textContent();
  await page.selectOption('#lessons', name);
  await page.locator('#lesson-title', { hasText: label.replace(/^([…✓] )?(\d+\. )?/, '') }).waitFor();
  await page.locator(`#lessons option[value="${name}"]`, { hasText: '…' }).waitFor({ state: 'attached' });
}

async function mixLessonsAndFiles(site, step) {
  const { page } = site;
  const done = page.locator('#steps .done');
  const mystery = 'mystery-4';
  /** The volumes and the completed steps of the user's own swarm, which has no name, and of each lesson. */
  const swarms = new Map(
    ['', 'first-service', 'stack-deploy', mystery].map((name) => [name, { volumes: [], done: 0 }]),
  );
  const notes = [];
  let shown = '';

  const show = (name) => async () => {
    if (name === shown) return;
    if (name === '') await page.locator('#leave').click();
    else if (name === mystery) await page.evaluate((link) => location.assign(link), `#lesson=${name}&${Math.random()}`);
    else await chooseLesson(page, name);
    shown = name;
  };
  const actions = {
    ...Object.fromEntries(swarms.keys().map((name) => [`show ${name}`, show(name)])),
    async reload() {
      await page.reload();
      await site.prompt();
    },
    async volume(name) {
      await site.run(`docker volume create ${name}`);
      swarms.get(shown).volumes.push(name);
    },
    async file(name) {
      await site.run(`mkdir -p ~/notes; echo ${name} > ~/notes/${name}; echo '# ${name}' >> ~/examples/demo.yml`);
      notes.push(name);
    },
    async step() {
      const swarm = swarms.get(shown);
      if (shown === '' || shown === mystery || swarm.done === 2) return;

      await site.setSpeed(60);
      await page.getByRole('button', { name: 'Do It for Me' }).click();
      await done.nth(swarm.done++).waitFor();
      await page.locator('.screen:not([hidden]) .xterm-rows', { hasText: /swarm-1 ~ \$\s*$/ }).waitFor();
    },
  };

  async function compare(history) {
    const swarm = swarms.get(shown);
    await page.waitForFunction((name) => document.querySelector('#lessons').value === name, shown);
    await page.locator('#lesson').waitFor({ state: shown === '' ? 'hidden' : 'visible' });
    if (shown !== '') await page.locator(`#steps li:nth-child(${swarm.done + 1})[aria-current]`).waitFor();

    const listed = await site.run('sh ~/list');
    assert.equal(listed, [...swarm.volumes, '/', ...notes, '/', ...notes].join(' '), history.join(', '));
  }

  const names = Object.keys(actions);
  const rounds = await fc.sample(fc.shuffledSubarray(names, { minLength: names.length }), { seed, numRuns: 2 });
  const lastLook = ['reload', ...names.filter((name) => name.startsWith('show')).reverse()];
  const list =
    'echo $(docker volume ls -q | grep ^mix) / $(cat ~/notes/* 2>/dev/null) / $(grep -o mix.. ~/examples/demo.yml)';
  const history = [];

  for (const [index, round] of [['show stack-deploy', 'step'], ...rounds, lastLook].entries()) {
    await step(
      `LAW: lessons, files and reloads in random order lose nothing (part ${index + 1}, SEED=${seed})`,
      async () => {
        if (index === 0) await site.run(`echo '${list}' > ~/list`);
        for (const name of round) {
          history.push(name);
          await actions[name](`mix${10 + history.length}`);
          await compare(history);
        }
      },
    );
  }

  await step('a mystery keeps its cause from the DNS panel until it is asked for, and ends with it', async () => {
    page.once('dialog', (dialog) => dialog.accept('5'));
    await page.selectOption('#lessons', 'mystery');
    await page.locator('#lesson-title', { hasText: 'Mystery 5' }).waitFor();

    const panel = page.frameLocator('#dns');
    await panel
      .locator('#from')
      .selectOption(await panel.locator('#from option', { hasText: /^shop/ }).getAttribute('value'));
    await panel.locator('#name').fill('orders');
    await panel.locator('#name').press('Enter');
    await site.shows('dns', 'holds its explanation back');
    for (const frame of page.frames())
      assert.doesNotMatch(await frame.locator('body').innerText(), /shared? (no )?network/);
    assert.deepEqual(await site.accessibility(), []);

    await panel.getByRole('button', { name: 'Let the Views Explain' }).click();
    await site.shows('dns', 'share no network');
    await page.getByRole('button', { name: 'Do It for Me' }).click();
    await page.locator('.explanation', { hasText: 'shop and orders share no network' }).waitFor();
    await page.locator('#next', { hasText: 'Solve a Mystery' }).waitFor();
  });
}

async function followLessons(site, step) {
  const { page } = site;
  const current = page.locator('#steps [aria-current]');
  const done = page.locator('#steps .done');
  const start = async (name) => {
    await chooseLesson(page, name);
    await page.locator('#steps li:first-child[aria-current]').waitFor();
    // The slow node's missing task must last long enough to be noticed.
    await site.setSpeed(name === 'fault-slow-node' ? 10 : 60);
  };
  const doStep = async () => {
    const count = await done.count();
    await current.locator('> button').click();
    await done.nth(count).waitFor();
  };

  await step('a completed step can be opened again, and Start Over asks before it restarts the lesson', async () => {
    await start('fault-worker');
    await doStep();
    await doStep();
    await done.first().locator('summary').click();
    await done.first().getByText('docker service create').waitFor();
    await site.shot('done-step');
    assert.deepEqual(await site.accessibility(), []);

    page.once('dialog', (dialog) => dialog.accept());
    await page.locator('#start-over').click();
    await done.first().waitFor({ state: 'detached' });
  });

  // The unit tests follow the English lessons.
  await step('the lessons of the talk and the faults run to their end in Chinese', async () => {
    await page.locator('#leave').click();
    await page.locator('#lesson').waitFor({ state: 'hidden' });
    await page.addInitScript(() => Object.defineProperty(navigator, 'language', { value: 'zh-CN' }));
    await page.reload();
    await page.locator('html[lang=zh-CN] #lessons optgroup').first().waitFor({ state: 'attached' });

    const lessons = page.locator('#lessons option:is([value^=talk-], [value^=fault-])');
    const names = await lessons.evaluateAll((all) => all.map(({ value }) => value));
    assert.equal(names.length, 12);
    for (const name of names) {
      await start(name);
      while ((await current.count()) > 0) await doStep();
      if (name === 'talk-hosts-file') await site.shot('chinese');
    }

    await page.locator('#leave').click();
    await page.locator('#lesson').waitFor({ state: 'hidden' });
    await page.reload();
    await lessons.filter({ hasText: '✓' }).nth(11).waitFor({ state: 'attached' });
  });
}
