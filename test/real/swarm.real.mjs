// Checks properties of the real test swarm that the other tests rely on.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { until } from '../ui/until.mjs';
import { run } from './lib/machine.mjs';

/**
 * Starts a second swarm with `--keep`. Returns its runner process, its folder and the PID of each node's first process.
 */
async function keptSwarm() {
  const args = [path.join(import.meta.dirname, 'run.mjs'), '--keep'];
  const runner = spawn(process.execPath, args, { detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  runner.stdout.on('data', (chunk) => {
    output += chunk;
  });
  await until(() => output.includes('swarm-3:'), 'the second swarm', 180_000);
  const pids = [...output.matchAll(/--target (\d+)/g)].map(([, pid]) => pid);
  return { runner, folder: /unix:\/\/(\S+)\/swarm-1\//.exec(output)[1], pids };
}

export default async function test(swarm, step) {
  await step('a test node reaches the other nodes, and has no route out of their subnet', async () => {
    const [first, second] = swarm.nodes;
    await first.docker('run', '--rm', '--network', 'host', 'busybox', 'ping', '-c', '1', second.address);
    assert.equal(await first.shell('ip route show default'), '');
    assert.equal(await swarm.hub.shell('ip route show default'), '');
  });

  await step('a test node keeps its volumes when it is powered off and on', async () => {
    const node = swarm.node('swarm-3');
    await node.docker('volume', 'create', 'kept');
    await node.powerOff();
    assert.notEqual((await node.tryDocker('version')).status, 0);
    await node.powerOn();
    assert.equal(await node.docker('volume', 'ls', '--quiet'), 'kept');
  });

  await step('Ctrl-C in the test runner leaves no process, file or cgroup behind', async () => {
    const { runner, folder, pids } = await keptSwarm();
    const groups = () =>
      ['', 'memory'].filter((tree) => fs.existsSync(path.join('/sys/fs/cgroup', tree, path.basename(folder))));
    const running = () => pids.filter((pid) => fs.existsSync(`/proc/${pid}/ns/net`));
    try {
      await run(
        ['docker', '--host', `unix://${folder}/swarm-1/sockets/docker.sock`, 'run', '--detach', 'busybox'],
        swarm.processOptions,
      );
      assert.deepEqual([running().length, groups().length], [3, 1]);
    } finally {
      process.kill(-runner.pid, 'SIGINT');
      await once(runner, 'exit');
    }
    assert.deepEqual([running(), groups(), fs.existsSync(folder)], [[], [], false]);
  });
}
