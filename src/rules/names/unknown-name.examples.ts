import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';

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
