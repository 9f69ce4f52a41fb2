import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { EngineClient } from '../../client/engine-client';
import { openSimulation } from '../../client/simulation';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import { catchOutput } from './testbed';

type Command = (args: string[]) => Promise<number>;

/** Serves a paused simulation on a socket until the test ends, so that the program's commands can run on it. */
export async function servedSwarm() {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'served-'));
  const socket = path.join(folder, 's');
  const simulation = await openSimulation({ host: nodeTimers, paused: true });
  const listener = await listenHttp({ kind: 'unix', path: socket }, (request) =>
    simulation.live.request('swarm-1', request),
  );
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await listener.close();
    await simulation.close();
    fs.rmSync(folder, { recursive: true });
  });

  return {
    client: new EngineClient(simulation.transportFor('swarm-1')),
    host: `unix://${socket}`,

    write(name: string, text: string): string {
      const file = path.join(folder, name);
      fs.writeFileSync(file, text);
      return file;
    },

    /** Returns the command's standard output and standard error together. */
    async outputOf(command: Command, ...args: string[]): Promise<string> {
      const parts: string[] = [];
      const keep = (text: string) => parts.push(text);
      catchOutput(keep, keep);
      await command(['--host', `unix://${socket}`, ...args]);
      return parts.join('');
    },
  };
}
