// Checks that acknowledged changes survive a killed extension host, a damaged journal, and two windows on one folder.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { crc32 } from 'node:zlib';

export const options = { theme: 'dark' };

export default async function walk(workbench, step) {
  const journal = () => workbench.files(/cluster\.jsonl$/)[0];
  const userSettings = () => fs.readFileSync(path.join(workbench.dataDir, 'data/User/settings.json'), 'utf8');
  const firstSettings = userSettings();
  const lines = () => fs.readFileSync(journal(), 'utf8').split('\n').slice(0, -1);
  const networks = async (...names) => {
    await workbench.openContainer('Swarmscope');
    for (const name of names) await workbench.row('Networks', name);
  };
  /** The notifications of `createNetwork`, and the progress of a restore that a slow machine shows. */
  const unrelated = /^Network \S+ created|Restoring the swarm/;
  const told = async () => (await workbench.notifications()).filter((text) => !unrelated.test(text));
  /** Kills the extension host. Waits first, as a kill within two seconds of a replay counts as that replay's crash. */
  const killHost = async (meanwhile) => {
    await workbench.until(() => !fs.existsSync(`${journal()}.opening`), 'the end of the replay');
    await workbench.killExtensionHost(meanwhile);
  };
  const createNetwork = async (name) => {
    await workbench.runCommand('Swarmscope: Create Network…');
    await workbench.answer('Name of the network', name);
    await workbench.notification(`Network ${name} created.`);
  };

  await step('no change is lost when the extension host is killed right after a response or while idle', async () => {
    await networks('ingress');
    const made = [];
    for (const [name, wait] of [
      ['at-once', 0],
      ['later', 1_500],
    ]) {
      await createNetwork(name);
      await new Promise((done) => setTimeout(done, wait));
      await killHost();
      made.push(name);
      await networks('ingress', ...made);
      assert.deepEqual(await told(), []);
    }
    await workbench.shot('after-kills');
  });

  await step('a truncated last line of the journal is dropped silently, and nothing else is lost', async () => {
    await killHost(() => fs.appendFileSync(journal(), '{"t":17,"meth'));
    await networks('at-once', 'later');
    assert.deepEqual(await told(), []);
    await createNetwork('after-cut');
    await killHost();
    await networks('at-once', 'later', 'after-cut');
  });

  await step('a corrupt journal is restored up to the bad line, kept as a backup, and reported', async () => {
    let damaged = '';
    // This last change is only in the journal, not yet in a stored snapshot.
    await createNetwork('behind-garbage');
    await killHost(() => {
      const all = lines();
      const at = all.findIndex((line) => line.includes('"behind-garbage"'));
      assert.ok(at > 0);
      damaged = [...all.slice(0, at), '\u0000garbage', ...all.slice(at), ''].join('\n');
      fs.writeFileSync(journal(), damaged);
    });
    await networks('at-once');
    const toast = await workbench.notification('The saved swarm is damaged');
    assert.match(await toast.innerText(), /cluster\.damaged-1\.jsonl/);
    await workbench.shot('damaged');
    assert.equal(await workbench.rows('Networks', 'behind-garbage').count(), 0);
    assert.equal(fs.readFileSync(path.join(path.dirname(journal()), 'cluster.damaged-1.jsonl'), 'utf8'), damaged);
    await workbench.clearNotifications();
  });

  await step('a journal entry whose replay hangs can be skipped, with a warning about lost changes', async () => {
    const sent = { node: 'swarm-1', headers: { 'content-type': 'application/json' }, accepted: true };
    const body = {
      Name: 'busy',
      TaskTemplate: { ContainerSpec: { Image: 'python:3', Args: ['python', '-c', '9**9**9'] } },
    };
    const opened = killHost(() => {
      const t = 1 + Math.max(...lines().map((line) => JSON.parse(line).t ?? 0));
      const entries = [
        { t, ...sent, method: 'POST', path: '/services/create', body },
        { t: t + 3_600e6, ...sent, method: 'DELETE', path: '/networks/bridge' },
      ];
      for (const entry of entries) fs.appendFileSync(journal(), `${JSON.stringify(entry)}\n`);
      fs.writeFileSync(`${journal()}.opening`, `${t} ${crc32(JSON.stringify(entries[0]))}`.padEnd(32));
    });
    const leaveOut = async () => {
      const toast = await workbench.notification('got stuck while it replayed this change: POST /services/create');
      await workbench.shot('stuck');
      await toast.getByText('Skip This Change').click();
    };
    await Promise.all([opened, leaveOut()]);
    await workbench.notification('couldn’t be applied to the restored swarm');
    await networks('at-once');
    await workbench.shot('left-out');
    await workbench.clearNotifications();
  });

  await step('a second window on the same folder follows the swarm read-only, and can take it over', async () => {
    const owner = () => fs.readFileSync(`${journal()}.lock`, 'utf8');
    const before = owner();
    const second = await workbench.secondWindow('Swarmscope');
    await second.locator('.notification-toast', { hasText: 'Another window controls this swarm' }).waitFor();
    const shown = (name) => second.locator('.monaco-list[aria-label="Networks"] .monaco-list-row', { hasText: name });
    await shown('at-once').waitFor();
    assert.equal(owner(), before, 'only the first one writes');
    await createNetwork('first-goes-on');
    await shown('first-goes-on').waitFor();
    await second.screenshot({ path: path.join(workbench.shotsDir, 'second-window.png') });

    // The swarm keeps its speed after a takeover. When the owning window closes, the first window gets the swarm back.
    await workbench.setSpeed('10×');
    const status = (page, text) =>
      page.locator('.statusbar .statusbar-item', { hasText: /nodes/ }).filter({ hasText: text }).first();
    await status(workbench.page, '10×').waitFor();
    await status(second, 'READ ONLY').click();
    await second
      .locator('.quick-input-list .monaco-list-row', { hasText: 'Take control of the swarm from the other window' })
      .click();
    await status(second, '10×').waitFor();
    await status(workbench.page, 'READ ONLY').waitFor();
    assert.notEqual(owner(), before, 'only the second one writes');
    await second.close();
    await status(workbench.page, '10×').waitFor();
    await killHost();
    await networks('at-once', 'first-goes-on');
  });

  await step('a swarm stored by a newer release is left untouched, and the window starts a new swarm', async () => {
    let later;
    await killHost(() => {
      later = fs.readFileSync(journal(), 'utf8').replace(/"swarmscope":\d+/, '"swarmscope":99');
      fs.writeFileSync(journal(), later);
    });
    await networks('ingress');
    await workbench.notification('The saved swarm can’t be opened');
    await workbench.shot('other-form');
    assert.equal(await workbench.rows('Networks', 'at-once').count(), 0);
    assert.equal(fs.readFileSync(journal(), 'utf8'), later);
  });

  await step("none of this has written the user's settings", () => assert.equal(userSettings(), firstSettings));
}
