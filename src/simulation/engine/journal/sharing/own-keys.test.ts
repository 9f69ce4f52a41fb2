import fs from 'node:fs';
import { expect, it } from 'vitest';
import { EngineClient } from '../../../../client/engine-client';
import { openSimulation } from '../../../../client/simulation';
import { scriptFolder } from '../../../../program/sh/testing/run';
import { FileSink } from '../../listeners/file-sink';
import { nodeTimers } from '../../listeners/host-timers';
import { withoutSecrets } from './without-secrets';

const { cwd } = scriptFolder();
const token = `SWMTKN-1-${'0a1b2c3d4e'.repeat(5)}-${'5f6g7'.repeat(5)}`;
const key = `SWMKEY-1-${'Ab+/9'.repeat(8)}xyz`;

async function open(name: string) {
  const sink = new FileSink(`${cwd}/${name}`);
  const swarm = await openSimulation({ config: { nodes: 2 }, host: nodeTimers, speed: 200, sink, reopen: true });
  const post = (node: string, path: string, body: unknown = {}) =>
    swarm.transportFor(node).request({ method: 'POST', path, body });
  return { swarm, post, client: new EngineClient(swarm.transportFor('swarm-1')) };
}

it.each(['requests', 'state'])("a shared journal of %s keeps the swarm's own keys, and no others", async (form) => {
  const { swarm, post, client } = await open(form);
  const { JoinTokens, Spec, Version } = await client.swarm.inspect();
  const RemoteAddrs = [(await client.nodes.inspect('swarm-1')).ManagerStatus!.Addr];

  await post('swarm-2', '/swarm/leave?force=1');
  await post('swarm-2', '/swarm/join', { ListenAddr: '0.0.0.0:2377', RemoteAddrs, JoinToken: token });
  const joined = await post('swarm-2', '/swarm/join', {
    ListenAddr: '0.0.0.0:2377',
    RemoteAddrs,
    JoinToken: JoinTokens.Worker,
  });
  expect(joined).toMatchObject({ status: 200 });
  await post('swarm-1', `/swarm/update?version=${Version.Index}`, {
    ...Spec,
    EncryptionConfig: { AutoLockManagers: true },
  });
  await post('swarm-1', '/swarm/unlock', { UnlockKey: key });
  const ContainerSpec = { Image: 'nginx', Env: [`JOIN=${token}`], Args: ['--note', key] };
  await client.services.create({ Name: 'web', Labels: { UnlockKey: key }, TaskTemplate: { ContainerSpec } });
  await client.configs.create({ Name: 'c', Data: btoa(`join ${token}`) });
  const unlockKey = (await swarm.transportFor('swarm-1').request({ method: 'GET', path: '/swarm/unlockkey' })).body;

  const nodes = (await client.nodes.list()).map(({ ID }) => ID);
  expect(nodes).toHaveLength(3);

  let journal = await client.lab.journal();
  if (form === 'state') await swarm.live.store();
  await swarm.close();
  if (form === 'state') journal = fs.readFileSync(`${cwd}/${form}`, 'utf8');

  const shared = withoutSecrets(journal.trimEnd().split('\n')).join('\n');
  expect([token, key, btoa(`join ${token}`)].filter((other) => journal.includes(other))).toHaveLength(3);
  expect([token, key, btoa(`join ${token}`)].filter((other) => shared.includes(other))).toEqual([]);

  fs.writeFileSync(`${cwd}/${form}-shared`, `${shared}\n`);
  const copy = await open(`${form}-shared`);
  const reply = await copy.swarm.transportFor('swarm-1').request({ method: 'GET', path: '/swarm/unlockkey' });
  expect(reply.body).toEqual(unlockKey);
  expect((await copy.client.swarm.inspect()).JoinTokens).toEqual(JoinTokens);
  expect((await copy.client.nodes.list()).map(({ ID }) => ID)).toEqual(nodes);
  await copy.swarm.close();
});
