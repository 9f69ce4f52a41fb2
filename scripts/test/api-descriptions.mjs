// The official descriptions of the Engine API, a file for each version from 1.24 to 1.51, and Docker's own client in Go, which knows
// the routes of later versions. Debian has both, and the plugins buildx and compose: the newest packages are unpacked into
// node_modules/.cache.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { aptIn, debianMirror } from './debian.mjs';

const cache = path.join(import.meta.dirname, '../../node_modules/.cache/docker-doc');

const packages = ['docker-doc', 'golang-github-moby-moby-client-dev', 'docker-buildx', 'docker-compose'];

/** Fetches the packages where Debian's registry is known. */
export function provideDescriptions() {
  if (packages.every((name) => fs.existsSync(path.join(cache, 'usr/share/doc', name)))) return;
  if (!debianMirror()) return;
  const apt = aptIn(cache, 'sid');
  // One that cannot be had must not keep the others away.
  if (apt('update')) for (const name of packages) apt('download', name);
  for (const file of fs.readdirSync(cache).filter((name) => name.endsWith('.deb')))
    spawnSync('dpkg-deb', ['-x', file, '.'], { cwd: cache, stdio: 'inherit' });
  fs.rmSync(path.join(cache, 'lists'), { recursive: true });
}
