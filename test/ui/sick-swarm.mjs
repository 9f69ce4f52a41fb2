// Provides the large, unhealthy swarm of src/views/model/testing/sick-swarm.ts to the UI walks.
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { transformSync } from 'esbuild';
import { repo } from '../host/host.mjs';
import { serve } from './real-engine.mjs';

const source = fs.readFileSync(path.join(repo, 'src/views/model/testing/sick-swarm.ts'), 'utf8');
const { code } = transformSync(source, { loader: 'ts' });
const fixture = await import(`data:text/javascript,${encodeURIComponent(code)}`);

export const { sickServices } = fixture;

/** Sends one request to the engine on a socket. */
export async function request(socketPath, { method, path, body }) {
  const answer = await new Promise((resolve, reject) => {
    const headers = { 'Content-Type': 'application/json' };
    http.request({ socketPath, method, path, headers }, resolve).on('error', reject).end(JSON.stringify(body));
  });
  return { status: answer.statusCode, body: JSON.parse((await text(answer)) || 'null') };
}

/** Serves the unhealthy swarm on a socket, for `connect`. Returns the server's process. */
export async function serveSickSwarm(socket) {
  const engine = await serve(socket);
  try {
    await fixture.makeSickSwarm((wanted) => request(socket, wanted));
    await request(socket, { method: 'PATCH', path: '/lab/clock', body: { speed: 1 } });
    return engine;
  } catch (error) {
    engine.kill();
    throw error;
  }
}

/** Turns the window's new simulated swarm into the unhealthy swarm. */
export async function simulateSickSwarm(workbench) {
  await workbench.runCommand('Swarmscope: Use Your Own Docker Command…', /new terminals to the simulated swarm/);
  const socket = await workbench.until(() => workbench.sockets()[0], 'the socket of the simulation');
  await fixture.makeSickSwarm((wanted) => request(socket, wanted));
  await workbench.runCommand('Swarmscope: Use Your Own Docker Command…', /Disconnect terminals/);
  await workbench.clearNotifications();
}
