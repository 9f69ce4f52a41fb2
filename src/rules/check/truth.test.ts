import { describe, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { second } from '../../simulation/runtime';
import { loadStack } from '../../stack/compose/load';
import { deployStack } from '../../stack/deploy/deploy';
import { checkStacks } from './check';

/** Deploys a stack on a swarm of three nodes, and returns helpers that inspect the result. */
async function deployed(text: string) {
  const simulation = await openSimulation({ paused: true });
  const { client } = simulation;
  const run = (seconds: number) => simulation.live.pacer.advanceTo(simulation.cluster.sim.now + seconds * second);
  const host = { read: () => Promise.reject(new Error('no files')), out: () => {}, err: () => {} };
  const deploy = (file: string) => {
    const { config } = loadStack({ files: [{ name: 'stack.yml', text: file }], folder: '/stack', env: {} });
    return deployStack(client, config, { stack: 's' }, host);
  };
  await deploy(text);
  await run(90);
  return {
    client,
    run,
    deploy,
    running: async (service: string) => {
      const tasks = await client.tasks.list({ service: [`s_${service}`] });
      return tasks.filter((task) => task.Status.State === 'running').length;
    },
    resolve: async (service: string, name: string) => {
      const containers = await client.lab.containers();
      const from = containers.find((container) => container.name.startsWith(`s_${service}.`))!;
      return (await client.lab.dns({ from: from.id, name })).reply.answers.length;
    },
  };
}

const codes = (text: string) => {
  const stack = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/stack', env: {}, keepUnset: true });
  return checkStacks([{ stack }]).map((one) => one.code);
};

const serving = 'image: nginx';
const idle = 'image: alpine, command: sleep 1000000';

describe('the predictions of check come true in the simulation', () => {
  it("DISC-53: a health check that requests its own service's name never passes, as check predicts", async () => {
    const text = (host: string) =>
      `services:\n  web: {${serving}, healthcheck: {test: "curl -f http://${host}/", interval: 2s, retries: 2}}\n`;
    expect(codes(text('web'))).toContain('mutual-wait');
    expect(await (await deployed(text('web'))).running('web')).toBe(0);
    expect(codes(text('localhost'))).toEqual([]);
    expect(await (await deployed(text('localhost'))).running('web')).toBe(1);
  });

  it('ALLOC-36: the engine refuses a service on a node-local bridge network, as check predicts', async () => {
    const text = (driver: string) => `services:\n  web: {${idle}, networks: [a]}\nnetworks: {a: {driver: ${driver}}}\n`;
    expect(codes(text('bridge'))).toEqual(['local-network']);
    await expect(deployed(text('bridge'))).rejects.toThrow('cannot be used with services');
    expect(codes(text('overlay'))).toEqual([]);
    expect(await (await deployed(text('overlay'))).running('web')).toBe(1);
  });

  it('SCHED-34: a constraint on the architecture amd64 matches no node, as check predicts', async () => {
    const text = (placement: string) => `services:\n  web: {${idle}, deploy: {placement: {${placement}}}}\n`;
    const arch = (name: string) => text(`constraints: [node.platform.arch == ${name}]`);
    expect(codes(arch('amd64'))).toEqual(['impossible-constraint']);
    expect(await (await deployed(arch('amd64'))).running('web')).toBe(0);
    expect(codes(arch('x86_64'))).toEqual([]);
    expect(await (await deployed(arch('x86_64'))).running('web')).toBe(1);
  });

  it('DISC-39: a name resolves only between services that share a network, despite published ports', async () => {
    const text = (network: string) => `services:
  web: {${idle}, ports: ["80:80"], networks: [${network}], environment: {DB_HOST: db}}
  db: {${idle}, ports: ["81:80"], networks: [back], hostname: box, container_name: old}
networks: {front: {}, back: {}}
`;
    expect(codes(text('front'))).toContain('no-shared-network');
    expect(await (await deployed(text('front'))).resolve('web', 'db')).toBe(0);
    expect(codes(text('back'))).not.toContain('no-shared-network');
    const { resolve } = await deployed(text('back'));
    const names = ['db', 'tasks.db', 's_db', 'box', 'old'];
    expect(await Promise.all(names.map((name) => resolve('web', name)))).toEqual([1, 1, 1, 1, 0]);
  });

  it('SCHED-16, ORCH-89: a start-first update of a global service with a host port never ends', async () => {
    const text = (image: string) => `services:
  edge:
    image: ${image}
    ports: [{target: 80, published: 80, mode: host}]
    deploy: {mode: global, update_config: {order: start-first, parallelism: 1}}
`;
    expect(codes(text('nginx'))).toContain('update-deadlock');
    const { deploy, run, client } = await deployed(text('nginx:1.26'));
    await deploy(text('nginx:1.27'));
    await run(3_600);
    expect((await client.services.inspect('s_edge')).UpdateStatus?.State).toBe('updating');
  });

  it('ALLOC-15: a service never starts on a network whose subnet overlaps another, as check predicts', async () => {
    const text = (subnet: string) => `services:
  a: {${idle}, networks: [one]}
  b: {${idle}, networks: [two]}
networks:
  one: {ipam: {config: [{subnet: 10.9.0.0/16}]}}
  two: {ipam: {config: [{subnet: ${subnet}}]}}
`;
    expect(codes(text('10.9.1.0/24'))).toContain('subnet-overlap');
    const overlapping = await deployed(text('10.9.1.0/24'));
    expect([await overlapping.running('a'), await overlapping.running('b')]).toEqual([1, 0]);
    expect(codes(text('10.8.1.0/24'))).toEqual([]);
    expect(await (await deployed(text('10.8.1.0/24'))).running('b')).toBe(1);
  });

  it('ALLOC-42: a /29 subnet has room for two replicas but not for four, as check predicts', async () => {
    const text = (replicas: number) => `services:
  a: {${idle}, networks: [n], deploy: {replicas: ${replicas}}}
networks: {n: {ipam: {config: [{subnet: 10.9.0.0/29}]}}}
`;
    expect(codes(text(4))).toContain('subnet-too-small');
    expect(await (await deployed(text(4))).running('a')).toBeLessThan(4);
    expect(await (await deployed(text(2))).running('a')).toBe(2);
  });
});
