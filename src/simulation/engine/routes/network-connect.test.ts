import { describe, expect, it } from 'vitest';
import { Lab } from '../testing/lab';

const subnetOf = async (lab: Lab, name: string) => (await lab.get(`/networks/${name}`)).IPAM.Config[0].Subnet;

// Real engines' responses to connect requests are recorded in test/conformance/recordings/connections.json.
describe('incompatible networks', () => {
  it("a task on both the host network and an overlay is rejected with Docker's message (recorded)", async () => {
    const lab = await Lab.create({ profile: '20.10', registry: 'any' });
    await lab.run(10);
    await lab.network('ov');
    await lab.service('both', { Image: 'nginx' }, { networks: ['host', 'ov'] });
    await lab.run(5);
    const [task] = await lab.tasks('both');
    expect(task?.Status.State).toBe('rejected');
    expect(task?.Status.Err).toMatch(
      /^container (sharing network namespace with another container or host cannot be connected to any other network|cannot be disconnected from host network or connected to host network)$/,
    );
  });
});

describe('subnets of bridges', () => {
  it("ALLOC-13: docker_gwbridge's subnet is reserved from the start, and a refused bridge still consumes a subnet (recorded)", async () => {
    const lab = await Lab.create({ profile: '20.10', registry: 'any' });
    const create = (Name: string) =>
      lab.ask('POST', '/networks/create', { Name, Options: { 'com.docker.network.bridge.name': 'mine' } });
    expect((await create('b1')).status).toBe(201);
    expect((await create('b2')).status).toBe(403);
    await lab.must('POST', '/networks/create', { Name: 'b3' });
    await lab.run(10);
    const subnets = [];
    for (const name of ['docker_gwbridge', 'b1', 'b3']) subnets.push(await subnetOf(lab, name));
    expect(subnets).toEqual(['172.18.0.0/16', '172.19.0.0/16', '172.21.0.0/16']);
  });
});

it("a task's container can't join an overlay that isn't on its node", async () => {
  const lab = await Lab.create({ nodes: 1 });
  await lab.must('POST', '/networks/create', { Name: 'far', Driver: 'overlay', Attachable: true });
  await lab.service('web', { Image: 'nginx' });
  await lab.run(10);
  const [{ Id }] = await lab.get('/containers/json');
  expect((await lab.ask('POST', '/networks/far/connect', { Container: Id })).status).toBe(404);
});

it('inspecting an overlay network shows its options sorted by key', async () => {
  const lab = await Lab.create({ nodes: 1 });
  await lab.must('POST', '/networks/create', { Name: 'safe', Driver: 'overlay', Options: { encrypted: '' } });
  await lab.run(1);
  const { Options } = await lab.get('/networks/safe');
  expect(Object.keys(Options)).toEqual(['com.docker.network.driver.overlay.vxlanid_list', 'encrypted']);
});
