// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
// Makes random stacks that Docker accepts, and whose services run on a simulated swarm with one node.
import { hash } from 'node:crypto';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { stringify } from 'yaml';

/** Returns the choices that follow from a seed, which is a number or a text. */
export function chanceOf(seed) {
  // Without the hash, neighbouring seeds would begin with similar numbers.
  const generator = xoroshiro128plus(hash('sha256', String(seed), 'buffer').readInt32BE());

  const integer = (lowest, highest) => uniformInt(generator, lowest, highest);
  const happens = (percent) => integer(1, 100) <= percent;
  const shuffle = (items) =>
    items
      .map((item) => ({ item, rank: integer(0, 1e9) }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ item }) => item);

  return {
    integer,
    happens,
    pick: (items) => items[integer(0, items.length - 1)],
    /** Returns at least one of the items and at most `most`, in a random order. */
    some: (items, most = 3) => shuffle(items).slice(0, integer(1, most)),
    /** Returns an object with some of these keys. Each value is a function that makes it. */
    fields: (percent, makers) =>
      Object.fromEntries(Object.entries(makers).flatMap(([key, make]) => (happens(percent) ? [[key, make()]] : []))),
  };
}

const images = [
  'acme/shop',
  'acme/shop:1',
  'acme/api:2.1',
  'docker.io/acme/worker:3',
  'registry.shop.test:5000/team/site:7',
  'nginx:1.27',
  'docker.io/library/nginx:1.27-alpine',
];

/** Other tools' placeholders and Docker's own templates. They belong to the container, whichever variables are set. */
const markers = [
  '__API_URL__',
  '{{.Task.Slot}}',
  '{{.Service.Name}}-{{.Node.Hostname}}',
  '%THEME%',
  '@THEME@',
  '<THEME>',
];
const texts = ['plain', 'two words', 'a=b', 'größe', 'price: $$5', '$${THEME}', '# no comment', '', 'yes', '007'];

/** Half of these names are also keys of a stack file. */
const variableNames = ['MODE', 'THEME', 'API_URL', 'lower.case', 'labels', 'replicas', 'retries', 'image'];
const labelNames = ['team', 'com.example.tier', 'com.example.note', 'labels', 'parallelism'];

const projectFiles = {
  'public/index.txt': 'Welcome\n',
  'assets/logo.txt': 'A logo\n',
  'settings/app.txt': 'url = __API_URL__\ntheme = ${THEME}\n',
  'settings/motd.txt': 'Hello from {{ .Service.Name }}\n',
  'private/key.txt': 'made-up-key\n',
  'private/salt.txt': 'made-up-salt',
  'common.env': '# Shared settings\nMODE=from-file\nQUOTED="kept quotes"\nLITERAL=${THEME}\nMARKER=__API_URL__\n',
  'settings/more.env': 'MODE=from-second-file\nEMPTY=\n\n  INDENTED=yes \nTHEME\nNEVER_SET\n',
};

const declarations = {
  networks: {
    front: [null, { driver: 'overlay', attachable: true }, { labels: ['team=web'] }],
    back: [{}, { driver_opts: { 'com.docker.network.driver.mtu': 1400 } }, { name: 'shared-back' }],
    admin: [{ ipam: { config: [{ subnet: '10.77.0.0/24' }] } }, { internal: true }],
  },
  volumes: {
    cache: [null, { labels: { team: 'web' } }],
    uploads: [{ name: 'all-uploads' }, { driver: 'local' }],
  },
  configs: {
    app: [{ file: './settings/app.txt' }, { file: 'settings/app.txt', name: 'app-v2', labels: { team: 'web' } }],
    motd: [{ file: './settings/motd.txt' }, { file: './settings/motd.txt', template_driver: 'golang' }],
  },
  secrets: {
    key: [{ file: './private/key.txt' }, { file: './private/key.txt', labels: ['team=web'] }],
    salt: [{ file: 'private/salt.txt' }, { file: './public/../private/salt.txt', name: 'salt-v3' }],
  },
};

/** Writes the parts of one stack, and collects the variables that they need. */
class StackWriter {
  variables = { THEME: 'dark', API_URL: 'from-the-shell' };
  #variableCount = 0;
  #lastPort = 8000;

  constructor(chance) {
    this.chance = chance;
  }

  /** Returns the value itself, or a variable that results in it. */
  stated(value) {
    const { happens, pick } = this.chance;
    if (value === '' || String(value).includes('$') || !happens(30)) return value;

    const name = `SETTING_${++this.#variableCount}`;
    const set = [`\${${name}}`, `$${name}`, `\${${name}:-unused}`, `\${${name}-unused}`, `\${${name}:?is needed}`];
    const forms = [
      ...set.map((text) => ({ text, given: String(value) })),
      ...(String(value).includes('}')
        ? []
        : [
            { text: `\${${name}:-${value}}` },
            { text: `\${${name}-${value}}` },
            { text: `\${${name}:-${value}}`, given: '' },
          ]),
    ];
    const { text, given } = pick(forms);
    if (given !== undefined) this.variables[name] = given;
    return text;
  }

  /** Returns a mapping, or the same as a list of `NAME=VALUE`. */
  pairs(names, values) {
    const { happens, pick, some } = this.chance;
    const pairs = some(names, 5).map((name) => [name, this.stated(pick(values))]);
    if (happens(50)) return Object.fromEntries(pairs);
    return pairs.map(([name, value]) => (value === null ? name : `${name}=${value}`));
  }

  ports() {
    const { pick, some } = this.chance;
    const forms = [
      (port) => [this.stated(`${port}:80`)],
      (port) => [`${port}:443/udp`, `${port}:443/tcp`],
      (port) => [`${port}-${port + 1}:90-91`],
      (port) => [{ target: 80, published: this.stated(port), ...pick([{}, { protocol: 'tcp', mode: 'ingress' }]) }],
      () => some(['9001', 9000, '9000/udp']),
    ];
    return some(forms, 2).flatMap((form) => {
      this.#lastPort += 10;
      return form(this.#lastPort);
    });
  }

  networks() {
    const { happens, pick, some } = this.chance;
    const names = some(['default', ...Object.keys(declarations.networks)]);
    if (happens(50)) return names;
    return Object.fromEntries(names.map((name) => [name, pick([null, {}, { aliases: [`on-${name}`] }])]));
  }

  mounts() {
    const { pick, some } = this.chance;
    const choices = [
      ['./public:/srv/public:ro', { type: 'bind', source: './public', target: '/srv/public', read_only: true }],
      ['./settings/../assets/:/srv/assets:ro', { type: 'bind', source: 'assets', target: '/srv/assets' }],
      ['cache:/srv/cache', { type: 'volume', source: 'cache', target: '/srv/cache', volume: { nocopy: true } }],
      ['uploads:/srv/uploads:ro', 'uploads:/srv/uploads:nocopy'],
      ['/srv/scratch', { type: 'tmpfs', target: '/srv/scratch', tmpfs: { size: 1_000_000 } }],
    ];
    return some(choices).map(pick);
  }

  references(kind) {
    const { fields, happens, pick, some } = this.chance;
    const details = (source) =>
      fields(50, {
        target: () => `/srv/${source}.txt`,
        uid: () => '0',
        gid: () => '101',
        mode: () => pick([0o444, 0o644]),
      });
    return some(Object.keys(declarations[kind])).map((source) =>
      happens(50) ? source : { source, ...details(source) },
    );
  }

  healthcheck() {
    const { fields, pick } = this.chance;
    const timing = fields(50, {
      interval: () => this.stated(pick(['5s', '1500ms'])),
      timeout: () => pick(['3s', '1m30s']),
      retries: () => this.stated(pick([0, 5])),
      start_period: () => pick(['0s', '10s']),
      start_interval: () => '2s',
    });
    return { test: pick(['true', ['CMD', 'true'], ['CMD-SHELL', 'exit 0']]), ...timing };
  }

  deploy() {
    const { fields, pick, some } = this.chance;
    const update = () =>
      fields(50, {
        parallelism: () => this.stated(pick([0, 1, 2])),
        delay: () => pick(['0s', '2s']),
        order: () => pick(['start-first', 'stop-first']),
        failure_action: () => pick(['pause', 'continue']),
        monitor: () => '3s',
        max_failure_ratio: () => pick([0, 0.1, 0.5]),
      });
    const amounts = (cpus, memory) => fields(70, { cpus: () => this.stated(pick(cpus)), memory: () => pick(memory) });

    return fields(40, {
      replicas: () => this.stated(pick([0, 1, 2, 2, 3])),
      labels: () => this.pairs(labelNames, [...texts, ...markers, '{{ THEME }}']),
      update_config: update,
      rollback_config: update,
      restart_policy: () =>
        fields(50, {
          condition: () => pick(['any', 'on-failure']),
          delay: () => pick(['0s', '3s']),
          max_attempts: () => pick([0, 4]),
          window: () => '2m',
        }),
      resources: () =>
        fields(70, {
          limits: () => ({ ...amounts(['0.5', '1.25'], ['512M', '1.5g']), ...fields(30, { pids: () => 500 }) }),
          reservations: () => amounts(['0.01', '0.05'], ['16M', '20000k']),
        }),
      placement: () =>
        fields(50, {
          constraints: () => some(['node.role == manager', 'node.platform.os==linux', 'node.labels.slow != true']),
          preferences: () => [{ spread: 'node.labels.zone' }],
          max_replicas_per_node: () => 8,
        }),
      endpoint_mode: () => 'vip',
    });
  }

  /** The functions that make a service's settings, by their keys. */
  get settings() {
    const { pick, some } = this.chance;
    return {
      image: () => this.stated(pick(images)),
      environment: () => this.pairs(variableNames, [...texts, ...markers, 8, null]),
      env_file: () => pick(['common.env', some(['./common.env', 'settings/more.env'])]),
      labels: () => this.pairs(labelNames, [...texts, ...markers, '{{ THEME }}']),
      ports: () => this.ports(),
      networks: () => this.networks(),
      volumes: () => this.mounts(),
      configs: () => this.references('configs'),
      secrets: () => this.references('secrets'),
      healthcheck: () => this.healthcheck(),
      dns: () => pick(['192.0.2.53', [], some(['192.0.2.1', '2001:DB8:0:0::0053', '::ffff:c000:202'])]),
      deploy: () => this.deploy(),
    };
  }

  get rareSettings() {
    const { pick, some } = this.chance;
    return {
      command: () => pick(['sleep "1000000"', ['sleep', this.stated('1000000')], []]),
      hostname: () => pick(['box', 'box-{{.Task.Slot}}']),
      dns_search: () => pick(['shop.test', ['a.test', 'b.test']]),
      extra_hosts: () => pick([['old.test:192.0.2.7', 'new.test:2001:db8::7'], { 'old.test': '192.0.2.7' }]),
      cap_add: () => some(['NET_ADMIN', 'cap_sys_time', 'CHOWN']),
      cap_drop: () => some(['NET_RAW', 'MKNOD']),
      sysctls: () => pick([{ 'net.core.somaxconn': 1024 }, ['net.ipv4.tcp_syncookies=0']]),
      ulimits: () => pick([{ nproc: 4096 }, { nproc: 2048, nofile: { soft: 20_000, hard: 40_000 } }]),
      logging: () =>
        pick([{ driver: 'json-file' }, { driver: 'local', options: { 'max-size': '10m', 'max-file': 3 } }]),
      restart: () => pick(['always', 'unless-stopped', 'on-failure', 'on-failure:3', 'no']),
      stop_grace_period: () => pick(['0s', '1m']),
      stop_signal: () => 'SIGINT',
      init: () => pick([true, false]),
      tty: () => pick([true, false]),
      working_dir: () => '/srv',
      oom_score_adj: () => 100,
    };
  }

  someSettings() {
    return { ...this.chance.fields(40, this.settings), ...this.chance.fields(12, this.rareSettings) };
  }

  service() {
    return { image: this.settings.image(), ...this.someSettings() };
  }

  declarations() {
    const choose = (forms) =>
      Object.fromEntries(Object.entries(forms).map(([name, all]) => [name, this.chance.pick(all)]));
    return Object.fromEntries(Object.entries(declarations).map(([kind, forms]) => [kind, choose(forms)]));
  }

  /** Changes one thing in the first file's services, or nothing. */
  edit(services) {
    const { pick } = this.chance;
    const name = pick(Object.keys(services));
    const key = pick(Object.keys(this.settings));
    const edits = {
      nothing: () => {},
      [`a new ${key} for ${name}`]: () => Object.assign(services[name], { [key]: this.settings[key]() }),
      [`new settings for ${name}`]: () => Object.assign(services[name], this.someSettings()),
      [`only an image for ${name}`]: () => Object.assign(services, { [name]: { image: services[name].image } }),
      'a new service': () => Object.assign(services, { added: this.service() }),
      'a new value of a variable': () => Object.assign(this.variables, { THEME: 'light' }),
    };

    const [title, apply] = pick(Object.entries(edits));
    apply();
    return title;
  }
}

/**
 * Returns two releases of a stack: the first one, and the same after an edit. Each has the `files` with their texts by
 * path, the `variables` for the environment, the `composeFiles` in the order of `-c`, and a `title`.
 */
export function randomReleases(seed) {
  const chance = chanceOf(seed);
  const writer = new StackWriter(chance);
  const folder = chance.pick(['', '', 'deploy/']);
  const head = chance.pick([{}, { version: '3.13' }]);

  const names = chance.some(['web', 'api', 'worker', 'labels']);
  const services = Object.fromEntries(names.map((name) => [name, writer.service()]));
  const documents = { [`${folder}stack.yml`]: { ...head, services, ...writer.declarations() } };

  // The paths in an override file start from the first file's folder, wherever it lies.
  if (chance.happens(60)) {
    const overrides = Object.fromEntries(chance.some(names).map((name) => [name, writer.someSettings()]));
    documents[chance.pick([`${folder}production.yml`, 'stages/live.yml'])] = { ...head, services: overrides };
  }

  const release = (title) => ({
    title,
    files: Object.fromEntries([
      ...Object.entries(projectFiles).map(([name, text]) => [folder + name, text]),
      ...Object.entries(documents).map(([name, document]) => [name, stringify(document, { version: '1.1' })]),
    ]),
    variables: { ...writer.variables },
    composeFiles: Object.keys(documents),
  });
  return [release('the first release'), release(`an edit: ${writer.edit(services)}`)];
}
