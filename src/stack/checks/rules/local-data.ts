import type { Node } from '../../../api';
import { parseReference } from '../../../formats/reference';
import { nodeMatches, parseConstraints } from '../../../swarm/constraint';
import { unsetText } from '../../compose/interpolate';
import type { ComposeMount, ComposeService } from '../../compose/types';
import type { Path } from '../../yaml/values';
import { changeTo } from '../change-to';
import type { ClusterView } from '../cluster/cluster-view';
import { say } from '../diagnostic';
import type { Report } from '../report';
import type { StackView } from '../stack-view';

/** Data that a task leaves behind when it moves to another node, and data that two tasks write at once. */
export function checkLocalData(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  for (const [name, service] of view.services) {
    const replicas = view.replicasOf(service);
    if (replicas === 0 || service.deploy?.mode?.endsWith('-job')) continue;
    const mounts = (service.volumes ?? []).map((mount, index) => ({ mount, path: pathOf(view, name, mount, index) }));
    const nodes = nodesFor(service, cluster?.nodes);
    checkAppendOnly(view, report, name, service);
    if (replicas === undefined) {
      if (nodes !== 'one') checkGlobal(view, report, name, mounts, nodes);
      continue;
    }
    const local =
      nodes === 'one' ? [] : mounts.filter(({ mount, path }) => isLocal(view, path, mount) && !isCache(service, mount));
    if (local.length > 0) reportMove(view, report, name, local, nodes);
    const data = isDatabase(service) ? mounts.find(({ mount }) => isDataDirectory(mount)) : undefined;
    // With one task to a node, each has files of its own.
    const alone = service.deploy?.placement?.max_replicas_per_node === 1;
    const apart = alone && data !== undefined && isLocal(view, data.path, data.mount);
    if (data && !apart) checkTwice(view, report, name, service, replicas, data);
  }
}

const isRedis = ({ image = '' }: ComposeService): boolean => /(?:^|\/)(?:redis|valkey|keydb)(?:[:@]|$)/.test(image);
const appendsOnly = ({ command = [] }: ComposeService): boolean => /--appendonly[ ="']+yes/i.test(command.join(' '));

/** A volume that fills again by itself. Redis counts as a cache unless its command asks it to keep data. */
const isCache = (service: ComposeService, { type, source, target }: ComposeMount): boolean =>
  type === 'volume' &&
  (/cache/i.test(`${source} ${target}`) ||
    (isRedis(service) && !appendsOnly(service) && !/--save \d|\.conf/.test(service.command?.join(' ') ?? '')));

function checkAppendOnly(view: StackView, report: Report, name: string, service: ComposeService): void {
  if (!isRedis(service) || !appendsOnly(service)) return;
  if (service.volumes?.some(({ type, target = '' }) => type !== 'tmpfs' && !otherThanData.test(target))) return;
  const message = say(
    '"{0}" saves its data with --appendonly, but has no volume, so each new task starts empty. Mount a volume at /data.',
    name,
  );
  report.add(view, ['services', name, 'command'], 'warning', 'no-volume', message, { key: true });
}

/** A global service wants each node's own folders, but a path beside the stack file is on one machine. */
function checkGlobal(view: StackView, report: Report, name: string, mounts: readonly Placed[], nodes: Choice): void {
  for (const { mount, path } of mounts) {
    const source = written(view, path, mount.source ?? '');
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

/** Where a mount stands: short forms and long ones are items of the same list. */
function pathOf(view: StackView, service: string, { target }: ComposeMount, index: number): Path {
  const path: Path = ['services', service, 'volumes', index];
  return view.has(path) || !target ? path : ['services', service, 'volumes'];
}

/** Whether one node may have the service's tasks, surely several, or perhaps several. */
type Choice = 'one' | 'some' | 'perhaps';

function nodesFor({ deploy }: ComposeService, nodes: readonly Node[] | undefined): Choice {
  const texts = deploy?.placement?.constraints ?? [];
  let constraints: ReturnType<typeof parseConstraints>;
  try {
    constraints = parseConstraints(texts);
  } catch {
    return 'one'; // That is told elsewhere.
  }
  if (texts.some((text) => text.includes(unsetText))) return 'one';
  if (nodes) {
    const fitting = nodes.filter((node) => nodeMatches(constraints, { ...node, Role: node.Spec.Role }));
    return fitting.length > 1 ? 'some' : 'one';
  }
  const choosing = constraints.filter(({ operator, key }) => operator === '==' && !/^node\.platform\./i.test(key));
  // People put such a label on the one node that has the data.
  if (choosing.some(({ key }) => /^node\.(id|hostname|ip)$|^(node|engine)\.labels\./i.test(key))) return 'one';
  return choosing.length > 0 ? 'perhaps' : 'some';
}

/** Paths that each machine has, with contents of its own. */
export const everywhere =
  /^\/(|dev|proc|sys|boot|tmp|run|var\/run|lib\/modules|var\/log|var\/lib\/docker|etc\/(localtime|timezone|hostname|os-release|machine-id|passwd|group|hosts|resolv\.conf|ssl|docker)|usr\/(share\/zoneinfo|share\/ca-certificates|bin\/docker))(\/|$)/;
/** Folders where people mount storage that all machines share. */
const shared =
  /^\/(mnt|media|net)\/|nfs|efs|cifs|smb|gluster|ceph|lustre|moosefs|seaweed|beegfs|longhorn|shared?\b|storage/i;

function isLocal(view: StackView, path: Path, { type, source = '', target = '' }: ComposeMount): boolean {
  // Templates give each task a volume of its own.
  if (source === '' || target === '' || source.includes('{{') || source.includes(unsetText)) return false;
  // A folder beside the stack file is on the machine that has the file, wherever that is.
  const isBeside = !written(view, path, source).startsWith('/');
  if (type === 'bind') return isBeside || (!everywhere.test(source) && !shared.test(source));
  const volume = view.config.volumes[source];
  if (type !== 'volume' || !volume || volume.external) return false;
  const { driver = 'local', driver_opts: options = {} } = volume;
  if (driver !== 'local') return false;
  const { type: kind = '', o = '', device = '' } = options;
  if (kind !== '' && !/^(none|tmpfs|ext\d|xfs|btrfs)$/.test(kind)) return false;
  return kind !== 'tmpfs' && !/\baddr=/.test(o) && !shared.test(device) && !device.startsWith(':');
}

/** As the file has it: relative paths were made absolute. */
function written(view: StackView, path: Path, source: string): string {
  const raw = view.at(path);
  const text = typeof raw === 'string' ? raw.split(':')[0]! : (view.at([...path, 'source']) ?? source);
  return String(text);
}

interface Placed {
  readonly mount: ComposeMount;
  readonly path: Path;
}

/** One message for a service, at the first of its mounts. */
function reportMove(view: StackView, report: Report, service: string, mounts: readonly Placed[], nodes: Choice): void {
  const sources = [...new Set(mounts.map(({ mount, path }) => written(view, path, mount.source!)))];
  const [{ mount, path }] = mounts as [Placed];
  const [source] = sources as [string];
  const severity = nodes === 'perhaps' ? 'information' : 'warning';
  if (sources.length > 1) {
    const all = sources.map((one) => `"${one}"`).join(', ');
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
    report.add(view, path, severity, 'local-data', message);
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
  report.add(view, path, severity, 'local-data', message);
}

/** Images whose servers want their files for themselves. */
const databases = new Set(
  `postgres postgresql postgis timescaledb pgvector mysql mysql-server mariadb percona mongo mongodb redis valkey keydb influxdb
  elasticsearch opensearch couchdb cassandra scylla neo4j rabbitmq clickhouse-server clickhouse etcd prometheus victoria-metrics zookeeper
  kafka nats minio cockroach consul vault loki grafana grafana-oss grafana-enterprise gitea forgejo vaultwarden jenkins portainer
  portainer-ce portainer-ee sonarqube uptime-kuma n8n gitlab-ce gitlab-ee meilisearch qdrant`.split(/\s+/),
);

function isDatabase({ image = '' }: ComposeService): boolean {
  try {
    const { repository } = parseReference(image);
    const last = repository.split('/').at(-1)!;
    return databases.has(last) || repository === 'mcr.microsoft.com/mssql/server';
  } catch {
    return false;
  }
}

/** Where images have no data of their own: configuration, scripts, certificates, backups, logs. */
const otherThanData =
  /^\/(etc|docker-entrypoint|run|var\/run|var\/log|tmp|opt\/certs)|conf|cert|backup|dump|log|plugin|init|script|\.\w{2,5}$/i;

function isDataDirectory({ type, source = '', target = '', read_only }: ComposeMount): boolean {
  if (read_only || source === '' || source.includes('{{') || (type !== 'volume' && type !== 'bind')) return false;
  return !otherThanData.test(target);
}

function checkTwice(
  view: StackView,
  report: Report,
  name: string,
  { deploy = {} }: ComposeService,
  replicas: number,
  { mount, path }: Placed,
): void {
  const source = written(view, path, mount.source!);
  if (replicas > 1) {
    const message = say(
      '{0} tasks of "{1}" write to "{2}" where they share a node or the storage. That destroys a database.',
      replicas,
      name,
      source,
    );
    report.add(view, path, 'warning', 'shared-data', message);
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
