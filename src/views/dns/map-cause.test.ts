import { expect, it, vi } from 'vitest';
import { english } from '../../formats/message';
import { openLiveSwarm } from '../connections/testing/live-swarm';
import type { DnsEnvironment } from './environment';
import { DnsHost } from './host';

it("the DNS panel gives the map's cause and repair for each broken connection", async () => {
  const swarm = await openLiveSwarm();
  const environment = {
    A_URL: 'http://far:80',
    B_URL: 'http://near:81',
    C_URL: 'http://idle:80',
    D_URL: 'http://near:80',
  };
  await swarm.deploy({
    app: { image: 'nginx', environment, networks: ['front'] },
    near: { image: 'nginx', networks: ['front'] },
    idle: { image: 'nginx', networks: ['front'], deploy: { replicas: 0 } },
    far: { image: 'nginx', networks: ['back'] },
  });
  const editor = { memory: { get() {}, update() {} }, start() {}, connect: vi.fn(), repair: vi.fn() };
  const host = new DnsHost(swarm, editor as unknown as DnsEnvironment);
  const ask = async (from: string, name: string, port?: number) =>
    (await host.ask({ from, name, port, type: 'A', times: 1, cache: 'none' })).finding!;

  const broken = swarm.connections.of('s_app').filter(({ result }) => result === 'fails');
  expect(broken).toHaveLength(3);
  for (const { host: name, port, cause, fix } of broken)
    expect((await ask('s_app', name, port)).causes[0]).toMatchObject({ text: english(cause!), advice: english(fix!) });
  expect((await ask('s_app', 'near', 80)).isGood).toBe(true);
  expect((await ask('s_app', 'near')).isGood).toBe(true);

  await host.receive({ kind: 'fix', label: 'Fix s_app → far…' });
  await host.receive({ kind: 'fix', label: 'Fix s_app → near:81…' });
  expect(editor.repair.mock.calls).toMatchObject([[{ service: 's_app', host: 'far' }], [{ host: 'near', port: 81 }]]);
  expect((await ask('s_app', 'idle')).causes[0]?.fixes).toMatchObject([{ command: 'scaleService' }]);
  expect(editor.connect).not.toHaveBeenCalled();

  // No setting of `near` has this name, so the map has no repair for it.
  await ask('s_near', 'far');
  await host.receive({ kind: 'fix', label: 'Connect s_far to s_front' });
  expect(editor.connect).toHaveBeenCalledWith([
    { kind: 'network', service: 's_far', network: 's_front', partner: 's_near' },
  ]);

  // The website has no tested repairs.
  Object.assign(editor, { repair: undefined });
  expect((await ask('s_app', 'far')).causes[0]?.fixes).toMatchObject([{ label: 'Connect s_app to s_back' }]);
});
