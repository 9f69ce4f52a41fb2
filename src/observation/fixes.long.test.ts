// These tests cause each fault and run the command that its problem suggests. The swarm has a volume, image digests and
// a proxy, which the command must not lose.
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { EngineClient } from '../client/engine-client';
import '../imitations/guests/install';
import { diagnose } from '../diagnosis/diagnose';
import { planProbe, probe } from '../diagnosis/probe/probe';
import { readObservation } from '../diagnosis/read';
import { stateOf } from '../diagnosis/state';
import type { Case, Step, Swarm } from '../diagnosis/testing/fixes';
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
} from '../diagnosis/testing/fixes';
import { troubles } from '../diagnosis/testing/swarm';
import { expiryOf } from '../simulation/swarm/ca/authority';
import { certificateOne, keyOne } from '../simulation/swarm/ca/testing/certificates';
import { reportOf } from '../trials/doctor/report';
import { asJudged } from '../trials/doctor/testing/problems';
import { waitForStack } from '../trials/doctor/wait';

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

describe('suggested commands that repair the swarm', () => {
  it.each(
    Object.entries<Case>({
      'a missing node label': {
        steps: [create('--constraint node.labels.disk==ssd')],
        code: 'no-suitable-node',
        words: { NODE: 'swarm-2' },
      },
      'an unmet constraint': { steps: [create('--constraint node.hostname==gone')], code: 'no-suitable-node' },
      'a global service without a matching node': {
        steps: [create('--mode global --constraint node.hostname==gone')],
        code: 'runs-nowhere',
      },
      'a service pinned to a drained node': {
        steps: ['docker node update --availability drain swarm-2', create(on2)],
        code: 'no-suitable-node',
      },
      'a low replica limit per node': {
        steps: [create('--replicas 8 --replicas-max-per-node 1')],
        code: 'no-suitable-node',
      },
      'an excessive memory reservation': {
        steps: [create('--reserve-memory 900g')],
        code: 'no-suitable-node',
        words: { SIZE: '64m' },
      },
      'an excessive CPU reservation': {
        steps: [create('--reserve-cpu 900')],
        code: 'no-suitable-node',
        words: { CPUS: '0.5' },
      },
      'a low memory limit': {
        steps: [
          create('--limit-memory 64m --restart-condition none'),
          20,
          async ({ client }) =>
            client.lab.addFault({ kind: 'crash', container: (await containerOf(client, 'app')).id, exitCode: 137 }),
        ],
        code: 'task-failed',
      },
      'a wrong image name': {
        steps: [
          ({ client }) => client.lab.addFault({ kind: 'failing pull', image: 'shop:9' }),
          create('--no-resolve-image', 'shop:9'),
        ],
        code: 'image-missing',
        words: { IMAGE: 'nginx' },
      },
      'a missing bind mount folder': {
        steps: [create(`${on2} --mount type=bind,source=/srv/data,target=/data`)],
        code: 'bind-path-missing',
        on: 'swarm-2',
      },
      'a stopped server that is not restarted': {
        steps: [
          create('--constraint node.role==manager -p 80:80 --restart-condition on-failure'),
          20,
          'docker stop $(docker ps -qf name=app)',
        ],
        code: 'tasks-missing',
      },
      'a task lost in a reboot, with restarts disabled': {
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
      'a task lost in a quick reboot, with restarts disabled': {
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
          create(
            `${slowly} --update-order start-first --rollback-order start-first ${on2} --mount source=data,target=/data`,
          ),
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
      'the stale entry of a node that has rejoined': { steps: [rejoin], code: 'node-replaced' },
      'labels that a node lost by rejoining': {
        steps: [
          'docker node update --label-add db=true swarm-2',
          create('--constraint node.labels.db==true'),
          20,
          rejoin,
        ],
        code: 'labels-lost',
      },
      'a swarm with two managers': { steps: [], managers: 2, code: 'two-managers', words: { NODE: 'swarm-3' } },
      'a locked manager': {
        steps: [
          'docker swarm update --autolock',
          'docker swarm unlock-key -q > key',
          'ssh root@swarm-1 systemctl restart docker',
        ],
        code: 'swarm-locked',
      },
      'a missing ingress network': { steps: ['echo y | docker network rm ingress'], code: 'no-ingress' },
      'a swarm with a single manager': {
        steps: [],
        code: 'single-manager',
        words: { NODE: 'swarm-2', OTHER: 'swarm-3' },
      },
      'a label missing on the node with the data': {
        steps: [
          'docker node update --label-add db=true swarm-3',
          create(`--constraint node.labels.db==true ${volume}`),
          20,
          'docker node update --label-rm db swarm-3',
        ],
        code: 'no-suitable-node',
      },
      'a task that left its volume behind': {
        steps: [create(`${volume} --network edge`), 30, drainApp],
        code: 'data-left-behind',
      },
      'a service that used up its restart attempts in an outage': {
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
          180,
        ],
        code: 'probe-leftovers',
      },
      'a stale DNS record': {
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
        code: 'stale-record',
        on: 'swarm-1',
      },
    }),
  )('the suggested command repairs %s', async (_, fault) => {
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

  it('the suggested command renews a root certificate that is about to expire', async () => {
    const swarm = await swarmWithShell(1, expiryOf(certificateOne)! - 400 * 86_400e6);
    const { Version, Spec } = await swarm.client.swarm.inspect();
    const body = { ...Spec, CAConfig: { ...Spec.CAConfig, SigningCACert: certificateOne, SigningCAKey: keyOne } };
    await swarm.client.transport.request({ method: 'POST', path: `/swarm/update?version=${Version.Index}`, body });
    await take(swarm, Array(42).fill(9 * 86_400));
    const { code, command } = diagnose(await readObservation(swarm.client)).problems[0]!;
    expect(code).toBe('certificate-expiry');
    await take(swarm, [command!]);
    await expectWell(swarm, code);
  });

  it('the suggested command restores a lost quorum', async () => {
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
    ['subnet-hides-address', '192.168.99.0/24'],
  ])('the suggested command creates a replacement network that resolves %s', async (code, subnet) => {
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
    ['subnet-hides-address', '192.168.99.0/24'],
  ])('the suggested command resolves %s of the ingress network, once the old one is removed', async (code, subnet) => {
    const removal = ['echo y | docker network rm ingress', 10];
    const steps = [
      ...removal,
      `docker network create -d overlay --ingress --subnet ${subnet} ingress`,
      create('--replicas 4 -p 80:80'),
    ];
    const { swarm, command } = await commandOf({ steps, code, words: { SUBNET: '10.30.0.0/24', NAME: 'ingress' } });
    expect(troubles(diagnose(await readObservation(swarm.client)).problems).join()).toContain(
      'from all services, and then remove the network ingress',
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

describe('suggested edits of a stack file', () => {
  const limits = { resources: { limits: { memory: '64M' } }, restart_policy: { condition: 'none' } };
  const kill: Step = async ({ client }) =>
    client.lab.addFault({ kind: 'crash', container: (await containerOf(client, 'app')).id, exitCode: 137 });
  const onFailure = { restart_policy: { condition: 'on-failure' }, ...onManager };

  it.each<[string, string, object, Step[], unknown?]>([
    [
      'a low replica limit per node',
      'no-suitable-node',
      { deploy: { replicas: 5, placement: { max_replicas_per_node: 1 } } },
      [],
    ],
    ['a reservation', 'no-suitable-node', { deploy: { resources: { reservations: { memory: '900G' } } } }, [], '64M'],
    [
      'an unmet constraint',
      'no-suitable-node',
      { deploy: { placement: { constraints: ['node.hostname==gone'] } } },
      [],
      [],
    ],
    ['a low memory limit', 'task-failed', { deploy: limits }, [20, kill]],
    [
      'a stopped server that is not restarted',
      'tasks-missing',
      { ports: ['80:80'], deploy: onFailure },
      [20, 'docker stop $(docker ps -qf name=app)'],
    ],
    ['a task that left its volume behind', 'data-left-behind', { volumes: ['data:/data'] }, [30, drainApp]],
  ])('the suggested edit of the stack file repairs %s', async (_, code, settings, steps, chosen) => {
    const app = structuredClone({ image: 'nginx', networks: ['edge'], ...settings });
    const file = { services: { app }, networks: { edge: { external: true } }, volumes: { data: {} } };
    const { swarm, command, fix } = await commandOf({ steps: [deploy('shop', file), ...steps], code }, site);
    expect(command).toBe('swarmscope plan --stack shop FILE');
    const [, key, value] = /In the stack file, \w+ (\S+) of app(?: to (.+))?, and run a plan/.exec(fix)!;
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

describe('problems suggest no command that would do harm', () => {
  it.each<[string, Step[], RegExp]>([
    [
      "the fix for an ambiguous name doesn't take a site off its proxy's network",
      [
        deploy('blog', {
          services: {
            web: { image: 'nginx', networks: ['edge'] },
            feed: { image: 'nginx', networks: ['edge'], environment: { BACKEND_URL: 'http://web' } },
          },
          networks: { edge: { external: true } },
        }),
      ],
      /^harm ambiguous-name.*from its proxy.*\$ swarmscope plan --stack STACK FILE$/,
    ],
    [
      'no command is suggested that removes the constraint of a service with data',
      [create(`--constraint node.hostname==gone ${volume}`)],
      /^failure no-suitable-node.*copy the data in data.*\$ undefined$/,
    ],
    [
      "the fix for a failed pull keeps the image's digest while the registry is down",
      [
        create('', 'redis:7'),
        30,
        ({ client }) => client.lab.addFault({ kind: 'registry down' }),
        async (swarm) =>
          take(swarm, [`docker node update --availability drain ${(await containerOf(swarm.client, 'app')).node}`]),
        60,
      ],
      /^failure image-missing.*name is correct.*registry is reachable.*\$ docker pull redis:7@sha256:\w+$/,
    ],
    [
      'no command is suggested that creates an empty folder if another node has the data',
      [
        'ssh root@swarm-2 mkdir -p /srv/data',
        create(`${on2} --restart-delay 30s --mount type=bind,source=/srv/data,target=/data`),
        30,
        'docker node update --availability drain swarm-2',
        update('--constraint-rm node.hostname==swarm-2 --update-failure-action continue'),
      ],
      /^failure bind-path-missing.*has run on swarm-2, so its mounted folder.*\$ undefined$/,
    ],
  ])('doctor suggests no harmful command: %s', async (_, steps, pattern) => {
    const swarm = await swarmWithShell();
    await take(swarm, [...site, ...steps, 40]);
    const { problems } = asJudged(reportOf(await readObservation(swarm.client)));
    expect(troubles(problems)).toEqual([expect.stringMatching(pattern)]);
  });
});

describe('suggested read-only commands that show the cause', () => {
  it.each(
    Object.entries<Case & { readonly shows: RegExp }>({
      'a crash': { steps: [create(crash)], code: 'crash-loop', shows: /FATAL: bad flag/ },
      'a failing health check': {
        steps: [create(`${on2} ${unhealthy}`)],
        code: 'unhealthy',
        on: 'swarm-2',
        shows: /no database/,
      },
      'a stalled start': {
        steps: [
          create(`${on2} ${unhealthy} --health-interval 10m --health-start-interval 10m --health-start-period 999h`),
          4_000,
        ],
        code: 'start-stalled',
        on: 'swarm-2',
        shows: /no database/,
      },
      'a missing volume plugin': {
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
        code: 'gossip-port-closed',
        on: 'swarm-2',
        shows: /timed out/,
      },
      'an engine without a swarm': { steps: ['docker swarm leave --force'], code: 'no-manager', shows: /default/ },
      'a pull that fails on one node': {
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
  )('the suggested read-only command shows the details of %s', async (_, fault) => {
    // The clock runs during the command, and the swarm mustn't delete a task that the command is reading.
    const { swarm, command } = await commandOf(fault, ['docker swarm update --task-history-limit 10000']);
    const { out, err } = await swarm.run(command, fault.on);
    expect(out + err).toMatch(fault.shows);
  });

  it("the command suggested for a task without an address shows the allocator's error", async () => {
    const swarm = await swarmWithShell();
    await take(swarm, [
      'docker network create -d overlay --subnet 10.20.0.0/29 old',
      create('--replicas 6 --network old'),
      40,
    ]);
    const seen = await readObservation(swarm.client);
    const { command } = stateOf(seen.services![0]!, seen.tasks, seen).problems.find(
      ({ code }) => code === 'no-address',
    )!;
    expect(await swarm.run(command!, 'swarm-1')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/allocat.*could not find an available IP/),
    });
  });

  it("the command suggested after a wait times out lists the job's running task", async () => {
    const swarm = await swarmWithShell();
    await take(swarm, [create('--label com.docker.stack.namespace=shop --mode replicated-job', 'alpine sleep 1d'), 20]);
    let polls = 0;
    const clock = { now: () => polls * 1_000, sleep: async () => void polls++ };
    const { problems } = await waitForStack(swarm.client, 'shop', { timeout: 2_000, clock });
    const { command } = problems.find(({ code }) => code === 'wait-timeout')!;
    expect(await swarm.run(command!)).toMatchObject({ code: 0, out: expect.stringMatching(/app\.\S+ .*Running/) });
  });

  // No simulated engine stays in the state `error`, so the test reports that state.
  it('the command suggested for a node in the swarm state "error" shows the engine\'s journal', async () => {
    const swarm = await swarmWithShell();
    await take(swarm, ['docker swarm leave --force']);
    const seen = await readObservation(swarm.client);
    const { command } = diagnose({ ...seen, self: { ...seen.self!, LocalNodeState: 'error' } }).problems[0]!;
    expect(await swarm.run(command!, 'swarm-1')).toMatchObject({ code: 0, out: expect.stringMatching(/dockerd/) });
  });

  // The simulation has no full disks or hanging mounts, so the test sets the task's status itself.
  it.each([
    ['disk-full', { State: 'rejected', Err: 'write /var/lib/docker/tmp: no space left on device' }, /^Images +1 /m],
    ['start-stalled', { State: 'preparing' }, /dockerd/],
  ] as const)("the command suggested for %s shows the node's disk usage or journal", async (code, status, shows) => {
    const swarm = await swarmWithShell();
    await take(swarm, [create(on2), 20]);
    const seen = await readObservation(swarm.client);
    const tasks = seen.tasks!.map((task) => ({ ...task, Status: { ...task.Status, ...status } }));
    const { command } = diagnose({ ...seen, tasks, now: seen.now + 1_800_000 }).problems.find(
      (problem) => problem.code === code,
    )!;
    expect(await swarm.run(command!, 'swarm-2')).toMatchObject({ code: 0, out: expect.stringMatching(shows) });
  });
});

describe('commands suggested by the network probe', () => {
  const probed = async ({ client, pass }: Swarm, network: string) => {
    const plan = planProbe(await readObservation(client), { network });
    return (await probe(client, plan, { pause: (milliseconds) => pass(milliseconds / 1_000) })).problems;
  };

  it("the command that the probe suggests for a closed VXLAN port captures the node's packets", async () => {
    const swarm = await swarmWithShell();
    await take(swarm, [
      'docker network create -d overlay old',
      'ssh root@swarm-3 iptables -A INPUT -p udp --dport 4789 -j DROP',
      create('--network old --constraint node.hostname==swarm-3'),
      `docker service create -d --name client --network old ${on2} alpine sleep 1d`,
      30,
    ]);
    const problems = await probed(swarm, 'old');
    // The commands for ESP, IPVS and the MTU write, and each needs its own result of the probe.
    expect(troubles(problems).join()).not.toMatch(/iptables|modprobe|network create/);

    const { command } = problems.find(({ code }) => code === 'data-port-closed')!;
    await take(swarm, ['docker service update -d --args "ping tasks.app" client', 30]);
    const { out } = await swarm.run(`timeout 20 ${command}`, 'swarm-2');
    expect(out).toMatch(/4789: VXLAN/);
  });

  it.each<[string, Step, string]>([
    ['esp-blocked', 'ssh root@swarm-3 iptables -A INPUT -p esp -j DROP', 'old'],
    ['no-ipvs', ({ client }) => client.lab.addFault({ kind: 'no ipvs', node: 'swarm-3' }), 'old'],
    [
      'large-packets',
      ({ client }) => client.lab.addFault({ kind: 'large packets', node: 'swarm-3', largest: 1400 }),
      'new',
    ],
  ])('the command that the probe suggests for %s makes the next probe pass', async (code, fault, network) => {
    const swarm = await swarmWithShell();
    await take(swarm, [`docker network create -d overlay ${code === 'esp-blocked' ? '-o encrypted' : ''} old`, fault]);
    const problems = await probed(swarm, 'old');
    expect(problems.map((problem) => problem.code)).toEqual([code]);
    const command = problems[0]!.command!.replace('NAME', 'new');
    expect(await swarm.run(command, network === 'old' ? 'swarm-3' : undefined)).toMatchObject({ code: 0 });
    await swarm.pass(120);
    expect(troubles(await probed(swarm, network))).toEqual([]);
  });
});
