// Deploys, shows and rolls back a stack on a manager that has no Node: with the executable, and with the image.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../../scripts/lib.mjs';
import { buildExecutable } from '../../scripts/release/executable.mjs';
import { loadDebianImage } from './lib/debian-image.mjs';
import { tryRun } from './lib/machine.mjs';

const dockerfile = fs.readFileSync(path.join(root, 'scripts/release/Dockerfile'), 'utf8');

const withSocket = '--volume /var/run/docker.sock:/var/run/docker.sock';
const withGroup = '--group-add "$(stat -c %g /var/run/docker.sock)"';
const runImage = (...options) => `docker run --rm --volume "$PWD:/project:ro" ${options.join(' ')} swarmscope`;

export default async function test(swarm, step) {
  const [manager] = swarm.nodes;
  // The manager sees this folder as /sockets/work.
  const work = path.join(manager.folder, 'sockets/work');

  async function shell(line, expected = 0) {
    const { status, out, err } = await tryRun(manager.inside(['sh', '-ec', `cd /sockets/work; ${line}`]));
    assert.equal(status, expected, `${line}\n${out}${err}`);
    return out + err;
  }

  async function deployShowAndRollBack(swarmscope, stack) {
    const runningImage = () => swarm.docker('stack', 'services', '--format', '{{.Image}} {{.Replicas}}', stack);
    const deploy = `${swarmscope} deploy --context default --yes --min-uptime 2s --stack ${stack}`;
    for (const tag of [1, 2]) {
      const web = { image: `acme/web:${tag}`, deploy: { replicas: 2 } };
      fs.writeFileSync(path.join(work, 'stack.yml'), JSON.stringify({ services: { web } }));
      assert.match(await shell(`${deploy} stack.yml`), new RegExp(`is well.*release ${tag}`));
    }
    assert.equal(await runningImage(), 'acme/web:2 2/2');
    assert.match(await shell(`${swarmscope} status ${stack}`), /release 2.*acme\/web:2/is);

    assert.match(await shell(`${deploy} --rollback --to previous`), /back at release 1/);
    assert.equal(await runningImage(), 'acme/web:1 2/2');
  }

  await step("the manager gets the executable, and the image's base", async () => {
    await buildExecutable(path.join(work, 'image/swarmscope'));
    await loadDebianImage(swarm, dockerfile);
  });

  await step('the image builds from its Dockerfile', async () => {
    fs.writeFileSync(path.join(work, 'image/Dockerfile'), dockerfile);
    await shell('docker build --tag swarmscope image');
  });

  await step('the executable starts once the manager has the libraries that the manual names', async () => {
    await shell('command -v node', 127);
    await shell('install image/swarmscope /usr/bin/swarmscope');

    for (const library of ['libatomic.so.1', 'libstdc++.so.6']) {
      assert.ok((await shell('swarmscope --version', 127)).includes(library));
      await shell(`docker run --rm --entrypoint sh swarmscope -c 'cat /usr/lib/*/${library}' >/usr/lib/${library}`);
    }
    assert.match(await shell('swarmscope --version'), /^swarmscope \d/);
  });

  await step("the executable deploys, shows and rolls back from the manager's shell", () =>
    deployShowAndRollBack('swarmscope', 'shop'),
  );

  await step("the image isn't root, and has git and ssh", async () => {
    const inImage = (script, ...options) => shell(`${runImage('--entrypoint sh', ...options)} -ec '${script}'`);
    assert.equal(await inImage('id -u'), '1000\n');
    assert.equal(await inImage('id -u', '--user root'), '0\n');
    assert.match(await inImage('ssh -V'), /OpenSSH/);

    // The checkout belongs to root.
    await shell(`${runImage('--entrypoint git --user root --volume "$PWD:/writable"')} init --quiet /writable`);
    assert.match(await inImage('git status --short'), /stack\.yml/);
  });

  await step('the image reaches the socket only with its group', async () => {
    assert.match(await shell(`${runImage(withSocket)} status`, 2), /permission|EACCES/i);
    assert.match(await shell(`${runImage(withSocket, withGroup)} status`), /shop/);
  });

  await step('the image deploys, shows and rolls back through the socket, with a read-only file system', () =>
    deployShowAndRollBack(runImage(withSocket, withGroup, '--read-only'), 'blog'),
  );
}
