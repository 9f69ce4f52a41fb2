// The editor sends a real swarm exactly the change that its dialog showed, whatever happens while the dialog is open.
import assert from 'node:assert/strict';
import http from 'node:http';
import { text as textOf } from 'node:stream/consumers';
import { connect } from '../ui/real-engine.mjs';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 } };

const shop = `services:
  web:
    image: acme/web:1
    stop_grace_period: 1s
  api:
    image: acme/web:1
    stop_grace_period: 1s
    deploy:
      replicas: 2
      update_config: {parallelism: 1, delay: 10m}
`;

export default async function test(swarm, step, workbench) {
  const [{ socket }] = swarm.nodes;
  const until = (probe, what) => workbench.until(probe, what, 90_000);
  const field = (service, path) => swarm.docker('service', 'inspect', '--format', `{{${path}}}`, service);
  const image = (service) => field(service, '.Spec.TaskTemplate.ContainerSpec.Image');
  const reaches = (service, state) =>
    until(async () => (await field(service, '.UpdateStatus.State').catch(() => '')) === state, state);
  const running = async (service) => {
    const lines = await swarm.docker('service', 'ps', '--format', '{{.ID}} {{.CurrentState}}', service);
    return [...lines.matchAll(/^(\S+) Running/gm)].map(([, id]) => id);
  };
  const openRollback = async (service) => {
    await workbench.runCommand('Swarmscope: Roll Back Service', service);
    assert.match(await workbench.dialogText('Roll back the service'), /acme\/web:2 → acme\/web:1/);
  };
  /** Sends a spec as text, because the docker command can't set `ForceUpdate`. */
  const sendSpec = async (service, edit) => {
    const body = edit(await field(service, 'json .Spec'));
    const path = `/services/${service}/update?version=${await field(service, '.Version.Index')}`;
    const request = { socketPath: socket, method: 'POST', path, headers: { 'Content-Type': 'application/json' } };
    const answer = await new Promise((resolve, reject) => http.request(request, resolve).on('error', reject).end(body));
    assert.equal(answer.statusCode, 200, await textOf(answer));
  };

  await step('two people roll back at once, and the bad release stays out', async () => {
    await swarm.deploy('shop', shop);
    await workbench.openContainer('Swarmscope');
    await connect(workbench, socket);
    await swarm.replicas('shop_web', '1/1');
    await swarm.docker('service', 'update', '--quiet', '--image', 'acme/web:2', 'shop_web');
    await openRollback('shop_web');

    await swarm.docker('service', 'rollback', '--detach', 'shop_web');
    await reaches('shop_web', 'rollback_completed');
    const version = await field('shop_web', '.Version.Index');
    await workbench.dialog('Roll back the service', 'Roll Back');
    assert.match(await workbench.dialogText('Nothing was sent'), /shop_web image: acme\/web:2 → acme\/web:1/);
    await workbench.shot('conflict');
    await workbench.dialog('Nothing was sent', 'Forecast Again');
    await workbench.notification('already has the requested state');
    assert.deepEqual([await image('shop_web'), await field('shop_web', '.Version.Index')], ['acme/web:1', version]);
  });

  await step('a rollback works during an update whose progress has raised the version', async () => {
    await swarm.replicas('shop_api', '2/2');
    await swarm.docker('service', 'update', '--detach', '--update-monitor', '10m', '--image', 'acme/web:2', 'shop_api');
    await reaches('shop_api', 'updating');
    const newContainer = async () => {
      for (const node of swarm.nodes) {
        const lines = await node.docker('ps', '--filter', 'name=shop_api', '--format', '{{.ID}} {{.Image}}');
        const id = /^(\S+) acme\/web:2/m.exec(lines)?.[1];
        if (id) return { node, id };
      }
      return undefined;
    };
    const { node, id } = await until(newContainer, 'the first new task');
    await openRollback('shop_api');

    // The new task fails, so the managers pause the update, which writes a new version of the service.
    const version = await field('shop_api', '.Version.Index');
    await node.docker('kill', id);
    await reaches('shop_api', 'paused');
    assert.notEqual(await field('shop_api', '.Version.Index'), version);
    await workbench.dialog('Roll back the service', 'Roll Back');
    await reaches('shop_api', 'rollback_completed');
    assert.equal(await image('shop_api'), 'acme/web:1');
  });

  const forceUpdate = () => field('shop_web', '.Spec.TaskTemplate.ForceUpdate');

  await step('Scale keeps a ForceUpdate of 17 digits, and so the running task', async () => {
    await sendSpec('shop_web', (spec) => spec.replace(/"ForceUpdate":\d+/, '"ForceUpdate":17987854321234567'));
    await reaches('shop_web', 'completed');
    const [task] = await running('shop_web');

    await workbench.runCommand('Swarmscope: Scale Service…', 'shop_web');
    await workbench.answer('Number of tasks', '2');
    assert.match(await workbench.dialogText('Change the service'), /No service goes down/);
    await workbench.dialog('Change the service', 'Continue');
    await workbench.notification('shop_web scaled to 2');
    assert.equal(await forceUpdate(), '17987854321234567');
    assert.ok((await running('shop_web')).includes(task));
  });

  await step('Restart adds one to a ForceUpdate of 17 digits, and so replaces the tasks', async () => {
    // A double holds the first result exactly, and can't count on from it.
    for (const expected of ['17987854321234568', '17987854321234569']) {
      const old = await running('shop_web');
      await workbench.runCommand('Swarmscope: Restart All Tasks', 'shop_web');
      await workbench.dialog('Restart all tasks of shop_web?', 'Continue');
      await until(async () => (await running('shop_web')).filter((id) => !old.includes(id)).length === 2, 'new tasks');
      assert.equal(await forceUpdate(), expected);
    }
  });
}
