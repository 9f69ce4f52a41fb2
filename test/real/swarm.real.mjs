// The other tests rely on these properties of the swarm itself.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { until } from '../ui/until.mjs';
import { run } from './lib/machine.mjs';

/** Starts a second swarm with `--keep`. Returns its runner, its folder and the first processes of its nodes. */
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
  await step('a node reaches the other nodes, and has no route out of their subnet', async () => {
    const [first, second] = swarm.nodes;
    await first.docker('run', '--rm', '--network', 'host', 'busybox', 'ping', '-c', '1', second.address);
    assert.equal(await first.shell('ip route show default'), '');
    assert.equal(await swarm.hub.shell('ip route show default'), '');
  });

  await step('a node that lost its power comes back with its volumes', async () => {
    const node = swarm.node('swarm-3');
    await node.docker('volume', 'create', 'kept');
    await node.powerOff();
    assert.notEqual((await node.tryDocker('version')).status, 0);
    await node.powerOn();
    assert.equal(await node.docker('volume', 'ls', '--quiet'), 'kept');
  });

  await step('Ctrl-C leaves no process, file or control group behind', async () => {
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
