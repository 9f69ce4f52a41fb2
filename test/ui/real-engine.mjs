// Helpers for a stand-in of a real engine: our own program on a socket, which the extension treats as real.
import { spawn } from 'node:child_process';
import path from 'node:path';
import { repo } from '../host/host.mjs';

/** Starts `swarmscope serve` on a socket, and returns its process once it is ready. */
export async function serve(socket) {
  const args = [path.join(repo, 'dist/swarmscope.js'), 'serve', '--host', `unix://${socket}`, '--speed', '10'];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  await new Promise((resolve, reject) => {
    child.stdout.once('data', resolve);
    child.once('exit', (code) => reject(new Error(`serve ended with ${code}`)));
  });
  return child;
}

/** Connects the editor to the engine on a socket, in place of the simulation. */
export async function connect(workbench, socket, access = 'Allow changes') {
  await workbench.runCommand('Swarmscope: Connect to a Real Swarm…', /Enter an address/);
  await workbench.answer('Address of a manager', `unix://${socket}`);
  await workbench.pick('Choose whether Swarmscope may change', access);
  await workbench.statusItem('REAL');
}
