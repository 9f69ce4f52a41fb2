// Downloads Debian's newest packages of the Engine API's official specs (versions 1.24 to 1.51), Docker's Go client
// (for the routes of later versions), buildx and compose. They are unpacked into node_modules/.cache.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { aptIn, debianMirror } from './debian.mjs';

const cache = path.join(import.meta.dirname, '../../node_modules/.cache/docker-doc');

const packages = ['docker-doc', 'golang-github-moby-moby-client-dev', 'docker-buildx', 'docker-compose'];

/** Downloads and unpacks the packages, unless they are cached or no Debian mirror is known. */
export function provideDescriptions() {
  if (packages.every((name) => fs.existsSync(path.join(cache, 'usr/share/doc', name)))) return;
  if (!debianMirror()) return;
  const apt = aptIn(cache, 'sid');
  // Downloads each package separately, so that an unavailable package doesn't block the others.
  if (apt('update')) for (const name of packages) apt('download', name);
  for (const file of fs.readdirSync(cache).filter((name) => name.endsWith('.deb')))
    spawnSync('dpkg-deb', ['-x', file, '.'], { cwd: cache, stdio: 'inherit' });
  fs.rmSync(path.join(cache, 'lists'), { recursive: true });
}
