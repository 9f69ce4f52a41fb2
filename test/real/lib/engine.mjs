// Unpacks Debian's Docker engine, with its libraries and tools, into a folder of the checkout. Nothing is installed on the machine.
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../../../scripts/lib.mjs';
import { debianKeyring, debianMirror, unpackPackages } from '../../../scripts/test/debian.mjs';

export const suite = process.env.DEBIAN_SUITE ?? 'sid';
const packages =
  `docker.io docker-cli containerd runc tini-static busybox-static iptables iproute2 procps mount util-linux
  bash dash coreutils grep sed base-files base-passwd ca-certificates libnss-systemd-`.split(/\s+/);

/** The root file system of every node. */
export const engineRoot = path.join(root, '.vscode-test', `engine-${suite}`);

const isInstalled = (program) => spawnSync('sh', ['-c', 'command -v "$0"', program]).status === 0;

/** Returns the requirements for a real swarm that this machine doesn't meet. */
export function missingForRealSwarm() {
  if (process.platform !== 'linux') return ['Linux'];
  const mustFetch = !fs.existsSync(engineRoot);
  const programs = ['unshare', 'nsenter', 'pivot_root', 'tar', ...(mustFetch ? ['apt-get', 'dpkg-deb'] : [])];
  if (process.getuid() !== 0) return ['root'];
  if (spawnSync('unshare', ['--net', '--mount', 'true']).status > 0) return ['the right to make namespaces'];
  return [
    ...programs.filter((program) => !isInstalled(program)),
    ...(mustFetch && !fs.existsSync(debianKeyring) ? ['the package debian-archive-keyring'] : []),
    ...(mustFetch && !debianMirror() ? ['the address of a Debian mirror in DEBIAN_MIRROR'] : []),
  ];
}

/** Downloads the engine unless it is already unpacked. An interrupted download starts again at the next run. */
export function provideEngine() {
  if (fs.existsSync(engineRoot)) return;
  console.log(`Fetching Docker from Debian ${suite} into ${path.relative(root, engineRoot)}`);
  unpackPackages(engineRoot, suite, packages, configure);
}

/** Performs the steps of the Debian packages' install scripts that the engine needs. */
function configure(top) {
  fs.rmSync(path.join(top, 'var/run'), { recursive: true, force: true });
  fs.symlinkSync('../run', path.join(top, 'var/run'));
  for (const name of ['passwd', 'group'])
    fs.copyFileSync(path.join(top, `usr/share/base-passwd/${name}.master`), path.join(top, 'etc', name));
  for (const program of ['iptables', 'ip6tables'])
    for (const suffix of ['', '-save', '-restore'])
      fs.symlinkSync('xtables-legacy-multi', path.join(top, 'usr/sbin', program + suffix));
}

/** Returns the command line that runs an unpacked program outside a node, with the libraries that lie beside it. */
export function outsideCommand(program, top = engineRoot) {
  const folder = fs.readdirSync(path.join(top, 'lib')).find((name) => name.endsWith('-linux-gnu'));
  const libraries = ['lib', 'usr/lib'].map((parent) => path.join(top, parent, folder));
  const loader = fs.readdirSync(libraries[0]).find((name) => name.startsWith('ld-linux'));
  return [path.join(libraries[0], loader), '--library-path', libraries.join(':'), path.join(top, program)];
}

/** Quotes a command line for a shell script. */
export const shellWords = (words) => words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ');

/** Adds BusyBox with its commands, and a folder for temporary files, to the root folder of an image. */
export function addBusybox(top) {
  fs.mkdirSync(path.join(top, 'tmp'));
  fs.chmodSync(path.join(top, 'tmp'), 0o1777);

  const busybox = path.join(top, 'bin/busybox');
  fs.cpSync(path.join(engineRoot, 'usr/bin/busybox'), busybox);
  for (const name of execFileSync(busybox, ['--list'], { encoding: 'utf8' }).trim().split('\n'))
    if (name !== 'busybox') fs.symlinkSync('busybox', path.join(top, 'bin', name));
}
