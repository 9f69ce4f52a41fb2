// The law: `swarmscope deploy` sends what Docker's real client sends, or nothing. Each seed makes a random stack and an
// edit of it, and both programs deploy the two releases, each to its own simulated swarm. Misleading files and stacks lie
// around it, and a call that leaves something unstated must send nothing.
// SEED is the first seed, and COUNT their number. DOCKER names another client. KEEP=1 keeps the files of a failed seed,
// and VERBOSE=1 shows why a deployment didn't succeed.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { stringify } from 'yaml';
import { root } from '../../scripts/lib.mjs';
import { condaProgram } from '../../scripts/test/conda.mjs';
import { chanceOf, randomReleases } from './lib-random-stacks.mjs';
import { program, startSwarm } from './lib-recorded-swarm.mjs';
import { fileOptions, stack, surroundings, writeFiles, wrongVariables } from './lib-surroundings.mjs';

// Debian's client is older, and sorts ports in another way.
const docker = process.env.DOCKER ?? (await condaProgram('docker-cli', 'bin/docker', 'docker-cli>=29.3'));
if (!docker) {
  console.log("The comparison with Docker's client needs micromamba to install it.\n0 passed, 1 failed");
  process.exit(1);
}

/** The seeds share the program's compiled code, which saves time. */
const codeCache = path.join(root, 'node_modules/.cache/deploy-like-docker');

/** The options that both programs know. */
const sharedOptions = [
  [],
  [],
  ['--with-registry-auth'],
  ['--prune'],
  ['--resolve-image', 'changed'],
  ['--resolve-image', 'never'],
];

const projectFile = 'swarmscope.yml';

/** The ways to tell `deploy` what Docker's command line says. Each function returns the arguments, and may write files. */
const calls = {
  '--stack': (_scene, release) => ['--stack', stack, ...fileOptions(release)],
  'the name last': (_scene, release) => [...fileOptions(release), stack],
  'the project file'(scene, { composeFiles }) {
    writeFiles(scene.project, { [projectFile]: stringify({ stacks: { [stack]: { files: composeFiles } } }) });
    return [];
  },
  'another name than in the project file'(scene, release) {
    const stacks = { live: { files: release.composeFiles, variables: 'live.env' } };
    writeFiles(scene.project, { [projectFile]: stringify({ stacks }), 'live.env': wrongVariables(release, 'live') });
    return [...fileOptions(release), stack];
  },
};

/** Each of these calls leaves the swarm, the name or the files to a guess. */
const incompleteCalls = {
  'no name': (host, release) => ['--host', host, ...fileOptions(release)],
  'no file': (host) => ['--host', host, '--stack', stack],
  'an empty name': (host, release) => ['--host', host, ...fileOptions(release), ''],
  'no swarm': (_host, release) => [...fileOptions(release), stack],
  'only a path': (host, { composeFiles }) => ['--host', host, composeFiles[0]],
  'an empty file': (host, release) => ['--host', host, ...fileOptions(release), '-c', '', stack],
  'no name and no file': (host) => ['--host', host],
  'an empty swarm': (_host, release) => ['--host', '', ...fileOptions(release), stack],
};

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
    // Random edits often do harm, such as a volume that goes. They are meant here. Docker has no trial to compare.
    const command = [program, 'deploy', '--yes', '--fail-on', 'failure', '--trial=false', ...args];
    return this.ours.record(() => this.run(process.execPath, command, variables));
  }
}

/** Throws if an incomplete call writes anything, even a record. */
async function expectRefusal(scene, release, call) {
  const { host } = scene.ours;
  fs.rmSync(path.join(scene.project, projectFile), { force: true });

  // A program that falls back on the shell's engine reaches the recorded swarm.
  const variables = { ...release.variables, DOCKER_HOST: host };
  const { writes, records, status, output } = await scene.deploy(incompleteCalls[call](host, release), variables);
  assert.deepEqual([...writes, ...records], []);
  assert.equal(status, 2, output);
  assert.match(output, /nothing states|is empty/);
}

/** Unless Docker asks the registry, it drops an image's platforms. That alone is no change that `deploy` has to send. */
const withoutPlatforms = (specs) =>
  JSON.parse(JSON.stringify(specs), (key, value) =>
    key === 'Platforms' || (key === 'Placement' && Object.keys(value).length === 0) ? undefined : value,
  );

/** Deploys a release with both programs. Returns their results, and throws if ours breaks the law. */
async function compareRelease(scene, release, { call, options }) {
  const dockerArgs = ['stack', 'deploy', '--detach', ...options, ...fileOptions(release), stack];
  const ourArgs = ['--host', scene.ours.host, ...options, ...calls[call](scene, release)];

  const theirs = await scene.docker(scene.theirs, dockerArgs, release.variables);
  assert.equal(theirs.status, 0, `Docker refuses the stack:\n${theirs.output}`);

  const ours = await scene.deploy(ourArgs, release.variables);
  if (ours.writes.length > 0) assert.deepEqual(ours.writes, theirs.writes);
  else if (ours.status === 0)
    assert.deepEqual(
      withoutPlatforms(theirs.specs.after),
      withoutPlatforms(theirs.specs.before),
      `deploy left out a change:\n${ours.output}`,
    );
  // The next release needs equal swarms.
  else await scene.docker(scene.ours, dockerArgs, release.variables);

  return { ours, theirs };
}

const counts = { passed: 0, failed: 0, changing: 0, sent: 0 };

function pass(line) {
  counts.passed++;
  console.log(`ok     ${line}`);
}

/** Neighbouring seeds get different keys, so a few seeds cover many. */
const keyInTurn = (object, turn) => Object.keys(object).at(turn % Object.keys(object).length);

async function trySeed(seed) {
  const chance = chanceOf(`scene ${seed}`);
  const around = Object.keys(surroundings).filter(() => chance.happens(60));
  const way = { call: keyInTurn(calls, seed), options: chance.pick(sharedOptions) };
  const releases = randomReleases(seed);
  const incomplete = { call: keyInTurn(incompleteCalls, seed - 1), before: chance.pick(releases) };
  const scene = new Scene();

  let title = `seed ${seed}`;
  try {
    await scene.start();
    for (const name of around) await surroundings[name](scene, releases[0], chance);

    for (const release of releases) {
      writeFiles(scene.project, release.files);
      if (release === incomplete.before) {
        title = `seed ${seed}, a call with ${incomplete.call}`;
        await expectRefusal(scene, release, incomplete.call);
        pass(`${title}: no request`);
      }

      title = `seed ${seed}, ${release.title} (${[way.call, ...way.options].join(' ')})`;
      const { ours, theirs } = await compareRelease(scene, release, way);
      if (!isDeepStrictEqual(theirs.specs.after, theirs.specs.before)) {
        counts.changing++;
        if (ours.writes.length > 0) counts.sent++;
      }
      pass(`${title}: ${ours.writes.length} requests, status ${ours.status}`);
      if (ours.status !== 0 && process.env.VERBOSE) console.log(ours.output);
    }
  } catch (error) {
    counts.failed++;
    console.log(`FAILED ${title}\nAround the stack: ${around.join(', ')}\n${error.message}`);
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
const mostlySends = counts.sent > counts.changing / 2;
console.log(
  `${mostlySends ? 'ok    ' : 'FAILED'} deploy sent ${counts.sent} of the ${counts.changing} releases that change a spec`,
);
counts[mostlySends ? 'passed' : 'failed']++;

console.log(`${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed > 0 ? 1 : 0;
