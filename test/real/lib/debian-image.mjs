// The nodes reach no registry and no mirror. So Debian's own tool makes the base of our image, and the packages that the
// Dockerfile installs wait in apt's cache.
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../../../scripts/lib.mjs';
import { aptIn, debianKeyring, debianMirror } from '../../../scripts/test/debian.mjs';

const baseLine = /^FROM (debian:([a-z]+)\S*)$/m;
const installedPackages = /apt-get install (?:--\S+ )*([\w .+-]+?) \\$/m;

/** Gives the manager the image that a Dockerfile starts from. */
export async function loadDebianImage(swarm, dockerfile) {
  const [, image, suite] = baseLine.exec(dockerfile);
  const packages = installedPackages.exec(dockerfile)[1].split(' ');

  const archive = path.join(root, '.vscode-test', `debian-${suite}-${hash('sha256', packages.join()).slice(0, 8)}.tar`);
  if (!fs.existsSync(archive)) makeArchive(archive, suite, packages);
  await swarm.docker('import', archive, image);
}

function makeArchive(archive, suite, packages) {
  const work = `${archive}.partial`;
  const inWork = (name) => path.join(work, name);
  const removeWork = () => fs.rmSync(work, { recursive: true, force: true });
  removeWork();
  try {
    const apt = aptIn(work, suite);
    const fetch = (...args) => {
      if (!apt(...args)) throw new Error(`apt-get ${args.join(' ')} has failed for Debian ${suite}`);
    };
    fetch('update');
    fetch('download', 'debootstrap');
    const tool = fs.readdirSync(work).find((name) => name.endsWith('.deb'));
    execFileSync('dpkg-deb', ['--extract', inWork(tool), inWork('tool')]);

    // debootstrap mounts folders, which must not outlive it.
    const options = ['--variant=minbase', `--keyring=${debianKeyring}`, suite, inWork('root'), debianMirror()];
    const env = { ...process.env, DEBOOTSTRAP_DIR: inWork('tool/usr/share/debootstrap') };
    execFileSync('unshare', ['--mount', inWork('tool/usr/sbin/debootstrap'), ...options], { env });

    fs.copyFileSync(inWork('root/var/lib/dpkg/status'), inWork('status'));
    fetch('--yes', '--download-only', 'install', ...packages);
    fs.rmSync(inWork('root/var/cache/apt/archives'), { recursive: true });
    fs.renameSync(inWork('archives'), inWork('root/var/cache/apt/archives'));
    fs.writeFileSync(inWork('root/etc/apt/apt.conf.d/offline'), 'Acquire::Retries "0";\n');

    execFileSync('tar', ['-C', inWork('root'), '-cf', inWork('root.tar'), '.']);
    fs.renameSync(inWork('root.tar'), archive);
  } finally {
    removeWork();
  }
}
