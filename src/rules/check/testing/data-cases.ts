// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import type { Case } from './case';
import { service, services } from './case';

const db = (more = '', mount = 'data:/var/lib/mysql', volume = '') =>
  `services:\n  db:\n    image: mysql\n    volumes: ["${mount}"]\n${more}volumes: {data: {${volume}}}\n`;
const deploy = (text: string) => `    deploy: {${text}}\n`;
const on = (constraint: string) => deploy(`placement: {constraints: [${constraint}]}`);
const nodes = 'nodes:\n  - {name: m, role: manager}\n  - {name: w, labels: {zone: a}}\n  - {name: v}\n';
const mount = '"data:/var/lib/mysql"';

const asking = (image: string) =>
  service(`image: ${image}, volumes: ["/var/run/docker.sock:/var/run/docker.sock"]`).replace('image: nginx, ', '');

const rabbit = (more = '', target = '/var/lib/rabbitmq') =>
  `${services(`mq: {image: "rabbitmq:4", volumes: ["data:${target}"], ${more}}`)}volumes: {data: {}}\n`;
const keyed = (user: string, rights: string) =>
  `${service(`user: "${user}", secrets: [{source: key, ${rights}}]`)}secrets: {key: {external: true}}\n`;

const files = {
  '/stack/gone.env': null,
  '/stack/there.env': '',
  '/stack/empty.txt': '',
  '/stack/full.txt': 'eA==',
  // The base64 of `TOKEN="a b"`.
  '/stack/quoted.env': 'VE9LRU49ImEgYiIK',
  '/stack/json.env': 'SlNPTj17ImEiOiAiYiJ9Ck5BTUU9aXQncwo=',
};

const sharing = (first: string, second: string, image = 'acme/app', volume = '') =>
  `${services(
    `a: {image: ${image}, volumes: ["data:/data"], deploy: {placement: {constraints: [${first}]}}}`,
    `b: {image: ${image}, volumes: ["data:/data:ro"], deploy: {placement: {constraints: [${second}]}}}`,
  )}volumes: {data: {${volume}}}\n`;
const apart = ['node.hostname==a', 'node.hostname==b'] as const;

export const dataCases = {
  'split-volume': [
    {
      bad: sharing('node.labels.a==1', ''),
      marks: '"data:/data:ro"',
      fine: sharing('node.labels.a==1', 'node.labels.a == 1'),
    },
    { bad: sharing(...apart), marks: '"data:/data:ro"', fine: sharing(...apart, 'zookeeper') },
    {
      bad: sharing(...apart, 'n8nio/n8n'),
      marks: '"data:/data:ro"',
      fine: sharing(...apart, 'n8nio/n8n', 'driver_opts: {type: nfs}'),
    },
  ],
  'no-volume': [
    {
      bad: services('r: {image: redis, command: --appendonly yes}'),
      marks: 'command',
      fine: services('r: {image: redis, command: --appendonly yes, volumes: ["/mnt/r:/data"]}'),
    },
    { bad: db('', 'data:/backups'), marks: 'mysql', fine: db() },
    { bad: db('', 'data:/var/lib'), marks: 'mysql', fine: db('    command: --datadir /var/lib/db\n', 'data:/var/lib') },
    {
      bad: services('db: {image: postgres, command: postgres -N 9}'),
      marks: 'postgres',
      fine: services('db: {image: postgres, command: pg_dump -U postgres}'),
    },
  ],
  'split-data': [
    {
      bad: db(deploy('replicas: 2, placement: {max_replicas_per_node: 1}')),
      marks: '2',
      fine: db(`    command: --wsrep-on\n${deploy('replicas: 2, placement: {max_replicas_per_node: 1}')}`),
    },
  ],
  'local-data': [
    ...['data:/var/log/mysql', 'data:/app/logs', '/srv/a.log:/app/out.log'].map((logs) => ({
      bad: db('', 'data:/catalog'),
      marks: '"data:/catalog"',
      fine: db('', logs),
    })),
    {
      bad: db('', 'data:/var/lib/kafka/logs').replace('mysql', 'apache/kafka'),
      marks: '"data:/var/lib/kafka/logs"',
      fine: db('', '/srv/app-logs:/out').replace('mysql', 'acme/app'),
    },
    { bad: db(), marks: mount, fine: db(on('node.labels.db == true')) },
    { bad: db(), marks: mount, fine: db('', 'data:/var/cache/pages') },
    { bad: db(deploy('mode: global'), './a:/a'), marks: '"./a:/a"', fine: db(deploy('mode: global'), '/srv/a:/a') },
    { bad: db(), marks: mount, fine: db(on('node.hostname == a')) },
    { bad: db(), marks: mount, fine: db(deploy('mode: global')) },
    {
      bad: db('', './storage:/var/lib/mysql'),
      marks: '"./storage:/var/lib/mysql"',
      fine: db('', '/srv/gluster:/var/lib/mysql'),
    },
    { bad: db(on('node.platform.os == linux')), marks: mount, fine: db('', undefined, 'driver: rexray') },
    {
      bad: db(),
      marks: mount,
      fine: db('', undefined, 'driver_opts: {type: nfs, o: "addr=192.0.2.1", device: ":/x"}'),
    },
    {
      bad: db('', undefined, 'external: true'),
      marks: mount,
      fine: db(on('node.id == a'), undefined, 'external: true'),
    },
    { bad: db(), marks: mount, fine: db('', 'data:/var/lib/mysql:ro') },
    { bad: db('', '/srv/db:/db'), marks: '"/srv/db:/db"', fine: db('', '/srv/db:/db:ro') },
    { bad: db('', '/srv/cachet:/db'), marks: '"/srv/cachet:/db"', fine: db('', '/srv/page-cache:/db') },
    { bad: db(), marks: mount, fine: db('', 'data:/tmp') },
    { bad: db('', './acme.json:/acme.json'), marks: '"./acme.json:/acme.json"', fine: db('', './my.cnf:/etc/my.cnf') },
    {
      cluster: 'nodes: [{name: m, role: manager, availability: drain}, {name: w, memory: 8G}, {name: v, memory: 1G}]',
      bad: db(),
      marks: mount,
      fine: db(deploy('resources: {reservations: {memory: 2G}}')),
    },
    // With a known cluster, the check counts the nodes that match a constraint.
    { cluster: nodes, bad: db(on('node.role == worker')), marks: mount, fine: db(on('node.labels.zone == a')) },
    {
      bad: db('', '/srv/db:/var/lib/mysql'),
      marks: '"/srv/db:/var/lib/mysql"',
      fine: db('', '/mnt/nfs/db:/var/lib/mysql'),
    },
    {
      bad: service('volumes: ["./site:/usr/share/nginx/html"]'),
      marks: '"./site:/usr/share/nginx/html"',
      fine: service('volumes: ["/etc/localtime:/etc/localtime:ro", "/var/run/docker.sock:/var/run/docker.sock"]'),
    },
  ],
  'local-path': [
    { bad: db('', './site:/site:ro'), marks: '"./site:/site:ro"', fine: db('', '/srv/site:/site:ro') },
    { bad: db('', './a.conf:/a.conf'), marks: '"./a.conf:/a.conf"', fine: db(on('node.id == a'), './a.conf:/a.conf') },
  ],
  'changing-hostname': [
    { bad: rabbit(), marks: '"rabbitmq:4"', fine: rabbit('hostname: mq') },
    { bad: rabbit('deploy: {replicas: 3}'), marks: '"rabbitmq:4"', fine: rabbit('', '/etc/rabbitmq') },
    { bad: rabbit('hostname: "{{.Task.ID}}"'), marks: '"{{.Task.ID}}"', fine: rabbit('hostname: "mq{{.Task.Slot}}"') },
    {
      bad: rabbit('environment: [RABBITMQ_NODENAME=one]'),
      marks: '"rabbitmq:4"',
      fine: rabbit('environment: [RABBITMQ_NODENAME=one@localhost]'),
    },
  ],
  'unreadable-secret': [
    { bad: keyed('1000', 'mode: 0400'), marks: '0400', fine: keyed('1000', 'mode: 0400, uid: "1000"') },
    { bad: keyed('1000', 'mode: 0400, uid: "999"'), marks: '0400', fine: keyed('0', 'mode: 0400, uid: "999"') },
    { bad: keyed('app', 'mode: 0600'), marks: '0600', fine: keyed('app', 'mode: 0600, uid: "1000"') },
    { bad: keyed('1000:1000', 'mode: 0440'), marks: '0440', fine: keyed('1000:1000', 'mode: 0440, gid: "1000"') },
    // A user that the image doesn't list is in root's group.
    { bad: keyed('nginx', 'mode: 0440'), marks: '0440', fine: keyed('1000', 'mode: 0440') },
    { bad: keyed('1000', 'mode: 400'), marks: '400', fine: keyed('$UNSET', 'mode: 0400') },
  ],
  'shared-data': [
    { bad: db(deploy('replicas: 2')), marks: mount, fine: db(deploy('replicas: 1')) },
    { bad: db(deploy('replicas: 2')), marks: mount, fine: db(deploy('replicas: 2'), 'data:/etc/mysql/conf.d') },
    {
      bad: db(deploy('replicas: 2, placement: {max_replicas_per_node: 2}')),
      marks: mount,
      fine: db(deploy('replicas: 2, placement: {max_replicas_per_node: 1}')),
    },
    {
      bad: db(deploy('update_config: {order: start-first}')),
      marks: 'start-first',
      fine: db(deploy('update_config: {order: stop-first}')),
    },
  ],
  'moved-data': [
    {
      bad: services('x: {image: postgres, volumes: ["data:/var/lib/postgresql/data"]}').concat('volumes: {data: {}}\n'),
      marks: '/var/lib/postgresql/data',
      fine: services(
        'x: {image: "postgres:17", volumes: ["data:/var/lib/postgresql/data"]}',
        'z: {image: "postgres:$UNSET", volumes: ["/srv:/var/lib/postgresql/data"]}',
        'y: {image: "postgres:18", volumes: ["more:/var/lib/postgresql"]}',
      ).concat('volumes: {data: {}, more: {}}\n'),
    },
    {
      bad: services(
        'x: {image: "postgres:alpine", volumes: [{type: bind, source: /srv, target: /var/lib/postgresql/data}]}',
      ),
      marks: '/var/lib/postgresql/data',
      fine: services(
        'x: {image: postgres, environment: {PGDATA: /var/lib/postgresql/data/x}, volumes: ["/srv:/var/lib/postgresql/data"]}',
      ),
    },
  ],
  'needs-manager': [
    {
      bad: services(
        'proxy: {image: "traefik:v3", command: --providers.swarm=true, volumes: ["/var/run/docker.sock:/var/run/docker.sock"]}',
      ),
      marks: 'proxy',
      fine: services(
        'proxy: {image: "traefik:v3", command: --providers.docker=true, volumes: ["/var/run/docker.sock:/var/run/docker.sock"]}',
      ),
    },
    {
      bad: services(
        'see: {image: dockersamples/visualizer, volumes: ["/var/run/docker.sock:/var/run/docker.sock"], deploy: {replicas: 1}}',
      ),
      marks: 'see',
      fine: services(
        'see: {image: dockersamples/visualizer, volumes: ["/var/run/docker.sock:/var/run/docker.sock"], deploy: {placement: {constraints: [node.role==manager]}}}',
      ),
    },
  ],
  'no-socket': [
    {
      bad: services(
        'proxy: {image: "traefik:v3", command: --providers.swarm=true, deploy: {placement: {constraints: [node.role==manager]}}}',
      ),
      marks: 'proxy',
      fine: services(
        'proxy: {image: "traefik:v3", command: "--providers.swarm=true --providers.swarm.endpoint=tcp://socket:2375"}',
      ),
    },
    {
      bad: services(
        'see: {image: dockersamples/visualizer, volumes: ["/etc/localtime:/etc/localtime:ro"], deploy: {placement: {constraints: [node.role==manager]}}}',
      ),
      marks: 'see',
      fine: services('see: {image: dockersamples/visualizer, environment: {DOCKER_HOST: "tcp://socket:2375"}}'),
    },
  ],
  'old-client': [
    { engine: '29', bad: asking('traefik:v3.5'), marks: 'traefik:v3.5', fine: asking('traefik:v3.6') },
    { engine: '29', bad: asking('traefik:1.7.34'), marks: 'traefik:1.7.34', fine: asking('traefik:2.11.31') },
    { engine: '29', bad: asking('traefik:v3.6.0'), marks: 'traefik:v3.6.0', fine: asking('traefik') },
    { engine: '29', bad: asking('containrrr/watchtower'), marks: 'containrrr/watchtower', fine: asking('traefik:v4') },
    {
      engine: '29',
      bad: services('ui: {image: portainer/portainer-ce:2.18.4}'),
      marks: 'portainer/portainer-ce:2.18.4',
      fine: services('ui: {image: portainer/portainer-ce:2.19.0}'),
    },
    {
      engine: '29',
      bad: service('environment: [DOCKER_API_VERSION=1.39]'),
      marks: 'DOCKER_API_VERSION=1.39',
      fine: service('environment: {DOCKER_API_VERSION: "1.40"}'),
    },
  ],
  'missing-file': [
    {
      files,
      bad: service('env_file: gone.env'),
      marks: 'gone.env',
      fine: service('env_file: there.env'),
    },
    {
      files,
      bad: service('env_file: [there.env, gone.env]'),
      marks: 'gone.env',
      fine: service('env_file: [there.env]'),
    },
    {
      files,
      bad: `${service('')}configs: {site: {file: ./empty.txt}}`,
      marks: './empty.txt',
      fine: `${service('')}configs: {site: {file: ./full.txt}}`,
    },
  ],
  'kept-quotes': [
    {
      bad: service(`environment: ['A="b"']`),
      marks: `'A="b"'`,
      fine: service('environment: ["A=b", \'B={"a": "b"}\']'),
    },
    {
      bad: 'services:\n  a:\n    image: x\n    environment:\n      - A="b c"\n',
      marks: 'A="b c"',
      fine: service('environment: {A: "b c"}'),
    },
    {
      files,
      bad: service('env_file: [json.env, quoted.env]'),
      marks: 'quoted.env',
      fine: service('env_file: json.env'),
    },
    {
      files,
      bad: service('env_file: quoted.env, environment: {OTHER: x}'),
      marks: 'quoted.env',
      fine: service('env_file: quoted.env, environment: {TOKEN: a b}'),
    },
  ],
  'missing-secret': [
    {
      bad: `${service('environment: {PASSWORD_FILE: /run/secrets/key}')}secrets: {key: {external: true}}`,
      marks: '/run/secrets/key',
      fine: `${service('secrets: [key], environment: {PASSWORD_FILE: /run/secrets/key}')}secrets: {key: {external: true}}`,
    },
    {
      bad: `${service('secrets: [{source: key, target: other}], environment: ["A_FILE=/run/secrets/key"]')}secrets: {key: {external: true}}`,
      marks: '"A_FILE=/run/secrets/key"',
      fine: `${service('secrets: [{source: x, target: key}], environment: ["A_FILE=/run/secrets/key"]')}secrets: {x: {external: true}}`,
    },
  ],
  'bad-name-server': [
    {
      bad: service('dns: dns.example.com'),
      marks: 'dns.example.com',
      fine: service('dns: [192.0.2.1, "2001:db8::1"]'),
    },
  ],
  'container-variable': [
    {
      bad: service('command: "sh -c \'echo $GREETING\'", environment: {GREETING: hello}'),
      marks: '$GREETING',
      fine: service('command: "sh -c \'echo $$GREETING $SET\'", environment: {GREETING: hello, SET: x}'),
    },
  ],
  'nested-default': [
    { bad: service('user: "${A:-${B:-c}}"'), marks: '${A:-${B:-c}}', fine: service('user: "${A:-c}${B:-d}"') },
  ],
  'lost-dollar': [
    { bad: service('command: "echo $? $SET"'), marks: '$', fine: service('command: "echo $$? $SET $$$$1"') },
    {
      bad: service('labels: ["users=admin:$apr1$r/k/4P2u$ymeak2FN1yJW9YQdyLCT21"]'),
      marks: '$apr1$r/k/4P2u$ymeak2FN1yJW9YQdyLCT21',
      fine: service('labels: ["users=admin:$$apr1$$r/k/4P2u$$ymeak2FN1yJW9YQdyLCT21"]'),
    },
    {
      bad: service('labels: ["users=admin:$2y$05$Kx.abcdefghijklmnopqrstu"]'),
      marks: '$2y$05$Kx.abcdefghijklmnopqrstu',
      fine: service('labels: ["users=admin:$$2y$$05$$Kx.abcdefghijklmnopqrstu"]'),
    },
  ],
} satisfies Record<string, readonly Case[]>;
