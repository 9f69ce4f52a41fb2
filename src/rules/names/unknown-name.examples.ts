import { stackLabel } from '../../stack';
import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';
import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { db, externalDefault, fromEnvFile, stackOnEdge, stackWith, variables, web } from './testing/stacks';
import { unknownName } from './unknown-name';

const searching = (image: string) =>
  services(`a: {image: ${image}, dns_search: [corp.test], environment: {A: "http://files"}}`);

export const examples: readonly Example[] = [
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
];

const external = stackWith({}, externalDefault);
const calling = (host: string, more: object = {}) => web({ environment: { API_URL: `http://${host}:8080` } }, more);
const billing = { services: { billing: { image: 'acme/billing' } } };
const attachable = { networks: { default: { attachable: true } } };
const offered = /^warning.*Did you mean "db"\? It is the only/;
const notOffered = /has the name "store"\.$/;
const dbClient = { image: 'shop', environment: { DB_HOST: 'db' } };

export const tables = [
  table(
    inFiles(unknownName),
    [
      'a host name is a misspelling of a service’s name',
      stackWith({
        web: { image: 'shop', environment: { API_URL: 'http://biling:8080' } },
        billing: { image: 'acme/billing' },
      }),
      /^harm at biling.*http:\/\/billing:8080/s,
    ],
    ['it is spelt correctly', calling('billing')],
    ['extra_hosts has the name', web({ extra_hosts: ['biling:192.0.2.1'] })],
    ['a search domain may complete it', web({ dns_search: ['corp.test'] }), 'warning at biling'],
    ['a container on the external network may have it', external, /^warning.*Did you mean "billing"/],
    ['a service of another stack has it there', { ...external, beside: [stackOnEdge({ biling: { image: 'shop' } })] }],
    ['the swarm shows that no service has it there', { ...external, cluster: { services: [] } }, 'harm at biling'],
    ['an env file has it, which the service may not read', fromEnvFile('API_URL=http://biling'), 'warning at app.env'],
    [
      'a database gets that env file',
      fromEnvFile('API_URL=http://biling', {
        web: { image: 'postgres:17', environment: undefined, env_file: 'app.env' },
      }),
    ],
    [
      'a cache gets that env file',
      fromEnvFile('API_URL=http://biling', { web: { image: 'redis:8', environment: undefined, env_file: 'app.env' } }),
    ],
    ['a database has it in its own variables', web({ image: 'postgres:17' }), 'harm at biling'],
    ['the command only stores it', web({ image: 'traefik:1.7', command: ['storeconfig'] })],
  ),
  table(
    inFiles(unknownName),
    [
      'no service has a host name',
      web({ image: 'shop', environment: { API_URL: 'http://billing:8080' } }),
      /^warning.*has the name "billing"\.$/,
    ],
    ['the name has a dot', calling('billing.corp')],
    ['it is the usual name of the engine', calling('docker')],
    ['it is the service’s own hostname', web({ hostname: 'billing' })],
    ['a search domain may complete it', web({ dns_search: ['corp.test'] })],
    [
      'the service is on the node’s network',
      stackWith({}, { networks: { default: { external: true, name: 'host' } } }),
    ],
    ['a container on the external network may have it', external],
    ['a container on the attachable network may have it', stackWith({}, attachable)],
    ['a node’s name may be a task’s hostname', stackWith({ agent: { image: 'shop', hostname: '{{.Node.Hostname}}' } })],
    ['another stack has it on its own network', { beside: [billing] }, 'That name exists on other0_default'],
    ['a variable names that network', { beside: [{ ...billing, networks: { default: { name: '$NETWORK' } } }] }],
    ['another stack has it, and so may a container', { ...external, beside: [billing] }],
    [
      'it is the full name of that stack’s service',
      { ...calling('other0_billing', externalDefault), beside: [billing] },
      'exists on other0_default',
    ],
    [
      'that stack’s network differs only by the stack’s prefix',
      {
        ...external,
        beside: [{ services: { billing: { image: 'shop', networks: ['edge'] } }, networks: { edge: {} } }],
      },
      'exists on other0_edge',
    ],
  ),
  table(
    inFiles(unknownName),
    [
      'a service calls an unknown database, and the stack’s database has no client',
      stackWith({ web: { image: 'shop', environment: { DB_HOST: 'store' } }, db: { image: 'postgres:17' } }),
      offered,
    ],
    ['the network is external', external, offered],
    ['the network is attachable', stackWith({}, attachable), offered],
    ['the port is the database’s', variables({ DB_HOST: 'store:5432' }), offered],
    ['the scheme is the database’s, with a driver', variables({ DB_HOST: 'postgresql+asyncpg://store/shop' }), offered],
    ['the scheme is another database’s', variables({ DB_HOST: 'mysql://store/shop' }), notOffered],
    ['the scheme is HTTP', variables({ DB_HOST: 'http://store:5432' }), notOffered],
    ['a second variable has another database’s port', variables({ DB_PORT: 3306 }), notOffered],
    ['a template gives the name', variables({ DB_HOST: '{{ index .Service.Labels "stack" }}_db' })],
    [
      'the name is public, and the network is external',
      web({ environment: { DB_HOST: 'store.example.com' } }, externalDefault),
    ],
    ['the stack has two such databases', stackWith({ archive: { image: 'postgres:17' } }), notOffered],
    ['the database is on another network', db({ networks: ['back'] }, { networks: { back: {} } }), notOffered],
    ['the client is that database itself', stackWith({ web: { image: 'postgres:17' }, db: undefined }), notOffered],
    ['the database has a client', stackWith({ job: dbClient }), notOffered],
    ['the database only names itself', db({ environment: { PGHOST: 'db' } }), offered],
    ['it has a client in another stack', { ...external, beside: [stackOnEdge({ job: dbClient })] }],
    ['that client is on another network', { ...external, beside: [{ services: { job: dbClient } }] }, offered],
  ),
  table(
    onError(unknownName),
    [
      'no service has the name',
      swarmWith({ error: { answer: 'unresolved', host: 'billing' } }),
      /^confirmed.*\nFIX: Correct/,
    ],
    ['a service on the client’s network has it', { error: { host: 'db' } }],
    ['it is localhost', { error: { host: 'localhost' } }],
    ['a service on another network has it', { services: { billing: { networks: { front: [] } } } }],
    [
      'a near service has it only on another network',
      { services: { db: { Labels: { [stackLabel]: 'blog' }, networks: { back: [], front: ['billing'] } } } },
      /^confirmed.*db lacks the alias billing/,
    ],
    ['the error names no host', { error: { host: undefined } }, /^possible: Compare/],
    ['it is a public name', { error: { host: 'billing.example.com' } }, /^possible.*its DNS servers/],
    [
      'the client has a search domain',
      { services: { app: { container: { DNSConfig: { Search: ['corp.test'] } } } } },
      /^possible.*its DNS servers/,
    ],
    [
      'the client has its own DNS server',
      { services: { app: { container: { DNSConfig: { Nameservers: ['192.0.2.53'] } } } } },
      /^possible.*its DNS servers/,
    ],
    ['the network is attachable', { networks: { back: { Attachable: true } } }, /^possible.*standalone container/],
    [
      'a similar name is on that network',
      { networks: { back: { Attachable: true } }, services: { billings: {} } },
      /^confirmed.*Did you mean billings/s,
    ],
    ['the similar name is on another network', { services: { billings: { networks: { front: [] } } } }, 'FIX: Correct'],
  ),
];
