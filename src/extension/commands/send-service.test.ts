import { afterAll, expect, it, vi } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { noConnections } from '../../views/connections/testing/no-connections';
import { ClusterState } from '../../views/model/cluster-state';
import { applyForm } from '../../views/model/forms/service-settings';
import { emptyService } from '../../views/model/forms/spec';
import type { App } from '../app';
import { window } from '../testing/fake-editor';
import { sendService } from './send-service';

vi.mock('vscode', () => import('../testing/fake-editor'));
vi.mock('../thread/trials', () => ({ trials: { prepare() {}, run: () => Promise.reject(new Error('no copy')) } }));
vi.mock('../ui/notify', () => ({
  notifyProgress: (_: unknown, work: (...args: unknown[]) => unknown) => work({}, new AbortController().signal),
}));
vi.mock('../../client/node/user-logins', () => ({
  userLogins: () => async () => ({ registry: 'docker.io', auth: 'e30=' }),
}));

const ask = vi.fn();
vi.spyOn(window, 'showWarningMessage').mockImplementation(async (text, ...rest) =>
  text.startsWith('Send your login') ? ask() : rest.at(-1),
);

const simulation = await openSimulation({ paused: true });
afterAll(() => simulation.close());
const { client } = simulation;
const request = vi.spyOn(client.transport, 'request');
let choices = {};
const globalState = {
  get: () => choices,
  update: (_: string, value: object) => {
    choices = value;
  },
};

/** Returns the service's resulting image, the number of prompts, and the number of requests that carried the login. */
async function send(real: string | undefined, answer: string | undefined, { isProgram = false, updates = false } = {}) {
  const app = {
    real,
    session: {},
    context: { globalState },
    model: { touch() {}, connection: {}, objects: new ClusterState() },
    connections: noConnections,
    log: { warn() {} },
  } as unknown as App;
  const [service] = updates ? await client.services.list() : [];
  ask.mockReset().mockResolvedValue(answer);
  request.mockClear();
  const spec = applyForm(service?.Spec ?? emptyService(), { image: service ? 'redis' : 'nginx' });
  const sent = await sendService(app, client, spec, { isProgram, ...(service && { service }) });
  const image = sent && (await client.services.inspect(sent.ID)).Spec.TaskTemplate.ContainerSpec?.Image;
  return [
    image?.replace(/:\w{64}$/, ''),
    ask.mock.calls.length,
    request.mock.calls.filter(([{ headers }]) => headers?.['X-Registry-Auth']).length,
  ];
}

it('sending a service to a real swarm pins its image, and asks once per swarm before sending a login', async () => {
  const pinned = 'nginx:latest@sha256';
  expect(await send('prod', undefined)).toEqual([undefined, 1, 0]);
  expect(await send('prod', 'Send Login', { isProgram: true })).toEqual([pinned, 0, 0]);
  expect(await send('prod', 'Send Login')).toEqual([pinned, 1, 2]);
  expect(await send('prod', undefined, { updates: true })).toEqual(['redis:latest@sha256', 0, 2]);
  expect(await send('stage', 'Continue Without Login')).toEqual([pinned, 1, 0]);
  expect(await send('stage', 'Send Login')).toEqual([pinned, 0, 0]);
  expect(await send(undefined, 'Send Login')).toEqual(['nginx:latest', 0, 0]);
});
