import { describe, expect, it } from 'vitest';
import { Lab } from '../testing/lab';

const on = (node: string) => ({ Placement: { Constraints: [`node.hostname==${node}`] } });
const sleeper = { Image: 'alpine', Command: ['sleep', '1000000'] };

describe('a node that has a stale DNS record', () => {
  /** Leaves the former virtual IP of `store` on swarm-1, where `client` runs. */
  async function withStaleRecord(clientSpec: object = {}) {
    const lab = await Lab.create({ profile: '28' });
    await lab.network('net');
    const startFirst = { UpdateConfig: { Order: 'start-first' } };
    await lab.service('store', {}, { networks: ['net'], task: on('swarm-2'), spec: startFirst });
    await lab.service('client', sleeper, { networks: ['net'], task: on('swarm-1'), spec: clientSpec });
    await lab.run(20);
    await lab.change('store', (spec) => {
      spec.EndpointSpec = { Mode: 'dnsrr' };
    });
    await lab.run(30);

    const findClient = async () =>
      (await lab.containers()).find(({ name, state }) => name.startsWith('client.') && state === 'running')!;
    const countAddresses = async (name = 'store') => {
      await lab.run(40);
      return (await lab.get(`/lab/dns?from=${(await findClient()).id}&name=${name}`)).answers.length;
    };
    const replaceClient = () =>
      lab.change('client', (spec) => {
        spec.TaskTemplate.ForceUpdate = 1;
      });

    expect(await countAddresses()).toBe(2);
    return { lab, countAddresses, replaceClient };
  }

  it('ORCH-125: forgets it when its only task on the network is replaced', async () => {
    const { countAddresses, replaceClient } = await withStaleRecord();
    await replaceClient();
    expect(await countAddresses()).toBe(1);
  });

  it('DISC-90: keeps it while it is cut off from gossip, but loses the names of a service without one', async () => {
    const { lab, countAddresses } = await withStaleRecord();
    await lab.service('plain', {}, { networks: ['net'], task: on('swarm-2') });
    expect(await countAddresses('plain')).toBe(1);

    await lab.must('POST', '/lab/faults', { kind: 'cut', node: 'swarm-1', plane: 'gossip' });
    expect(await countAddresses()).toBe(1);
    expect(await countAddresses('tasks.store')).toBe(0);
    expect(await countAddresses('plain')).toBe(0);
  });

  it('DISC-90: keeps a former alias while it is cut off from gossip, but loses the service’s name', async () => {
    const { lab, countAddresses } = await withStaleRecord();
    const task = { ...on('swarm-2'), Networks: [{ Target: 'net', Aliases: ['former'] }] };
    await lab.service('renamed', {}, { task, spec: { UpdateConfig: { Order: 'start-first' } } });
    expect(await countAddresses('former')).toBe(1);
    await lab.change('renamed', (spec) => {
      spec.TaskTemplate.Networks[0].Aliases = [];
    });
    expect(await countAddresses('former')).toBe(1);

    await lab.must('POST', '/lab/faults', { kind: 'cut', node: 'swarm-1', plane: 'gossip' });
    expect(await countAddresses('former')).toBe(1);
    expect(await countAddresses('renamed')).toBe(0);
  });

  it('ORCH-125: keeps it if the new task starts first', async () => {
    const { countAddresses, replaceClient } = await withStaleRecord({ UpdateConfig: { Order: 'start-first' } });
    await replaceClient();
    expect(await countAddresses()).toBe(2);
  });

  it('ORCH-125: keeps it if another task stays on the network', async () => {
    const { lab, countAddresses, replaceClient } = await withStaleRecord();
    await lab.service('other', sleeper, { networks: ['net'], task: on('swarm-1') });
    await lab.run(20);
    await replaceClient();
    expect(await countAddresses()).toBe(2);
  });
});
