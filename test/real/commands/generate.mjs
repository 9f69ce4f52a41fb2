// Makes runs of everyday commands from a seed. A line is a shell command with `docker`, on swarm-1 or after `@2` on
// swarm-2, or a fault in the words of `swarmscope lab`. The generator never sees an answer. It only remembers what it
// asked for, so some commands are invalid by accident, and others on purpose.
import { seededPick } from '../../../scripts/test/seeded-pick.mjs';

const runLength = 16;
const percents = Array.from({ length: 100 }, (_, percent) => percent);

const create = 'docker service create -d --no-resolve-image';
const update = 'docker service update -d --no-resolve-image';
const healthy =
  "--health-cmd 'wget -qO- http://127.0.0.1' --health-interval 60s --health-start-period 60s --health-start-interval 1s";
const unhealthy = '--health-cmd false --health-interval 1s --health-retries 2 --health-start-period 0s';

const words = (...parts) => parts.flat().filter(Boolean).join(' ');

/** Returns runs that have `steps` lines in all. Each run starts on a new swarm. */
export function generateRuns(seed, steps) {
  return Array.from({ length: Math.ceil(steps / runLength) }, (_, index) =>
    new Run(`${seed} ${index + 1}`).generate().slice(0, steps - index * runLength),
  );
}

class Run {
  #networks = new Map();
  #services = new Map();
  #containers = new Map();
  #unavailable = new Set();
  #labelled = new Set();
  #stack;
  /** The present fault, with the line that ends it. A run has one fault at a time. */
  #fault;
  #port = 8000;

  constructor(seed) {
    this.pick = seededPick(seed);
  }

  generate() {
    const lines = [this.#createNetwork()];
    if (this.#chance(60)) lines.push(this.#createNetwork());
    if (this.#chance(70)) lines.push(this.#createClients());
    lines.push(this.#createService());

    while (lines.length < runLength) lines.push(this.#nextLine());
    return lines;
  }

  #nextLine() {
    const service = this.#anyOf(this.#services);
    return this.#weighted([
      [3, () => this.#createNetwork()],
      [this.#services.size < 2 ? 25 : 9, () => this.#createService()],
      [22, () => service && this.#updateService(service)],
      [7, () => service && `docker service scale -d ${service.name}=${this.pick(0, 1, 2, 3, 4)}`],
      [5, () => service && `docker service rollback -d ${service.name}`],
      [3, () => service && this.#services.delete(service.name) && `docker service rm ${service.name}`],
      [this.#stack ? 11 : 4, () => this.#deployStack()],
      [1, () => this.#removeStack()],
      [this.#containers.size > 0 ? 3 : 8, () => this.#runContainer()],
      [8, () => this.#changeContainer()],
      [7, () => this.#changeNode()],
      [2, () => this.#removeNetwork()],
      [6, () => this.#makeMistake()],
      [this.#fault ? 40 : 9, () => (this.#fault ? this.#endFault() : this.#startFault())],
    ]);
  }

  #chance(percent) {
    return this.pick(...percents) < percent;
  }

  #maybe(percent, text) {
    return this.#chance(percent) ? text : '';
  }

  /** Calls one of the `[weight, function]` choices, and another one if that has nothing to offer. */
  #weighted(choices) {
    const lots = choices.flatMap(([weight, choose]) => Array(weight).fill(choose));
    for (;;) {
      const result = this.pick(...lots)();
      if (result) return result;
    }
  }

  #anyOf(collection, fits = () => true) {
    return this.pick(...[...collection.values()].filter(fits));
  }

  #newName(used, ...names) {
    return this.#anyOf(names, (name) => !used.has(name));
  }

  #alias() {
    return this.pick('backend', 'store', 'www', 'Search', 'api.internal');
  }

  #constraint() {
    const pinned = ['node.hostname==swarm-2', 'node.hostname==swarm-3', 'node.role==manager'];
    const loose = ['node.role==worker', 'node.labels.zone==a', 'node.labels.zone!=a', 'node.hostname!=swarm-2'];
    return this.pick(...pinned, ...pinned, ...loose);
  }

  #hostname() {
    return this.pick('box', 'box.example.test', "'{{.Service.Name}}-{{.Task.Slot}}'");
  }

  #attachment(network) {
    return this.#chance(35) ? `name=${network},alias=${this.#alias()}` : network;
  }

  #publish() {
    const port = ++this.#port;
    return this.pick(`${port}:80`, `${port}:80`, `published=${port},target=80,mode=host`, '80', `${port}:53/udp`);
  }

  #fewRestarts() {
    return this.pick(
      '--restart-condition none',
      '--restart-max-attempts 1 --restart-delay 1s',
      '--restart-condition on-failure --restart-max-attempts 2 --restart-delay 1s',
    );
  }

  #startFault() {
    if (this.#chance(50)) {
      this.#fault = { end: 'lab heal' };
      return `lab block swarm-${this.pick(1, 2, 3)} 7946`;
    }

    // The only manager keeps running, because the comparison reads the swarm from it.
    const number = this.pick(2, 3);
    this.#fault = { end: `lab start swarm-${number}`, stopped: `@${number}` };
    return `lab stop swarm-${number}`;
  }

  #endFault() {
    const { end } = this.#fault;
    this.#fault = undefined;
    return end;
  }

  #isUp(at) {
    return at !== this.#fault?.stopped;
  }

  #createNetwork() {
    const name = this.#newName(this.#networks, 'front', 'back', 'data', 'Mesh');
    if (!name) return undefined;

    const attachable = this.#chance(65);
    this.#networks.set(name, { name, attachable });
    return words(
      'docker network create -d overlay',
      attachable && '--attachable',
      this.#maybe(20, '--internal'),
      this.#maybe(30, `--subnet 10.${20 + this.pick(...percents)}.0.0/24`),
      name,
    );
  }

  #removeNetwork() {
    const name = this.#anyOf(this.#networks)?.name;
    const users = [...this.#services.values(), ...this.#containers.values()];
    if (!users.some(({ networks }) => networks.has(name))) this.#networks.delete(name);
    return name && `docker network rm ${name}`;
  }

  /** Puts a task on every node, so that every node answers lookups. */
  #createClients() {
    const networks = [...this.#networks.keys()].map((name) => `--network ${name}`);
    return words(create, '--name client --mode global', networks, 'acme/web:1');
  }

  #createService() {
    const name = this.#newName(this.#services, 'web', 'api', 'db', 'cache', 'Worker', 'my_app');
    if (!name || this.#services.size >= 4) return undefined;

    const mode = this.#weighted([
      [13, () => 'replicated'],
      [5, () => 'global'],
      [2, () => this.pick('replicated-job', 'global-job')],
    ]);
    const isJob = mode.endsWith('job');
    const isDnsrr = this.#chance(25);
    const hasPorts = !isJob && this.#chance(isDnsrr ? 12 : 30);
    const constraints = new Set(this.#chance(45) ? [this.#constraint()] : []);
    const count = this.#networks.size > 0 ? this.pick(0, 1, 1, 1, 1, 1, 2, 2, 2) : 0;
    const networks = new Set(Array.from({ length: count }, () => this.#anyOf(this.#networks).name));
    if (!(isDnsrr && hasPorts)) this.#services.set(name, { name, mode, isJob, hasPorts, constraints, networks });

    return words(
      `${create} --name ${name}`,
      mode !== 'replicated' && `--mode ${mode}`,
      mode.startsWith('replicated') && this.#maybe(75, `--replicas ${this.pick(0, 1, 2, 2, 3, 3, 4)}`),
      mode === 'replicated' && this.#maybe(15, '--replicas-max-per-node 1'),
      isDnsrr && '--endpoint-mode dnsrr',
      [...networks].map((network) => `--network ${this.#attachment(network)}`),
      [...constraints].map((constraint) => `--constraint ${constraint}`),
      hasPorts && `-p ${this.#publish()}`,
      this.#maybe(20, `--hostname ${this.#hostname()}`),
      !isJob && this.#updateSettings(),
      isJob ? this.#jobProgram() : this.#program(),
    );
  }

  #updateSettings() {
    return words(
      this.#maybe(25, '--update-order start-first'),
      this.#maybe(60, `--update-parallelism ${this.pick(0, 2)}`),
      this.#maybe(30, `--update-failure-action ${this.pick('rollback', 'continue')}`),
    );
  }

  #jobProgram() {
    if (this.#chance(65)) return "acme/web:1 sh -c 'sleep 1; exit 0'";
    return `${this.#fewRestarts()} acme/web:1 sh -c 'sleep 1; exit 3'`;
  }

  #program() {
    const restarts = this.#maybe(75, this.#fewRestarts());
    return this.#weighted([
      [14, () => 'acme/web:1'],
      [3, () => `${healthy} acme/web:1`],
      [1, () => words(unhealthy, restarts, 'acme/web:1')],
      [2, () => words(restarts, `acme/web:1 sh -c 'sleep 1; exit ${this.pick(0, 1, 3)}'`)],
    ]);
  }

  #updateService(service) {
    return words(update, this.#change(service), this.#chance(20) && this.#change(service), service.name);
  }

  #change({ mode, isJob, hasPorts, networks, constraints }) {
    const add = (set, value, flag) => value && !set.has(value) && set.add(value) && flag;
    const drop = (set, flag) => {
      const value = this.#anyOf(set);
      return set.delete(value) && `${flag} ${value}`;
    };
    const network = this.#anyOf(this.#networks)?.name;
    const constraint = this.#constraint();

    return this.#weighted([
      [12, () => `--image acme/web:${this.pick(1, 2, 2)}`],
      [6, () => `--env-add V=${this.pick(...percents)}`],
      [5, () => '--force'],
      [3, () => `--label-add team=${this.pick(...percents)}`],
      [14, () => add(networks, network, `--network-add ${this.#attachment(network)}`)],
      [10, () => drop(networks, '--network-rm')],
      [7, () => !isJob && `--publish-add ${this.#publish()}`],
      [4, () => hasPorts && '--publish-rm 80'],
      [8, () => `--endpoint-mode ${this.pick('dnsrr', 'dnsrr', 'vip')}`],
      [6, () => add(constraints, constraint, `--constraint-add ${constraint}`)],
      [5, () => drop(constraints, '--constraint-rm')],
      [4, () => `--hostname ${this.#hostname()}`],
      [3, () => mode === 'replicated' && `--replicas-max-per-node ${this.pick(0, 1, 2)}`],
      [3, () => mode === 'replicated' && `--replicas ${this.pick(1, 2, 3, 4)}`],
      [3, () => !isJob && healthy],
      [2, () => '--no-healthcheck'],
      [2, () => !isJob && `--update-order ${this.pick('start-first', 'stop-first')}`],
      [12, () => !isJob && this.#badChange()],
    ]);
  }

  #badChange() {
    return words(
      this.pick(unhealthy, '--image acme/missing:1', `--args "sh -c 'sleep 1; exit 3'"`),
      // The delay keeps the updater from racing with the failure of its first task.
      '--update-delay 3s',
      this.#maybe(50, `--update-failure-action ${this.pick('rollback', 'rollback', 'pause', 'continue')}`),
      this.#maybe(40, this.#fewRestarts()),
    );
  }

  #deployStack() {
    if (this.#stack) this.#editStack(this.#stack);
    else this.#stack = this.#newStack();

    const deploy = words('docker stack deploy -d --resolve-image never', this.#maybe(50, '--prune'), '-c - shop');
    return `echo '${JSON.stringify(this.#stack)}' | ${deploy}`;
  }

  #removeStack() {
    if (!this.#stack) return undefined;
    this.#stack = undefined;
    return 'docker stack rm shop';
  }

  #newStack() {
    const outer = this.#anyOf(this.#networks);
    return {
      version: '3.8',
      services: { web: this.#stackService(), db: this.#stackService() },
      networks: {
        inner: { attachable: this.#chance(50), internal: this.#chance(20) },
        outer: outer ? { external: true, name: outer.name } : {},
      },
    };
  }

  #stackService() {
    const deploy = this.#chance(30) ? { mode: 'global' } : { replicas: this.pick(1, 2) };
    const service = { image: 'acme/web:1', deploy };
    const networks = this.pick([], ['inner'], ['inner'], ['inner', 'default'], ['outer'], ['inner', 'outer']);
    const attach = (name) => [name, this.#chance(30) ? { aliases: [this.#alias()] } : {}];

    if (networks.length > 0) service.networks = Object.fromEntries(networks.map(attach));
    if (this.#chance(20)) deploy.endpoint_mode = 'dnsrr';
    else if (this.#chance(25)) service.ports = [`${++this.#port}:80`];
    if (this.#chance(20)) deploy.update_config = { order: 'start-first' };
    return service;
  }

  #editStack({ services, networks }) {
    const name = this.pick(...Object.keys(services));
    const service = services[name];
    const { deploy } = service;
    const network = this.pick('inner', 'outer', 'default');
    const set = Object.assign;

    this.#weighted([
      [6, () => set(service, { image: service.image === 'acme/web:1' ? 'acme/web:2' : 'acme/web:1' })],
      [4, () => deploy.replicas && set(deploy, { replicas: this.pick(1, 2, 3) })],
      [5, () => Object.keys(services).length > 1 && delete services[name]],
      [4, () => !services.queue && set(services, { queue: this.#stackService() })],
      [6, () => set(service, { networks: { [network]: { aliases: [this.#alias()] } } })],
      [4, () => set(deploy, { endpoint_mode: deploy.endpoint_mode === 'dnsrr' ? 'vip' : 'dnsrr' })],
      [2, () => set(service, { ports: service.ports?.length ? [] : [`${++this.#port}:80`] })],
      [2, () => set(service, { hostname: 'box' })],
      [2, () => set(deploy, { placement: { constraints: [this.#constraint()] } })],
      [1, () => set(service, { deploy: deploy.mode ? { replicas: 1 } : { mode: 'global' } })],
      [1, () => set(networks.inner, { attachable: !networks.inner.attachable })],
      [2, () => 'no edit'],
    ]);
  }

  #runContainer() {
    const name = this.#newName(this.#containers, 'tool', 'debug', 'db');
    const network = this.#anyOf(this.#networks, ({ attachable }) => attachable)?.name;
    const at = this.pick('', '', '@2', '@3');
    if (!name || !network || !this.#isUp(at)) return undefined;

    this.#containers.set(name, { name, at, networks: new Set([network]) });
    return words(
      at,
      `docker run -d --name ${name} --network ${network}`,
      this.#maybe(35, `--network-alias ${this.#alias()}`),
      this.#maybe(20, '--hostname desk'),
      'acme/web:1',
    );
  }

  #changeContainer() {
    const container = this.#anyOf(this.#containers, ({ at }) => this.#isUp(at));
    if (!container) return undefined;

    const { name, at, networks } = container;
    const joined = this.#anyOf(networks);
    const other = this.#anyOf([...this.#networks.keys()], (network) => !networks.has(network));
    const connect = words('docker network connect', this.#maybe(40, `--alias ${this.#alias()}`), other, name);
    const toggle = () => {
      container.isStopped = !container.isStopped;
      return `docker ${container.isStopped ? 'stop' : 'start'} ${name}`;
    };
    const command = this.#weighted([
      [5, () => other && networks.add(other) && connect],
      [3, () => networks.delete(joined) && `docker network disconnect ${joined} ${name}`],
      [2, toggle],
      [1, () => `docker restart ${name}`],
      [1, () => this.#containers.delete(name) && `docker rm -f ${name}`],
    ]);
    return words(at, command);
  }

  #changeNode() {
    const node = `swarm-${this.pick(1, 2, 2, 3, 3)}`;
    const unavailable = this.#anyOf(this.#unavailable);
    const labelled = this.#anyOf(this.#labelled);
    const change = this.#weighted([
      [5, () => this.#unavailable.add(node) && `--availability ${this.pick('drain', 'drain', 'pause')} ${node}`],
      [8, () => this.#unavailable.delete(unavailable) && `--availability active ${unavailable}`],
      [3, () => this.#labelled.add(node) && `--label-add zone=${this.pick('a', 'a', 'b')} ${node}`],
      [2, () => this.#labelled.delete(labelled) && `--label-rm zone ${labelled}`],
    ]);
    return `docker node update ${change}`;
  }

  #makeMistake() {
    const service = this.#anyOf(this.#services)?.name ?? 'web';
    const network = this.#anyOf(this.#networks)?.name ?? 'front';
    const wrongOptions = [
      '--network nowhere',
      '--network bridge',
      '--network ingress',
      `--network ${network} --network ${network}`,
      `-p ${this.#port}:80`,
      '--constraint zone=a',
      '--constraint zone==a',
      '--endpoint-mode dnsrr -p 9000:80',
      "--hostname '{{.Nope}}'",
      '--endpoint-mode round',
      '--update-failure-action stop',
    ];
    const wrongChanges = [
      '--network-add nowhere',
      '--network-rm nowhere',
      `--network-add ${network}`,
      '--rollback-order last',
      '--limit-memory 1M',
    ];
    const onWorker = [`docker network rm ${network}`, 'docker service ls', 'docker network create -d overlay odd'];
    const worker = this.#isUp('@2') ? '@2' : '@3';

    return this.pick(
      ...wrongOptions.map((options) => `${create} --name extra ${options} acme/web:1`),
      ...wrongChanges.map((change) => `${update} ${change} ${service}`),
      ...onWorker.map((command) => `${worker} ${command}`),
      `${create} --name ${service} acme/web:1`,
      `${create} --name bad.name acme/web:1`,
      `${update} --force nothing`,
      'docker service scale -d nothing=2',
      'docker service rm nothing',
      `docker network create -d overlay ${network}`,
      'docker network rm nowhere',
      'docker network create -d overlay --subnet 10.300.0.0/24 odd',
      'docker network create -d overlay --subnet 10.0.0.0/24 odd',
      'docker network create -d overlay host',
      `docker network connect ${network} nothing`,
      `docker network disconnect ${network} tool`,
      `docker run -d --name stray --network ${network} acme/web:1`,
      'docker node update --availability off swarm-2',
      'docker node update --label-rm nope swarm-2',
      `docker node rm swarm-${worker.slice(1)}`,
      'docker node demote swarm-1',
      'docker stack rm nothing',
    );
  }
}
