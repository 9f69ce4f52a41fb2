// Runs the parts of the single executable that the tutorial doesn't reach. It has no Node on its PATH and no writable
// home, and lies in a folder with a stranger's files.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { root } from '../../scripts/lib.mjs';
import { buildExecutable } from '../../scripts/release/executable.mjs';
import { until } from '../ui/until.mjs';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'executable ü '));
const at = (name) => path.join(folder, name);
// Not even root can write below a device.
const options = { cwd: folder, env: { PATH: folder, HOME: '/dev/null/home' }, encoding: 'utf8' };

function write(name, text, mode) {
  fs.mkdirSync(path.dirname(at(name)), { recursive: true });
  fs.writeFileSync(at(name), text, { mode });
}

function shell(line, status = 0) {
  const result = spawnSync('/bin/sh', ['-ec', line], options);
  assert.equal(result.status, status, `${line}\n${result.stdout}${result.stderr}`);
  return result.stdout + result.stderr;
}

/** Starts a program that runs until the end of the block. */
function start(program, ...args) {
  const child = spawn(program, args, options);
  const ended = once(child, 'close');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));

  return {
    type: (text) => child.stdin.write(text),
    async prints(pattern) {
      await until(() => pattern.test(output) || child.exitCode !== null, String(pattern));
      assert.match(output, pattern);
      return pattern.exec(output);
    },
    async [Symbol.asyncDispose]() {
      child.kill();
      await ended;
    },
  };
}

const python = `docker run -q python:3 python -c 'print("answer", 6 * 7)'`;
const plantedCode = `require('node:fs').writeFileSync(${JSON.stringify(at('ran'))}, '');`;

const tests = {
  'it has the licences of Swarmscope, of its packages and of Node'() {
    shell('node --version', 127);
    const licences = shell('swarmscope --licenses');
    assert.ok(licences.startsWith(fs.readFileSync(path.join(root, 'LICENSE'), 'utf8')));
    assert.match(licences, /^- yaml \d/m);
    assert.match(licences, /^- OpenSSL, located at/m);
  },

  async 'serve opens a swarm of the first format, runs Python, and takes a deployment and its rollback'() {
    fs.copyFileSync(path.join(root, 'test/fixtures/stored/format-1/stack.journal'), at('swarm'));
    const serve = ['serve', '--host', 'tcp://127.0.0.1:0', '--journal', 'swarm', '--speed', '10'];
    await using server = start(at('swarmscope'), ...serve);
    const [host] = await server.prints(/tcp:\/\/127\.0\.0\.1:\d+/);

    write('python.sh', python);
    assert.match(shell(`swarmscope sh --host ${host} python.sh`), /^answer 42$/m);

    const deploy = `swarmscope deploy --host ${host} --yes --min-uptime 1s --stack blog`;
    for (const tag of ['1.27', '1.28']) {
      write('blog.yml', `services:\n  web: {image: "nginx:${tag}"}\n`);
      assert.match(shell(`${deploy} blog.yml`), /blog is well/);
    }
    assert.match(shell(`${deploy} --rollback --to previous`), /back at release 1/);
  },

  async 'a shell on a terminal has its simulation in a thread'() {
    if (process.platform !== 'linux') return console.log("SKIPPED the terminal needs util-linux's script");

    await using terminal = start('/usr/bin/script', '--quiet', '--command', 'exec swarmscope sh', '/dev/null');
    await terminal.prints(/\$ /);
    terminal.type(`${python}\r`);
    await terminal.prints(/answer 42/);
  },

  async 'it loads no package from its own folder'() {
    write('node_modules/koffi/index.js', plantedCode);
    const resolver = ['--dns-port', '127.0.0.1:0', '--dns-from', 'web'];
    await using server = start(at('swarmscope'), 'serve', '--host', 'tcp://127.0.0.1:0', ...resolver);
    await server.prints(/"ready"/);
    assert.ok(!fs.existsSync(at('ran')));
  },

  'it starts no other program in its own folder'() {
    write('ssh', `#!/bin/sh\npwd >'${at('place')}'\nexit 255\n`, 0o755);
    spawnSync(at('swarmscope'), ['status', '--host', 'ssh://127.0.0.1:1'], options);
    assert.equal(fs.readFileSync(at('place'), 'utf8'), '/\n');
  },

  'Node takes no options from the arguments of the program or the plugin'() {
    write('planted.cjs', plantedCode);
    write('planted.env', 'NODE_OPTIONS=--require ./planted.cjs\n');
    shell('DOCKER_CONFIG=docker swarmscope plugin install');
    const plugin = 'docker/cli-plugins/docker-plan';
    assert.match(shell(`${plugin} docker-cli-plugin-metadata`), /"SchemaVersion"/);

    for (const file of ['planted.env', 'missing.env']) {
      assert.match(shell(`swarmscope explain --env-file ${file}`, 125), /unknown option: --env-file/);
      assert.match(shell(`${plugin} plan --env-file ${file}`, 1), /unknown flag: --env-file/);
    }
    assert.ok(!fs.existsSync(at('ran')));
  },
};

let failed = 0;
try {
  await buildExecutable(at('swarmscope'));
  for (const [title, test] of Object.entries(tests)) {
    try {
      await test();
      console.log(`  ok ${title}`);
    } catch (error) {
      failed++;
      console.log(`  FAILED ${title}\n${error.stack}`);
    }
  }
} finally {
  fs.rmSync(folder, { recursive: true, force: true });
}
console.log(`${Object.keys(tests).length - failed} passed, ${failed} failed`);
process.exitCode = failed > 0 ? 1 : 0;
