import { describe, expect, it } from 'vitest';
import type { LabFaultRequest, LabHttpResponse, Node } from '../../../api';
import { Lab } from '../testing/lab';

const sleeper = { Image: 'alpine', Command: ['sleep', '1000000'] };
const onNode = (name: string) => ({ Placement: { Constraints: [`node.hostname==${name}`] } });

async function cluster(options: object = {}): Promise<Lab> {
  const lab = await Lab.create();
  await lab.run(10);
  await lab.must('POST', '/networks/create', { Name: 'net', Driver: 'overlay', ...options });
  await lab.service('client', sleeper, { networks: ['net'], task: onNode('swarm-1') });
  await lab.run(10);
  return lab;
}

const breakIt = (lab: Lab, fault: LabFaultRequest): Promise<{ id: string }> => lab.must('POST', '/lab/faults', fault);
const heal = (lab: Lab, { id }: { id: string }) => lab.must('DELETE', `/lab/faults/${id}`);
const client = (lab: Lab) => lab.container('client.');
const ask = async (lab: Lab, url: string): Promise<LabHttpResponse> =>
  lab.must('POST', '/lab/http', { from: (await client(lab)).id, url });

const addresses = async (lab: Lab, name: string): Promise<readonly string[]> => {
  const { reply } = await lab.must('POST', '/lab/dns', { from: (await client(lab)).id, name });
  return reply.answers.map((answer: { data: string }) => answer.data);
};

describe('a node that loses its power or its engine', () => {
  it.each([undefined, 'killed', 'stopped'] as const)(
    'a node that was removed while it was down stays pending until it leaves the swarm (engine %s)',
    async (engine) => {
      const lab = await cluster();
      const state = async (name: string) => (await lab.get('/info', name)).Swarm.LocalNodeState;
      const fault = await breakIt(lab, { kind: 'node down', node: 'swarm-2', ...(engine ? { engine } : {}) });
      await lab.run(30);
      const { ID } = (await lab.get('/nodes')).find(
        ({ Description }: { Description: { Hostname: string } }) => Description.Hostname === 'swarm-2',
      );
      await lab.must('DELETE', `/nodes/${ID}`);
      await heal(lab, fault);
      await lab.run(30);
      expect([await state('swarm-2'), await state('swarm-3')]).toEqual(['pending', 'active']);
      await lab.askFor(5, 'POST', '/swarm/leave', 'swarm-2');
      expect(await state('swarm-2')).toBe('inactive');
    },
  );

  it.each([
    // Each case gives the engine's end (undefined for a power cut) and the expected results: the name resolves after
    // half a second, the task answers pings, the machine answers pings, and the container's exit code.
    [undefined, { known: true, task: false, machine: false, ended: 255 }],
    ['killed', { known: true, task: true, machine: true, ended: 0 }],
    ['stopped', { known: false, task: false, machine: true, ended: 0 }],
  ] as const)(
    "DISC-63, DISC-90: a task's DNS name, pings and exit code depend on how its node goes down (engine %s)",
    async (engine, expected) => {
      const lab = await cluster();
      await lab.service('web', { Image: 'nginx' }, { networks: ['net'], task: onNode('swarm-2') });
      await lab.run(20);
      const [address = ''] = await addresses(lab, 'tasks.web');
      const { containers } = lab.live.cluster.machine('swarm-2').daemon;
      const web = [...containers.list()].find((one) => one.name.startsWith('web.'))!;
      const fault = await breakIt(lab, { kind: 'node down', node: 'swarm-2', ...(engine ? { engine } : {}) });
      await lab.run(0.5);
      const known = (await addresses(lab, 'tasks.web')).length > 0;
      const from = await client(lab);
      const ping = async (to: string) => (await lab.exec(from, ['ping', '-c1', '-W1', to], 5)).output;
      const task = (await ping(address)).includes('ttl=64');
      // Other machines are one hop away, behind the gateway.
      const machine = (await ping(lab.live.cluster.machine('swarm-2').address)).includes('ttl=63');
      await heal(lab, fault);
      expect({ known, task, machine, ended: web.exitCode }).toEqual(expected);
    },
  );
});

describe('faults on one network plane', () => {
  it('with gossip port 7946 cut, tasks still start, but their names resolve only after the fault is healed', async () => {
    const lab = await cluster();
    const fault = await breakIt(lab, { kind: 'cut', node: 'swarm-1', plane: 'gossip' });
    await lab.service('web', {}, { networks: ['net'], task: onNode('swarm-2') });
    await lab.run(10);
    expect(await lab.states('web')).toEqual(['running']);
    expect(await addresses(lab, 'web')).toEqual([]);
    expect((await lab.get('/nodes/swarm-1')).Status.State).toBe('ready');
    await heal(lab, fault);
    await lab.run(5);
    expect(await addresses(lab, 'web')).toHaveLength(1);
  });

  it('the new leader marks a disconnected former leader as down', async () => {
    const lab = await Lab.create({ managers: 3 });
    await lab.run(10);
    await breakIt(lab, { kind: 'cut', node: 'swarm-1' });
    await lab.run(90);
    const nodes: Node[] = await lab.get('/nodes', 'swarm-2');
    const down = nodes.filter(({ Status }) => Status.State === 'down');
    expect(down.map(({ Description }) => Description.Hostname)).toEqual(['swarm-1']);
  });

  it('DISC-89: a node drops out of gossip after missing three key rotations, and rejoins with new keys', async () => {
    const lab = await cluster();
    await lab.service('web', {}, { networks: ['net'], replicas: 2, task: onNode('swarm-2') });
    await lab.run(20);
    const fault = await breakIt(lab, { kind: 'cut', node: 'swarm-1', plane: 'control' });
    const failed = async () =>
      (await lab.get('/lab/nodes/swarm-2/networkdb')).failed.map(({ node }: { node: string }) => node);
    await lab.run(24 * 3_600);
    expect(await failed()).toEqual([]);
    // By now the only manager has rotated its keys, while the other nodes still share the old keys.
    await lab.run(12 * 3_600);
    expect(await failed()).toEqual(['swarm-1']);
    await heal(lab, fault);
    await lab.run(10);
    expect(await failed()).toEqual([]);
  });

  it("with VXLAN port 4789 cut, names resolve but only the task's own node can reach the task", async () => {
    const lab = await cluster();
    await lab.service(
      'web',
      {},
      {
        networks: ['net'],
        task: onNode('swarm-2'),
        spec: { EndpointSpec: { Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080 }] } },
      },
    );
    await lab.run(10);
    expect(await ask(lab, 'http://web/')).toMatchObject({ outcome: 'answer', status: 200 });
    const fault = await breakIt(lab, { kind: 'cut', node: 'swarm-2', plane: 'data' });
    const cut = await ask(lab, 'http://web/');
    expect(cut).toMatchObject({ outcome: 'unreachable' });
    expect(cut.hops.at(-1)).toBe('no answer: swarm-2 is not reachable from swarm-1');
    expect(await lab.must('POST', '/lab/http', { url: 'http://swarm-2:8080/' })).toMatchObject({ outcome: 'answer' });
    expect(await lab.must('POST', '/lab/http', { url: 'http://swarm-1:8080/' })).toMatchObject({
      outcome: 'unreachable',
    });
    await heal(lab, fault);
    expect(await ask(lab, 'http://web/')).toMatchObject({ outcome: 'answer' });
  });

  it('blocking ESP breaks only encrypted networks', async () => {
    for (const [options, outcome] of [
      [{}, 'answer'],
      [{ Options: { encrypted: '' } }, 'unreachable'],
    ] as const) {
      const lab = await cluster(options);
      await lab.service('web', {}, { networks: ['net'], task: onNode('swarm-2') });
      await lab.run(10);
      await breakIt(lab, { kind: 'cut', node: 'swarm-2', plane: 'esp' });
      expect(await ask(lab, 'http://web/')).toMatchObject({ outcome });
    }
  });

  it('ORCH-101: with port 2377 cut, a node goes down and its tasks are replaced, while gossip continues', async () => {
    const lab = await cluster();
    await lab.service('web', {}, { networks: ['net'], replicas: 3 });
    await lab.run(10);
    await breakIt(lab, { kind: 'cut', node: 'swarm-2', plane: 'control' });
    await lab.run(30);
    expect((await lab.get('/nodes/swarm-2')).Status.State).toBe('down');
    const { failed } = await lab.get('/lab/nodes/swarm-1/networkdb');
    expect(failed).toEqual([]);
    const running = (await lab.tasks('web')).filter((task) => task.DesiredState === 'running');
    expect(running).toHaveLength(3);
    // The old container still runs on the isolated node, and its name still resolves.
    expect(await addresses(lab, 'tasks.web')).toHaveLength(4);
  });

  it('with two partitions at once, nodes communicate only if they are on the same side of both', async () => {
    const lab = await cluster();
    await breakIt(lab, { kind: 'partition', groups: [['swarm-1', 'swarm-2'], ['swarm-3']] });
    await breakIt(lab, { kind: 'partition', groups: [['swarm-1', 'swarm-3'], ['swarm-2']] });
    await lab.run(60);
    const { failed } = await lab.get('/lab/nodes/swarm-1/networkdb');
    expect(failed.map((one: { node: string }) => one.node).sort()).toEqual(['swarm-2', 'swarm-3']);
  });
});

describe('packet loss', () => {
  it('DISC-83: with gossip packet loss, new names resolve later, but by the next full sync at the latest', async () => {
    const arrivals = async (percent: number) => {
      const lab = await cluster();
      if (percent > 0) await breakIt(lab, { kind: 'packet loss', percent, plane: 'gossip' });
      let waited = 0;
      for (let round = 0; round < 6; round++) {
        await lab.service(`web${round}`, {}, { networks: ['net'], task: onNode('swarm-2') });
        while ((await lab.states(`web${round}`))[0] !== 'running') await lab.run(0.1);
        const begin = lab.now;
        while ((await addresses(lab, `web${round}`)).length === 0) await lab.run(0.1);
        waited += lab.now - begin;
        expect(lab.now - begin).toBeLessThan(33);
      }
      return waited;
    };
    expect(await arrivals(80)).toBeGreaterThan((await arrivals(0)) * 2);
  });

  it('50% packet loss on one node drops pings to that node, but not pings between other nodes', async () => {
    const lab = await cluster();
    for (const node of ['swarm-2', 'swarm-3'])
      await lab.service(node, sleeper, { networks: ['net'], task: onNode(node) });
    await lab.run(10);
    await breakIt(lab, { kind: 'packet loss', percent: 50, node: 'swarm-2', plane: 'data' });
    const received = async (name: string) => {
      const { output } = await lab.exec(await client(lab), ['ping', '-c', '40', name], 500);
      return Number(/(\d+) packets received/.exec(output)?.[1]);
    };
    expect(await received('tasks.swarm-3')).toBe(40);
    expect(await received('tasks.swarm-2')).toSatisfy((count: number) => count > 0 && count < 30);
  });
});

describe('faults of machines, pulls and containers', () => {
  it('commands take longer to start on a slow machine', async () => {
    const lab = await cluster();
    const container = await client(lab);
    await breakIt(lab, { kind: 'slow node', node: container.node, factor: 100 });
    expect((await lab.exec(container, ['echo', 'there'], 0.5)).output).toBe('');
    await lab.run(1);
    expect((await lab.exec(container, ['echo', 'there'], 1.5)).output).toBe('there\n');
  });

  it('a slow machine takes longer to start a task', async () => {
    const time = async (factor: number) => {
      const lab = await cluster();
      if (factor > 1) await breakIt(lab, { kind: 'slow node', node: 'swarm-2', factor });
      const begin = lab.now;
      await lab.service('web', {}, { task: onNode('swarm-2') });
      while ((await lab.states('web'))[0] !== 'running') await lab.run(0.5);
      return lab.now - begin;
    };
    expect(await time(20)).toBeGreaterThan(10 * (await time(1)));
  });

  it('ORCH-113: a "failing pull" fault rejects tasks with "No such image" until it is healed', async () => {
    const lab = await cluster();
    const fault = await breakIt(lab, { kind: 'failing pull', image: 'redis:7', message: 'toomanyrequests' });
    await lab.service('cache', { Image: 'redis:7' });
    await lab.run(10);
    const failed = (await lab.tasks('cache')).find((task) => task.Status.State === 'rejected');
    expect(failed?.Status.Err).toContain('No such image: redis:7');
    await heal(lab, fault);
    await lab.run(30);
    expect(await lab.states('cache')).toContain('running');
  });

  it("healing a crash restarts a standalone container, but is refused for a task's container", async () => {
    const lab = await cluster();
    await lab.must('POST', '/containers/create?name=solo', { Image: 'alpine', Cmd: ['sleep', '1000000'] });
    await lab.askFor(2, 'POST', '/containers/solo/start');
    const crash = await breakIt(lab, { kind: 'crash', container: 'solo' });
    await lab.run(1);
    expect((await lab.container('solo')).state).toBe('exited');
    await heal(lab, crash);
    await lab.run(1);
    expect((await lab.container('solo')).state).toBe('running');
    const task = await breakIt(lab, { kind: 'crash', container: 'client.1' });
    expect((await lab.ask('DELETE', `/lab/faults/${task.id}`)).status).toBe(409);
  });

  it("a task's crash is not listed as a fault, but an unhealthy container is listed until healed", async () => {
    const lab = await cluster();
    const test = { Test: ['CMD-SHELL', 'true'], Interval: 1e9, Timeout: 1e9, Retries: 1 };
    await lab.service('web', { Healthcheck: test });
    await lab.run(10);
    const [first] = await lab.tasks('web');
    await breakIt(lab, { kind: 'crash', container: (await lab.container('web.')).id, exitCode: 3 });
    expect(await lab.get('/lab/faults')).toEqual([]);
    await lab.run(20);
    const crashed = (await lab.tasks('web')).find((task) => task.ID === first!.ID);
    expect(crashed?.Status.ContainerStatus?.ExitCode).toBe(3);
    const running = (await lab.containers()).find(({ name, state }) => name.startsWith('web.') && state === 'running')!;
    const fault = await breakIt(lab, { kind: 'unhealthy', container: running.id });
    expect(await lab.get('/lab/faults')).toHaveLength(1);
    await lab.run(20);
    expect((await lab.containers()).find(({ id }) => id === running.id)?.state ?? 'gone').not.toBe('running');
    await heal(lab, fault);
    expect(await lab.get('/lab/faults')).toEqual([]);
  });

  it('an invalid fault request gets 400 or 404, and adds no fault', async () => {
    const lab = await cluster();
    for (const [fault, status] of [
      [{ kind: 'earthquake' }, 400],
      [[], 400],
      [{ kind: 'cut', node: 'nosuch' }, 404],
      [{ kind: 'cut', node: 'swarm-1', plane: 'astral' }, 400],
      [{ kind: 'partition', groups: 'all' }, 400],
      [{ kind: 'partition', groups: [['swarm-1'], ['nosuch']] }, 404],
      [{ kind: 'packet loss', percent: 100 }, 400],
      [{ kind: 'packet loss', percent: '5' }, 400],
      [{ kind: 'packet loss', percent: 5, plane: 'control' }, 400],
      [{ kind: 'slow node', node: 'swarm-1' }, 400],
      [{ kind: 'crash', container: 'nosuch' }, 404],
      [{ kind: 'failing pull' }, 400],
    ] as const)
      expect([fault, (await lab.ask('POST', '/lab/faults', fault)).status]).toEqual([fault, status]);
    expect(await lab.get('/lab/faults')).toEqual([]);
  });
});
