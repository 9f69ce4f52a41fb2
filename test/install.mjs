// Installs the program as users do, each time into an empty folder with an empty npm cache, and runs its main commands.
//   node test/install.mjs
// The steps of action.yml install a package that `npm pack` makes in a clean checkout. Another, slower test installs
// from a git address. Then the recipes of docs/ci.md run as shell scripts, without their installation steps.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parse } from 'yaml';

const root = path.resolve(import.meta.dirname, '..');
const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'swarmscope install ü ')); // Users' folder names have spaces and umlauts too.
const checkout = path.join(scratch, 'checkout');
const hasDocker = spawnSync('docker', ['--version']).status === 0;

/**
 * Runs a shell script with the programs installed under `home` first on the PATH. Throws with the output on an
 * unexpected exit code.
 */
function shell(lines, home, { env = {}, status = 0 } = {}) {
  const bin = path.join(home, 'npm/bin');
  const own = { npm_config_prefix: path.join(home, 'npm'), npm_config_cache: path.join(home, 'cache') };
  const { npm_config_global: _, ...outside } = process.env;
  const result = spawnSync('bash', ['-eo', 'pipefail', '-c', lines], {
    cwd: home,
    encoding: 'utf8',
    env: { ...outside, HOME: home, PATH: `${bin}${path.delimiter}${process.env.PATH}`, ...own, ...env },
  });
  assert.equal(result.status, status, `${lines}\n${result.stdout}${result.stderr}`);
  return result.stdout;
}

function emptyHome(name) {
  const home = path.join(scratch, name);
  fs.mkdirSync(home);
  // Debian 12's docker CLI requires a `version` key.
  const stack = 'version: "3.8"\nservices:\n  web: {image: nginx, deploy: {replicas: 2}}\n';
  fs.writeFileSync(path.join(home, 'stack.yml'), stack);
  return home;
}

const tests = {
  'the GitHub action installs the program and checks files': () => {
    const home = emptyHome('action');
    const { inputs, runs } = parse(fs.readFileSync(path.join(root, 'action.yml'), 'utf8'));
    fs.writeFileSync(path.join(home, 'bad stack.yml'), 'services:\n  web: {image: nginx, ports: [x]}\n');
    const [install, check] = runs.steps.filter(({ run }) => run).map(({ run }) => run);
    // The job's own Node is too old, and the action must not replace it for later steps.
    assert.ok(runs.steps.every(({ uses, run }) => !uses && !/GITHUB_(PATH|ENV)/.test(run)));
    const [old, cached] = ['old', 'tools/node/99/x64/bin'].map((folder) => path.join(home, folder));
    for (const folder of [old, cached]) fs.mkdirSync(folder, { recursive: true });
    fs.writeFileSync(path.join(old, 'node'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    const job = {
      PATH: [old, path.join(home, 'npm/bin'), process.env.PATH].join(path.delimiter),
      GITHUB_ACTION_PATH: checkout,
      GITHUB_OUTPUT: path.join(home, 'output'),
      RUNNER_TOOL_CACHE: path.join(home, 'tools'),
    };
    assert.match(shell(install, home, { env: job, status: 1 }), /needs Node 26/);
    fs.symlinkSync(process.execPath, path.join(cached, 'node'));
    // A pull request's settings for npm would choose the shell that builds the program.
    const planted = { 'package.json': '{}', '.npmrc': `script-shell=${home}/planted`, planted: '#!/bin/sh\nexit 1\n' };
    for (const [name, text] of Object.entries(planted)) fs.writeFileSync(path.join(home, name), text, { mode: 0o755 });
    shell(install, home, { env: job });
    for (const name of Object.keys(planted)) fs.rmSync(path.join(home, name));
    assert.equal(fs.readFileSync(job.GITHUB_OUTPUT, 'utf8'), `bin=${cached}\n`);
    // As in a release, the manifest must have no scripts, because npm warns about packages that have some.
    const manifest = fs.readFileSync(path.join(home, 'npm/lib/node_modules/swarmscope/package.json'), 'utf8');
    assert.ok(!/scripts|ependencies"/.test(manifest.replace('peerDependencies', '')), manifest);
    assert.equal(shell(`git -C "${checkout}" status --porcelain`, home), '');
    const given = { COMMAND: 'check', FILES: '*.yml', CLUSTER: '', SARIF: inputs.sarif.default };
    const env = { ...job, NODE_BIN: cached, ...given };
    assert.match(shell(check, home, { env, status: 1 }), /1 error, 0 warnings, 0 notes in 2 files/);
    const { runs: found } = JSON.parse(fs.readFileSync(path.join(home, inputs.sarif.default), 'utf8'));
    assert.equal(found[0].results[0].locations[0].physicalLocation.artifactLocation.uri, 'bad%20stack.yml');
    for (const file of ['bad stack.yml', inputs.sarif.default]) fs.rmSync(path.join(home, file));
    const installed = fs.readdirSync(path.join(home, 'npm/lib/node_modules'), { recursive: true });
    const own =
      /^swarmscope(\/(LICENSE|README\.md|package\.json|dist(\/(ThirdPartyNotices\.txt|swarmscope\.js|program(\/[\w-]+\.c?js(\.gz)?)?))?))?$/;
    assert.deepEqual(
      installed.filter((file) => !own.test(file) || /extension|webview/.test(file)),
      [],
    );
  },

  'npm installs the program from a git address': () => {
    const home = emptyHome('git');
    shell(`npm install --global --allow-git=root --allow-remote=root "git+file://${encodeURI(checkout)}"`, home);
    assert.match(shell("swarmscope sh -c 'docker node ls | grep -c swarm-'", home), /^3$/m);
  },

  'the installed program runs check, plan, chaos, test and sh': () => {
    const home = path.join(scratch, 'action');
    fs.writeFileSync(
      path.join(home, 'shop.swarmtest.yml'),
      'stacks: {shop: stack.yml}\ntests:\n  runs:\n    steps:\n      - deploy: shop\n      - expect: {running: {web: 2}}\n',
    );
    shell('swarmscope check stack.yml && swarmscope plan stack.yml && swarmscope chaos --for 1m stack.yml', home);
    assert.match(shell('swarmscope test shop.swarmtest.yml', home), /1 passed/);
    assert.match(shell("swarmscope sh -c 'docker node ls | grep -c swarm-'", home), /^3$/m);
  },

  'Node takes no --env-file from the arguments of the program or the plugin': () => {
    const home = path.join(scratch, 'action');
    fs.writeFileSync(path.join(home, 'planted.cjs'), "require('node:fs').writeFileSync('ran', '');");
    fs.writeFileSync(path.join(home, 'planted.env'), 'NODE_OPTIONS=--require ./planted.cjs\n');
    const env = { DOCKER_CONFIG: path.join(home, 'docker') };
    shell('swarmscope plugin install', home, { env });

    for (const program of ['swarmscope explain', 'docker/cli-plugins/docker-plan'])
      shell(`${program} --env-file planted.env || true; test ! -e ran`, home, { env });
  },

  'the CI recipes start a simulated swarm that later steps can use': () => {
    const home = path.join(scratch, 'action');
    const blocks = [...fs.readFileSync(path.join(root, 'docs/ci.md'), 'utf8').matchAll(/```yaml\n(.*?)```/gs)];
    const recipes = blocks.map(([, text]) => parse(text));
    const github = recipes.find(({ jobs }) => jobs?.deploy);
    const gitlab = recipes.find(({ deploy }) => deploy);
    const isJob = (line) => line && !/npm install|apt-get/.test(line) && (hasDocker || !line.startsWith('docker'));
    // GitHub runs each step in its own shell, with the variables that earlier steps wrote to GITHUB_ENV.
    const steps = github.jobs.deploy.steps.map(({ run }) => run).filter(isJob);
    const { before_script: before, script } = gitlab.deploy;
    for (const lines of [
      steps.flatMap((run) => [run, '. "$GITHUB_ENV"; export DOCKER_HOST']),
      [...before, ...script],
    ]) {
      const all = ["trap 'kill $!' EXIT", ...lines.filter(isJob), 'swarmscope lab clock'].join('\n');
      const env = { RUNNER_TEMP: fs.mkdtempSync(path.join(os.tmpdir(), 'ci-')), GITHUB_ENV: path.join(home, 'env') };
      const out = shell(all, home, { env });
      assert.match(out, hasDocker ? /shop_web[\s\S]*"now"/ : /"now"/);
      fs.rmSync(env.RUNNER_TEMP, { recursive: true });
    }
  },

  'the CI recipes for plan, drift and snapshot work against a running swarm': () => {
    const home = path.join(scratch, 'action');
    const blocks = [...fs.readFileSync(path.join(root, 'docs/ci.md'), 'utf8').matchAll(/```yaml\n(.*?)```/gs)];
    const recipes = blocks.map(([, text]) => parse(text));
    const job = (name) => recipes.find(({ jobs }) => jobs?.[name]).jobs[name];
    const [, push] = /```sh\n(.*?)```/s.exec(fs.readFileSync(path.join(root, 'docs/ci.md'), 'utf8'));
    const steps = [
      ...job('plan').steps.map(({ run }) => run),
      ...job('drift').steps.map(({ run }) => run),
      // A local repository stands in for the one to which the manager pushes.
      `git init -q --bare pushed; (${push.replace(/git@\S+/, '"$HOME/pushed"')}); git clone -q -b main pushed snapshot`,
      ...job('review').steps.map(({ run }) => run),
      ...recipes.find(({ plan }) => plan).plan.script,
    ];
    // Runs only the steps that call swarmscope or git. The others install it, connect to the manager or send
    // notifications, and need a CI server.
    const own = steps.filter((run) => /swarmscope |git -C/.test(run ?? ''));
    assert.equal(own.length, 8);
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'ci-'));
    const lines = own.map((run) =>
      run.replace(/\$\{\{ secrets\.PROD \}\}|unix:\/\/\/var\/run\/docker\.sock/g, '$PROD'),
    );
    const deploy = `swarmscope sh --host "$PROD" -c 'docker stack deploy -d -c stack.yml shop'`;
    const serve = [
      `swarmscope serve --host "$PROD" >prod.log 2>&1 &`,
      "trap 'kill $!; wait $! || true' EXIT",
      "timeout 60 sh -c 'until grep -q ready prod.log; do sleep 0.2; done'",
    ];
    const env = { PROD: `unix://${folder}/prod.sock`, GITHUB_STEP_SUMMARY: path.join(home, 'summary.md') };
    const out = shell([...serve, deploy, ...lines, 'cat plan.md'].join('\n'), home, { env });
    fs.rmSync(folder, { recursive: true });
    assert.match(out, /### `shop`: the deployment would change nothing/);
    assert.equal(JSON.parse(fs.readFileSync(path.join(home, 'swarmscope.sarif'), 'utf8')).version, '2.1.0');
  },
};

let failed = 0;
try {
  // Makes a fresh git checkout, which also works if this folder is an unpacked archive. .gitignore excludes other
  // generated files.
  const isMade = (file) => /^(\.git|\.vscode-test|coverage|dist|node_modules|out)$/.test(path.relative(root, file));
  fs.cpSync(root, checkout, { recursive: true, filter: (file) => !isMade(file) });
  const commit = 'git init -q && git add -A && git -c user.name=test -c user.email=test@localhost commit -qm test';
  shell(`cd "${checkout}" && ${commit}`, scratch);
  for (const [title, test] of Object.entries(tests)) {
    const began = performance.now();
    try {
      test();
      console.log(`  ok ${title} (${((performance.now() - began) / 1000).toFixed(1)} s)`);
    } catch (error) {
      failed++;
      console.log(`  FAILED ${title}\n${error.stack}`);
    }
  }
} finally {
  fs.rmSync(scratch, { recursive: true, force: true });
}
console.log(`${Object.keys(tests).length - failed} passed, ${failed} failed`);
process.exit(failed > 0 ? 1 : 0);
