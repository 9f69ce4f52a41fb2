import { afterEach, describe, expect, it } from 'vitest';
import { writeTar } from '../../unix/archive/tar';
import { Lab } from '../testing/lab';

let lab: Lab;
afterEach(() => lab.live.close());

const sshfs = '/plugins/vieux/sshfs';

async function install(): Promise<void> {
  const privileges = await lab.get('/plugins/privileges?remote=vieux/sshfs');
  expect(privileges.map(({ Name }: { Name: string }) => Name)).toEqual([
    ...['network', 'mount', 'mount', 'device', 'capabilities'],
  ]);
  await lab.must('POST', '/plugins/pull?remote=vieux/sshfs', privileges);
  await lab.run(2);
}

describe('plugins', () => {
  it("an enabled plugin provides a volume driver, which also appears in the node's description", async () => {
    lab = await Lab.create({ nodes: 1 });
    const volume = { Name: 'far', Driver: 'vieux/sshfs:latest' };
    await install();
    expect((await lab.ask('POST', '/volumes/create', volume)).status).toBe(404);
    await lab.must('POST', `${sshfs}/enable?timeout=0`);
    await lab.must('POST', '/volumes/create', volume);
    await lab.run(21);
    const drivers = async () => {
      const [node] = await lab.get('/nodes');
      return node.Description.Engine.Plugins.filter(({ Type }: { Type: string }) => Type === 'Volume');
    };
    expect(await drivers()).toContainEqual({ Type: 'Volume', Name: 'vieux/sshfs:latest' });
    expect((await lab.ask('DELETE', sshfs)).status).toBe(409);
    await lab.must('DELETE', `${sshfs}?force=1`);
    await lab.run(21);
    expect(await drivers()).toEqual([{ Type: 'Volume', Name: 'local' }]);
  });

  it('a plugin accepts only its settable settings, and only while it is disabled', async () => {
    lab = await Lab.create({ nodes: 1 });
    await install();
    const set = async (...settings: string[]) => (await lab.ask('POST', `${sshfs}/set`, settings)).json?.message;
    expect(await set('DEBUG=1', 'sshkey.source=/root/.ssh')).toBeUndefined();
    const { Settings } = await lab.get(`${sshfs}/json`);
    expect([Settings.Env, Settings.Mounts[1].Source]).toEqual([['DEBUG=1'], '/root/.ssh']);
    expect(await set('nosuch=1')).toBe('setting "nosuch" not found in the plugin configuration');
    expect(await set('state.type=x')).toBe('"state.type" is not settable');
    await lab.must('POST', `${sshfs}/enable?timeout=0`);
    expect(await set('DEBUG=0')).toBe('cannot set on an active plugin, disable plugin before setting');
  });

  it('a plugin is created from an archive that holds its config.json', async () => {
    lab = await Lab.create({ nodes: 1 });
    const entry = { kind: 'file', mode: 0o644, time: 0 } as const;
    const data = new TextEncoder().encode(
      '{"entrypoint": ["/dummy"], "interface": {"types": ["docker.logdriver/1.0"]}}',
    );
    const body = writeTar([{ ...entry, name: 'config.json', data }]);
    await lab.live.request('swarm-1', { method: 'POST', path: '/plugins/create?name=mine', body });
    const { Name, Config } = await lab.get('/plugins/mine/json');
    expect([Name, Config.Entrypoint]).toEqual(['mine:latest', ['/dummy']]);
  });
});
