import { describe, expect, it } from 'vitest';
import { Lab } from '../testing/lab';

// The expected behaviour was recorded from Docker 20.10.
describe('changing the endpoint mode of a service', () => {
  async function place(replicas: number, Mode: 'vip' | 'dnsrr') {
    const lab = await Lab.create({ profile: '20.10' });
    await lab.network('net');
    await lab.service('client', { Image: 'alpine', Command: ['sleep', '1000000'] }, { networks: ['net'] });
    await lab.service('web', {}, { networks: ['net'], replicas, spec: { EndpointSpec: { Mode } } });
    await lab.run(20);
    const client = await lab.container('client.');
    const ask = async (name: string): Promise<readonly string[]> => {
      const { answers } = await lab.get(`/lab/dns?from=${client.id}&name=${name}`);
      return answers.map((answer: { data: string }) => answer.data).sort();
    };
    return { lab, ask };
  }
  const virtual = async (lab: Lab) => (await lab.get('/services/web')).Endpoint.VirtualIPs?.[0].Addr.split('/')[0];

  it('ORCH-80, DISC-53: switching from dnsrr to vip replaces the task, and the name resolves to the VIP', async () => {
    const { lab, ask } = await place(1, 'dnsrr');
    const before = await ask('web');
    expect(await ask('tasks.web')).toEqual(before);
    await lab.change('web', (spec) => {
      spec.EndpointSpec.Mode = 'vip';
    });
    await lab.run(20);
    expect(await ask('tasks.web')).not.toEqual(before);
    expect(await ask('web')).toEqual([await virtual(lab)]);
  });

  it('DISC-53: after a rolling update from dnsrr to vip, the service name has no address until it is scaled to 0 and back', async () => {
    const { lab, ask } = await place(3, 'dnsrr');
    await lab.change('web', (spec) => {
      spec.EndpointSpec.Mode = 'vip';
    });
    await lab.run(60);
    expect(await ask('tasks.web')).toHaveLength(3);
    expect(await ask('web')).toEqual([]);
    await lab.change('web', (spec) => {
      spec.Mode.Replicated.Replicas = 0;
    });
    await lab.run(20);
    await lab.change('web', (spec) => {
      spec.Mode.Replicated.Replicas = 1;
    });
    await lab.run(20);
    expect(await ask('web')).toEqual([await virtual(lab)]);
  });

  it('ORCH-80: changing only the labels of a dnsrr service replaces no task', async () => {
    const { lab, ask } = await place(1, 'dnsrr');
    const before = await ask('web');
    await lab.change('web', (spec) => {
      spec.Labels = { a: 'b' };
    });
    await lab.run(20);
    expect(await ask('web')).toEqual(before);
  });
});
