// Checks for the Debian packages that the tests need besides Node and npm, and installs them where possible.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { findChromium, hostSupported, installHost } from '../../test/host/host.mjs';
import { run } from '../lib.mjs';
import { provideDescriptions } from './api-descriptions.mjs';

const succeeds = (command, ...args) => spawnSync(command, args, { stdio: 'ignore' }).status === 0;

/** Each function returns true if its package is missing. */
const forBrowser = { 'chromium-headless-shell': () => !findChromium() };

/** VS Code writes its logs through a native module. */
const forCompiling = Object.fromEntries(
  ['g++', 'make', 'python3'].map((name) => [name, () => !succeeds(name, '--version')]),
);

/** The packages of the real programs that tests compare with. Those tests are skipped if a package is missing. */
const forComparison = {
  'bind9-dnsutils': () => !succeeds('dig', '-v'),
  'docker-registry': () => !succeeds('docker-registry', '--version'),
  'docker.io': () => !succeeds('docker', '--version'),
  fish: () => !succeeds('fish', '--version'),
  'fonts-noto-cjk': () => !fs.existsSync('/usr/share/fonts/opentype/noto'), // for screenshots with Chinese text
  git: () => !succeeds('git', '--version'),
  haproxy: () => !succeeds('haproxy', '-v'),
  openssl: () => !succeeds('openssl', 'version'),
  // Debian installs this library for the system's Python, which the tests use.
  'python3-docker': () => !succeeds('/usr/bin/python3', '-c', 'import docker'),
  zsh: () => !succeeds('zsh', '--version'),
};

const missingOf = (packages) => Object.keys(packages).filter((name) => packages[name]());

/** Prints the output only if apt-get fails. */
async function aptGet(...words) {
  const { code, output } = await run('apt-get', words, { quiet: true, env: { DEBIAN_FRONTEND: 'noninteractive' } });
  if (code !== 0) console.log(output);
  return code === 0;
}

let areListsFresh = false;

/** Installs those of the packages that are missing. Does nothing unless run as root on Debian. */
async function install(packages) {
  const missing = missingOf(packages);
  if (missing.length === 0 || process.getuid?.() !== 0 || !succeeds('apt-get', '--version')) return;
  console.log(`Installing Debian packages that the tests use: ${missing.join(' ')}`);
  if (!areListsFresh) areListsFresh = await aptGet('update', '-qq');
  const get = (...names) => aptGet('install', '-y', '-qq', '--no-install-recommends', ...names);
  // Retries each package separately, so that an unavailable package doesn't block the others.
  if (!(await get(...missing))) for (const name of missing) await get(name);
}

/** Installs the real programs and the Engine API specs that tests compare with. */
export async function provideComparisons() {
  await install(forComparison);
  provideDescriptions();
}

export const canCompile = () => missingOf(forCompiling).length === 0;

/**
 * Installs the browser and the VS Code server while other tests run. Returns the reason why the editor tests can't run
 * on this machine, or undefined if they can.
 */
export async function provideEditor({ withLogs = true } = {}) {
  if (!hostSupported) return 'The tests in the editor need Linux on x64.';

  const packages = { ...forBrowser, ...(withLogs && !process.env.VSCODE_HOST_DIR && forCompiling) };
  await install(packages);
  const left = missingOf(packages);
  if (left.length > 0)
    return `The tests in the editor need more of this machine: sudo apt-get install -y --no-install-recommends ${left.join(' ')}`;

  // A failure here only costs time, because the editor tests install a missing VS Code server themselves.
  await installHost({ withLogs }).catch(console.error);
  return undefined;
}
