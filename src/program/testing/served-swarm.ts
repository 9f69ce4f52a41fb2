import fs from 'node:fs';
import path from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { openSimulation } from '../../../test/testing/simulation';
import type { EngineRequest, EngineResponse } from '../../simulation/engine/http';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import { catchOutput } from './testbed';

type Command = (args: string[]) => Promise<number>;

/** Serves a paused simulation on a socket until the test ends, so that the program's commands can run on it. */
export async function servedSwarm(intercept?: (request: EngineRequest) => EngineResponse | undefined) {
  const folder = folderWith({});
  const socket = path.join(folder, 's');
  const simulation = await openSimulation({ paused: true });
  const listener = await listenHttp(
    { kind: 'unix', path: socket },
    async (request) => intercept?.(request) ?? simulation.live.request('swarm-1', request),
  );
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await listener.close();
  });

  return {
    client: simulation.client,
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
