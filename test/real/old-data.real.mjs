// Checks that the editor marks its data as stale within 30 s after the real `docker node ls` starts to fail, and
// recovers by itself.
import assert from 'node:assert/strict';
import { connect } from '../ui/real-engine.mjs';
import { until } from '../ui/until.mjs';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 } };

const stack = `services:
  web:
    image: acme/web:1
    deploy: {replicas: 2, resources: {reservations: {cpus: '0.25', memory: 256M}}}
  large:
    image: acme/web:1
    deploy: {resources: {reservations: {cpus: '1000'}}}
`;
const views = ['Nodes', 'Services', 'Networks'];

export default async function test(swarm, step, workbench) {
  const [manager, ...others] = swarm.nodes;
  const hover = async (view, row) => (await workbench.tooltip(view, row)).text.replace(/\s+/g, ' ');
  const banner = async () => (await workbench.webview('#views')).locator('#outage');
  const healthyThings = async () => (await workbench.greenIcons()) + (await healthyColours(workbench));

  /** Waits until `docker node ls` fails or hangs, and returns the time at which that call started. */
  const nodeLsFails = () =>
    until(async () => {
      const began = Date.now();
      return (await manager.tryDocker('node', 'ls', { timeout: 5_000 })).status !== 0 && began;
    }, 'docker node ls to fail');

  async function showsOldData(cause) {
    const failedAt = await nodeLsFails();
    const isShown = async () => {
      for (const view of views)
        assert.equal(new RegExp(cause).test((await workbench.rowTexts(view)).join()), view === 'Nodes');
      assert.match((await workbench.ownStatusItems()).join().replace(/\s+/g, ' '), /data .* old.*Diagnose/s);
      assert.match(await (await banner()).textContent(), /The data is .* old/);
      return (await healthyThings()) === 0;
    };
    await until(isShown, 'all views to show old data', failedAt + 30_000 - Date.now());
    console.log(`    shown ${Math.round((Date.now() - failedAt) / 1_000)} s after docker node ls began to fail`);
    await workbench.row('Services', 'shop');
  }

  async function recovers() {
    await until(() => manager.docker('node', 'ls'), 'docker node ls to work', 120_000);
    await workbench.statusItem(/\d\snodes/);
    await until(
      async () => (await workbench.greenIcons()) > 0 && (await (await banner()).count()) === 0,
      'current data',
    );
  }

  await step("tooltips show a node's reservations, and how much CPU a pending task lacks", async () => {
    await swarm.deploy('shop', stack);
    await swarm.docker(
      'service',
      'create',
      '-d',
      '--name',
      'db',
      '--constraint',
      'node.hostname==swarm-3',
      'acme/db:1',
    );
    for (const node of others) await node.promote();
    await swarm.replicas('shop_web', '2/2');
    await workbench.openContainer('Swarmscope');
    await connect(workbench, manager.socket);
    await workbench.runCommand('Swarmscope: Show Map');
    const [busy] = (await swarm.docker('service', 'ps', '--format', '{{.Node}}', 'shop_web')).split('\n');
    const cpus = Number(await swarm.docker('info', '--format', '{{.NCPU}}'));
    assert.match(await hover('Nodes', busy), new RegExp(`CPUs: 0.25 of ${cpus} reserved.*Memory: 256MiB of `, 's'));
    await workbench.shot('node-hover');
    assert.match(await hover('Services', /^\s*large/), new RegExp(`swarm-\\d lacks ${1000 - cpus} CPU`));
    await workbench.shot('task-waits');
    await until(async () => (await healthyColours(workbench)) > 0, 'a service in colour');
  });

  await step('the views show stale data while the manager is frozen, and recover when it resumes', async () => {
    await manager.freeze();
    await showsOldData('Manager not responding');
    await workbench.shot('frozen-dark');
    await manager.thaw();
    await recovers();
  });

  await step('the views show stale data while the engine is stopped, and recover when it starts', async () => {
    await workbench.themeOfShots('light');
    await Promise.all([manager.stopEngine(), showsOldData('Engine unreachable')]);
    await workbench.shot('stopped-light');
    await manager.startEngine();
    await recovers();
  });

  await step('the views show stale data after the quorum is lost, and Refresh explains why', async () => {
    await Promise.all(others.map((node) => node.powerOff()));
    await showsOldData('No quorum|No leader|Manager not responding');
    await workbench.row('Nodes', 'No quorum');
    await workbench.clearNotifications();
    await workbench.runCommand('Swarmscope: Refresh');
    assert.doesNotMatch(await (await workbench.notification('too few managers')).textContent(), /rpc error/);
    assert.match(await hover('Nodes', 'swarm-1'), /^The swarm has no leader.*The data is .* old/);
    await workbench.shot('no-quorum-light');
    await workbench.themeOfShots('dark');
    await workbench.shot('no-quorum-dark');
  });

  await step('a window reloaded without quorum offers Diagnose, and recovers when the quorum returns', async () => {
    await workbench.reload();
    await workbench.statusItem('no data yet');
    await workbench.row('Nodes', 'No quorum');
    await workbench.runCommand('Swarmscope: Show Map');
    await (await banner()).waitFor();
    await workbench.shot('reloaded-dark');
    await (await workbench.row('Services', 'No current data')).click();
    await (await workbench.webview('#report'))
      .getByText(/quorum|leader/)
      .first()
      .waitFor();
    await workbench.themeOfShots('light');
    await workbench.shot('diagnosis-light');
    await workbench.runCommand('Swarmscope: Show Map');
    await Promise.all(others.map((node) => node.powerOn()));
    await recovers();
    await workbench.row('Services', 'shop');
    await workbench.shot('recovered-light');
  });
}

/** Counts the map's cool colours. A sound service has one, a failure is warm, and old data is grey. */
async function healthyColours(workbench) {
  const drawing = await (await workbench.webview('#views')).locator('#map').innerHTML();
  const colours = [...drawing.matchAll(/#[\da-f]{6}\b/gi)].map(([colour]) => Buffer.from(colour.slice(1), 'hex'));
  return colours.filter(([red, green, blue]) => Math.max(green, blue) > red + 60).length;
}
