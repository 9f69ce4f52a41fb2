// Keeps tests and their child processes away from the contributor's engines, Docker settings and state folder.
// Otherwise a test could reach a real swarm, and shells would store their history and backups among the user's.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

for (const name of Object.keys(process.env))
  if (/^(?:DOCKER|COMPOSE|BUILDKIT|BUILDX)_/.test(name)) delete process.env[name];

// The name is short, because the paths of sockets have a limit.
const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'tests-')));
process.env.TEST_FOLDER = folder;
process.env.XDG_STATE_HOME = path.join(folder, 'state');
// The current context in ~/.docker names an engine too.
process.env.DOCKER_CONFIG = path.join(folder, 'docker');
process.on('exit', () => fs.rmSync(folder, { recursive: true, force: true }));
