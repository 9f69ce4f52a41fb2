import { describe, expect, it } from 'vitest';
import type { Mount, Task } from '../../api';
import { readObservation } from '../../diagnosis';
import type { ServiceOptions, TestSwarm } from '../../diagnosis/testing/swarm';
import { testSwarm, troubles } from '../../diagnosis/testing/swarm';
import type { ExaminedSwarm } from '../../rules/in-swarm';
import { reportOf } from './report';
import { asJudged } from './testing/problems';

/** Expects these errors and warnings, and no others. */
function finds(swarm: ExaminedSwarm, ...patterns: RegExp[]): void {
  expect(troubles(asJudged(reportOf(swarm)).problems)).toEqual(
    patterns.map((pattern) => expect.stringMatching(pattern)),
  );
}

async function readAfter(seconds: number, swarm: TestSwarm): Promise<ExaminedSwarm> {
  await swarm.pass(seconds);
  return readObservation(swarm.client);
}

const codes = (swarm: ExaminedSwarm) => asJudged(reportOf(swarm)).problems.map(({ code }) => code);
const withTasks = (swarm: ExaminedSwarm, change: (task: Task) => Partial<Task>): ExaminedSwarm => ({
  ...swarm,
  tasks: swarm.tasks!.map((task) => ({ ...task, ...change(task) })),
});

describe("the doctor's advice for an image that no node can pull", () => {
  const Platforms = [{ OS: 'linux', Architecture: 'amd64' }];
  const pinned = { Image: `shop:9@sha256:${'a'.repeat(64)}` };

  it.each<[string, ServiceOptions, RegExp]>([
    [
      'advises checking the name and the tag',
      { container: { Image: 'shop:9' } },
      /Check the name and the tag.*--image IMAGE/,
    ],
    [
      'suggests the known image for a misspelt name',
      { container: { Image: 'ngnix' } },
      /^(?!.*log in).*typo for nginx.*--image nginx app$/,
    ],
    [
      'advises checking a digest that the user typed',
      { container: pinned },
      /that it has the image's digest.*\$ docker pull/,
    ],
    [
      'trusts a digest that the registry has resolved',
      { container: pinned, task: { Placement: { Platforms } } },
      /name is correct.*registry is reachable.*\$ docker pull/,
    ],
  ])('doctor explains a failed image pull: it %s', async (_, options, pattern) => {
    const swarm = await testSwarm();
    await swarm.client.lab.addFault({ kind: 'registry down' });
    await swarm.create('app', options);
    finds(await readAfter(30, swarm), pattern);
  });

  it('after a failed pull, doctor names the node on which the image has run before', async () => {
    const swarm = await testSwarm();
    await swarm.create('app');
    const { tasks } = await readAfter(30, swarm);
    await swarm.client.lab.addFault({ kind: 'registry down' });
    await swarm.changeNode(tasks![0]!.NodeID!, { Availability: 'drain' });
    finds(await readAfter(12, swarm), /although the same image has run on swarm-\d.*may exist only on/);
  });
});

describe("the doctor's advice for a task without a suitable node", () => {
  it.each<[string, ServiceOptions['task'], RegExp]>([
    [
      "names the image's platforms, without attestations",
      {
        Placement: {
          Platforms: [
            { OS: 'linux', Architecture: 'arm64' },
            { OS: 'unknown', Architecture: 'unknown' },
          ],
        },
      },
      /its image is built only for linux\/arm64\..* Build the image for amd64, or add a node/,
    ],
    [
      'names the missing generic resource',
      { Resources: { Reservations: { GenericResources: [{ DiscreteResourceSpec: { Kind: 'GPU', Value: 1 } }] } } },
      /no node offers the resource GPU\..*node-generic-resources/,
    ],
  ])('for a task without a suitable node, doctor %s', async (_, task, pattern) => {
    const swarm = await testSwarm();
    await swarm.create('app', { task });
    finds(await readAfter(10, swarm), pattern);
  });
});

it('after an "exec format error", doctor advises building the image for the node\'s platform', async () => {
  const swarm = await testSwarm();
  await swarm.create('app', { script: 'echo exec /app: exec format error; exit 255' });
  finds(await readAfter(30, swarm), /another platform than linux\/amd64\. Build it for amd64/);
});

it.each([
  ['start-first', /^failure update-paused.*the old task on swarm-2 still uses data/],
  ['stop-first', /^failure update-paused(?!.*still uses)/],
] as const)(
  'after a crash in a %s update, doctor names the old task only if it still uses the volume',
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

it("doctor derives the name of a leftover VXLAN interface from the subnet in the task's error", async () => {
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

describe("the doctor's advice when a service has used up its restart attempts", () => {
  const client = (MaxAttempts: number): ServiceOptions => ({
    network: 'back',
    script: 'echo FATAL: no database; exit 1',
    container: { Env: ['DB_HOST=db'] },
    task: { RestartPolicy: { Delay: 1e9, MaxAttempts } },
  });

  it('doctor advises --force once restarts are used up, and blames a dependency only if it started later', async () => {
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
      /^failure crash-loop early.*while db was down.*\$ docker service update --force early$/,
      /^failure crash-loop late(?!.*was down).*Correct the error.*used up.*docker service update --force late/,
      /^failure crash-loop trying(?!.*--force)/,
    );
  });

  it('doctor advises --force when failed pulls have used up the restart attempts', async () => {
    const swarm = await testSwarm();
    await swarm.client.lab.addFault({ kind: 'registry down' });
    await swarm.create('app', { task: client(2).task });
    finds(await readAfter(40, swarm), /^failure image-missing.*used up.*--force app/);
  });
});

describe("the doctor's warning about a task that moves away from its volume", () => {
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

  it("doctor names the node with a moved task's data, and suggests a command once that node is active", async () => {
    const { swarm, home, seen } = await moved(data);
    finds(
      seen,
      new RegExp(
        `^harm data-left-behind db: The service db has moved from ${home}.*First set the availability of ${home}.*undefined$`,
      ),
    );
    await swarm.changeNode(home, { Availability: 'active' });
    finds(await readAfter(1, swarm), new RegExp(`--constraint-add node.hostname==${home} db$`));
    finds(await readAfter(8 * 86_400, swarm));
  });

  it("doctor warns of data left on a node that no longer runs any of the service's replicas", async () => {
    const { seen, home } = await moved(data, 3);
    finds(seen, new RegExp(`^harm data-left-behind.*Copy the data from ${home}`));
  });

  it("doctor doesn't repeat left-behind data as a note, and ignores volumes with a plugin driver", async () => {
    const { seen } = await moved({ ...data, VolumeOptions: { DriverConfig: { Name: 'local' } } });
    expect(codes(seen)).toEqual(['data-left-behind', 'single-manager', 'node-drained']);
    finds({ ...(await moved(data)).seen, volumes: [{ Name: 'data', Driver: 'rexray' } as never] });
  });

  it.each<[string, Mount]>([
    ['shared storage', { ...data, VolumeOptions: nfs }],
    ['a volume that it only reads', { ...data, ReadOnly: true }],
    ['a cache', { ...data, Target: '/var/cache/app' }],
    ['a volume for each node', { ...data, Source: 'data-{{.Node.Hostname}}' }],
  ])("doctor doesn't warn of lost data when a task moves with %s", async (_, mount) => {
    finds((await moved(mount)).seen);
  });
});

describe("problems of check in the doctor's report", () => {
  const client = (script: string) => ({ network: 'front', script, container: { Env: ['DB_HOST=db'] } });

  it.each([
    ['becomes evidence for a crash', 'exit 1', ['crash-loop', 'single-manager']],
    ['stays a note while the service runs', 'sleep 1d', ['no-shared-network', 'single-manager']],
  ])("in the doctor's report, a problem of check %s", async (_, script, expected) => {
    const swarm = await testSwarm();
    for (const name of ['front', 'back']) await swarm.network(name);
    await swarm.create('db', { network: 'back' });
    await swarm.create('api', client(script));
    const seen = await readAfter(40, swarm);
    expect(codes(seen)).toEqual(expected);
    if (script === 'exit 1') finds(seen, /Possible cause in the spec of api \(no-shared-network\)/);
  });
});

describe("the doctor's problems for two services that wait for each other", () => {
  const check = (test: string, StartPeriod = 0) => ({
    Healthcheck: { Test: ['CMD-SHELL', test], Interval: 2e9, Retries: 2, StartPeriod },
  });
  const asks = (host: string, period = 0) => ({ container: check(`wget -qO- http://${host}/`, period) });
  const crashes = (line: string) => ({ script: `echo "${line}"; exit 1`, container: check('false') });
  const one = [/^failure mutual-wait api.*api, web\..*api waits for web.*web waits for api/];

  it.each<[string, ServiceOptions, ServiceOptions, RegExp[]]>([
    ['one problem for services whose health checks call each other', asks('web'), asks('api'), one],
    [
      'one problem for services that check each other during their start period',
      asks('web', 3600e9),
      asks('api', 3600e9),
      one,
    ],
    [
      "one problem for services that crash because they can't resolve each other",
      crashes("bad address 'web'"),
      crashes('host not found: api'),
      one,
    ],
    ['one problem for a crash and a health check that wait for each other', crashes('ENOTFOUND web'), asks('api'), one],
    [
      'two problems if only one of two failing services waits for the other',
      crashes("FATAL: role web doesn't exist"),
      asks('api'),
      [/^failure crash-loop api/, /^failure unhealthy web/],
    ],
  ])('doctor detects services that wait for each other: %s', async (_, api, web, patterns) => {
    const swarm = await testSwarm();
    await swarm.network('back');
    await swarm.create('api', { network: 'back', ...api });
    await swarm.create('web', { network: 'back', ...web });
    const seen = await readAfter(70, swarm);
    finds(seen, ...patterns);
  });
});
