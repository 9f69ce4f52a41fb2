// The law: `swarmscope deploy` sends what Docker's real client sends, or nothing. Each seed makes a random stack and an
// edit of it, and both programs deploy the two releases, each to its own simulated swarm.
// SEED is the first seed, and COUNT their number. DOCKER names another client. KEEP=1 keeps the files of a failed seed,
// and VERBOSE=1 shows why a deployment didn't succeed.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { root } from '../../scripts/lib.mjs';
import { condaProgram } from '../../scripts/test/conda.mjs';
import { chanceOf, randomReleases } from './lib-random-stacks.mjs';
import { program, startSwarm } from './lib-recorded-swarm.mjs';

// Debian's client is older, and sorts ports in another way.
const docker = process.env.DOCKER ?? (await condaProgram('docker-cli', 'bin/docker', 'docker-cli>=29.3'));
if (!docker) {
  console.log("The comparison with Docker's client needs micromamba to install it.\n0 passed, 1 failed");
  process.exit(1);
}

const stack = 'shop';

/** The seeds share the program's compiled code, which saves time. */
const codeCache = path.join(root, 'node_modules/.cache/deploy-like-docker');

/**
 * What lies around a stack. Each function gets the scene and a source of chance before the first release. It may write
 * files, add variables, move the shell to another folder, or run `scene.dockerOnBoth` to fill the swarms.
 */
const surroundings = {
  'a link to the project'(scene) {
    const link = path.join(scene.home, 'current');
    fs.symlinkSync(scene.project, link);
    scene.cwd = link;
  },
  'a registry login'(scene) {
    const auths = { 'registry.shop.test:5000': { auth: btoa('pipeline:made-up') } };
    writeFiles(scene.home, { '.docker/config.json': JSON.stringify({ auths }) });
  },
};

/** The options that both programs know. */
const sharedOptions = [
  [],
  [],
  ['--with-registry-auth'],
  ['--prune'],
  ['--resolve-image', 'changed'],
  ['--resolve-image', 'never'],
];

const fileOptions = ({ composeFiles }) => composeFiles.flatMap((file) => ['-c', file]);

/** The ways to tell `deploy` what Docker's command line says. Each function returns the arguments, and may write files. */
const calls = {
  '--stack': (_scene, release) => ['--stack', stack, ...fileOptions(release)],
  'the name last': (_scene, release) => [...fileOptions(release), stack],
};

function writeFiles(folder, files) {
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), text);
  }
}

/** A project's folder, a user's home and shell, and two equal swarms. */
class Scene {
  variables = {};

  constructor() {
    this.home = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'like-docker-')));
    this.project = path.join(this.home, 'project');
    this.cwd = this.project;
    fs.mkdirSync(this.project);
  }

  async start() {
    const start = (name) => startSwarm(path.join(this.home, name), this.home);
    [this.theirs, this.ours] = await Promise.all([start('theirs'), start('ours')]);
  }

  async stop() {
    await Promise.all([this.theirs?.stop(), this.ours?.stop()]);
  }

  run(file, args, variables) {
    const shell = { PATH: process.env.PATH, HOME: this.home, PWD: this.cwd, XDG_CACHE_HOME: codeCache };
    const env = { ...shell, ...this.variables, ...variables };
    return new Promise((resolve) => {
      const child = execFile(file, args, { cwd: this.cwd, env }, (error, out, err) =>
        resolve({ status: error ? (error.code ?? error.signal) : 0, output: out + err }),
      );
      child.stdin.end();
    });
  }

  docker(swarm, args, variables) {
    return swarm.record(() => this.run(docker, ['--host', swarm.host, ...args], variables));
  }

  async dockerOnBoth(args, variables) {
    const results = await Promise.all([this.theirs, this.ours].map((swarm) => this.docker(swarm, args, variables)));
    for (const { status, output } of results) assert.equal(status, 0, output);
  }

  deploy(args, variables) {
    // Random edits often do harm, such as a volume that goes. They are meant here.
    const command = [program, 'deploy', '--host', this.ours.host, '--yes', '--fail-on', 'failure', ...args];
    return this.ours.record(() => this.run(process.execPath, command, variables));
  }
}

/** Deploys a release with both programs. Returns ours' result, and throws if it breaks the law. */
async function compareRelease(scene, release, { call, options }) {
  writeFiles(scene.project, release.files);
  const dockerArgs = ['stack', 'deploy', '--detach', ...options, ...fileOptions(release), stack];
  const ourArgs = [...options, ...calls[call](scene, release)];

  const theirs = await scene.docker(scene.theirs, dockerArgs, release.variables);
  assert.equal(theirs.status, 0, `Docker refuses the stack:\n${theirs.output}`);

  const ours = await scene.deploy(ourArgs, release.variables);
  if (ours.writes.length > 0) assert.deepEqual(ours.writes, theirs.writes);
  else {
    assert.notEqual(ours.status, 0, `deploy sent nothing, and reported success:\n${ours.output}`);
    // The next release needs equal swarms.
    await scene.docker(scene.ours, dockerArgs, release.variables);
  }
  return ours;
}

const counts = { passed: 0, failed: 0, sent: 0 };

async function trySeed(seed) {
  const chance = chanceOf(`scene ${seed}`);
  const around = Object.keys(surroundings).filter(() => chance.happens(40));
  const way = { call: chance.pick(Object.keys(calls)), options: chance.pick(sharedOptions) };
  const scene = new Scene();

  let title = `seed ${seed} (${[way.call, ...way.options, ...around].join(', ')})`;
  const seedTitle = title;
  try {
    await scene.start();
    for (const name of around) await surroundings[name](scene, chance);

    for (const release of randomReleases(seed)) {
      title = `${seedTitle}, ${release.title}`;
      const { writes, status, output } = await compareRelease(scene, release, way);
      counts.passed++;
      if (writes.length > 0) counts.sent++;
      console.log(`ok     ${title}: ${writes.length} requests, status ${status}`);
      if (status !== 0 && process.env.VERBOSE) console.log(output);
    }
  } catch (error) {
    counts.failed++;
    console.log(`FAILED ${title}\n${error.message}`);
    if (process.env.KEEP) return console.log(`Its files are in ${scene.project}`);
  } finally {
    await scene.stop();
  }
  return fs.rmSync(scene.home, { recursive: true });
}

const first = Number(process.env.SEED ?? 1);
const seeds = Array.from({ length: Number(process.env.COUNT ?? 4) }, (_, index) => first + index).values();

// A deployment mostly waits, so several seeds run at a time.
async function lane() {
  for (const seed of seeds) await trySeed(seed);
}
await Promise.all(Array.from({ length: 4 }, lane));

// A program that never sends would keep the law too.
const mostlySends = counts.sent > counts.passed / 2;
console.log(
  `${mostlySends ? 'ok    ' : 'FAILED'} deploy sent ${counts.sent} of the ${counts.passed} releases that passed`,
);
counts[mostlySends ? 'passed' : 'failed']++;

console.log(`${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed > 0 ? 1 : 0;
