import { describe, expect, it } from 'vitest';
import type { Mount, Task } from '../../api';
import { read } from '../../diagnosis';
import type { ServiceOptions, TestSwarm } from '../../diagnosis/testing/swarm';
import { testSwarm, troubles } from '../../diagnosis/testing/swarm';
import type { ExaminedSwarm } from './report';
import { reportOf } from './report';

/** Expects these errors and warnings, and no others. */
function finds(swarm: ExaminedSwarm, ...patterns: RegExp[]): void {
  expect(troubles(reportOf(swarm).findings)).toEqual(patterns.map((pattern) => expect.stringMatching(pattern)));
}

async function readAfter(seconds: number, swarm: TestSwarm): Promise<ExaminedSwarm> {
  await swarm.pass(seconds);
  return read(swarm.client);
}

const codes = (swarm: ExaminedSwarm) => reportOf(swarm).findings.map(({ code }) => code);
const withTasks = (swarm: ExaminedSwarm, change: (task: Task) => Partial<Task>): ExaminedSwarm => ({
  ...swarm,
  tasks: swarm.tasks!.map((task) => ({ ...task, ...change(task) })),
});

describe('an image that no node can pull', () => {
  const Platforms = [{ OS: 'linux', Architecture: 'amd64' }];
  const pinned = { Image: `shop:9@sha256:${'a'.repeat(64)}` };

  it.each<[string, ServiceOptions, RegExp]>([
    ['a tag alone may be wrong', { container: { Image: 'shop:9' } }, /Check the name and the tag.*--image IMAGE/],
    [
      'a typo gets the known name',
      { container: { Image: 'ngnix' } },
      /^(?!.*log in).*typo for nginx.*--image nginx app$/,
    ],
    ['a typed digest may be wrong', { container: pinned }, /that it has this digest.*\$ docker pull/],
    [
      'a digest that the registry has resolved is right',
      { container: pinned, task: { Placement: { Platforms } } },
      /The name is right.*registry answers.*\$ docker pull/,
    ],
  ])('%s', async (_, options, pattern) => {
    const swarm = await testSwarm();
    await swarm.client.lab.addFault({ kind: 'registry down' });
    await swarm.create('app', options);
    finds(await readAfter(30, swarm), pattern);
  });

  it('names the node on which it has run', async () => {
    const swarm = await testSwarm();
    await swarm.create('app');
    const { tasks } = await readAfter(30, swarm);
    await swarm.client.lab.addFault({ kind: 'registry down' });
    await swarm.changeNode(tasks![0]!.NodeID!, { Availability: 'drain' });
    finds(await readAfter(12, swarm), /although it has run on swarm-\d.*may exist only on/);
  });
});

describe('a task that finds no node', () => {
  it.each<[string, ServiceOptions['task'], RegExp]>([
    [
      'names the platforms, without attestations',
      {
        Placement: {
          Platforms: [
            { OS: 'linux', Architecture: 'arm64' },
            { OS: 'unknown', Architecture: 'unknown' },
          ],
        },
      },
      /its image is only for linux\/arm64\..* Build it for amd64, or add a node/,
    ],
    [
      'names the resource',
      { Resources: { Reservations: { GenericResources: [{ DiscreteResourceSpec: { Kind: 'GPU', Value: 1 } }] } } },
      /no node offers GPU\..*node-generic-resources/,
    ],
  ])('%s', async (_, task, pattern) => {
    const swarm = await testSwarm();
    await swarm.create('app', { task });
    finds(await readAfter(10, swarm), pattern);
  });
});

it("a program that the kernel can't run gets the node's platform", async () => {
  const swarm = await testSwarm();
  await swarm.create('app', { script: 'echo exec /app: exec format error; exit 255' });
  finds(await readAfter(30, swarm), /another platform than linux\/amd64\. Build it for amd64/);
});

it.each([
  ['start-first', /^error update-paused.*the old task on swarm-2 still uses data/],
  ['stop-first', /^error update-paused(?!.*still uses)/],
] as const)(
  'a crash in an update with %s names the old task only if it still has the volume',
  async (Order, pattern) => {
    const swarm = await testSwarm();
    const Mounts = [{ Type: 'volume', Source: 'data', Target: '/data' }] as const;
    const db = { on: 'swarm-2', container: { Mounts }, UpdateConfig: { Parallelism: 1, Order } };
    await swarm.create('db', db);
    await swarm.pass(20);
    const Healthcheck = { Test: ['CMD', 'false'] };
    await swarm.update('db', { ...db, container: { Mounts, Healthcheck }, script: 'echo FATAL: locked; exit 1' });
    finds(await readAfter(30, swarm), pattern);
  },
);

it('a leftover VXLAN interface gets its name from the network in the error', async () => {
  const swarm = await testSwarm();
  await swarm.network('other', '10.20.0.0/24');
  const { Id } = await swarm.network('back', '10.30.0.0/24');
  await swarm.create('app', { on: 'swarm-2', network: 'back' });
  const Err =
    'network sandbox join failed: subnet sandbox join failed for "10.30.0.0/24": error creating vxlan interface: file exists';
  const seen = withTasks(await readAfter(20, swarm), ({ Status }) => ({
    Status: { ...Status, State: 'rejected', Err },
  }));
  finds(seen, new RegExp(`on swarm-2.*\\$ sudo ip link del vx-001002-${Id.slice(0, 5)}$`));
});

describe('attempts that are used up', () => {
  const client = (MaxAttempts: number): ServiceOptions => ({
    network: 'back',
    script: 'echo FATAL: no database; exit 1',
    container: { Env: ['DB_HOST=db'] },
    task: { RestartPolicy: { Delay: 1e9, MaxAttempts } },
  });

  it('need --force, and blame only a server that has started since', async () => {
    const swarm = await testSwarm();
    await swarm.network('back');
    await swarm.create('early', client(2));
    await swarm.pass(40);
    await swarm.create('db', { network: 'back' });
    await swarm.pass(30);
    await swarm.create('late', client(2));
    await swarm.create('trying', client(0));
    finds(
      await readAfter(40, swarm),
      /^error crash-loop early.*while db was down.*\$ docker service update --force early$/,
      /^error crash-loop late(?!.*was down).*Correct the error.*used up.*docker service update --force late/,
      /^error crash-loop trying(?!.*--force)/,
    );
  });

  it('need --force after a failed pull too', async () => {
    const swarm = await testSwarm();
    await swarm.client.lab.addFault({ kind: 'registry down' });
    await swarm.create('app', { task: client(2).task });
    finds(await readAfter(40, swarm), /^error image-missing.*used up.*--force app/);
  });
});

describe('a task that moves to another node', () => {
  const data: Mount = { Type: 'volume', Source: 'data', Target: '/data' };
  const nfs = { DriverConfig: { Name: 'local', Options: { type: 'nfs', o: 'addr=nas', device: ':/data' } } };

  async function moved(mount: Mount, replicas = 1) {
    const swarm = await testSwarm();
    await swarm.create('db', { replicas, container: { Mounts: [mount] } });
    const { tasks, nodes } = await readAfter(30, swarm);
    const home = nodes!.find(({ ID }) => ID === tasks![0]!.NodeID)!.Description.Hostname!;
    await swarm.changeNode(home, { Availability: 'drain' });
    return { swarm, home, seen: await readAfter(30, swarm) };
  }

  it('is a warning with the node that has the data, and gets its command once that node is active', async () => {
    const { swarm, home, seen } = await moved(data);
    finds(seen, new RegExp(`^warning data-left-behind db: db has moved from ${home}.*First let ${home}.*undefined$`));
    await swarm.changeNode(home, { Availability: 'active' });
    finds(await readAfter(1, swarm), new RegExp(`--constraint-add node.hostname==${home} db$`));
    finds(await readAfter(8 * 86_400, swarm));
  });

  it('is a warning for a replica that leaves its node unused', async () => {
    const { seen, home } = await moved(data, 3);
    finds(seen, new RegExp(`^warning data-left-behind.*Copy the data from ${home}`));
  });

  it("isn't repeated as a note, and respects the driver of an external volume", async () => {
    const { seen } = await moved({ ...data, VolumeOptions: { DriverConfig: { Name: 'local' } } });
    expect(codes(seen)).toEqual(['data-left-behind', 'single-manager']);
    finds({ ...(await moved(data)).seen, volumes: [{ Name: 'data', Driver: 'rexray' } as never] });
  });

  it.each<[string, Mount]>([
    ['shared storage', { ...data, VolumeOptions: nfs }],
    ['a volume that it only reads', { ...data, ReadOnly: true }],
    ['a cache', { ...data, Target: '/var/cache/app' }],
    ['a volume for each node', { ...data, Source: 'data-{{.Node.Hostname}}' }],
  ])('loses nothing with %s', async (_, mount) => {
    finds((await moved(mount)).seen);
  });
});

describe('a finding of check', () => {
  const client = (script: string) => ({ network: 'front', script, container: { Env: ['DB_HOST=db'] } });

  it.each([
    ['is evidence of a crash', 'exit 1', ['crash-loop', 'single-manager']],
    ['stays a note while the service runs', 'sleep 1d', ['single-manager', 'no-shared-network']],
  ])('%s', async (_, script, expected) => {
    const swarm = await testSwarm();
    for (const name of ['front', 'back']) await swarm.network(name);
    await swarm.create('db', { network: 'back' });
    await swarm.create('api', client(script));
    const seen = await readAfter(40, swarm);
    expect(codes(seen)).toEqual(expected);
    if (script === 'exit 1') finds(seen, /Possible cause in the spec of api \(no-shared-network\)/);
  });
});

describe('two services', () => {
  const check = (test: string, StartPeriod = 0) => ({
    Healthcheck: { Test: ['CMD-SHELL', test], Interval: 2e9, Retries: 2, StartPeriod },
  });
  const asks = (host: string, period = 0) => ({ container: check(`wget -qO- http://${host}/`, period) });
  const crashes = (line: string) => ({ script: `echo "${line}"; exit 1`, container: check('false') });
  const one = [/^error mutual-wait api.*api, web\..*api waits for web.*web waits for api/];

  it.each<[string, ServiceOptions, ServiceOptions, RegExp[]]>([
    ['whose health checks ask each other are one finding', asks('web'), asks('api'), one],
    ['that do so within their start period are one finding', asks('web', 3600e9), asks('api', 3600e9), one],
    [
      "that crash without each other's names are one finding",
      crashes("bad address 'web'"),
      crashes('host not found: api'),
      one,
    ],
    ['that wait in different ways are one finding', crashes('ENOTFOUND web'), asks('api'), one],
    [
      'stay two findings if only one waits',
      crashes("FATAL: role web doesn't exist"),
      asks('api'),
      [/^error crash-loop api/, /^error unhealthy web/],
    ],
  ])('%s', async (_, api, web, patterns) => {
    const swarm = await testSwarm();
    await swarm.network('back');
    await swarm.create('api', { network: 'back', ...api });
    await swarm.create('web', { network: 'back', ...web });
    const seen = await readAfter(70, swarm);
    finds(seen, ...patterns);
    expect(codes(seen)).not.toContain('health-check-cycle');
  });
});
