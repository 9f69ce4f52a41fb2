// Downloads Debian packages into a folder, without installing them or changing the machine's package lists.
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

export const debianKeyring = '/usr/share/keyrings/debian-archive-keyring.gpg';

/** Returns the URL of this machine's Debian mirror, or undefined on a system other than Debian. */
export function debianMirror() {
  if (process.env.DEBIAN_MIRROR) return process.env.DEBIAN_MIRROR;
  const args = ['indextargets', '--no-release-info', '--format', '$(REPO_URI)', 'Created-By: Packages'];
  return /^\S+\/debian\/$/m.exec(spawnSync('apt-get', args, { encoding: 'utf8' }).stdout ?? '')?.[0];
}

/** Returns a function that runs `apt-get` with its lists and downloads in `folder`, and returns true on success. */
export function aptIn(folder, suite) {
  const inFolder = (name) => path.join(folder, name);
  for (const name of ['lists/partial', 'archives/partial']) fs.mkdirSync(inFolder(name), { recursive: true });
  fs.writeFileSync(inFolder('status'), '');
  fs.writeFileSync(inFolder('sources.list'), `deb [signed-by=${debianKeyring}] ${debianMirror()} ${suite} main\n`);
  const options = Object.entries({
    'Dir::Etc::SourceList': inFolder('sources.list'),
    'Dir::Etc::SourceParts': '/dev/null',
    'Dir::State::Lists': inFolder('lists'),
    'Dir::State::status': inFolder('status'),
    'Dir::Cache': folder,
    'APT::Install-Recommends': 0,
    'APT::Sandbox::User': 'root',
    'Debug::NoLocking': 1,
  }).map(([name, value]) => `-o${name}=${value}`);
  return (...args) =>
    spawnSync('apt-get', [...options, '-qq', ...args], { cwd: folder, stdio: 'inherit' }).status === 0;
}

/** Unpacks packages and their dependencies. `target` appears only after `configure` has finished its files. */
export function unpackPackages(target, suite, packages, configure = () => {}) {
  const work = `${target}.partial`;
  const inWork = (name) => path.join(work, name);
  const removeWork = () => fs.rmSync(work, { recursive: true, force: true });
  removeWork();
  try {
    const apt = aptIn(work, suite);
    if (!apt('update') || !apt('--yes', '--download-only', 'install', ...packages))
      throw new Error(`apt-get couldn't fetch ${packages[0]} from Debian ${suite}`);
    const files = fs.readdirSync(inWork('archives')).filter((file) => file.endsWith('.deb'));
    // base-files comes first, because it makes the links /bin and /lib.
    files.sort((a, b) => b.startsWith('base-files_') - a.startsWith('base-files_'));
    for (const file of files) execFileSync('dpkg-deb', ['--extract', inWork(`archives/${file}`), inWork('root')]);
    configure(inWork('root'));
    fs.renameSync(inWork('root'), target);
  } finally {
    removeWork();
  }
}
