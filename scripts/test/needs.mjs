// Checks for the Debian packages that the tests need besides Node and npm, and installs them where possible.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { findChromium, hostDir, hostSupported } from '../../test/host/host.mjs';
import { run } from '../lib.mjs';
import { provideDescriptions } from './api-descriptions.mjs';

const succeeds = (command, ...args) => spawnSync(command, args, { stdio: 'ignore' }).status === 0;

/** Returns true if the VS Code server for tests is installed with its native modules, so that no compiler is needed. */
const isHostInstalled = () =>
  Boolean(process.env.VSCODE_HOST_DIR) ||
  (fs.existsSync(hostDir) && fs.readdirSync(hostDir).some((name) => name.startsWith('.ok-')));

/** The packages that the extension host and the browser need. Each function returns true if its package is missing. */
const forEditor = {
  'chromium-headless-shell': () => !findChromium(),
  'fonts-noto-cjk': () => !findChromium(), // for screenshots with Chinese text
  'g++': () => !isHostInstalled() && !succeeds('g++', '--version'),
  make: () => !isHostInstalled() && !succeeds('make', '--version'),
  python3: () => !isHostInstalled() && !succeeds('python3', '--version'),
};

/** The packages of the real programs that tests compare with. Those tests are skipped if a package is missing. */
const forComparison = {
  'bind9-dnsutils': () => !succeeds('dig', '-v'),
  'docker-registry': () => !succeeds('docker-registry', '--version'),
  'docker.io': () => !succeeds('docker', '--version'),
  fish: () => !succeeds('fish', '--version'),
  git: () => !succeeds('git', '--version'),
  haproxy: () => !succeeds('haproxy', '-v'),
  openssl: () => !succeeds('openssl', 'version'),
  // Debian installs this library for the system's Python, which the tests use.
  'python3-docker': () => !succeeds('/usr/bin/python3', '-c', 'import docker'),
  zsh: () => !succeeds('zsh', '--version'),
};

const missingOf = (packages) => Object.keys(packages).filter((name) => packages[name]());

/** Runs a program at low priority, so that it doesn't slow down the tests. Prints its output only if it fails. */
async function succeedsBeside(...words) {
  const { code, output } = await run('nice', words, { quiet: true, env: { DEBIAN_FRONTEND: 'noninteractive' } });
  if (code !== 0) console.log(output);
  return code === 0;
}

let areListsFresh = false;

/** Installs those of the packages that are missing. Does nothing unless run as root on Debian. */
async function install(packages) {
  const missing = missingOf(packages);
  if (missing.length === 0 || process.getuid?.() !== 0 || !succeeds('apt-get', '--version')) return;
  console.log(`Installing Debian packages that the tests use: ${missing.join(' ')}`);
  if (!areListsFresh) areListsFresh = await succeedsBeside('apt-get', 'update', '-qq');
  const get = (...names) => succeedsBeside('apt-get', 'install', '-y', '-qq', '--no-install-recommends', ...names);
  // Retries each package separately, so that an unavailable package doesn't block the others.
  if (!(await get(...missing))) for (const name of missing) await get(name);
}

/** Installs the real programs and the Engine API specs that tests compare with. */
export async function provideComparisons() {
  await install(forComparison);
  provideDescriptions();
}

/**
 * Installs the browser and the VS Code server while other tests run. Returns the reason why the editor tests can't run
 * on this machine, or undefined if they can.
 */
export async function provideEditor() {
  if (!hostSupported) return 'The tests in the editor need Linux on x64.';
  await install(forEditor);
  const left = missingOf(forEditor);
  if (left.length > 0) {
    return `The tests in the editor need more of this machine: sudo apt-get install -y --no-install-recommends ${left.join(' ')}`;
  }
  // A failure here only costs time, because the editor tests install a missing VS Code server themselves.
  if (!process.env.VSCODE_HOST_DIR) await succeedsBeside('bash', 'test/host/install.sh');
  return undefined;
}
