// Kills `swarmscope serve` at random moments, and checks that every acknowledged change survives. Needs a build.
// Two copies of the program take turns on one journal. Their behaviour hashes differ, as between releases, so each loads
// the other's stored state instead of replaying the journal.
//   node scripts/test/kills.mjs [TIMES] [SEED]      200 times by default
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { behaviourMark } from '../build/behaviour.mjs';
import { root } from '../lib.mjs';

const [times = 200, seed = 1] = process.argv.slice(2).map(Number);
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'kills-'));
const socketPath = path.join(folder, 'socket');
const here = path.join(root, 'dist');
const other = path.join(folder, 'other');
const mark = await behaviourMark();
fs.cpSync(here, other, { recursive: true });
for (const name of fs.readdirSync(other).filter((one) => one.endsWith('.js'))) {
  const text = fs.readFileSync(path.join(other, name), 'utf8');
  if (text.includes(mark)) fs.writeFileSync(path.join(other, name), text.replaceAll(mark, 'another-release'));
}
let state = seed;
/** Returns a seeded random integer below `limit`. */
const random = (limit) => {
  state = (state * 48_271) % 2_147_483_647;
  return state % limit;
};

function ask(method, asked, body) {
  return new Promise((resolve, reject) => {
    const headers = { 'content-type': 'application/json' };
    const request = http.request({ socketPath, method, path: asked, headers }, async (response) => {
      let text = '';
      for await (const part of response) text += part;
      if (response.statusCode < 300) resolve(JSON.parse(text || 'null'));
      else reject(new Error(`${method} ${asked}: ${response.statusCode} ${text}`));
    });
    request.on('error', reject);
    request.end(body && JSON.stringify(body));
  });
}

/** The IDs of the services whose creation the server acknowledged, by name. */
const known = new Map();
let failures = 0;
let halfWritten = 0;
for (let kill = 0; kill <= times; kill++) {
  fs.rmSync(socketPath, { force: true });
  const args = [
    path.join(kill % 2 === 0 ? here : other, 'swarmscope.js'),
    'serve',
    '--host',
    `unix://${socketPath}`,
    '--speed',
    '20',
    '--journal',
    path.join(folder, 'journal'),
  ];
  const began = Date.now();
  const server = spawn(process.execPath, args, { cwd: root, stdio: ['ignore', 'pipe', 'inherit'] });
  await once(server.stdout, 'data');
  const there = new Map((await ask('GET', '/services')).map(({ ID, Spec }) => [Spec.Name, ID]));
  for (const [name, id] of known) {
    if (there.get(name) === id) continue;
    failures++;
    console.log(`after kill ${kill}: ${name} is ${there.get(name) ?? 'gone'}, and was ${id}`);
  }
  const timer = setTimeout(async () => {
    // SIGTERM makes the server store its state, so the SIGKILL that follows can interrupt that write.
    if (random(2) === 0) {
      server.kill('SIGTERM');
      await sleep(random(200));
    }
    server.kill('SIGKILL');
  }, random(1_500));
  const ended = once(server, 'exit');
  try {
    for (let number = 0; ; number++) {
      const name = `s${kill}-${number}`;
      const { ID } = await ask('POST', '/services/create', {
        Name: name,
        TaskTemplate: { ContainerSpec: { Image: 'nginx' } },
      });
      known.set(name, ID);
      if (known.size <= 30) continue;
      const [oldest] = known.keys();
      known.delete(oldest);
      await ask('DELETE', `/services/${oldest}`);
    }
  } catch (error) {
    // A connection error is expected, because the server was killed.
    if (error.code === undefined) throw error;
  }
  clearTimeout(timer);
  await ended;
  const left = fs.statSync(path.join(folder, 'journal.state'), { throwIfNoEntry: false });
  if (left && left.mtimeMs > began) halfWritten++;
}
fs.rmSync(folder, { recursive: true });
console.log(`${times} kills, ${halfWritten} of them while a state was written, ${failures} losses`);
process.exitCode = failures > 0 ? 1 : 0;
