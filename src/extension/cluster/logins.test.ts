import { expect, it, vi } from 'vitest';
import type { EngineClient } from '../../client/engine-client';
import type { App } from '../app';
import { loginsFor } from './logins';

vi.mock('vscode', () => import('../testing/fake-editor'));
vi.mock('../../client/node/user-logins', () => ({ userLogins: () => async () => undefined }));

const app = { real: 'prod', context: { globalState: { get: () => ({}) } } } as unknown as App;
const client = { system: { info: async () => ({ Swarm: {} }) } } as unknown as EngineClient;

it('for a registry without a login, only withRegistryAuth sends the empty one, which replaces a stored login', async () => {
  const headerFor = async (sender: Parameters<typeof loginsFor>[3]) =>
    (await loginsFor(app, client, ['nginx'], sender))?.('nginx');

  expect(await headerFor({ isProgram: true, withRegistryAuth: true })).toBe(btoa('{}'));
  expect(await headerFor({ isProgram: true })).toBeUndefined();
  expect(await headerFor({ isProgram: false })).toBeUndefined();
});
