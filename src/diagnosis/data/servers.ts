// Recognizes the servers that store data, by their images and commands.
import type { ContainerSpec } from '../../api';

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/));

/** The servers whose replicas know nothing of each other unless a setting joins them. */
const singleServers = setOf(`postgres postgresql postgis timescaledb pgvector mysql mysql-server mariadb percona
  percona-server mongo mongodb influxdb`);
const redisServers = setOf('redis valkey keydb');
const clusterServers = setOf('couchdb cassandra scylla neo4j clickhouse-server clickhouse minio');
/** The other servers that need exclusive access to their files. Many users run these without keeping their data. */
const otherServers = setOf(`elasticsearch opensearch rabbitmq etcd prometheus victoria-metrics zookeeper kafka nats
  cockroach consul vault loki grafana grafana-oss grafana-enterprise gitea forgejo vaultwarden jenkins portainer
  portainer-ce portainer-ee sonarqube uptime-kuma n8n gitlab-ce gitlab-ee meilisearch qdrant`);

/** Returns the last part of the image's name: `postgresql` for `bitnami/postgresql:17`. */
function serverNameOf({ Image = '' }: ContainerSpec): string {
  const [name = ''] = Image.slice(Image.lastIndexOf('/') + 1).split(/[:@]/);
  return name;
}

export const commandLineOf = ({ Command, Args }: ContainerSpec): string =>
  [...(Command ?? []), ...(Args ?? [])].join(' ');

/** True if the image's server needs exclusive access to its files. */
export function isDatabase(container: ContainerSpec): boolean {
  const name = serverNameOf(container);
  const isListed = [singleServers, redisServers, clusterServers, otherServers].some((names) => names.has(name));
  return isListed || Boolean(container.Image?.startsWith('mcr.microsoft.com/mssql/server'));
}

const logStores = /kafka|zookeeper|redpanda|mssql|loki|victoria-?logs/;

/** True if the server keeps its data in a folder that is named for logs. */
export const storesLogs = ({ Image = '' }: ContainerSpec): boolean => logStores.test(Image);

const appendOnlyFlag = /--appendonly[ ="']+yes/i;
const emptySaveFlag = /--save[\s"']*(?:--|$)/;
const otherPersistence = /--save \d|\.conf/;

export const isAppendOnlyRedis = (container: ContainerSpec): boolean =>
  redisServers.has(serverNameOf(container)) && appendOnlyFlag.test(commandLineOf(container));

/**
 * True if a Redis keeps nothing that must last in a volume. Redis saves snapshots by default, so a named volume holds
 * data unless the command turns them off.
 */
export function isRedisCache(container: ContainerSpec, isNamedVolume: boolean): boolean {
  if (!redisServers.has(serverNameOf(container))) return false;

  const command = commandLineOf(container);
  if (appendOnlyFlag.test(command) || otherPersistence.test(command)) return false;
  return !isNamedVolume || emptySaveFlag.test(command);
}

/** Matches a command that starts the image's server. The same images also run clients, such as a nightly dump. */
const serverCommand =
  /^(?:-|$)|(?:^|exec |entrypoint\.sh |sh -c |bin\/)(?:postgres|mysqld|mariadbd|mongod|influxd|(?:minio )?server)(?: |$)/;

/** True if a container runs a server whose purpose is to keep data. */
export function runsDatabaseServer(container: ContainerSpec): boolean {
  const name = serverNameOf(container);
  if (!singleServers.has(name) && !clusterServers.has(name)) return isAppendOnlyRedis(container);
  return serverCommand.test(commandLineOf(container));
}

const replicationSetting =
  /repl(?:set|ica)|slave|standby|primary_|wsrep|galera|repmgr|patroni|cluster[-_]|--config\b|(?:^| )-f /i;

/** True if a container runs a database, and nothing in its spec suggests that it copies data from or to other tasks. */
export function runsStandaloneDatabase(container: ContainerSpec): boolean {
  if (!runsDatabaseServer(container) || clusterServers.has(serverNameOf(container))) return false;

  const settings = [
    commandLineOf(container),
    ...(container.Env ?? []).map((pair) => pair.split('=')[0]),
    ...(container.Configs ?? []).map(({ File }) => File?.Name),
    ...(container.Mounts ?? []).map(({ Target }) => Target),
  ];
  return !replicationSetting.test(settings.join(' '));
}
