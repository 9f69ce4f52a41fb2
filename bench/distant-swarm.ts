// A simulated swarm that looks like a real one: each request takes time, and the simulation's own routes are missing.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import http from 'node:http';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

export const program = path.resolve('dist/swarmscope.js');

interface SwarmOptions {
  /** The milliseconds that each request takes. */
  readonly delay: number;
  readonly speed: number;
}

/** `prefix` is the start of its sockets' paths. */
export async function startDistantSwarm(prefix: string, { delay, speed }: SwarmOptions) {
  const socketPath = `${prefix}-engine.sock`;
  const args = [program, 'serve', '--host', `unix://${socketPath}`, '--speed', `${speed}`, '--log-level', 'error'];
  const engine = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  await once(engine.stdout, 'data');

  let requests = 0;
  const relay = http.createServer(async (request, response) => {
    const { method, url = '', headers } = request;
    requests++;
    await sleep(delay);
    if (url.includes('/lab')) return void response.writeHead(404).end('page not found');

    const passed = http.request({ socketPath, method, path: url, headers, agent: false }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers)),
    );
    request.pipe(passed.on('error', () => response.destroy()));
  });
  // Like Docker's engine, it never closes an idle connection.
  relay.keepAliveTimeout = 0;
  await once(relay.listen(`${prefix}.sock`), 'listening');

  return {
    host: `unix://${prefix}.sock`,
    /** The engine's own address, which has no delay. */
    nearHost: `unix://${socketPath}`,

    async measure(act: () => Promise<unknown>) {
      const before = { requests, time: performance.now() };
      await act();
      return { requests: requests - before.requests, seconds: (performance.now() - before.time) / 1_000 };
    },

    [Symbol.dispose]() {
      relay.close().closeAllConnections();
      engine.kill();
    },
  };
}

/** Throws with the output if the command fails. */
export async function runIn(cwd: string, command: string, ...args: string[]): Promise<void> {
  const child = spawn(command, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  const [out, err, [status]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  if (status !== 0) throw new Error(`${command} ${args.join(' ')} ends with ${status}:\n${out}${err}`);
}
