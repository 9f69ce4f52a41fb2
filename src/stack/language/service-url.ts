import { imageFacts } from '../../simulation/daemon/images/facts';
import type { ComposeService } from '../compose/types';

/** The scheme and the clients' port of servers that don't speak HTTP, by family. Their images may list other ports first. */
const protocols: Readonly<Record<string, readonly [scheme: string, port: number]>> = {
  cassandra: ['cassandra', 9042],
  cockroach: ['postgres', 26_257],
  kafka: ['kafka', 9092],
  mariadb: ['mysql', 3306],
  memcached: ['memcached', 11_211],
  mongodb: ['mongodb', 27_017],
  mssql: ['sqlserver', 1433],
  mysql: ['mysql', 3306],
  nats: ['nats', 4222],
  postgres: ['postgres', 5432],
  rabbitmq: ['amqp', 5672],
  redis: ['redis', 6379],
  redpanda: ['kafka', 9092],
  scylla: ['cassandra', 9042],
  zookeeper: ['zk', 2181],
};

/** Builds the URL at which other services reach a service, such as `redis://cache:6379`. */
export function buildServiceUrl(host: string, { image, ports: published }: ComposeService): string {
  const { family, ports } = imageFacts(image);
  const httpPort = ports?.value[0] ?? published?.[0]?.target ?? 80;
  const [scheme, port] = protocols[family?.value ?? ''] ?? ['http', httpPort];

  return port === 80 ? `${scheme}://${host}` : `${scheme}://${host}:${port}`;
}
