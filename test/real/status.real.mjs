// Shows a stack and merges its logs, also while one node hangs.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import path from 'node:path';
import { root } from '../../scripts/lib.mjs';
import { until } from '../ui/until.mjs';
import { tryRun } from './lib/machine.mjs';

const stack = `services:
  web:
    image: acme/db:1
    entrypoint: [sh, -c, 'echo "hello from $$PLACE"; exec sleep 9999']
    environment: {PLACE: '{{.Node.Hostname}}'}
    stop_grace_period: 1s
    deploy: {mode: global}
  job:
    image: acme/db:1
    entrypoint: [sh, -c, 'echo broken >&2; exit 3']
    deploy: {restart_policy: {condition: none}, placement: {constraints: [node.hostname==swarm-1]}}
`;

const textsOf = (out) => [...out.matchAll(/ \| (.*)/g)].map(([, text]) => text).sort();
const greetingsOf = (...nodes) => nodes.map(({ name }) => `hello from ${name}`);

export default async function test(swarm, step) {
  const [manager, worker, other] = swarm.nodes;
  const program = path.join(root, 'dist/swarmscope.js');
  const run = (command, ...args) =>
    tryRun([process.execPath, program, command, '--host', manager.host, ...args], swarm.processOptions);

  await step('status names the failed service, and has the memory of each task', async () => {
    await swarm.deploy('shop', stack);
    await swarm.replicas('shop_web', '3/3');
    for (const { name, host } of [worker, other])
      await swarm.docker('context', 'create', name, '--docker', `host=${host}`);

    const { status, out, err } = await run('status', 'shop');
    assert.deepEqual([status, err], [0, '']);
    assert.match(out, /need attention:\n +shop_job +.*3/);
    assert.equal(out.match(/shop_web\.swarm-\d +swarm-\d +running +[\d.]+.iB/g)?.length, 3, out);
  });

  await step('logs has each task, and follows a new one', async () => {
    const all = ['broken', ...greetingsOf(...swarm.nodes)];
    assert.deepEqual(textsOf((await run('logs', 'shop')).out), all);

    const child = spawn(
      process.execPath,
      [program, 'logs', '--host', manager.host, '-f', 'shop'],
      swarm.processOptions,
    );
    let out = '';
    child.stdout.on('data', (chunk) => {
      out += chunk;
    });
    try {
      await until(() => textsOf(out).length === all.length, 'the earlier lines');
      await swarm.docker('service', 'update', '--detach', '--force', 'shop_job');
      await until(() => textsOf(out).length > all.length, 'the line of the new task');
      assert.deepEqual(textsOf(out), ['broken', ...all]);
    } finally {
      child.kill();
    }
  });

  await step('both answer for the other nodes while one hangs', async () => {
    await other.freeze();
    const [shown, logged] = await Promise.all([run('status', 'shop'), run('logs', 'shop_web')]);
    await other.thaw();

    assert.match(shown.out, /shop_web\.swarm-2 +swarm-2 +running +[\d.]+.iB/);
    assert.match(shown.err, /The node swarm-3 doesn’t answer/);
    assert.deepEqual([logged.status, textsOf(logged.out)], [2, greetingsOf(manager, worker)]);
    assert.match(logged.err, /The node swarm-3 has sent no answer/);
  });
}
