import { describe, expect, it } from 'vitest';
import { english } from '../formats/message';
import { tasksByService } from '../observation/observation';
import { diagnose } from './diagnose';
import { readObservation } from './read';
import { stateOf } from './state';
import type { ServiceOptions, TestSwarm } from './testing/swarm';
import { testSwarm, troubles } from './testing/swarm';

async function stateText({ client }: TestSwarm): Promise<string> {
  const swarm = await readObservation(client, { gossip: false });
  const service = swarm.services![0]!;
  const { kind, running, completed, wanted } = stateOf(service, tasksByService(swarm).get(service.ID) ?? [], swarm);
  return `${kind} ${running}+${completed}/${wanted}`;
}
const found = async ({ client }: TestSwarm) => troubles(diagnose(await readObservation(client)).problems).join('\n');
const open = async ({ client }: TestSwarm) =>
  diagnose(await readObservation(client))
    .unchecked.map(english)
    .join('\n');

const once = { RestartPolicy: { Condition: 'on-failure' } } as const;
const port = { EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 8080 }] } };

describe('the state of a service in a simulated swarm', () => {
  it.each<[string, ServiceOptions, number, string]>([
    ['a service that is starting', { replicas: 2 }, 0, 'changing 0+0/2'],
    ['a running server', { replicas: 2 }, 30, 'well 2+0/2'],
    ['a service without replicas', { replicas: 0 }, 0, 'well 0+0/0'],
    ['a job that runs', { script: 'sleep 9999', Mode: { ReplicatedJob: {} } }, 1_000, 'changing 1+0/1'],
    ['a job that has completed', { script: 'true', Mode: { GlobalJob: {} } }, 30, 'well 0+3/3'],
    ['a one-shot service', { script: 'true', task: once }, 30, 'well 0+1/1'],
    ['a server that has ended', { script: 'true', task: once, replicas: 2, ...port }, 30, 'sick 0+0/2'],
    ['a periodic task', { script: 'true', task: { RestartPolicy: { Delay: 86_400e9 } } }, 4_000, 'well 0+1/1'],
    ['a failing periodic task', { script: 'false', task: { RestartPolicy: { Delay: 86_400e9 } } }, 30, 'sick 0+0/1'],
    [
      'a task that has been starting for days',
      {
        container: {
          Healthcheck: { Test: ['CMD', 'false'], Interval: 3_600e9, StartInterval: 3_600e9, StartPeriod: 9e15 },
        },
      },
      200_000,
      'sick 0+0/1',
    ],
  ])('stateOf returns the state and the task counts of %s', async (_, wishes, seconds, text) => {
    const swarm = await testSwarm();
    await swarm.create('app', wishes);
    if (seconds > 0) await swarm.pass(seconds);
    expect(await stateText(swarm)).toBe(text);
  });

  it('stateOf ignores tasks on a dead node, and reports "changing" as soon as an update is requested', async () => {
    const swarm = await testSwarm();
    await swarm.create('app', { replicas: 3 });
    await swarm.pass(30);
    await swarm.client.lab.power('swarm-3', 'off');
    await swarm.pass(60);
    expect(await stateText(swarm)).toBe('well 3+0/3');
    await swarm.update('app', { replicas: 3, task: { ForceUpdate: 1 } });
    expect(await stateText(swarm)).toBe('changing 3+0/3');
  });

  it('stateOf reports missing tasks without a known cause, and "unknown" without the task or node list', async () => {
    const swarm = await testSwarm();
    await swarm.create('app', { Mode: { Global: {} } });
    await swarm.pass(1_000);
    const seen = await readObservation(swarm.client);
    const [service] = seen.services!;
    expect(english(stateOf(service!, seen.tasks!.slice(1), seen).problems[0]!.message)).toContain(
      'is missing 1 of its 3 tasks',
    );
    expect(stateOf(service!, undefined, seen).kind).toBe('unknown');
    expect(stateOf(service!, seen.tasks, { ...seen, nodes: undefined }).kind).toBe('unknown');
  });
});

describe('the diagnosis raises no false alarms', () => {
  it.each<[string, ServiceOptions]>([
    ['a restart delay', { script: 'true', task: { RestartPolicy: { Delay: 20e9 } } }],
    ['a sleep command', { script: 'sleep 30' }],
    ['a timeout command', { script: 'timeout 8 sleep 9999; exit $?' }],
  ])('the diagnosis reports no problem for a task that repeats on purpose with %s', async (_, wishes) => {
    const swarm = await testSwarm();
    await swarm.create('app', wishes);
    for (let look = 0; look < 15; look++) {
      await swarm.pass(9);
      expect(await found(swarm)).toBe('');
    }
  });

  it('the diagnosis waits before it reports blocked gossip on an engine that has just restarted', async () => {
    const swarm = await testSwarm();
    await swarm.network('front');
    await swarm.create('app', { Mode: { Global: {} }, network: 'front' });
    await swarm.pass(60);
    await swarm.client.lab.addFault({ kind: 'cut', node: 'swarm-3', plane: 'gossip' });
    await swarm.client.lab.power('swarm-3', 'off');
    await swarm.pass(3);
    await swarm.client.lab.power('swarm-3', 'on');
    await swarm.pass(45);
    expect([await found(swarm), await open(swarm)]).toEqual(['', expect.stringContaining('just restarted: swarm-3')]);
    await swarm.pass(90);
    expect(await found(swarm)).toMatch(/^failure gossip-port-closed swarm-3/);
  });
});

describe("the cause and the fix in a service's problem", () => {
  const bind = (Source: string) => ({ container: { Mounts: [{ Type: 'bind' as const, Source, Target: '/x' }] } });
  it.each<[string, ServiceOptions, number, RegExp]>([
    [
      'a task that crashes every few minutes',
      { script: 'sleep 150; echo panic: full; exit 2' },
      350,
      /^failure crash-loop.*Log: panic: full/,
    ],
    ['a task that is killed every minute', { script: 'sleep 60; exit 137' }, 210, /^failure crash-loop/],
    ['a crash with an empty log', { script: 'exit 2' }, 40, /wrote no logs.*\$ undefined$/],
    [
      'a missing bind-mounted file',
      bind('/srv/nginx.conf'),
      40,
      /^failure bind-path-missing.*Copy the file.*\$ undefined$/,
    ],
    ['a command that exits at once', { script: 'true' }, 40, /^failure exit-loop.*\$ undefined$/],
  ])('the diagnosis explains %s', async (_, wishes, seconds, pattern) => {
    const swarm = await testSwarm();
    await swarm.create('app', wishes);
    await swarm.pass(seconds);
    expect(await found(swarm)).toMatch(pattern);
  });

  it.each([
    [20, /task history doesn't show whether.*\$ undefined$/],
    [40, /couldn't confirm.*\$ docker service rollback app$/],
  ])(
    'the diagnosis suggests no rollback to a spec that failed, until it is pruned after %i s of use',
    async (seconds, advice) => {
      const swarm = await testSwarm();
      await swarm.create('app', { script: 'exit 1' });
      await swarm.pass(seconds);
      await swarm.update('app', { script: 'exit 2' });
      await swarm.pass(10);
      expect(await found(swarm)).toMatch(/^failure update-paused.*previous version failed too.*\$ undefined$/);
      await swarm.pass(60);
      expect(await found(swarm)).toMatch(advice);
    },
  );
});

it.each<[string, string, ServiceOptions, boolean]>([
  ['run', 'sleep 99998', {}, true],
  ['run, with a delay between them', 'sleep 99998', { UpdateConfig: { Parallelism: 1, Delay: 10e9 } }, true],
  ['crash at their start', 'sleep 1; exit 1', {}, false],
  ['start together and crash', 'sleep 1; exit 1', { UpdateConfig: { Parallelism: 2 } }, false],
])(
  'an update is only monitored once all new tasks have outlasted their start: they %s',
  async (_, script, pace, isEver) => {
    const swarm = await testSwarm();
    await swarm.create('web', { replicas: 2, script: 'sleep 99999' });
    await swarm.pass(60);
    await swarm.update('web', { replicas: 2, script, ...pace });

    const newTasksWhileMonitored = new Set<number>();
    for (let half = 0; half < 100; half++) {
      await swarm.pass(0.5);
      const seen = await readObservation(swarm.client, { gossip: false });
      const running = seen.tasks?.filter(
        ({ Status, Spec }) => Status.State === 'running' && JSON.stringify(Spec).includes(script),
      );
      if (stateOf(seen.services![0]!, seen.tasks, seen).isMonitored) newTasksWhileMonitored.add(running?.length ?? 0);
    }
    expect([...newTasksWhileMonitored]).toEqual(isEver ? [2] : []);
  },
);
