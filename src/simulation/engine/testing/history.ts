import { profileNames } from '../../../api';
import { Random } from '../../runtime';
import type { ClusterConfig } from '../config';
import type { JournalSink } from '../journal/format';
import { Lab } from './lab';

// biome-ignore lint/suspicious/noExplicitAny: tests look at many shapes of answers
type Json = any;

const images = ['nginx', 'redis:7', 'alpine', 'vfarcic/go-demo', 'nginx:1.27', 'consul', 'busybox', 'some/thing:2'];
const commands: readonly (readonly string[])[] = [
  ['sleep', '1000'],
  ['sh', '-c', 'echo hello > /note; sleep 7; exit 3'],
  ['sleep', '3'],
  ['sh', '-c', 'while true; do date; sleep 5; done'],
  ['false'],
];
const networks = ['net', 'front', 'macs', 'br'];

/** Applies a seeded, random sequence of requests to a cluster, including refused ones. For tests. */
export class RandomHistory {
  readonly #random: Random;
  #made = 0;
  /** The requests sent so far, for the messages of failed tests. */
  readonly log: string[] = [];

  private constructor(
    readonly lab: Lab,
    seed: number,
  ) {
    this.#random = new Random(seed);
  }

  static async begin(seed: number, sink?: JournalSink): Promise<RandomHistory> {
    const random = new Random(seed).stream('configuration');
    const era = random.integer(0, 7);
    const config: Partial<ClusterConfig> = {
      seed,
      nodes: random.integer(1, 6),
      managers: random.pick([1, 1, 2, 3]),
      profile: random.pick([...profileNames]),
      registry: random.pick(['any', 'any', 'strict']),
      ...(era === 0 && { era: '1.9' }),
      ...(era === 1 && { era: '1.10' }),
    };
    return new RandomHistory(await Lab.create(config, sink), seed);
  }

  async live(steps: number): Promise<void> {
    for (let step = 0; step < steps; step++) {
      await this.#act();
      await this.lab.run(this.#random.pick([0, 0.05, 0.3, 2, 15, 60]));
    }
  }

  async #ask(method: string, path: string, body?: unknown, node = this.#node()): Promise<Json> {
    const { cluster } = this.lab.live;
    const there = cluster.engines.find(({ name }) => name === node);
    if (!there || (there.power === 'off' && !path.startsWith('/lab'))) return undefined;
    let answer: { status: number; json: Json } | undefined;
    const asked = this.lab.ask(method, path, body, node).then((found) => {
      answer = found;
    });
    // A request that must wait for virtual time is left pending, and is still part of the history.
    for (let turn = 0; turn < 100 && !answer; turn++) await this.lab.run(0);
    if (!answer) void asked.catch(() => {});
    this.log.push(`${node} ${method} ${path} ${JSON.stringify(body) ?? ''} ${answer?.status ?? 'waits'}`);
    return answer && answer.status < 400 ? answer.json : undefined;
  }

  #node(): string {
    return this.#random.pick(this.lab.live.cluster.engines).name;
  }

  #manager(): string {
    const { engines } = this.lab.live.cluster;
    const managers = engines.filter(({ isManager, power }) => isManager && power === 'on');
    return managers.length > 0 ? this.#random.pick(managers).name : this.#node();
  }

  async #one(path: string, node = this.#manager()): Promise<Json> {
    const found = await this.#ask('GET', path, undefined, node);
    return Array.isArray(found) && found.length > 0 ? this.#random.pick(found) : undefined;
  }

  #name(kind: string): string {
    return `${kind}${++this.#made}`;
  }

  async #act(): Promise<void> {
    const acts = [
      () => this.#service(),
      () => this.#service(),
      () => this.#service(),
      () => this.#changeService(),
      () => this.#changeService(),
      () => this.#changeService(),
      () => this.#container(),
      () => this.#container(),
      () => this.#changeContainer(),
      () => this.#changeContainer(),
      () => this.#exec(),
      () => this.#exec(),
      () => this.#network(),
      () => this.#object(),
      () => this.#changeNode(),
      () => this.#power(),
      () => this.#fault(),
      () => this.#fault(),
      () => this.#swarm(),
      () => this.#image(),
      () => this.#question(),
    ];
    await this.#random.pick(acts)();
  }

  async #service(): Promise<void> {
    const random = this.#random;
    const node = this.#manager();
    const known: Json[] = (await this.#ask('GET', '/networks', undefined, node)) ?? [];
    const overlays = known.filter(({ Scope, Ingress, Name }: Json) => Scope === 'swarm' && !Ingress && Name !== 'host');
    const secret = await this.#one('/secrets', node);
    const config = await this.#one('/configs', node);
    const mode = random.pick([
      { Replicated: { Replicas: random.integer(0, 5) } },
      { Replicated: { Replicas: random.integer(1, 3) } },
      { Global: {} },
      { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 4 } },
      { GlobalJob: {} },
    ]);
    const ports = random.pick([
      [],
      [{ TargetPort: 80, PublishedPort: random.integer(8_000, 8_003) }],
      [{ TargetPort: 80 }],
      [{ TargetPort: 80, PublishedPort: 9_000, PublishMode: 'host' }],
    ]);
    const file = { UID: '0', GID: '0', Mode: 0o444 };
    const isJob = 'ReplicatedJob' in mode || 'GlobalJob' in mode;
    await this.#ask(
      'POST',
      '/services/create',
      {
        Name: this.#name('s'),
        Labels: { made: 'here' },
        TaskTemplate: {
          ContainerSpec: {
            Image: random.pick(images),
            ...(random.integer(0, 2) === 0 && { Command: random.pick(commands) }),
            ...(random.integer(0, 3) === 0 && { Env: ['NODE={{.Node.Hostname}}', 'A=b'], Hostname: '{{.Task.Name}}' }),
            ...(random.integer(0, 3) === 0 && { Mounts: [{ Type: 'volume', Source: 'data', Target: '/data' }] }),
            ...(random.integer(0, 5) === 0 && { Mounts: [{ Type: 'tmpfs', Target: '/quick' }] }),
            ...(random.integer(0, 4) === 0 && {
              Healthcheck: { Test: ['CMD-SHELL', 'test ! -e /ill'], Interval: 2e9, Retries: 2 },
            }),
            ...(secret &&
              random.integer(0, 1) === 0 && {
                Secrets: [{ SecretID: secret.ID, SecretName: secret.Spec.Name, File: { Name: 'key', ...file } }],
              }),
            ...(config &&
              random.integer(0, 1) === 0 && {
                Configs: [
                  { ConfigID: config.ID, ConfigName: config.Spec.Name, File: { Name: '/etc/my.cfg', ...file } },
                ],
              }),
          },
          ...(overlays.length > 0 && random.integer(0, 2) > 0 && { Networks: [{ Target: random.pick(overlays).Id }] }),
          ...(random.integer(0, 5) === 0 && { Placement: { Constraints: ['node.labels.zone == a'] } }),
          ...(random.integer(0, 4) === 0 && { RestartPolicy: { Condition: 'any', Delay: 3e9, MaxAttempts: 2 } }),
          ...(random.integer(0, 4) === 0 && { Resources: { Reservations: { MemoryBytes: 2 ** 31 } } }),
        },
        Mode: mode,
        ...(!isJob && {
          UpdateConfig: {
            Parallelism: 1,
            Delay: random.pick([0, 4e9]),
            Order: random.pick(['stop-first', 'start-first']),
            FailureAction: random.pick(['pause', 'rollback', 'continue']),
          },
        }),
        ...(ports.length > 0 && { EndpointSpec: { Mode: 'vip', Ports: ports } }),
        ...(ports.length === 0 && random.integer(0, 4) === 0 && { EndpointSpec: { Mode: 'dnsrr' } }),
      },
      node,
    );
  }

  async #changeService(): Promise<void> {
    const random = this.#random;
    const node = this.#manager();
    const service = await this.#one('/services', node);
    if (!service) return;
    const { ID, Version, Spec } = service;
    const spec = structuredClone(Spec);
    const { TaskTemplate: template, Mode: mode } = spec;
    const changes = [
      () => {
        if (mode.Replicated) mode.Replicated.Replicas = random.integer(0, 6);
      },
      () => {
        template.ContainerSpec.Image = random.pick(images);
      },
      () => {
        template.ForceUpdate = (template.ForceUpdate ?? 0) + 1;
      },
      () => {
        template.ContainerSpec.Command = random.pick(commands);
      },
      () => {
        spec.EndpointSpec = { Mode: 'vip', Ports: [{ TargetPort: 80, PublishedPort: random.integer(8_000, 8_003) }] };
      },
    ];
    const act = random.integer(0, 7);
    if (act === 0) await this.#ask('DELETE', `/services/${ID}`, undefined, node);
    else if (act === 1)
      await this.#ask('POST', `/services/${ID}/update?version=${Version.Index}&rollback=previous`, spec, node);
    else {
      random.pick(changes)();
      await this.#ask('POST', `/services/${ID}/update?version=${Version.Index}`, spec, node);
    }
  }

  async #container(): Promise<void> {
    const random = this.#random;
    const node = this.#node();
    const image = random.pick(images);
    await this.#ask(
      'POST',
      `/images/create?fromImage=${image.split(':')[0]}&tag=${image.split(':')[1] ?? 'latest'}`,
      undefined,
      node,
    );
    await this.lab.run(15);
    const other = await this.#one('/containers/json', node);
    const mode = random.pick([
      'default',
      'default',
      ...networks,
      'host',
      'none',
      ...(other ? [`container:${other.Id}`] : []),
    ]);
    const created = await this.#ask(
      'POST',
      `/containers/create?name=${this.#name('c')}`,
      {
        Image: image,
        ...(random.integer(0, 1) === 0 && { Cmd: random.pick(commands) }),
        ...(random.integer(0, 4) === 0 && { Tty: true, OpenStdin: true }),
        Env: ['X=1'],
        HostConfig: {
          NetworkMode: mode,
          ...(random.integer(0, 2) === 0 && { Binds: [random.pick(['data:/data', '/srv:/srv', '/var/log:/logs:ro'])] }),
          ...(random.integer(0, 3) === 0 && { PortBindings: { '80/tcp': [{ HostPort: random.pick(['', '9001']) }] } }),
          ...(random.integer(0, 3) === 0 && { RestartPolicy: { Name: 'always' } }),
          ...(random.integer(0, 7) === 0 && { AutoRemove: true }),
          ...(random.integer(0, 4) === 0 && { Tmpfs: { '/quick': '' } }),
        },
      },
      node,
    );
    if (created && random.integer(0, 5) > 0)
      await this.#ask('POST', `/containers/${created.Id}/start`, undefined, node);
  }

  async #changeContainer(): Promise<void> {
    const random = this.#random;
    const node = this.#node();
    const container = await this.#one('/containers/json?all=1', node);
    if (!container) return;
    const act = random.pick([
      'stop?t=2',
      'start',
      'restart?t=1',
      'pause',
      'unpause',
      'kill',
      'kill?signal=HUP',
      `rename?name=${this.#name('r')}`,
      'update',
      'remove',
    ]);
    const path = `/containers/${container.Id}`;
    if (act === 'remove') await this.#ask('DELETE', `${path}?force=1`, undefined, node);
    else
      await this.#ask('POST', `${path}/${act}`, act === 'update' ? { Memory: 1e8, MemorySwap: 2e8 } : undefined, node);
  }

  async #exec(): Promise<void> {
    const random = this.#random;
    const node = this.#node();
    const container = await this.#one('/containers/json', node);
    if (!container) return;
    const line = random.pick([
      'echo more >> /note; mkdir -p /a/b; ln -s /note /a/link; chmod 600 /note',
      'rm -rf /etc/hostname /usr/share; echo x > /data/x',
      'echo quick > /quick/file; touch /ill',
      'sleep 500',
      'exit 4',
      'apk add curl; rm /ill',
    ]);
    const created = await this.#ask('POST', `/containers/${container.Id}/exec`, { Cmd: ['sh', '-c', line] }, node);
    if (created) await this.#ask('POST', `/exec/${created.Id}/start`, { Detach: true }, node);
  }

  async #network(): Promise<void> {
    const random = this.#random;
    const node = this.#manager();
    const found = await this.#one('/networks', node);
    const container = await this.#one('/containers/json', node);
    const act = random.integer(0, 5);
    if (act < 3) {
      const Name = random.pick(networks);
      const Driver = Name === 'br' ? 'bridge' : Name === 'macs' ? 'macvlan' : 'overlay';
      const Options = Name === 'front' ? { encrypted: '' } : {};
      await this.#ask('POST', '/networks/create', { Name, Driver, Attachable: Driver === 'overlay', Options }, node);
    } else if (act === 3 && found) await this.#ask('DELETE', `/networks/${found.Id}`, undefined, node);
    else if (found && container) {
      const verb = random.pick(['connect', 'connect', 'disconnect']);
      const EndpointConfig = { Aliases: ['other'] };
      await this.#ask('POST', `/networks/${found.Id}/${verb}`, { Container: container.Id, EndpointConfig }, node);
    }
  }

  async #object(): Promise<void> {
    const random = this.#random;
    const node = this.#manager();
    const kind = random.pick(['secrets', 'configs']);
    const known = await this.#one(`/${kind}`, node);
    if (known && random.integer(0, 3) === 0) await this.#ask('DELETE', `/${kind}/${known.ID}`, undefined, node);
    else await this.#ask('POST', `/${kind}/create`, { Name: this.#name('o'), Data: btoa(`text ${this.#made}`) }, node);
    if (random.integer(0, 2) === 0)
      await this.#ask('POST', '/volumes/create', { Name: this.#name('v'), Labels: { a: 'b' } });
  }

  async #changeNode(): Promise<void> {
    const random = this.#random;
    const manager = this.#manager();
    const node = await this.#one('/nodes', manager);
    if (!node) return;
    const Spec = {
      ...node.Spec,
      Availability: random.pick(['active', 'active', 'pause', 'drain']),
      Role: random.integer(0, 4) === 0 ? random.pick(['manager', 'worker']) : node.Spec.Role,
      Labels: random.pick([{}, { zone: 'a' }]),
    };
    if (random.integer(0, 9) === 0) await this.#ask('DELETE', `/nodes/${node.ID}?force=1`, undefined, manager);
    else await this.#ask('POST', `/nodes/${node.ID}/update?version=${node.Version.Index}`, Spec, manager);
  }

  async #power(): Promise<void> {
    const random = this.#random;
    const { engines } = this.lab.live.cluster;
    const power = random.pick(['off', 'on', 'on', 'on', 'remove', 'add']);
    const off = engines.filter((engine) => engine.power === 'off');
    if (power === 'add') await this.#ask('POST', '/lab/nodes', { role: random.pick(['worker', 'manager']) });
    else if (power === 'on' && off.length > 0)
      await this.#ask('POST', `/lab/nodes/${random.pick(off).name}/power`, { power });
    else if (engines.length > 2) await this.#ask('POST', `/lab/nodes/${this.#node()}/power`, { power });
  }

  async #fault(): Promise<void> {
    const random = this.#random;
    const known = await this.#one('/lab/faults');
    const container = await this.#one('/containers/json', this.#node());
    if (known && random.integer(0, 2) > 0) {
      await this.#ask('DELETE', `/lab/faults/${known.id}`);
      return;
    }
    const fault = random.pick([
      { kind: 'node down', node: this.#node(), engine: random.pick([undefined, 'killed', 'stopped']) },
      { kind: 'cut', node: this.#node(), plane: random.pick([undefined, 'control', 'gossip', 'data']) },
      { kind: 'partition', groups: [[this.#node()], [this.#node()]], plane: random.pick([undefined, 'gossip']) },
      { kind: 'packet loss', percent: 20 },
      { kind: 'slow node', node: this.#node(), factor: 3 },
      { kind: 'failing pull', image: 'redis:7' },
      { kind: 'registry down' },
      { kind: 'upstream dns down' },
      { kind: 'key-value store down' },
      { kind: 'unhealthy', container: container?.Id ?? 'none' },
      { kind: 'crash', container: container?.Id ?? 'none' },
    ]);
    await this.#ask('POST', '/lab/faults', fault);
  }

  async #swarm(): Promise<void> {
    const random = this.#random;
    const node = this.#manager();
    const swarm = await this.#ask('GET', '/swarm', undefined, node);
    const act = random.integer(0, 5);
    if (act < 2 && swarm) {
      const { Version, Spec } = swarm;
      const EncryptionConfig = { AutoLockManagers: random.integer(0, 1) === 0 };
      const query = random.pick(['', '&rotateWorkerToken=true', '&rotateManagerUnlockKey=true']);
      await this.#ask('POST', `/swarm/update?version=${Version.Index}${query}`, { ...Spec, EncryptionConfig }, node);
    } else if (act === 2) await this.#ask('POST', '/swarm/leave?force=true', undefined, this.#node());
    else if (act === 3) await this.#ask('POST', '/swarm/init', { ListenAddr: '0.0.0.0:2377' });
    else if (swarm) {
      const there = this.lab.live.cluster.engines.find(({ name }) => name === node)!;
      const RemoteAddrs = [`${there.address}:2377`];
      await this.#ask('POST', '/swarm/join', { RemoteAddrs, JoinToken: swarm.JoinTokens.Worker });
    }
    const locked = this.lab.live.cluster.engines.find((engine) => engine.locked && engine.power === 'on');
    const key = locked?.membership?.swarm.store.cluster?.UnlockKey;
    if (key && random.integer(0, 1) === 0) await this.#ask('POST', '/swarm/unlock', { UnlockKey: key }, locked.name);
  }

  async #image(): Promise<void> {
    const node = this.#node();
    const container = await this.#one('/containers/json?all=1', node);
    if (!container) return;
    if (this.#random.integer(0, 2) > 0)
      await this.#ask('POST', `/commit?container=${container.Id}&repo=own&tag=${this.#random.integer(1, 3)}`, {}, node);
    else await this.#ask('DELETE', `/images/${container.ImageID}?force=1`, undefined, node);
  }

  async #question(): Promise<void> {
    const random = this.#random;
    const container = await this.#one('/lab/containers');
    if (!container) return;
    const name = random.pick(['s1', 's2', 'tasks.s1', 'example.test', 'c1', 'other']);
    await this.#ask('POST', '/lab/dns', { from: container.id, name });
    await this.#ask('POST', '/lab/http', { from: container.id, url: `http://${name}/` });
    if (random.integer(0, 3) === 0)
      await this.#ask('PUT', '/lab/upstream', { records: [{ name: 'corp.test', type: 'A', data: '10.9.9.9' }] });
  }
}
