// Runs each command of the built program on Node for Windows, in a folder with a space in its name.
//   npm run test:windows
// On Linux, this script restarts itself under Wine. micromamba installs node.exe, unless WINDOWS_NODE has its path.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { bin, root } from '../scripts/lib.mjs';
import { condaProgram } from '../scripts/test/conda.mjs';
import './own-environment.mjs';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'swarmscope-'));
const shop = path.join(scratch, 'my shop ü');
const at = (name) => path.join(shop, name);
const read = (name) => fs.readFileSync(at(name), 'utf8');
let started = 0;

/** Starts a process with its output in a log file, because Node under Wine accepts only files as standard streams. */
function start(command, args, options) {
  const log = path.join(scratch, `${++started}.log`);
  const [input, output] = [fs.openSync(`${log}.in`, 'w+'), fs.openSync(log, 'w')];
  const child = spawn(command, args, { ...options, stdio: [input, output, output] });
  for (const descriptor of [input, output]) fs.closeSync(descriptor);
  return { child, ended: once(child, 'exit'), output: () => fs.readFileSync(log, 'utf8') };
}

async function underWine() {
  const hasWine = spawnSync('wine', ['--version']).status === 0;
  const install = () => condaProgram('node-26-windows', 'node.exe', '--platform', 'win-64', 'nodejs=26');
  const program = hasWine && (process.env.WINDOWS_NODE ?? (await install()));
  if (!program) {
    console.log('This test needs Wine 10 (Debian: wine and wine64), and micromamba or a node.exe in WINDOWS_NODE.');
    return 1;
  }
  const env = {
    WINEPREFIX: path.join(os.homedir(), '.cache/swarmscope-wine'),
    ...process.env,
    WINEDEBUG: '-all',
    LC_ALL: 'C.UTF-8',
  };
  fs.mkdirSync(env.WINEPREFIX, { recursive: true });
  await start('wine', ['reg', 'add', 'HKCU\\Software\\Wine', '/v', 'Version', '/d', 'win10', '/f'], { env }).ended;
  const { ended, output } = start('wine', [program, `Z:${import.meta.filename}`], { env });
  const [status] = await ended;
  process.stdout.write(output());
  return status ?? 1;
}

const tried = new Set();

function swarmscope(args) {
  tried.add(args[0]);
  const home = path.join(scratch, 'home');
  const own = { HOME: undefined, USERPROFILE: home, LOCALAPPDATA: home, DOCKER_CONFIG: undefined };
  const options = { cwd: shop, env: { ...process.env, ...own }, timeout: args[0] === 'serve' ? 240_000 : 60_000 };
  return start(process.execPath, [path.join(root, 'dist/swarmscope.js'), ...args], options);
}

async function expectRun(args, pattern, status = 0) {
  const { ended, output } = swarmscope(args);
  assert.equal((await ended)[0], status, `${args.join(' ')}\n${output()}`);
  assert.match(output(), pattern);
  return output();
}

async function until(isTrue, why) {
  for (const end = Date.now() + 60_000; !isTrue(); await setTimeout(200)) assert.ok(Date.now() < end, why());
}

/** Runs `swarmscope serve` on the stored swarm while `use` runs, and then kills the server. */
async function served(address, use) {
  const options = ['--nodes', '1', '--files', shop, '--journal', at('swarm'), '--host', address];
  const { child, ended, output } = swarmscope(['serve', ...options]);
  try {
    await until(() => output().includes('"ready"') || child.exitCode !== null, output);
    assert.equal(child.exitCode, null, output());
    await use(['--host', JSON.parse(/\{"ready".*/.exec(output())[0]).hosts[0]]);
  } finally {
    child.kill();
    await ended;
  }
}

const stack = (mount) => `services:
  web: {image: "nginx:1.27", ports: ["80:80"], env_file: web.env, configs: [page], volumes: ['${mount}:/usr/share/nginx/html']}
configs: {page: {file: ./html/index.html}}
`;
const given = {
  'html/index.html': 'welcome',
  'web.env': 'MODE=fast\n',
  'notes.txt': 'mine',
  'shop.yml': stack('./html'),
  'stacks/blog/stack.yml': 'services:\n  web: {image: nginx}\n',
  'drive.yml': stack(at('html')),
  'shop.swarmtest.yml':
    'stacks: {shop: shop.yml}\ntests:\n  runs:\n    steps:\n      - deploy: shop\n      - expect: {running: {web: 1}}\n',
  'up.sh': '#!/bin/sh\nset -e\ncd "$(dirname "$0")"\ndocker stack deploy -d -c "$1" shop\nsleep 30\n./bin/ask.sh\n',
  'bin/ask.sh':
    '#!/bin/sh\ncurl -s 127.0.0.1\ncd /tmp\necho " $HOME" >home\ncp home /opt 2>/dev/null\nf=$(mktemp)\ncat /opt/home /dev/null >"$f"\ncat "$f"\n',
};

const tests = {
  'check accepts a stack file with CRLF line ends': () => expectRun(['check', at('shop.yml')], /0 errors|No problems/i),
  'plan reads a stack file from a Windows path': () => expectRun(['plan', at('shop.yml')], /shop_web/),
  async 'a mount with a drive letter is a doubt on an invented swarm, and fails on described nodes'() {
    fs.writeFileSync(at('nodes.yml'), 'nodes: [{name: one, role: manager}]');
    await expectRun(['plan', '--fail-on=doubt', 'drive.yml'], /mounts a path of Windows/, 1);
    await expectRun(['plan', '--cluster', 'nodes.yml', 'drive.yml'], /invalid bind mount source/, 1);
  },
  'connections names the line of a port': () => expectRun(['connections', at('shop.yml')], /works .* shop\.yml:2/),
  'explain has the page of a code': () => expectRun(['explain', 'local-data'], /volume/),
  'completion prints a script': () => expectRun(['completion', 'bash'], /_swarmscope/),
  async 'init writes paths with forward slashes'() {
    await expectRun(['init', at('stacks')], /Found 1 stack/);
    assert.match(read('stacks/swarmscope.yml'), /blog\/stack\.yml/);
  },
  async 'convert and check --fix keep the line ends of Windows'() {
    fs.mkdirSync(at('compose'));
    fs.writeFileSync(at('compose/compose.yaml'), 'services:\r\n  web:\r\n    image: nginx\r\n    mem_limit: 1g\r\n');
    await expectRun(['convert', 'compose\\compose.yaml', '-o', 'compose\\stack.yml'], /-c stack\.yml compose/);
    await expectRun(['check', '--fix', 'compose\\compose.yaml'], /Fixed 1 problem/);
    for (const name of ['stack.yml', 'compose.yaml']) assert.match(read(`compose/${name}`), / memory: 1g\r\n/);
  },
  async 'convert --run starts the program of the PATH, and not one of the current folder'() {
    fs.writeFileSync(at('run.yml'), 'services:\r\n  web: {image: "nginx:$TAG"}\r\n');
    fs.writeFileSync(at('run.env'), 'TAG=50% & "more"\r\n');
    fs.copyFileSync(process.execPath, at('cmd.exe'));
    const options = ['convert', '--run', 'run.yml', '--variables', 'run.env'];
    await expectRun([...options, 'cmd', '/c', 'set', 'TAG'], /^TAG=50% & "more"/);
    fs.rmSync(at('cmd.exe'));
  },
  async 'the ssh of the current folder never starts'() {
    // Node would refuse the first option of ssh in its own words.
    fs.copyFileSync(process.execPath, at('ssh.exe'));
    const output = await expectRun(['doctor', '--host', 'ssh://127.0.0.1:1'], /ssh/, 2);
    assert.doesNotMatch(output, /bad option/);
    fs.rmSync(at('ssh.exe'));
  },
  'images loads its bundle, and asks no registry for a name with an unset variable'() {
    fs.writeFileSync(at('unset.yml'), 'services:\n  web: {image: "127.0.0.1:1/web:$NO_TAG"}\n');
    return expectRun(['images', at('unset.yml')], /needs a value for NO_TAG/, 1);
  },
  'chaos accepts a relative path with a backslash': () =>
    expectRun(['chaos', '--for', '5s', '.\\shop.yml'], /the test has passed/),
  'test runs a scenario file': () => expectRun(['test', at('shop.swarmtest.yml')], /1 passed/),
  'sh runs a script that takes Windows paths': () =>
    expectRun(['sh', '--nodes', '1', at('up.sh'), at('shop.yml')], /welcome \/[a-z]\/.*\/home/),
  'plugin install fails and suggests --context': () => expectRun(['plugin', 'install'], /swarmscope plan --context/, 1),
  async 'restore brings back the files that a script changed'() {
    const script = `docker run -q -v "$PWD:/w" python:3 sh -c 'python -c "print(6 * 7)" >/w/notes.txt'; rm -r bin`;
    await expectRun(['sh', '--write-files', '-c', script], /restore/);
    assert.equal(read('notes.txt'), '42\n');
    await expectRun(['restore'], /notes\.txt/);
    for (const name of ['notes.txt', 'bin/ask.sh']) assert.equal(read(name), given[name]);
  },
  'sh, lab, diff, export, exec, doctor and snapshot work against serve': () =>
    served('tcp://127.0.0.1:0', async (host) => {
      await expectRun(['sh', ...host, '-c', 'docker stack deploy -q --detach=false -c shop.yml shop'], /shop_web/);
      await expectRun(['lab', ...host, 'clock'], /"now"/);
      await expectRun(['diff', ...host, 'shop.yml'], /^$/);
      await expectRun(['export', ...host, 'shop'], /nginx:1\.27/);
      await expectRun(['exec', ...host, 'shop_web', '--', 'sh', '-c', 'echo inside; exit 7'], /^inside\n$/, 7);
      await expectRun(['doctor', ...host], /No errors/);
      await expectRun(['snapshot', ...host, '-o', at('snapshot.json')], /^/);
      assert.match(read('snapshot.json'), /shop_web/);
      await until(
        () => read('swarm').includes('"kind":"service"'),
        () => 'the journal was not compacted',
      );
    }),
  async 'a stored swarm reopens even if its journal ends in a truncated line'() {
    fs.appendFileSync(at('swarm'), '{"t":1');
    const script = 'docker volume create later; docker exec $(docker ps -q) cat /usr/share/nginx/html/index.html';
    await served('tcp://127.0.0.1:0', (host) => expectRun(['sh', ...host, '-c', script], /welcome/));
    await served(`npipe:////./pipe/${path.basename(scratch)}`, (host) =>
      expectRun(['sh', ...host, '-c', 'docker volume ls'], /later/),
    );
  },
  'deploy records its releases, and takes a change back': () =>
    served('tcp://127.0.0.1:0', async (host) => {
      const options = [...host, '--yes', '--min-uptime', '1s', '--stack', 'blog'];
      for (const tag of ['1.27', '1.28']) {
        fs.writeFileSync(at('blog.yml'), `services:\r\n  web: {image: "nginx:${tag}"}\r\n`);
        await expectRun(['deploy', ...options, at('blog.yml')], /blog is well/);
      }
      await expectRun(['deploy', '--rollback', '--to', 'previous', ...options], /blog is well/);
      await expectRun(['export', ...host, 'blog'], /nginx:1\.27/);
      await expectRun(['history', ...host, '--stack', 'blog'], /^Release 3 .*rollback to 1, running/);
    }),
  async "the checkout's scripts can start an npm package's program"() {
    const { ended, output } = start(process.execPath, [bin('mocha'), '--version']);
    assert.equal((await ended)[0], 0, output());
  },
  async 'these tests have run every command that --help lists'() {
    const commands = (await expectRun(['--help'], /Usage/)).match(/(?<=^ {2})[a-z]+/gm);
    assert.deepEqual(
      commands.filter((name) => !tried.has(name)),
      [],
    );
  },
};

async function onWindows() {
  fs.mkdirSync(path.join(scratch, 'home'));
  for (const [name, text] of Object.entries(given)) {
    fs.mkdirSync(path.dirname(at(name)), { recursive: true });
    fs.writeFileSync(at(name), name.endsWith('.sh') ? text : text.replaceAll('\n', '\r\n'));
  }
  let failed = 0;
  for (const [title, test] of Object.entries(tests)) {
    try {
      await test();
      console.log(`  ok ${title}`);
    } catch (error) {
      failed++;
      console.log(`  FAILED ${title}\n${error.message}`);
    }
  }
  console.log(`${Object.keys(tests).length - failed} passed, ${failed} failed`);
  return failed > 0 ? 1 : 0;
}

process.exitCode = await (process.platform === 'win32' ? onWindows() : underWine());
fs.rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
