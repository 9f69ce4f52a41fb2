import { describe, expect, it } from 'vitest';
import { Lab } from '../testing/lab';

// The expected outputs of programs in containers were recorded on Docker 20.10.

it('DISC-3: getent prints the full name from the search list, and nslookup omits a silent server', async () => {
  const lab = await Lab.create({ profile: '20.10', registry: 'any' });
  await lab.network('net');
  // The image that was used for the recording has glibc's getent.
  const own = { Image: 'busybox', Command: ['sleep', '1000000'] };
  const DNSConfig = { Search: ['net'], Options: ['ndots:1'] };
  await lab.service('client', { ...own, DNSConfig }, { networks: ['net'] });
  await lab.service('big', own, { networks: ['net'], replicas: 34 });
  await lab.run(30);
  const client = await lab.container('client.');
  const say = async (line: string) => (await lab.exec(client, ['sh', '-c', line], 30)).output;
  expect(await say('getent hosts client')).toMatch(/^10\.0\.1\.\d+ +client\.net\n$/);
  // The answer doesn't fit into a UDP packet, so the client retries by TCP.
  expect((await say('getent hosts tasks.big')).trim().split('\n')).toHaveLength(34);
  expect(await say('nslookup big')).toContain('Server:\t\t127.0.0.11\n');
  await lab.must('POST', '/lab/faults', { kind: 'upstream dns down' });
  expect(await say('nslookup nosuch.test')).toBe(';; connection timed out; no servers could be reached\n\n');
  await lab.service(
    'far',
    { ...own, DNSConfig: { Search: ['corp.test', 'net'], Options: ['ndots:1'] } },
    { networks: ['net'] },
  );
  await lab.run(20);
  // The query for far.corp.test gets no reply, so the client skips far.net and queries plain far.
  expect((await lab.exec(await lab.container('far.'), ['getent', 'hosts', 'far'], 30)).output).toMatch(/ far\n$/);
});

it('DISC-6: a container on the host network has the hostname and the hosts file of its machine', async () => {
  const lab = await Lab.create({ profile: '20.10' });
  await lab.service('web', { Image: 'alpine', Command: ['sleep', '1000000'] }, { networks: ['host'] });
  await lab.run(20);
  const container = await lab.container('web.');
  const { output } = await lab.exec(container, ['sh', '-c', 'hostname; cat /etc/hosts'], 1);
  const address = { 'swarm-1': 101, 'swarm-2': 102, 'swarm-3': 103 }[container.node];
  expect(output).toBe(`${container.node}\n127.0.0.1\tlocalhost\n192.168.99.${address}\t${container.node}\n`);
});

it('DISC-36: on a user-defined network, a link may name a container that does not exist yet', async () => {
  const lab = await Lab.create({ profile: '20.10', registry: 'any' });
  await lab.must('POST', '/networks/create', { Name: 'br' });
  await lab.askFor(30, 'POST', '/images/create?fromImage=alpine&tag=latest');
  const make = async (name: string, HostConfig: object) => {
    const body = { Image: 'alpine', Cmd: ['sleep', '1000000'], HostConfig };
    const { status } = await lab.ask('POST', `/containers/create?name=${name}`, body);
    if (status < 300) await lab.askFor(2, 'POST', `/containers/${name}/start`);
    return status;
  };
  expect(await make('first', { NetworkMode: 'br', Links: ['second:other'] })).toBe(201);
  const first = await lab.container('first');
  expect((await lab.exec(first, ['getent', 'hosts', 'other'], 30)).output).toBe('');
  expect(await make('second', { NetworkMode: 'br' })).toBe(201);
  expect((await lab.exec(first, ['getent', 'hosts', 'other'], 30)).output).toMatch(/ other\n$/);
  expect(await make('third', { Links: ['nobody:other'] })).toBe(400);
});

describe('standalone containers on overlay networks', () => {
  /** Starts `far` on swarm-2 and `near` on swarm-3, on separate networks, and a client on both networks. */
  async function place(profile: '20.10' | '28') {
    const lab = await Lab.create({ profile, registry: 'any' });
    for (const Name of ['one', 'two'])
      await lab.must('POST', '/networks/create', { Name, Driver: 'overlay', Attachable: true });
    await lab.service('client', { Image: 'alpine', Command: ['sleep', '1000000'] }, { networks: ['one', 'two'] });
    await lab.run(20);
    for (const [name, node, network] of [
      ['far', 'swarm-2', 'one'],
      ['near', 'swarm-3', 'two'],
    ] as const) {
      await lab.askFor(30, 'POST', '/images/create?fromImage=alpine&tag=latest', node);
      const body = { Image: 'alpine', Cmd: ['sleep', '1000000'], HostConfig: { NetworkMode: network } };
      await lab.must('POST', `/containers/create?name=${name}`, body, node);
      await lab.askFor(5, 'POST', `/containers/${name}/start`, node);
    }
    const client = await lab.container('client.');
    const known = async (name: string): Promise<number> =>
      (await lab.get(`/lab/dns?from=${client.id}&name=${name}`)).answers.length;
    return { lab, known };
  }

  it('DISC-58, ALLOC-45: a worker connects a container to an overlay that it has not seen yet', async () => {
    const { lab, known } = await place('20.10');
    expect(await known('near.one')).toBe(0);
    const body = { Container: 'near', EndpointConfig: { Aliases: ['nn'] } };
    const connected = lab.ask('POST', '/networks/one/connect', body, 'swarm-3');
    await lab.run(0);
    await lab.run(5);
    expect((await connected).status).toBe(200);
    expect([await known('near.one'), await known('nn')]).toEqual([1, 1]);
    const nobody = lab.ask('POST', '/networks/nosuch/connect', body, 'swarm-3');
    await lab.run(1);
    expect(await nobody).toMatchObject({
      status: 500,
      json: { message: expect.stringContaining('code = NotFound desc = network nosuch not found') },
    });
  });

  it.each([
    ['20.10', 'farther'],
    ['28', 'far'],
  ] as const)(
    'DISC-58: Docker %s fails to rename a container on an overlay, and loses its DNS name',
    async (profile, left) => {
      const { lab, known } = await place(profile);
      expect((await lab.ask('POST', '/containers/far/rename?name=farther', undefined, 'swarm-2')).status).toBe(500);
      await lab.run(2);
      expect([await known('far'), await known('farther')]).toEqual([0, 0]);
      expect((await lab.container('far')).state).toBe('running');
      const listed = Object.values((await lab.get('/networks/one', 'swarm-2')).Containers) as { Name: string }[];
      expect(listed.map(({ Name }) => Name)).toContain(left);
    },
  );
});
