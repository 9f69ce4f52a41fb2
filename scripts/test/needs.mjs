// What the tests need from the machine besides Node and npm: Debian's packages, which are installed where that is possible.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { findChromium, hostDir, hostSupported } from '../../test/host/host.mjs';
import { run } from '../lib.mjs';
import { provideDescriptions } from './api-descriptions.mjs';

const succeeds = (command, ...args) => spawnSync(command, args, { stdio: 'ignore' }).status === 0;

/** Whether the offline host is there with its native modules, so that no compiler is needed any more. */
const isHostInstalled = () =>
  Boolean(process.env.VSCODE_HOST_DIR) ||
  (fs.existsSync(hostDir) && fs.readdirSync(hostDir).some((name) => name.startsWith('.ok-')));

/** Without these there is no extension host and no browser: packages by name, each with whether it is missing. */
const forEditor = {
  'chromium-headless-shell': () => !findChromium(),
  'fonts-noto-cjk': () => !findChromium(), // for pictures with Chinese texts
  'g++': () => !isHostInstalled() && !succeeds('g++', '--version'),
  make: () => !isHostInstalled() && !succeeds('make', '--version'),
  python3: () => !isHostInstalled() && !succeeds('python3', '--version'),
};

/** Without these, tests that compare with the real programs are left out. */
const forComparison = {
  'bind9-dnsutils': () => !succeeds('dig', '-v'),
  'docker.io': () => !succeeds('docker', '--version'),
  fish: () => !succeeds('fish', '--version'),
  git: () => !succeeds('git', '--version'),
  haproxy: () => !succeeds('haproxy', '-v'),
  // The library belongs to the system's Python, which the tests use.
  'python3-docker': () => !succeeds('/usr/bin/python3', '-c', 'import docker'),
  zsh: () => !succeeds('zsh', '--version'),
};

const missingOf = (packages) => Object.keys(packages).filter((name) => packages[name]());

/** Runs a program with the processor time that the tests leave over. Only a failure prints. */
async function succeedsBeside(...words) {
  const { code, output } = await run('nice', words, { quiet: true, env: { DEBIAN_FRONTEND: 'noninteractive' } });
  if (code !== 0) console.log(output);
  return code === 0;
}

let areListsFresh = false;

/** Installs the missing ones of these packages, as root on Debian. */
async function install(packages) {
  const missing = missingOf(packages);
  if (missing.length === 0 || process.getuid?.() !== 0 || !succeeds('apt-get', '--version')) return;
  console.log(`Installing Debian packages that the tests use: ${missing.join(' ')}`);
  if (!areListsFresh) areListsFresh = await succeedsBeside('apt-get', 'update', '-qq');
  const get = (...names) => succeedsBeside('apt-get', 'install', '-y', '-qq', '--no-install-recommends', ...names);
  // One that cannot be had must not keep the others away.
  if (!(await get(...missing))) for (const name of missing) await get(name);
}

/** Installs the real programs and descriptions that tests compare with. */
export async function provideComparisons() {
  await install(forComparison);
  provideDescriptions();
}

/**
 * Installs the browser and the hosts while other tests run. Gives one sentence that says why the tests in the editor cannot
 * run here; undefined when they can.
 */
export async function provideEditor({ oldest = false } = {}) {
  if (!hostSupported) return 'The tests in the editor need Linux on x64.';
  await install(forEditor);
  const left = missingOf(forEditor);
  if (left.length > 0) {
    return `The tests in the editor need more of this machine: sudo apt-get install -y --no-install-recommends ${left.join(' ')}`;
  }
  // A part that finds no host installs it itself, so a failure here costs only time.
  if (!process.env.VSCODE_HOST_DIR) {
    await succeedsBeside('bash', 'test/host/install.sh');
    if (oldest) await succeedsBeside('bash', 'test/host/install.sh', '--oldest');
  }
  return undefined;
}
