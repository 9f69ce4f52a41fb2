import type { Node } from '../../../api';
import { parseReference } from '../../../formats/reference';
import { unsetText } from '../../compose/interpolate';
import type { ComposeMount, ComposeService } from '../../compose/types';
import type { Path } from '../../yaml/values';
import { changeTo } from '../change-to';
import { capacityFor, demandOf } from '../cluster/capacity';
import type { ClusterView } from '../cluster/cluster-view';
import { say } from '../diagnostic';
import type { Report } from '../report';
import type { StackView } from '../stack-view';

/** Reports data that a task leaves behind when it moves to another node, and data that two tasks write at once. */
export function checkLocalData(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  for (const [name, service] of view.services) {
    const replicas = view.replicasOf(service);
    if (replicas === 0 || service.deploy?.mode?.endsWith('-job')) continue;
    checkAppendOnly(view, report, name, service);
    if (!service.volumes) continue;
    const mounts = service.volumes.map((mount) => locateMount(view, name, mount));
    const nodes = nodeSpreadOf(service, cluster?.nodes);
    const local = nodes === 'one' ? [] : mounts.filter((mount) => isLocal(view, mount));
    const isKept = ({ mount, source }: LocatedMount) => !isDisposable(service, { ...mount, source });
    const losable = local.filter((mount) => !isOnlyRead(mount) && isKept(mount));
    const needed = local.filter((mount) => !losable.includes(mount) && isRelativeBind(mount));
    reportPaths(report, name, needed, nodes);
    if (replicas === undefined) {
      checkGlobal(report, name, losable, nodes);
      continue;
    }
    if (losable.length > 0) reportMove(report, name, losable, nodes);
    const data = isDatabase(service) ? mounts.find(({ mount }) => isDataDirectory(mount)) : undefined;
    // With one task per node, each task has its own local files.
    const alone = service.deploy?.placement?.max_replicas_per_node === 1;
    const apart = alone && data !== undefined && isLocal(view, data);
    if (data && !apart) checkConcurrentWriters(view, report, name, service, replicas, data);
  }
}

type Program = Pick<ComposeService, 'image' | 'command'>;
type PlainMount = Pick<ComposeMount, 'type' | 'source' | 'target'>;

/** Returns true if a mount holds only a cache or logs, so that a task can start without its contents. */
export const isDisposable = (service: Program, mount: PlainMount): boolean =>
  isCache(service, mount) || isLog(service, mount);

const isRedis = ({ image = '' }: Program): boolean => /(?:^|\/)(?:redis|valkey|keydb)(?:[:@]|$)/.test(image);
const appendsOnly = ({ command = [] }: Program): boolean => /--appendonly[ ="']+yes/i.test(command.join(' '));

const cacheName = /cache(?!t)|(?:^|[_.-])te?mp(?:$|[_.-])/i;
const cacheFolder = /cache(?!t)|\/te?mp(?:\/|$)|^(?:\/var)?\/run(?:\/|$)|^\/var\/lib\/varnish|\/node_modules\/?$/i;

/**
 * Returns true if a mount holds only data that can be rebuilt. Redis counts as a cache unless its command turns on
 * persistence.
 */
const isCache = (service: Program, { type, source = '', target = '' }: PlainMount): boolean =>
  cacheName.test(source.replace(/^.*\/(?=.)/, '')) ||
  cacheFolder.test(target) ||
  (type === 'volume' &&
    isRedis(service) &&
    !appendsOnly(service) &&
    !/--save \d|\.conf/.test(service.command?.join(' ') ?? ''));

const logName = /(?:^|[/_.-])logs?\/?$/i;
const logFolder = /\/logs?(?:\/|$)|\.log$/i;
/** Matches servers that keep their data in a folder named for logs. */
const storesLogs = /kafka|zookeeper|redpanda|mssql|loki|victoria-?logs/;

/** Returns true if a mount holds only log files, which a new task doesn't need. */
const isLog = (service: Program, { source = '', target = '' }: PlainMount): boolean =>
  /^\/var\/log(?:\/|$)/.test(target) ||
  (!storesLogs.test(service.image ?? '') && (logFolder.test(target) || (logName.test(source) && !isDatabase(service))));

/** Matches settings and scripts, which programs only read, even from a writable mount. */
const settingsFile = /\.(?:conf|cnf|cfg|ini|ya?ml|toml|sh|sql)$|\/Caddyfile$|^\/docker-entrypoint/;

const isOnlyRead = ({ mount: { type, target = '', read_only } }: LocatedMount): boolean =>
  read_only === true || (type === 'bind' && settingsFile.test(target));

/** Returns true for a bind mount relative to the stack file, which exists only on the deploying machine. */
const isRelativeBind = ({ mount, source }: LocatedMount): boolean => mount.type === 'bind' && !source.startsWith('/');

/** Reports relative bind mounts that risk no data, but make every node that lacks the path reject the task. */
function reportPaths(report: Report, name: string, mounts: readonly LocatedMount[], nodes: NodeSpread): void {
  for (const { view, path, source } of mounts) {
    const message = say(
      'Only the machine that deploys has "{0}". Other nodes reject the tasks of "{1}". Use a config or a volume.',
      source,
      name,
    );
    report.add(view, path, nodes === 'perhaps' ? 'information' : 'warning', 'local-path', message);
  }
}

function checkAppendOnly(view: StackView, report: Report, name: string, service: ComposeService): void {
  if (!isRedis(service) || !appendsOnly(service)) return;
  if (service.volumes?.some(({ type, target = '' }) => type !== 'tmpfs' && !otherThanData.test(target))) return;
  const message = say(
    '"{0}" saves its data with --appendonly, but has no volume, so each new task starts empty. Mount a volume at /data.',
    name,
  );
  report.add(view, ['services', name, 'command'], 'warning', 'no-volume', message, { key: true });
}

/**
 * Reports a global service's relative bind mounts. Per-node folders are intended, but a relative path exists on one
 * machine only.
 */
function checkGlobal(report: Report, name: string, mounts: readonly LocatedMount[], nodes: NodeSpread): void {
  for (const { view, mount, path, source } of mounts) {
    if (mount.type !== 'bind' || !source.startsWith('.')) continue;
    const message = say(
      '"{0}" runs on every node, but only the machine that deploys has "{1}". The other nodes reject its tasks. Use a config.',
      name,
      source,
    );
    report.add(view, path, nodes === 'perhaps' ? 'information' : 'warning', 'local-data', message);
    return;
  }
}

/** The number of nodes that can run a service's tasks: one, surely several, or perhaps several. */
type NodeSpread = 'one' | 'some' | 'perhaps';

function nodeSpreadOf(service: ComposeService, nodes: readonly Node[] | undefined): NodeSpread {
  const demand = demandOf(service);
  // Skip invalid placement settings, which other rules report.
  if (!demand || demand.constraints.some(({ key, value }) => `${key}${value}`.includes(unsetText))) return 'one';
  if (nodes) return capacityFor(demand, nodes).filter(({ tasks }) => tasks > 0).length > 1 ? 'some' : 'one';
  const { constraints } = demand;
  const choosing = constraints.filter(({ operator, key }) => operator === '==' && !/^node\.platform\./i.test(key));
  // Assume one node: users usually put such a label only on the node that has the data.
  if (choosing.some(({ key }) => /^node\.(id|hostname|ip)$|^(node|engine)\.labels\./i.test(key))) return 'one';
  return choosing.length > 0 ? 'perhaps' : 'some';
}

/** Matches system paths that exist on every node, each with its own contents. */
export const perNodePaths =
  /^\/(|dev|proc|sys|boot|tmp|run|var\/run|lib\/modules|var\/log|var\/lib\/docker|etc\/(localtime|timezone|hostname|os-release|machine-id|passwd|group|hosts|resolv\.conf|ssl|docker)|usr\/(share\/zoneinfo|share\/ca-certificates|bin\/docker))(\/|$)/;
/** Matches folders where users typically mount storage that all nodes share. */
export const sharedFolder =
  /^\/(mnt|media|net)\/|nfs|efs|cifs|smb|gluster|ceph|lustre|moosefs|seaweed|beegfs|longhorn|shared?\b|storage/i;

function isLocal(view: StackView, placed: LocatedMount): boolean {
  const { type, source = '', target = '' } = placed.mount;
  // A source with a template doesn't count as local data, because it gives each task its own volume.
  if (source === '' || target === '' || source.includes('{{') || source.includes(unsetText)) return false;
  if (type === 'bind') return isRelativeBind(placed) || (!perNodePaths.test(source) && !sharedFolder.test(source));
  const volume = view.config.volumes[source];
  if (type !== 'volume' || !volume || volume.external) return false;
  const { driver = 'local', driver_opts: options = {} } = volume;
  if (driver !== 'local') return false;
  const { type: kind = '', o = '', device = '' } = options;
  if (kind !== '' && !/^(none|tmpfs|ext\d|xfs|btrfs)$/.test(kind)) return false;
  return kind !== 'tmpfs' && !/\baddr=/.test(o) && !sharedFolder.test(device) && !device.startsWith(':');
}

interface LocatedMount {
  readonly mount: ComposeMount;
  readonly view: StackView;
  readonly path: Path;
  /** The source as written in the file. In `mount`, relative paths are already absolute. */
  readonly source: string;
}

function locateMount(stack: StackView, service: string, mount: ComposeMount): LocatedMount {
  const { view, path } = stack.itemOf(service, 'volumes', mount);
  const raw = view.at(path);
  const source = typeof raw === 'string' ? raw.split(':')[0]! : (view.at([...path, 'source']) ?? mount.source ?? '');
  return { mount, view, path, source: String(source) };
}

/** Reports all of a service's node-local mounts in one message, at the first mount. */
function reportMove(report: Report, service: string, mounts: readonly LocatedMount[], nodes: NodeSpread): void {
  const sources = [...new Set(mounts.map(({ source }) => source))];
  const [{ view, mount, path }] = mounts as [LocatedMount];
  const group = { key: 'moves' };
  const [source] = sources as [string];
  const severity = nodes === 'perhaps' ? 'information' : 'warning';
  if (sources.length > 1) {
    const all = sources.map((mountSource) => `"${mountSource}"`).join(', ');
    const message =
      nodes === 'perhaps'
        ? say(
            '{0} stay on one node. If the constraints of "{1}" leave several nodes, a task that moves doesn’t find them.',
            all,
            service,
          )
        : say(
            'Each node has its own {0}. A task of "{1}" that moves to another node finds other data, or doesn’t start.',
            all,
            service,
          );
    report.add(view, path, severity, 'local-data', message, { group });
    return;
  }
  const isVolume = mount.type === 'volume';
  const message =
    nodes === 'perhaps'
      ? say(
          '"{0}" stays on one node. If the constraints of "{1}" leave several nodes, a task that moves doesn’t find it.',
          source,
          service,
        )
      : isVolume
        ? say(
            'Each node has its own volume "{0}". A task of "{1}" that moves to another node starts with an empty one.',
            source,
            service,
          )
        : say(
            'Each node has its own "{0}". A task of "{1}" on another node finds other data, or doesn’t start.',
            source,
            service,
          );
  report.add(view, path, severity, 'local-data', message, { group });
}

/** Images whose servers need exclusive access to their files. */
const databases = new Set(
  `postgres postgresql postgis timescaledb pgvector mysql mysql-server mariadb percona mongo mongodb redis valkey keydb influxdb
  elasticsearch opensearch couchdb cassandra scylla neo4j rabbitmq clickhouse-server clickhouse etcd prometheus victoria-metrics zookeeper
  kafka nats minio cockroach consul vault loki grafana grafana-oss grafana-enterprise gitea forgejo vaultwarden jenkins portainer
  portainer-ce portainer-ee sonarqube uptime-kuma n8n gitlab-ce gitlab-ee meilisearch qdrant`.split(/\s+/),
);

function isDatabase({ image = '' }: Program): boolean {
  try {
    const { repository } = parseReference(image);
    const last = repository.split('/').at(-1)!;
    return databases.has(last) || repository === 'mcr.microsoft.com/mssql/server';
  } catch {
    return false;
  }
}

/** Matches mount targets that don't hold a server's data: configuration, scripts, certificates, backups and logs. */
const otherThanData =
  /^\/(etc|docker-entrypoint|run|var\/run|var\/log|tmp|opt\/certs)|conf|cert|backup|dump|log|plugin|init|script|\.\w{2,5}$/i;

function isDataDirectory({ type, source = '', target = '', read_only }: ComposeMount): boolean {
  if (read_only || source === '' || source.includes('{{') || (type !== 'volume' && type !== 'bind')) return false;
  return !otherThanData.test(target);
}

function checkConcurrentWriters(
  view: StackView,
  report: Report,
  name: string,
  { deploy = {} }: ComposeService,
  replicas: number,
  { view: file, path, source }: LocatedMount,
): void {
  if (replicas > 1) {
    const message = say(
      '{0} tasks of "{1}" write to "{2}" where they share a node or the storage. That destroys a database.',
      replicas,
      name,
      source,
    );
    report.add(file, path, 'warning', 'shared-data', message);
    return;
  }
  const order: Path = ['services', name, 'deploy', 'update_config', 'order'];
  if (deploy.update_config?.order !== 'start-first') return;
  const message = say(
    'During an update, the new task of "{0}" opens "{1}" while the old one still writes to it. Use "stop-first".',
    name,
    source,
  );
  const fixes = [changeTo(view, order, 'stop-first')];
  report.add(view, order, 'warning', 'shared-data', message, { fixes });
}
