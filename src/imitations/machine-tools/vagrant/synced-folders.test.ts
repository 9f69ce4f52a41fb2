// Tests that Vagrant's synced folders keep working after a swarm is stored and reopened.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import { openSimulation } from '../../../../test/testing/simulation';
import type { EngineClient } from '../../../client/engine-client';
import { scriptFolder } from '../../../program/sh/testing/run';
import { FileSink } from '../../../simulation/engine/listeners/file-sink';
import { listenHttp } from '../../../simulation/engine/listeners/http-listener';

const { cwd, run } = scriptFolder();

it("after a swarm is reopened, synced folders keep machines' changes unless the user edited the file", async () => {
  const stored = folderWith({});
  const session = async (script: string, look = async (_: EngineClient) => {}) => {
    const sink = new FileSink(`${stored}/journal`);
    const swarm = await openSimulation({ config: { nodes: 1 }, speed: 1_000, sink, reopen: true });
    const place = { kind: 'tcp', host: '127.0.0.1', port: 0 } as const;
    const listen = (name: string) => listenHttp(place, (request) => swarm.live.request(name, request));
    const [near, far] = [await listen('swarm-1'), await listen('default')];
    swarm.live.hosts.set('default', far.address);
    const { out } = await run(script, '--host', near.address);
    await look(swarm.client);
    await Promise.all([near.close(), far.close()]);
    await swarm.live.store();
    await swarm.close();
    return out;
  };
  fs.writeFileSync(`${cwd}/Vagrantfile`, 'Vagrant.configure("2") { |c| c.vm.box = "a" }');
  for (const name of ['both', 'gone', 'mine', 'token']) fs.writeFileSync(`${cwd}/${name}`, 'old\n');
  const writes = 'cd /vagrant; echo its | tee both made token; rm gone';
  await session(`vagrant up; vagrant ssh -c '${writes}'; vagrant ssh -c true`);
  for (const name of ['both', 'mine']) fs.writeFileSync(`${cwd}/${name}`, 'new\n');
  const all = 'grep . both made mine token | xargs';
  const said = await session(`ls gone; ${all}; vagrant ssh -c 'cd /vagrant; ${all}'`, async ({ lab }) => {
    const { to, files } = await lab.writtenFiles('default', 0);
    expect(files).toHaveProperty(['/vagrant/token']);
    expect((await lab.writtenFiles('default', to)).files).toEqual({});
  });
  expect(said).toBe('both:new made:its mine:new token:its\n'.repeat(2));
  expect(fs.readdirSync(cwd).sort()).toEqual(['Vagrantfile', 'both', 'gone', 'mine', 'token']);
  expect(fs.readFileSync(`${cwd}/token`, 'utf8')).toBe('old\n');
});
