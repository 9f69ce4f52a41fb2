import type { Case } from './case';
import { service, services } from './case';

const behindTraefik = (labels: string, more = '') =>
  services(
    'proxy: {image: "traefik:v3", command: --providers.swarm, deploy: {placement: {constraints: [node.role == manager]}}}',
    `web: {image: nginx, deploy: {labels: [${labels}]}${more}}`,
  );

const routedBy = (entryPoints: string) =>
  behindTraefik(
    `"traefik.http.routers.w.rule=Path(\`/\`)", "traefik.http.routers.w.entrypoints=${entryPoints}", traefik.http.services.w.loadbalancer.server.port=80`,
  ).replace('--providers.swarm', '--providers.swarm --entryPoints.web.address=:80');

const route = '"traefik.http.routers.w.rule=Path(`/`)"';
const twoNetworks = (labels: string) => `${behindTraefik(labels, ', networks: [back, default]')}networks: {back: {}}\n`;
const allowList = 'traefik.http.middlewares.a.ipallowlist.sourcerange=192.0.2.0/24';
const published = (port: string) => behindTraefik(allowList).replace('command:', `ports: [${port}], command:`);
const withDatabase = (host: string, more = '') =>
  services(`a: {image: x, environment: {DB_HOST: ${host}}}`, `db: {image: mysql${more}}`);
const withNginx = (file: string) =>
  services(
    `web: {image: nginx, ports: ["80:80"], volumes: ["./${file}.conf:/etc/nginx/nginx.conf"]}`,
    'api: {image: x}',
  );
const configured = (mount: string, folder: string) =>
  `${twoNetworks(route).replace('command: --providers.swarm', mount)}configs: {main: {file: DIR/traefik.yml}}\n`.replaceAll(
    'DIR',
    folder,
  );
const files = {
  '/stack/plain/traefik.yml': btoa('providers:\n  swarm:\n    # network: s_default\n    network: ""\n'),
  '/stack/named/traefik.yml': btoa('providers:\r\n  swarm:\r\n    network: s_default\r\n'),
  '/stack/named/own.toml': btoa('[providers.swarm]\nnetwork = "s_default"\n'),
  '/stack/tasks.conf': btoa('allow 192.0.2.1; proxy_pass http://tasks.api:80;'),
  '/stack/both.conf': btoa('proxy_pass http://api/a; set $to "http://api:80"; proxy_pass $to$request_uri;'),
  '/stack/apart.conf': btoa(
    'proxy_pass http://api; set $to api; proxy_pass http://$to:81; set $to other; proxy_pass http://$to;',
  ),
  '/stack/vip.conf': btoa('allow 127.0.0.1; proxy_pass http://api; server tasks.api resolve; # server tasks.api;'),
};
const onSubnet = (subnet: string) =>
  `${withDatabase('192.168.1.20')}networks: {default: {ipam: {config: [{subnet: ${subnet}}]}}}\n`;
const searching = (image: string) =>
  services(`a: {image: ${image}, dns_search: [corp.test], environment: {A: "http://files"}}`);

export const discoveryCases = {
  'idle-connection': [
    { bad: withDatabase('db'), marks: 'db', fine: withDatabase('tasks.db') },
    { bad: withDatabase('db'), marks: 'db', fine: withDatabase('db', ', deploy: {endpoint_mode: dnsrr}') },
  ],
  'proxy-network': [
    { bad: twoNetworks(route), marks: 'networks', fine: twoNetworks(`${route}, traefik.swarm.network=s_default`) },
    {
      bad: twoNetworks(route),
      marks: 'networks',
      fine: twoNetworks(route).replace('.swarm', '.swarm.network=s_default'),
    },
    ...[
      'volumes: ["./DIR/traefik.yml:/etc/traefik/traefik.yml:ro"]',
      'volumes: ["./DIR:/etc/traefik/"]',
      'volumes: ["./DIR/own.toml:/own.toml"], command: --configFile=/own.toml',
      'configs: [{source: main, target: /traefik.yml}]',
    ].map((mount) => ({ files, bad: configured(mount, 'plain'), marks: 'networks', fine: configured(mount, 'named') })),
  ],
  'stale-upstream': [
    { files, bad: withNginx('tasks'), marks: 'web', fine: withNginx('vip') },
    { files, bad: withNginx('both'), marks: 'web', fine: withNginx('apart') },
  ],
  'hidden-client': [
    { bad: published('"80:80"'), marks: allowList, fine: published('{target: 80, published: 80, mode: host}') },
    { files, bad: withNginx('tasks'), marks: 'ports', fine: withNginx('vip') },
  ],
  'hidden-address': [
    { bad: onSubnet('192.168.0.0/16'), marks: '192.168.1.20', fine: onSubnet('192.168.2.0/24') },
    { bad: withDatabase('10.0.1.20'), marks: '10.0.1.20', fine: withDatabase('10.0.1.0/24') },
    {
      cluster:
        '[{ID: a, Spec: {Role: manager, Availability: active}, Description: {Hostname: a}, Status: {State: ready, Addr: 192.168.9.1}}]',
      bad: onSubnet('192.168.9.0/24'),
      marks: '192.168.9.0/24',
      fine: onSubnet('192.168.2.0/24'),
    },
  ],
  'search-domain': [{ bad: searching('alpine'), marks: 'files', fine: searching('debian') }],
  'no-shared-network': [
    {
      bad: `${services('a: {image: x, environment: {DB_HOST: db.inner}}', 'db: {image: x, networks: [b]}')}networks: {b: {name: inner}}`,
      marks: 'db.inner',
      fine: `${services('a: {image: x, environment: {DB_HOST: db.org}}', 'db: {image: x, networks: [b]}')}networks: {b: {name: inner}}`,
    },
    {
      bad: `${behindTraefik('traefik.frontend.rule=Path:/, traefik.port=80', ', networks: [own]')}networks: {own: {}}`,
      marks: 'web',
      fine: `${behindTraefik('traefik.frontend.rule=Path:/, traefik.port=80', ', networks: [own, default]')}networks: {own: {}}`,
    },
    {
      bad: `${services('a: {image: x, networks: [n], environment: {DB: "Server=b;Database=shop"}}', 'b: {image: x}')}networks: {n: {}}`,
      marks: 'b',
      fine: `${services('a: {image: x, networks: [n], environment: {DB: "Server=c.org;Database=b"}}', 'b: {image: x}')}networks: {n: {}}`,
    },
    {
      // Another stack on the shared network may also have a service `b`, but `a` most likely means its own stack's `b`.
      bad: `${services('a: {image: x, networks: [n], environment: {DB_HOST: b}}', 'b: {image: x}')}networks: {n: {external: true}}`,
      marks: 'b',
      fine: `${services('a: {image: x, networks: [n], environment: {DB_HOST: c}}', 'b: {image: x}')}networks: {n: {external: true}}`,
    },
    ...[
      'environment: {DATABASE_URL: "postgres://me:secret@db/app"}',
      'environment: {NODES: "http://other.test:1,http://db:9200"}',
      'environment: {ZOO_SERVERS: "db:2888:3888"}',
      'environment: {MONGO: "mongodb://x.test:27017,db:27017/app"}',
      `environment: {EXTRA: "define('WP_DB_HOST', 'db');"}`,
      'command: member tasks.db',
      'command: [serve, --db-host, db]',
      'entrypoint: sh -c "wait-for-it db:5432 && serve"',
      'healthcheck: {test: nc -z db 5432}',
      'deploy: {labels: ["proxy.upstream=http://db:80"]}',
    ].map((more) => ({
      bad: `${services(`web: {image: x, networks: [a], ${more}}`, 'db: {image: x, networks: [b]}')}networks: {a: {}, b: {}}`,
      marks: more.includes('tasks.') ? 'tasks.db' : 'db',
      fine: `${services(`web: {image: x, networks: [b], ${more}}`, 'db: {image: x, networks: [b]}')}networks: {b: {}}`,
    })),
    {
      bad: `${services(
        'web: {image: x, networks: [a], environment: {DB_HOST: db}}',
        'db: {image: x, networks: [b]}',
      )}networks: {a: {}, b: {}}`,
      marks: 'db',
      fine: `${services(
        'web: {image: x, networks: [a, b], environment: {DB_HOST: db}}',
        'db: {image: x, networks: [b]}',
      )}networks: {a: {}, b: {}}`,
    },
    {
      bad: `${services(
        'web: {image: x, networks: [a], command: "serve --upstream http://api:80/v1"}',
        'api: {image: x}',
      )}networks: {a: {}}`,
      marks: 'api',
      fine: `${services(
        'web: {image: x, networks: [a], environment: {MYSQL_DATABASE: api, NO_PROXY: "api,db"}}',
        'api: {image: x}',
      )}networks: {a: {}}`,
    },
    {
      bad: `${services(
        'web: {image: x, networks: [a], environment: ["URL=http://other/"]}',
        'api: {image: x, networks: {a: {}, b: {aliases: [other]}}}',
      )}networks: {a: {}, b: {}}`,
      marks: 'other',
      fine: `${services(
        'web: {image: x, networks: [a], environment: ["URL=http://other/"]}',
        'api: {image: x, networks: {a: {aliases: [other]}, b: {}}}',
      )}networks: {a: {}, b: {}}`,
    },
  ],
  'unknown-name': [
    { bad: searching('debian').replace('corp.test', ''), marks: 'files', fine: searching('debian') },
    {
      // A host name may end in the network's full name in the cluster, but not in the network's key in the file.
      bad: `${services('web: {image: x, environment: {DB_HOST: db.default}}', 'db: {image: x}')}`,
      marks: 'db.default',
      fine: `${services(
        'web: {image: x, environment: {DB_HOST: db.shop_default, URL: "http://tasks.db.Inner:1"}, networks: [a, default]}',
        'db: {image: x, networks: [a, default]}',
      )}networks: {a: {name: Inner}}`,
    },
    {
      bad: services(
        'web: {image: x, environment: {KAFKA_URL: "http://kafka-4:9092"}}',
        'kafka: {image: x, hostname: "kafka-{{.Task.Slot}}", deploy: {replicas: 3}}',
      ),
      marks: 'kafka-4',
      fine: services(
        'web: {image: x, environment: {KAFKA_BROKERS: "kafka-1:9092,kafka-3:9092", KAFKA_URL: "http://s_zoo-2.s_default:1"}}',
        'kafka: {image: x, hostname: "kafka-{{.Task.Slot}}", deploy: {replicas: 3}}',
        'zoo: {image: x, hostname: "{{.Service.Name}}-{{.Task.Slot}}", deploy: {replicas: 3}}',
      ),
    },
    {
      bad: services(
        'web: {image: x, environment: {ES_URL: "http://swarm-1:9200"}}',
        'es: {image: x, hostname: "es-{{.Node.Hostname}}"}',
      ),
      marks: 'swarm-1',
      fine: `${services(
        'web: {image: x, environment: {ES_URL: "http://swarm-1:9200", MODEL: gpt-4}}',
        'es: {image: x, hostname: "{{.Node.Hostname}}", networks: [default, other]}',
        'log: {image: x, hostname: "{{.Node.ID}}-{{.Task.Slot}}", networks: [other]}',
      )}networks: {other: {}}`,
    },
    {
      bad: service('environment: {KAFKA: "kafka1:9092,kafka2:9092"}'),
      marks: 'kafka1',
      fine: service('environment: {KAFKA_TOPICS: "orders:1000", RUN_AS: "node:1000", REDIS: "redis:7"}'),
    },
    {
      bad: services(
        'web: {image: x, environment: {DB_HOST: mysql, REDIS_HOST: redis}}',
        'db: {image: mysql}',
        'redis: {image: redis}',
      ),
      marks: 'mysql',
      fine: services(
        'web: {image: x, environment: {DB_HOST: db, DB_NAME: mysql, SMTP_HOST: mail}}',
        'db: {image: mysql}',
      ),
    },
    {
      bad: services('git: {image: x, environment: {CONFIG: "api_url \'http://my_domain\'"}}'),
      marks: 'my_domain',
      fine: services('git: {image: x, environment: {CONFIG: "external_url \'http://my_domain\'"}}'),
    },
    {
      bad: services('web: {image: x, environment: {URL: "http://databse:80/"}}', 'database: {image: x}'),
      marks: 'databse',
      fine: services('web: {image: x, environment: {URL: "http://data.example.com/"}}', 'database: {image: x}'),
    },
  ],
  'ignored-name': [
    {
      bad: services('web: {image: x, environment: {DB_HOST: my-db}}', 'db: {image: x, container_name: my-db}'),
      marks: 'my-db',
      fine: services('web: {image: x, environment: {DB_HOST: my-db}}', 'db: {image: x, hostname: my-db}'),
    },
    {
      bad: services('web: {image: x, links: ["db:mysql"], environment: {DB_HOST: mysql}}', 'db: {image: x}'),
      marks: 'mysql',
      fine: services('web: {image: x, links: ["db"], environment: {DB_HOST: db}}', 'db: {image: x}'),
    },
  ],
  'own-localhost': [
    {
      bad: services('web: {image: x, environment: {REDIS_URL: "redis://localhost:6379"}}', 'cache: {image: "redis:7"}'),
      marks: 'localhost',
      fine: services('web: {image: x, environment: {URL: "http://localhost:3000"}}', 'cache: {image: "redis:7"}'),
    },
    {
      bad: services('web: {image: x, environment: [DB_HOST=localhost]}', 'pg: {image: "postgres:16"}'),
      marks: 'localhost',
      fine: services(
        'web: {image: x, environment: [LISTEN_HOST=localhost], healthcheck: {test: pg_isready -h localhost}}',
        'pg: {image: "postgres:16"}',
      ),
    },
  ],
  'misplaced-labels': [
    {
      bad: behindTraefik('', `, labels: [${route}]`),
      marks: 'labels',
      fine: behindTraefik('', `, labels: [${route}]`).replace('.swarm', '.docker'),
    },
    {
      bad: service('labels: [com.df.notify=true]'),
      marks: 'labels',
      fine: service('deploy: {labels: [com.df.notify=true]}, labels: [x=y]'),
    },
  ],
  'port-not-served': [
    {
      bad: service('ports: ["8080:8080"]'),
      marks: '"8080:8080"',
      fine: service('ports: ["8080:8080"], volumes: ["./a:/etc/nginx/conf.d"]'),
    },
    {
      bad: behindTraefik('traefik.frontend.rule=Path:/, traefik.port=8080'),
      marks: '8080',
      fine: behindTraefik('traefik.frontend.rule=Path:/, traefik.port=80'),
    },
    {
      bad: services('web: {image: x, environment: {API: "http://api:81/"}}', 'api: {image: x, expose: [80]}'),
      marks: '81',
      fine: services('web: {image: x, environment: {API: "http://api:81/"}}', 'api: {image: x, ports: ["80:80"]}'),
    },
    {
      bad: services('web: {image: x, environment: {API: "http://api:8080/"}}', 'api: {image: x, ports: ["8080:3000"]}'),
      marks: '8080',
      fine: services(
        'web: {image: x, environment: {API: "http://api:3000/"}}',
        'api: {image: x, ports: ["8080:3000"]}',
      ),
    },
    {
      bad: services('web: {image: x, environment: {DB: "postgres://db:3306/x"}}', 'db: {image: "postgres:16"}'),
      marks: '3306',
      fine: services(
        'web: {image: x, environment: {DB: "postgres://db:3306/x"}}',
        'db: {image: "postgres:16", command: -p 3306}',
      ),
    },
  ],
  'other-password': [
    ...[
      ['DATABASE_URL: "postgres://me:one@db:5432/app"', '"postgres://me:one@db:5432/app"'],
      ['CONNECTION: "Host=db;Username=me;Password=one"', '"Host=db;Username=me;Password=one"'],
      ['DB_HOST: db, DB_USERNAME: me, DB_PASSWORD: one', 'one'],
      ['SONAR_JDBC_URL: "jdbc:postgresql://db/app", SONAR_JDBC_USERNAME: me, SONAR_JDBC_PASSWORD: one', 'one'],
    ].map(([variables = '', marks = '']) => {
      const text = (password: string) =>
        services(
          `app: {image: x, environment: {${variables}}}`,
          `db: {image: "postgres:17", environment: {POSTGRES_USER: me, POSTGRES_PASSWORD: ${password}}}`,
        );
      return { bad: text('two'), marks, fine: text('one') };
    }),
    {
      bad: services(
        'app: {image: x, environment: {DB_HOST: db, DB_USER: root, DB_PASS: one}}',
        'db: {image: "mysql:8", environment: {MYSQL_ROOT_PASSWORD: two}}',
      ),
      marks: 'one',
      // The password is known only at deployment, so it may match.
      fine: services(
        // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of the file
        'app: {image: x, environment: {DB_HOST: db, DB_USER: root, DB_PASS: "${SECRET}"}}',
        'db: {image: "mysql:8", environment: {MYSQL_ROOT_PASSWORD: two}}',
      ),
    },
  ],
  'needs-all-tasks': [
    {
      bad: services(
        'web: {image: x, environment: {SCRAPE_TARGETS: "node:9100"}}',
        'node: {image: x, deploy: {mode: global}}',
      ),
      marks: 'node',
      fine: services('web: {image: x, environment: {SCRAPE_TARGETS: "node:9100"}}', 'node: {image: x}'),
    },
    {
      bad: services('es: {image: x, environment: [discovery.seed_hosts=es], deploy: {replicas: 3}}'),
      marks: 'es',
      fine: services('es: {image: x, environment: [discovery.seed_hosts=tasks.es], deploy: {replicas: 3}}'),
    },
    {
      bad: services('consul: {image: x, command: agent -retry-join consul, deploy: {mode: global}}'),
      marks: 'consul',
      fine: services(
        'consul: {image: x, command: agent -retry-join consul, deploy: {mode: global, endpoint_mode: dnsrr}}',
      ),
    },
  ],
  'engine-side-name': [
    {
      bad: services(
        'web: {image: x, logging: {driver: fluentd, options: {fluentd-address: "logs:24224"}}}',
        'logs: {image: x}',
      ),
      marks: 'logs',
      fine: services(
        'web: {image: x, logging: {driver: fluentd, options: {fluentd-address: "localhost:24224", tag: logs}}}',
        'logs: {image: x}',
      ),
    },
  ],
  'wrong-network-label': [
    {
      bad: `${service('networks: [web], deploy: {labels: [traefik.docker.network=web]}')}networks: {web: {}}`,
      marks: 'web',
      fine: `${service('networks: [web], deploy: {labels: [traefik.docker.network=web]}')}networks: {web: {external: true}}`,
    },
    {
      bad: service('deploy: {labels: [traefik.enable=true, traefik.docker.network=web]}'),
      marks: 'web',
      fine: service('deploy: {labels: [traefik.enable=false, traefik.docker.network=web]}'),
    },
  ],
  'missing-port-label': [
    {
      bad: behindTraefik('"traefik.http.routers.w.rule=Path(`/`)"'),
      marks: '"traefik.http.routers.w.rule=Path(`/`)"',
      fine: behindTraefik(
        '"traefik.http.routers.w.rule=Path(`/`)", traefik.http.services.w.loadbalancer.server.port=80',
      ),
    },
  ],
  'unknown-entry-point': [
    {
      bad: routedBy('web,websecure'),
      marks: 'websecure',
      fine: routedBy('Web,traefik'),
    },
  ],
  'shared-name': [
    {
      bad: `${services('db: {image: x, networks: [shared]}')}networks: {shared: {external: true}}`,
      marks: 'db',
      fine: `${services('db: {image: x, networks: [default, own]}')}networks: {own: {}}`,
      cluster: `services:
  - {name: shop_db, stack: shop, networks: [shared]}
  - {name: shop_web, stack: shop, networks: [shared]}
networks: [shared]`,
    },
  ],
  'poor-host-name': [
    {
      bad: services('order_api: {image: x}', 'web: {image: x, environment: {API: "http://order_api:80"}}'),
      marks: 'order_api',
      fine: services('order_api: {image: x}', 'web: {image: x, environment: {API: "http://order:80"}}'),
    },
  ],
} satisfies Readonly<Record<string, readonly Case[]>>;
