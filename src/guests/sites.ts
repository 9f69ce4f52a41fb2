import type { Container } from '../daemon/containers/container';
import type { SiteName } from '../daemon/images/definition';
import type { Process } from '../unix';
import { optionValue } from '../unix/option-value';
import { dataFolder, firstOwner } from './common/database-files';
import type { Neighbours, Site } from './common/site';
import { fpmLog, PhpFpm } from './languages/php/server';
import { Caddy, caddyTrouble, hasCaddyfile, isPlainCaddy } from './proxies/caddy/caddy';
import { FlowListener } from './proxies/docker-flow/listener';
import { HaproxyOfServices, ownService } from './proxies/dockercloud-haproxy/haproxy-of-services';
import { Haproxy } from './proxies/haproxy/haproxy';
import { ConfigurationError } from './proxies/nginx/conf';
import { emergency } from './proxies/nginx/log';
import { configurationOf, Nginx } from './proxies/nginx/nginx';
import { nginxStartLog } from './proxies/nginx/start';
import { NginxProxy } from './proxies/nginx-proxy/nginx-proxy';
import { settingsPath } from './proxies/traefik/files';
import { Traefik } from './proxies/traefik/traefik';
import { Alertmanager } from './servers/alertmanager/alertmanager';
import { Apache } from './servers/apache/apache';
import { ApacheConf } from './servers/apache/conf';
import { Elasticsearch } from './servers/elasticsearch/elasticsearch';
import { etcd, etcdTrouble } from './servers/etcd/etcd';
import { Exporter, isExporter } from './servers/exporters/exporters';
import { Fluentd } from './servers/fluentd/fluentd';
import { Grafana } from './servers/grafana/grafana';
import { HttpEcho } from './servers/http-echo/http-echo';
import { Influxdb } from './servers/influxdb/influxdb';
import { jenkins, mongoExpress } from './servers/logins';
import { Logstash } from './servers/logstash/logstash';
import { Loki } from './servers/loki/loki';
import { minio, minioLog, minioTrouble } from './servers/minio/minio';
import { Mongodb } from './servers/mongodb/mongodb';
import { ownPort } from './servers/mongodb/set';
import { mosquitto } from './servers/mosquitto/mosquitto';
import { nats, natsLog } from './servers/nats/nats';
import { Portainer } from './servers/portainer/portainer';
import { Prometheus } from './servers/prometheus/prometheus';
import { Pushgateway } from './servers/pushgateway/pushgateway';
import { Rabbitmq } from './servers/rabbitmq/rabbitmq';
import { settingsFileOf } from './servers/redis/files';
import { Redis } from './servers/redis/redis';
import { Database } from './servers/sql/database';
import { toldPort } from './servers/sql/settings';
import { primaryOf, standbyLog } from './servers/sql/standby';
import { SwarmCronjob } from './servers/swarm-cronjob/swarm-cronjob';
import { Tomcat } from './servers/tomcat/tomcat';
import { VotePage, VoteWorker } from './servers/voting-app/voting-app';
import { Whoami } from './servers/whoami/whoami';
import { Wordpress } from './servers/wordpress/wordpress';

export type { Labelled, Neighbours, Site, Usage } from './common/site';
export { serverTool } from './common/tools';
export { openWebApp } from './languages/apps/web-app';
export { mayBeWebApp, withoutRunner } from './languages/apps/web-command';
export { haproxyCheck } from './proxies/haproxy/haproxy';
export { isNginxCommand, nginxCommand } from './proxies/nginx/command';
export { leavesDaemon } from './proxies/nginx/nginx';
export { apacheCommand } from './servers/apache/command';

/** The web server of a container; undefined while its configuration can't be read. */
export function openSite(
  name: SiteName,
  process: Process,
  neighbours: Neighbours,
  argv?: readonly string[],
  image?: string,
): Site | undefined {
  if (name === 'traefik') return new Traefik(process, neighbours, image);
  if (isExporter(name)) return new Exporter(process, neighbours, name);
  if (name === 'http-echo') return new HttpEcho(process);
  if (name === 'whoami') return new Whoami(process);
  if (name === 'vote') return new VotePage(process);
  if (name === 'vote-worker') return new VoteWorker(process);
  if (name === 'wordpress') return new Wordpress(process, image);
  if (name === 'elasticsearch') return new Elasticsearch(process, image);
  if (name === 'prometheus') return new Prometheus(process, neighbours);
  if (name === 'docker-flow-swarm-listener') return new FlowListener(process, neighbours);
  if (name === 'pushgateway') return new Pushgateway(process);
  if (name === 'swarm-cronjob') return new SwarmCronjob(process, neighbours);
  if (name === 'portainer') return new Portainer(process);
  if (name === 'jenkins') return jenkins(process, image);
  if (name === 'mongo-express') return mongoExpress(process, image);
  if (name === 'grafana') return new Grafana(process);
  if (name === 'influxdb') return new Influxdb(process);
  if (name === 'minio') return minio(process, argv);
  if (name === 'etcd') return etcd(process, argv, image);
  if (name === 'mosquitto') return mosquitto(process, argv);
  if (name === 'nats') return nats(argv ?? process.argv);
  if (name === 'php-fpm') return new PhpFpm(process);
  if (name === 'fluentd') return new Fluentd(process);
  if (name === 'logstash') return new Logstash(process);
  if (name === 'loki') return new Loki(process, neighbours, image);
  if (name === 'alertmanager') return new Alertmanager(process);
  if (name === 'mongodb') return new Mongodb(process);
  if (name === 'rabbitmq') return new Rabbitmq(process);
  if (name === 'redis') return new Redis(process, argv);
  if (name === 'mysql' || name === 'postgres') return new Database(process, name, argv);
  if (name === 'haproxy') return new Haproxy(process);
  if (name === 'dockercloud-haproxy')
    return ownService(process, neighbours) ? new HaproxyOfServices(process, neighbours) : undefined;
  if (name === 'nginx-proxy') return new NginxProxy(process, neighbours);
  if (name === 'caddy') return hasCaddyfile(process) ? new Caddy(process, neighbours) : undefined;
  if (name === 'httpd') return new Apache(process);
  if (name === 'tomcat') return new Tomcat(process);
  try {
    return new Nginx(process, argv);
  } catch {
    return undefined;
  }
}

/** Tells a container's server that it ends, because it `isAsked` to or all of a sudden. */
export function endSite(container: Container, isAsked: boolean): void {
  const { files, shellServers, definition } = container;
  for (const started of (files && (shellServers ?? [undefined])) ?? []) {
    const process = (started ?? definition).behaviour.site === 'redis' && container.serverProcess(started);
    if (process) new Redis(process, started?.argv).files.end(isAsked);
  }
}

/** A server that does something by itself; undefined for those that wait for requests. */
export function workingSite(name: SiteName, process: Process, neighbours: Neighbours): Site | undefined {
  const hasPeers =
    name === 'redis' &&
    (process.argv.some((word) => /^--(?:replicaof|slaveof|cluster-enabled)|sentinel/.test(word)) ||
      settingsFileOf(process.argv) ||
      (process.argv[0]?.startsWith('/opt/bitnami/') && process.env.has('REDIS_MASTER_HOST')));
  const works =
    hasPeers ||
    (name === 'postgres' && primaryOf(process, dataFolder(name, process))) ||
    /^(?:docker-flow-swarm-listener|dockercloud-haproxy|logstash|prometheus|swarm-cronjob|vote-worker)$/.test(name);
  return works ? openSite(name, process, neighbours) : undefined;
}

/** Whether nobody knows a web server's settings: they are on a machine that is assumed. */
export function hasUnknownSettings({ mounts }: Pick<Container, 'mounts'>): boolean {
  return mounts.some(
    ({ assumed, target }) => assumed && /^\/(?:usr\/local\/)?etc\/(?:caddy|haproxy|nginx)(?:\/|$)/.test(target),
  );
}

/** Why a web server can't start with what its container's files say; undefined when it can. Caddy and HAProxy keep the settings that they have read, and with `keeps` nginx does. */
export function troubleOfSite(
  name: SiteName,
  container: Container,
  process: Process,
  keeps = false,
  started = container.shellServer,
): string | undefined {
  if (name === 'traefik' && container.home) {
    const { hasSwarmMode, trouble, warning } = new Traefik(process, container.home.neighbours);
    if (warning && !trouble) process.stdout(warning);
    // The versions that refuse the flag refuse it in a file, too.
    const refusal = container.definition.refuses?.find(({ any }) => any?.includes('providers.docker.swarmmode'));
    return hasSwarmMode && refusal ? refusal.log.replace('FLAG', 'FILE') : trouble;
  }
  if (name === 'nginx-proxy') return container.home && new NginxProxy(process, container.home.neighbours).trouble;
  if (name === 'redis' && process.argv.some((word) => /sentinel$|^--requirepass$/.test(word)))
    return new Redis(process).trouble;
  if (name === 'mongodb') return new Mongodb(process).trouble;
  if (name === 'etcd') return etcdTrouble(process);
  if (name === 'minio') return minioTrouble(process);
  if (name === 'httpd' && process.env.has('HTTPD_VERSION')) return new ApacheConf(process, started?.argv).mistake;
  const isUnknown = hasUnknownSettings(container);
  const owner = started ?? container;
  if (name === 'haproxy' && !isUnknown) {
    const site = new Haproxy(process, container.config.Image);
    const { trouble } = site;
    if (trouble) return trouble;
    site.findServers();
    owner.site = site;
  }
  if (name === 'caddy' && container.home) owner.site = openSite(name, process, container.home.neighbours);
  if (name === 'caddy' && !isUnknown && isPlainCaddy(container)) return caddyTrouble(process);
  if (name !== 'nginx') return undefined;
  try {
    const site = new Nginx(process, started?.argv);
    if (!isUnknown) site.checkSurroundings();
    if (site.hasAddresses || (keeps && !isUnknown)) owner.site = site;
    return undefined;
  } catch (error) {
    // A machine that is assumed has all files that aren't here. Mistakes in those that are stay mistakes.
    const isElsewhere =
      !configurationOf(process.argv).startsWith('/etc/nginx/') && container.mounts.some(({ assumed }) => assumed);
    if ((isUnknown || isElsewhere) && !(error instanceof ConfigurationError)) return undefined;
    return emergency(process, error);
  }
}

/** Kafka's last line of its start names its number, and differs with ZooKeeper, which counts brokers from 1001. */
function kafkaLog(usual: string, { env }: Process): string {
  const setting = (name: string) => env.get(`KAFKA_CFG_${name}`) || env.get(`KAFKA_${name}`);
  const id = /^\d+$/.exec(setting('NODE_ID') ?? setting('BROKER_ID') ?? '')?.[0];
  return setting('ZOOKEEPER_CONNECT') && !setting('PROCESS_ROLES')
    ? usual.replace(/\[KafkaRaftServer.*/, `[KafkaServer id=${id ?? 1001}] started (kafka.server.KafkaServer)`)
    : usual.replace('nodeId=1', `nodeId=${id ?? 1}`);
}

/** The lines of a database's start with its own port and system. */
export function databaseLog(name: SiteName | undefined, usual: string, process: Process): string {
  if (name === 'elasticsearch') return usual.replace('{{started}}', () => new Elasticsearch(process).startedLine);
  if (usual.includes('[KafkaRaftServer')) return kafkaLog(usual, process);
  if (name === 'mongodb') return usual.replaceAll('27017', `${ownPort(process)}`);
  if ((name !== 'mysql' && name !== 'postgres') || !/5432|3306/.test(usual)) return usual;
  let text = usual.replace(/\b(?:5432|3306)\b/g, (port) => `${toldPort(name, process) ?? port}`);
  if (name === 'postgres' && firstOwner(name, process).database !== 'postgres')
    text = text.replace(/^server started\n/m, '$&CREATE DATABASE\n\n');
  if (name === 'postgres') text = standbyLog(text, process, dataFolder(name, process));
  return name === 'postgres' && process.fs.exists('/etc/alpine-release')
    ? text.replace(/\(Debian .*/, 'on x86_64-pc-linux-musl, compiled by gcc (Alpine 14.2.0) 14.2.0, 64-bit')
    : text;
}

/** The log of a server's start, where its command line or its files change it. */
export function startLogOf(name: SiteName | undefined, usual: string, container: Container, process: Process): string {
  if (name === 'nginx') return nginxStartLog(usual, container, process);
  if (name === 'php-fpm') return fpmLog(usual, process);
  if (name === 'nats') return natsLog(usual, process.argv);
  if (name === 'minio') return minioLog(usual, process.argv);
  if (name === 'traefik') {
    const file = settingsPath(process, /--configfile[= ](\S+)/i.exec(process.argv.join(' '))?.[1]);
    const site = container.home && new Traefik(process, container.home.neighbours, container.config.Image);
    const more = site && site.startLines + (container.definition.anyTool ? '' : site.folderLine);
    return (file === undefined ? usual : usual.replace('from flags.', () => `from file: ${file}`)) + (more ?? '');
  }
  const isChanged = container.definition.steps || container.task?.files || container.mounts.length > 0;
  if (name === 'httpd' && isChanged && new ApacheConf(process).main.some((one) => one.name === 'servername'))
    return usual.replace(/AH00558.*\n/g, '');
  if (name === 'http-echo') return usual.replace(':5678', () => new HttpEcho(process).address);
  if (name === 'whoami')
    return usual.replace('port 80', () => `port ${optionValue(process.argv, '--port', '-port') ?? 80}`);
  if (container.definition.behaviour.server === 'registry') {
    const port = /:(\d+)$/.exec(process.env.get('REGISTRY_HTTP_ADDR') ?? '')?.[1] ?? 5000;
    return usual.replace('[::]:5000', `[::]:${port}${process.env.has('REGISTRY_HTTP_TLS_CERTIFICATE') ? ', tls' : ''}`);
  }
  return name === 'redis' && hasRedisSettings(process.argv) ? new Redis(process).startLog(usual) : usual;
}

const hasRedisSettings = (argv: readonly string[]): boolean => argv.some((word) => /^--|\.conf$/.test(word));

/** The lines of Redis that its settings let through, with its number where a shell has started it. */
export function redisLog(usual: string, process: Process, argv = process.argv): string {
  const { commandPid, pid } = process;
  const text = pid === commandPid ? usual : usual.replace(/^1(?=:)|(?<=pid=)1\b/gm, `${pid}`);
  return hasRedisSettings(argv) ? new Redis(process, argv).logged(text) : text;
}
