import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { openSimulation } from '../../../test/testing/simulation';
import type { Node } from '../../api';
import { EngineClient } from '../../client/engine-client';
import { writeContext } from '../../client/node/docker-contexts';
import { say } from '../../formats/message';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import type { App } from '../app';
import { window } from '../testing/fake-editor';
import { askingEngines, jumpActions, mayJumpThrough } from './node-engines';
import { openReal } from './real';

vi.mock('vscode', () => import('../testing/fake-editor'));
const ask = vi.spyOn(window, 'showInformationMessage').mockResolvedValue(undefined);

it('the editor asks once for each action, remembers only a yes for that manager, and lets the user take it back', async () => {
  const stored = new Map<string, unknown>();
  const globalState = { get: stored.get.bind(stored), update: stored.set.bind(stored) };
  const appOn = (realHost: string) => {
    const engineOf = async () =>
      mayJumpThrough(app.context.globalState, realHost) ? { client: {} } : { reason: say('No.'), mayJump: true };
    const app = { context: { globalState }, real: 'prod', realHost, engines: { engineOf } } as unknown as App;
    return app;
  };
  const prod = appOn('ssh://me@prod.invalid');
  const reachTwo = async (app: App) => {
    ask.mockClear();
    const engines = askingEngines(app);
    const answers = await Promise.all([1, 2].map(() => engines.engineOf({} as Node)));
    return { reached: answers.filter(({ client }) => client).length, questions: ask.mock.calls.length };
  };

  expect(await reachTwo(prod)).toEqual({ reached: 0, questions: 1 });
  ask.mockResolvedValueOnce('Connect Through the Manager');
  expect(await reachTwo(prod)).toEqual({ reached: 2, questions: 1 });
  expect(await reachTwo(prod)).toEqual({ reached: 2, questions: 0 });
  expect(await reachTwo(appOn('ssh://me@other.invalid'))).toEqual({ reached: 0, questions: 1 });

  await jumpActions(prod)[0]?.run();
  expect(await reachTwo(prod)).toEqual({ reached: 0, questions: 1 });
  expect(jumpActions(appOn('unix:///prod.sock'))).toEqual([]);
});

it("a worker's engine follows the access of the editor's connection", async () => {
  const folder = folderWith({});
  vi.stubEnv('DOCKER_CONFIG', folder);
  const simulation = await openSimulation({ paused: true, config: { nodes: 2 } });
  const listeners = await Promise.all(
    ['swarm-1', 'swarm-2'].map((name) =>
      listenHttp({ kind: 'unix', path: path.join(folder, name) }, (request) => simulation.live.request(name, request)),
    ),
  );
  await writeContext('swarm-2', `unix://${folder}/swarm-2`, '');
  const access = { readOnly: true };
  const real = await openReal({ label: 'prod', endpoint: { host: `unix://${folder}/swarm-1` } }, access);
  onTestFinished(async () => {
    for (const part of [real, ...listeners, simulation]) await part.close();
    vi.unstubAllEnvs();
  });

  const { client } = await real.engines.engineOf(await new EngineClient(real.transportFor()).nodes.inspect('swarm-2'));
  const startShell = () => client?.execs.create('gone', { Cmd: ['sh'] });
  expect((await client?.system.info())?.Name).toBe('swarm-2');
  await expect(startShell()).rejects.toMatchObject({ status: 403 });
  access.readOnly = false;
  await expect(startShell()).rejects.toMatchObject({ status: 404 });
});
