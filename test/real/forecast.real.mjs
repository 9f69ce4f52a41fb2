// The editor's confirmation dialogs forecast a change by trying it on a simulated copy. These tests compare each
// forecast with the real swarm.
import assert from 'node:assert/strict';
import { connect } from '../ui/real-engine.mjs';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 } };

const shop = `services:
  db:
    image: acme/db:1
    stop_grace_period: 1s
    volumes: [data:/data]
    deploy:
      placement: {constraints: [node.role == worker]}
  web:
    image: acme/web:1
    stop_grace_period: 1s
    deploy:
      replicas: 2
      update_config: {parallelism: 1, delay: 10s}
      rollback_config: {parallelism: 0}
volumes:
  data:
`;

export default async function test(swarm, step, workbench) {
  const updateState = () => swarm.docker('service', 'inspect', '--format', '{{.UpdateStatus.State}}', 'shop_web');
  const until = (probe, what) => workbench.until(probe, what, 90_000);
  /** Returns the IDs and nodes of a service's running tasks. */
  const running = async (service) => {
    const lines = await swarm.docker('service', 'ps', '--format', '{{.ID}} {{.Node}} {{.CurrentState}}', service);
    return [...lines.matchAll(/^(\S+) (\S+) Running/gm)].map(([, id, node]) => ({ id, node }));
  };
  const forecast = async (command, row, question) => {
    await workbench.runCommand(`Swarmscope: ${command}`, row);
    return workbench.dialogText(question);
  };

  await step('rolling back a half-finished update causes no outage, as the dialog forecasts', async () => {
    await swarm.deploy('shop', shop);
    await workbench.openContainer('Swarmscope');
    await connect(workbench, swarm.nodes[0].socket);
    await swarm.replicas('shop_web', '2/2');
    await swarm.docker('service', 'update', '--detach', '--image', 'acme/web:3', 'shop_web');
    await until(async () => (await updateState().catch(() => '')) === 'paused', 'the update to pause');
    await swarm.replicas('shop_web', '1/2');
    const [survivor] = await running('shop_web');
    const text = await forecast('Roll Back Service', 'shop_web', 'Roll back the service shop_web?');
    await workbench.shot('rollback');
    assert.match(
      text,
      /acme\/web:3 → acme\/web:1.*No service goes down.*the number of running tasks changes from 1 to 2/s,
    );
    await workbench.dialog('Roll back the service shop_web?', 'Roll Back');
    await until(async () => (await updateState()) === 'rollback_completed', 'the rollback');
    const tasks = await running('shop_web');
    assert.equal(tasks.length, 2);
    assert.ok(tasks.some(({ id }) => id === survivor.id));
  });

  await step('rolling back a completed update stops all tasks at once, as the dialog forecasts', async () => {
    await swarm.docker('service', 'update', '--quiet', '--update-delay', '0s', '--image', 'acme/web:2', 'shop_web');
    const text = await forecast('Roll Back Service', 'shop_web', 'Roll back the service shop_web?');
    assert.match(text, /shop_web is down for about/);
    await workbench.dialog('Roll back the service shop_web?', 'Roll Back');
    await until(async () => (await updateState()) === 'rollback_completed', 'the rollback');
    const ids = (await swarm.docker('service', 'ps', '--quiet', 'shop_web')).split('\n');
    const tasks = JSON.parse(await swarm.docker('inspect', ...ids));
    const timesOf = (fits) => tasks.filter(fits).map(({ Status }) => Date.parse(Status.Timestamp));
    const stops = timesOf(({ Spec }) => Spec.ContainerSpec.Image === 'acme/web:2');
    assert.ok(Math.max(...stops) < Math.min(...timesOf(({ Status }) => Status.State === 'running')));
  });

  await step('promoting a node moves a database away from its volume, as the dialog forecasts', async () => {
    const [{ node: home }] = await running('shop_db');
    const inDatabase = async (node, command) => {
      const container = await swarm.node(node).docker('ps', '--quiet', '--filter', 'name=shop_db');
      return swarm.node(node).docker('exec', container, ...command.split(' '));
    };
    await inDatabase(home, 'touch /data/orders');
    await workbench.themeOfShots('light');
    const question = `Promote the node ${home} to a manager?`;
    await workbench.rowMenu('Nodes', home, 'Promote Node to Manager');
    const text = await workbench.dialogText(question);
    await workbench.shot('promote');
    assert.match(text, new RegExp(`volume shop_data on ${home}.*shop_db is down for.*managers: 1 → 2`, 's'));
    assert.doesNotMatch(text, /shop_web/);
    assert.equal(await swarm.docker('node', 'inspect', '--format', '{{.Spec.Role}}', home), 'worker');
    const web = await running('shop_web');
    await workbench.dialog(question, 'Continue');
    const moved = async () => (await running('shop_db')).find(({ node }) => node !== home);
    await until(moved, 'the database on another node');
    assert.equal(await inDatabase((await moved()).node, 'ls /data'), '');
    assert.match(await swarm.node(home).docker('volume', 'ls'), /shop_data/);
    assert.deepEqual(await running('shop_web'), web);
  });
}
