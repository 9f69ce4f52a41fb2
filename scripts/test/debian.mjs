// Downloads Debian packages into a folder, without installing them or changing the machine's package lists.
import { spawnSync } from 'node:child_process';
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
