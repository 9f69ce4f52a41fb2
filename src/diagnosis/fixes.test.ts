// Each command that a finding prints runs here against its fault, on a swarm with a volume, digests and a proxy to lose.
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { EngineClient } from '../client/engine-client';
import '../imitations/guests/install';
import { expiryOf } from '../simulation/swarm/ca/authority';
import { certificateOne, keyOne } from '../simulation/swarm/ca/testing/certificates';
import { reportOf } from '../trials/doctor/report';
import { waitForStack } from '../trials/doctor/wait';
import { diagnose } from './diagnose';
import { planProbe, probe } from './probe/probe';
import { read } from './read';
import { stateOf } from './state';
import type { Case, Step, Swarm } from './testing/fixes';
import {
  belongings,
  commandOf,
  deploy,
  expectSite,
  expectWell,
  onManager,
  site,
  swarmWithShell,
  take,
} from './testing/fixes';
import { troubles } from './testing/swarm';

const create = (options: string, image = 'nginx') => `docker service create -d --name app ${options} ${image}`;
const update = (options: string) => `docker service update -d ${options} app`;
const on2 = '--constraint node.hostname==swarm-2';
const crash = `--entrypoint "sh -c 'echo FATAL: bad flag; exit 1'"`;
const hostPort = '--replicas 3 --publish mode=host,published=8080,target=80';
const unhealthy = '--health-cmd "echo no database; false" --health-interval 2s --health-retries 2';
const power =
  (node: string, state: 'on' | 'off'): Step =>
  ({ client }) =>
    client.lab.power(node, state);
const rejoin =
  'ssh root@swarm-2 "docker swarm leave; docker swarm join --token $(docker swarm join-token -q worker) 192.168.99.101:2377"';
const stopEngine = (node: string) => `ssh root@${node} systemctl stop docker`;
const containerOf = async (client: EngineClient, service: string, node?: string) =>
  (await client.lab.containers()).find(
    (found) => found.name.includes(`${service}.`) && (node ?? found.node) === found.node,
  )!;
const killNewest: Step = async ({ client, pass }) => {
  const known = new Set((await client.lab.containers()).map(({ id }) => id));
  const tasks = async () => (await client.tasks.list()).filter(({ Status }) => Status.State === 'running');
  for (let tries = 0; tries < 100; tries++) {
    await pass(0.5);
    const container = (await tasks())
      .map(({ Status }) => Status.ContainerStatus!.ContainerID!)
      .find((id) => !known.has(id));
    if (container) return client.lab.addFault({ kind: 'crash', container });
  }
  throw new Error('no new task runs');
};
const volume = '--mount source=data,target=/data';
const drainApp: Step = async (swarm) => {
  const { node } = await containerOf(swarm.client, 'app');
  await take(swarm, [
    `docker node update --availability drain ${node}`,
    20,
    `docker node update --availability active ${node}`,
  ]);
};
const slowly = '--replicas 3 --update-monitor 20s --update-delay 30s --rollback-monitor 20s --rollback-delay 30s';

describe('a command that changes something makes the swarm well', () => {
  it.each(
    Object.entries<Case>({
      'a missing label': {
        steps: [create('--constraint node.labels.disk==ssd')],
        code: 'no-suitable-node',
        words: { NODE: 'swarm-2' },
      },
      'a constraint': { steps: [create('--constraint node.hostname==gone')], code: 'no-suitable-node' },
      'a global constraint': {
        steps: [create('--mode global --constraint node.hostname==gone')],
        code: 'runs-nowhere',
      },
      'a drained node': {
        steps: ['docker node update --availability drain swarm-2', create(on2)],
        code: 'no-suitable-node',
      },
      'replicas per node': { steps: [create('--replicas 8 --replicas-max-per-node 1')], code: 'no-suitable-node' },
      'too much memory': { steps: [create('--reserve-memory 900g')], code: 'no-suitable-node', words: { SIZE: '64m' } },
      'too many processors': { steps: [create('--reserve-cpu 900')], code: 'no-suitable-node', words: { CPUS: '0.5' } },
      'a memory limit': {
        steps: [
          create('--limit-memory 64m --restart-condition none'),
          20,
          async ({ client }) =>
            client.lab.addFault({ kind: 'crash', container: (await containerOf(client, 'app')).id, exitCode: 137 }),
        ],
        code: 'task-failed',
      },
      'a wrong image': {
        steps: [
          ({ client }) => client.lab.addFault({ kind: 'failing pull', image: 'shop:9' }),
          create('--no-resolve-image', 'shop:9'),
        ],
        code: 'image-missing',
        words: { IMAGE: 'nginx' },
      },
      'a missing folder': {
        steps: [create(`${on2} --mount type=bind,source=/srv/data,target=/data`)],
        code: 'bind-path-missing',
        on: 'swarm-2',
      },
      'a stopped server': {
        steps: [
          create('--constraint node.role==manager -p 80:80 --restart-condition on-failure'),
          20,
          'docker stop $(docker ps -qf name=app)',
        ],
        code: 'tasks-missing',
      },
      'a reboot without restarts': {
        steps: [
          `docker service create -d --name other ${on2} nginx`,
          create(`${on2} --restart-condition none`),
          60,
          power('swarm-2', 'off'),
          40,
          power('swarm-2', 'on'),
        ],
        code: 'tasks-missing',
      },
      'a quick reboot without restarts': {
        steps: [create(`${on2} --restart-condition none`), 60, power('swarm-2', 'off'), 3, power('swarm-2', 'on')],
        code: 'task-failed',
      },
      'a paused update': {
        steps: [create('--replicas 2 --update-delay 10s'), 20, update(crash)],
        code: 'update-paused',
      },
      'an update that one crash has paused': {
        steps: [create(slowly), 30, update('--env-add A=1'), killNewest],
        code: 'update-paused',
      },
      'a paused rollback of a start-first database': {
        steps: [
          create(`${slowly} --update-order start-first --rollback-order start-first --mount source=data,target=/data`),
          30,
          update('--env-add A=1'),
          200,
          'docker service rollback -d app',
          killNewest,
        ],
        code: 'update-paused',
      },
      'a stuck update of a database': {
        steps: [
          create(`${hostPort} --mount source=data,target=/data`),
          20,
          update('--update-order start-first --env-add A=1'),
        ],
        code: 'update-stuck',
      },
      'a stuck update': {
        steps: [create(hostPort), 20, update('--update-order start-first --env-add A=1')],
        code: 'update-stuck',
      },
      'a stopped engine': { steps: [stopEngine('swarm-3')], code: 'node-down', on: 'swarm-3' },
      'a node that has joined again': { steps: [rejoin], code: 'node-replaced' },
      'lost labels': {
        steps: [
          'docker node update --label-add db=true swarm-2',
          create('--constraint node.labels.db==true'),
          20,
          rejoin,
        ],
        code: 'labels-lost',
      },
      'two managers': { steps: [], managers: 2, code: 'two-managers', words: { NODE: 'swarm-3' } },
      'a locked manager': {
        steps: [
          'docker swarm update --autolock',
          'docker swarm unlock-key -q > key',
          'ssh root@swarm-1 systemctl restart docker',
        ],
        code: 'swarm-locked',
      },
      'no ingress network': { steps: ['echo y | docker network rm ingress'], code: 'no-ingress' },
      'a single manager': { steps: [], code: 'single-manager', words: { NODE: 'swarm-2', OTHER: 'swarm-3' } },
      'a label that the node with the data has lost': {
        steps: [
          'docker node update --label-add db=true swarm-3',
          create(`--constraint node.labels.db==true ${volume}`),
          20,
          'docker node update --label-rm db swarm-3',
        ],
        code: 'no-suitable-node',
      },
      'a move away from a volume': {
        steps: [create(`${volume} --network edge`), 30, drainApp],
        code: 'data-left-behind',
      },
      'attempts that an outage has used up': {
        steps: [
          create(
            `--network edge --restart-max-attempts 2 --restart-delay 1s`,
            `alpine sh -c 'nslookup db && sleep 1d'`,
          ),
          40,
          'docker service create -d --name db --network edge redis',
        ],
        code: 'crash-loop',
      },
      'the leftovers of a probe': {
        steps: [
          'docker network create -d overlay --label swarmscope.probe=p p',
          create('-l swarmscope.probe=p --network p'),
        ],
        code: 'probe-leftovers',
      },
      'a stale record': {
        steps: [
          'docker network create -d overlay front',
          create('--mode global --network front'),
          20,
          async ({ client }) =>
            client.lab.addFault({
              kind: 'stale record',
              container: (await containerOf(client, 'app', 'swarm-2')).id,
            }),
        ],
        code: 'stale-name',
        on: 'swarm-1',
      },
    }),
  )('%s', async (_, fault) => {
    const { swarm, command, fix } = await commandOf(fault, site);
    const isLocked = fault.code === 'swarm-locked';
    const { app, ...others } = isLocked ? { app: undefined } : await belongings(swarm);
    expect(await swarm.run(isLocked ? `${command} < key` : command, fault.on), command).toMatchObject({ code: 0 });
    await expectWell(swarm, fault.code);
    await expectSite(swarm);
    expect(await belongings(swarm)).toMatchObject({
      ...others,
      ...(app && fault.code !== 'probe-leftovers' && { app }),
    });
    if (/^docker service update (?!(--force )?app$)/.test(command))
      expect(fix).toContain('can replace all tasks of app');
  });

  it('a root certificate that expires', async () => {
    const swarm = await swarmWithShell(1, expiryOf(certificateOne)! - 400 * 86_400e6);
    const { Version, Spec } = await swarm.client.swarm.inspect();
    const body = { ...Spec, CAConfig: { ...Spec.CAConfig, SigningCACert: certificateOne, SigningCAKey: keyOne } };
    await swarm.client.transport.request({ method: 'POST', path: `/swarm/update?version=${Version.Index}`, body });
    await take(swarm, Array(42).fill(9 * 86_400));
    const { code, command } = diagnose(await read(swarm.client)).findings[0]!;
    expect(code).toBe('certificate-expiry');
    await take(swarm, [command!]);
    await expectWell(swarm, code);
  });

  it('a lost quorum', async () => {
    const { swarm, command } = await commandOf(
      {
        steps: [power('swarm-2', 'off'), power('swarm-3', 'off'), 30],
        managers: 3,
        code: 'quorum-lost',
      },
      site,
    );
    await take(swarm, [
      command,
      60,
      'for node in swarm-2 swarm-3; do docker node demote $node || true; docker node rm $node; done',
    ]);
    await expectWell(swarm, 'quorum-lost');
    await expectSite(swarm);
  });

  it.each([
    ['subnet-full', '10.20.0.0/29'],
    ['subnet-overlap', '192.168.99.0/24'],
  ])('%s', async (code, subnet) => {
    const steps = [`docker network create -d overlay --subnet ${subnet} old`, create('--replicas 6 --network old')];
    const { swarm, command } = await commandOf({ steps, code, words: { SUBNET: '10.30.0.0/24', NAME: 'new' } });
    await take(swarm, [
      command,
      update('--network-rm old --network-add new --update-parallelism 0'),
      60,
      'docker network rm old',
    ]);
    await expectWell(swarm, code);
  });

  it.each([
    ['subnet-full', '10.20.0.0/29'],
    ['subnet-overlap', '192.168.99.0/24'],
  ])('%s of the ingress network', async (code, subnet) => {
    const removal = ['echo y | docker network rm ingress', 10];
    const steps = [
      ...removal,
      `docker network create -d overlay --ingress --subnet ${subnet} ingress`,
      create('--replicas 4 -p 80:80'),
    ];
    const { swarm, command } = await commandOf({ steps, code, words: { SUBNET: '10.30.0.0/24', NAME: 'ingress' } });
    expect(troubles(diagnose(await read(swarm.client)).findings).join()).toContain(
      'off the routing mesh, and remove ingress',
    );
    expect((await swarm.run(command)).code).toBe(1);
    await take(swarm, [
      update('--publish-rm 80 --update-parallelism 0'),
      60,
      ...removal,
      command,
      update('--publish-add 80:80'),
    ]);
    await expectWell(swarm, code);
  });
});

describe("a stack's service gets an edit of its file", () => {
  const limits = { resources: { limits: { memory: '64M' } }, restart_policy: { condition: 'none' } };
  const kill: Step = async ({ client }) =>
    client.lab.addFault({ kind: 'crash', container: (await containerOf(client, 'app')).id, exitCode: 137 });
  const onFailure = { restart_policy: { condition: 'on-failure' }, ...onManager };

  it.each<[string, string, object, Step[], unknown?]>([
    ['replicas per node', 'no-suitable-node', { deploy: { replicas: 5, placement: { max_replicas_per_node: 1 } } }, []],
    ['a reservation', 'no-suitable-node', { deploy: { resources: { reservations: { memory: '900G' } } } }, [], '64M'],
    ['a constraint', 'no-suitable-node', { deploy: { placement: { constraints: ['node.hostname==gone'] } } }, [], []],
    ['a memory limit', 'task-failed', { deploy: limits }, [20, kill]],
    [
      'a stopped server',
      'tasks-missing',
      { ports: ['80:80'], deploy: onFailure },
      [20, 'docker stop $(docker ps -qf name=app)'],
    ],
    ['a move away from a volume', 'data-left-behind', { volumes: ['data:/data'] }, [30, drainApp]],
  ])('and the edit makes the swarm well: %s', async (_, code, settings, steps, chosen) => {
    const app = structuredClone({ image: 'nginx', networks: ['edge'], ...settings });
    const file = { services: { app }, networks: { edge: { external: true } }, volumes: { data: {} } };
    const { swarm, command, fix } = await commandOf({ steps: [deploy('shop', file), ...steps], code }, site);
    expect(command).toBe('swarmscope plan --stack shop FILE');
    const [, key, value] = /In the stack file, \w+ (\S+) of app(?: to (.+))?, and run plan/.exec(fix)!;
    const path = key!.split('.');
    let parent: Record<string, unknown> = app;
    for (const name of path.slice(0, -1)) {
      parent[name] ??= {};
      parent = parent[name] as typeof parent;
    }
    parent[path.at(-1)!] = value === undefined ? chosen : parse(value);
    const before = await belongings(swarm);
    await take(swarm, [deploy('shop', file)]);
    await expectWell(swarm, code);
    await expectSite(swarm);
    expect(await belongings(swarm)).toEqual(before);
  });
});

describe('no command is printed that would do harm', () => {
  it.each<[string, Step[], RegExp]>([
    [
      'an ambiguous name keeps the site on the network of its proxy',
      [
        deploy('blog', {
          services: { web: { image: 'nginx', networks: ['edge'] } },
          networks: { edge: { external: true } },
        }),
      ],
      /^warning ambiguous-name.*loses its proxy.*\$ swarmscope plan --stack STACK FILE$/,
    ],
    [
      'a service with data keeps its constraint',
      [create(`--constraint node.hostname==gone ${volume}`)],
      /^error no-suitable-node.*copy the data in data.*\$ undefined$/,
    ],
    [
      'an image keeps its digest while the registry is down',
      [
        create('', 'redis:7'),
        30,
        ({ client }) => client.lab.addFault({ kind: 'registry down' }),
        async (swarm) =>
          take(swarm, [`docker node update --availability drain ${(await containerOf(swarm.client, 'app')).node}`]),
        60,
      ],
      /^error image-missing.*The name is right.*registry answers.*\$ docker pull redis:7@sha256:\w+$/,
    ],
    [
      'a folder with data on another node is copied, not created empty',
      [
        'ssh root@swarm-2 mkdir -p /srv/data',
        create(`${on2} --restart-delay 30s --mount type=bind,source=/srv/data,target=/data`),
        30,
        'docker node update --availability drain swarm-2',
        update('--constraint-rm node.hostname==swarm-2 --update-failure-action continue'),
      ],
      /^error bind-path-missing.*used that folder on swarm-2.*\$ undefined$/,
    ],
  ])('%s', async (_, steps, pattern) => {
    const swarm = await swarmWithShell();
    await take(swarm, [...site, ...steps, 40]);
    expect(troubles(reportOf(await read(swarm.client)).findings)).toEqual([expect.stringMatching(pattern)]);
  });
});

describe('a command that only looks shows the cause', () => {
  it.each(
    Object.entries<Case & { readonly shows: RegExp }>({
      'a crash': { steps: [create(crash)], code: 'crash-loop', shows: /FATAL: bad flag/ },
      'a health check': {
        steps: [create(`${on2} ${unhealthy}`)],
        code: 'unhealthy',
        on: 'swarm-2',
        shows: /no database/,
      },
      'a long start': {
        steps: [
          create(`${on2} ${unhealthy} --health-interval 10m --health-start-interval 10m --health-start-period 999h`),
          4_000,
        ],
        code: 'start-stalled',
        on: 'swarm-2',
        shows: /no database/,
      },
      'a missing plugin': {
        steps: [create('--mount source=data,target=/data,volume-driver=nope')],
        code: 'no-suitable-node',
        shows: /missing plugin/,
      },
      'a missing program': { steps: [create('--entrypoint /nope')], code: 'start-failed', shows: /\/nope/ },
      'a closed gossip port': {
        steps: [
          "ssh root@swarm-3 'for protocol in tcp udp; do iptables -A INPUT -p $protocol --dport 7946 -j DROP; iptables -A OUTPUT -p $protocol --dport 7946 -j DROP; done'",
          30,
        ],
        code: 'gossip-blocked',
        on: 'swarm-2',
        shows: /timed out/,
      },
      'an engine without a swarm': { steps: ['docker swarm leave --force'], code: 'no-manager', shows: /default/ },
      'a pull on one node': {
        steps: [
          create('--mode global --constraint node.role==manager', 'redis:7'),
          30,
          ({ client }) => client.lab.addFault({ kind: 'registry down' }),
          update('--constraint-rm node.role==manager'),
        ],
        code: 'image-missing',
        on: 'swarm-2',
        shows: /Error response from daemon/,
      },
    }),
  )('%s', async (_, fault) => {
    const { swarm, command } = await commandOf(fault);
    const { out, err } = await swarm.run(command, fault.on);
    expect(out + err).toMatch(fault.shows);
  });

  it("the journal has the allocator's error", async () => {
    const swarm = await swarmWithShell();
    await take(swarm, [
      'docker network create -d overlay --subnet 10.20.0.0/29 old',
      create('--replicas 6 --network old'),
      40,
    ]);
    const seen = await read(swarm.client);
    const { command } = stateOf(seen.services![0]!, seen.tasks, seen).findings.find(
      ({ code }) => code === 'no-address',
    )!;
    expect(await swarm.run(command!, 'swarm-1')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/allocat.*could not find an available IP/),
    });
  });

  it('the list of tasks shows the job that a wait gave up on', async () => {
    const swarm = await swarmWithShell();
    await take(swarm, [create('--label com.docker.stack.namespace=shop --mode replicated-job', 'alpine sleep 1d'), 20]);
    let polls = 0;
    const clock = { now: () => polls * 1_000, sleep: async () => void polls++ };
    const { findings } = await waitForStack(swarm.client, 'shop', { timeout: 2_000, clock });
    const { command } = findings.find(({ code }) => code === 'wait-timeout')!;
    expect(await swarm.run(command!)).toMatchObject({ code: 0, out: expect.stringMatching(/app\.\S+ .*Running/) });
  });

  // No simulated engine stays in the state `error`, so the test reports that state.
  it('a node whose swarm has failed shows its journal', async () => {
    const swarm = await swarmWithShell();
    await take(swarm, ['docker swarm leave --force']);
    const seen = await read(swarm.client);
    const { command } = diagnose({ ...seen, self: { ...seen.self!, LocalNodeState: 'error' } }).findings[0]!;
    expect(await swarm.run(command!, 'swarm-1')).toMatchObject({ code: 0, out: expect.stringMatching(/dockerd/) });
  });

  // The simulation has no full disk and no mount that hangs, so the test gives the task that status.
  it.each([
    ['disk-full', { State: 'rejected', Err: 'write /var/lib/docker/tmp: no space left on device' }, /^Images +1 /m],
    ['start-stalled', { State: 'preparing' }, /dockerd/],
  ] as const)('the node shows its storage or its journal: %s', async (code, status, shows) => {
    const swarm = await swarmWithShell();
    await take(swarm, [create(on2), 20]);
    const seen = await read(swarm.client);
    const tasks = seen.tasks!.map((task) => ({ ...task, Status: { ...task.Status, ...status } }));
    const { command } = diagnose({ ...seen, tasks, now: seen.now + 1_800_000 }).findings.find(
      (finding) => finding.code === code,
    )!;
    expect(await swarm.run(command!, 'swarm-2')).toMatchObject({ code: 0, out: expect.stringMatching(shows) });
  });
});

describe("a command of the probe's findings", () => {
  const probed = async ({ client, pass }: Swarm, network: string) => {
    const plan = planProbe(await read(client), { network });
    return (await probe(client, plan, { pause: (milliseconds) => pass(milliseconds / 1_000) })).findings;
  };

  it('captures the packets that a node sends to a closed VXLAN port', async () => {
    const swarm = await swarmWithShell();
    await take(swarm, [
      'docker network create -d overlay old',
      'ssh root@swarm-3 iptables -A INPUT -p udp --dport 4789 -j DROP',
      create('--network old --constraint node.hostname==swarm-3'),
      `docker service create -d --name client --network old ${on2} alpine sleep 1d`,
      30,
    ]);
    const { command } = (await probed(swarm, 'old')).find(({ code }) => code === 'vxlan-blocked')!;
    await take(swarm, ['docker service update -d --args "ping tasks.app" client', 30]);
    const { out } = await swarm.run(`timeout 20 ${command}`, 'swarm-2');
    expect(out).toMatch(/4789: VXLAN/);
  });

  it.each<[string, Step, string]>([
    ['esp-blocked', 'ssh root@swarm-3 iptables -A INPUT -p esp -j DROP', 'old'],
    ['no-ipvs', ({ client }) => client.lab.addFault({ kind: 'no ipvs', node: 'swarm-3' }), 'old'],
    [
      'mtu-too-large',
      ({ client }) => client.lab.addFault({ kind: 'large packets', node: 'swarm-3', largest: 1400 }),
      'new',
    ],
  ])('makes the next probe pass: %s', async (code, fault, network) => {
    const swarm = await swarmWithShell();
    await take(swarm, [`docker network create -d overlay ${code === 'esp-blocked' ? '-o encrypted' : ''} old`, fault]);
    const findings = await probed(swarm, 'old');
    expect(findings.map((finding) => finding.code)).toEqual([code]);
    const command = findings[0]!.command!.replace('NAME', 'new');
    expect(await swarm.run(command, network === 'old' ? 'swarm-3' : undefined)).toMatchObject({ code: 0 });
    await swarm.pass(120);
    expect(troubles(await probed(swarm, network))).toEqual([]);
  });
});
