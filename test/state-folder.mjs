// Gives tests and their child processes a temporary state folder. Otherwise shells would store their history and
// backups of changed files in the user's state folder.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'swarmscope-state-'));
process.env.XDG_STATE_HOME = folder;
process.on('exit', () => fs.rmSync(folder, { recursive: true, force: true }));
