import type { ContainerSpec, Mount, Node } from '../../../api';
import type { DataPlace } from '../../../observation/data/mounts';
import { dataPlaceOf, isPerSlot, isPerTask } from '../../../observation/data/mounts';
import { isAppendOnlyRedis, isDatabase } from '../../../observation/data/servers';
import { shortList } from '../../../observation/finding';
import type { Report } from '../../../rules/check/report';
import { sameSpec } from '../../../simulation/swarm/orchestrator/spec-equality';
import { unsetText } from '../../compose/interpolate';
import { splitMount } from '../../compose/mounts';
import type { ComposeMount, ComposeService } from '../../compose/types';
import { convertMount } from '../../convert/mounts';
import { withStackLabel } from '../../convert/namespace';
import { findCommonVolumes } from '../../data/common-volumes';
import { mayHoldDatabase, unmountedDataFolder, unreplicatedDataOf } from '../../data/stored-data';
import type { Path } from '../../yaml/values';
import { changeTo } from '../change-to';
import type { Demand } from '../cluster/capacity';
import { capacityFor, demandOf } from '../cluster/capacity';
import type { ClusterView } from '../cluster/cluster-view';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';

/** Reports data that a task leaves behind when it moves to another node, and data that two tasks write at once. */
export function checkLocalData(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  checkCommonVolumes(view, report, cluster);

  for (const [name, service] of view.services) {
    const replicas = view.replicasOf(service);
    if (replicas === 0 || service.deploy?.mode?.endsWith('-job')) continue;

    const program = programOf(service);
    const mounts = (service.volumes ?? []).flatMap((mount) => locateMount(view, name, mount, program, cluster) ?? []);
    const container = { ...program, Mounts: mounts.map(({ mount }) => mount) };
    const isWhole = mounts.length === (service.volumes?.length ?? 0);
    if (isWhole) checkUnmountedData(view, report, name, container);

    // Another rule reports anonymous volumes.
    const named = mounts.filter(({ mount }) => mount.Source);
    const demand = named.length > 0 && knownDemandOf(service);
    const nodes = demand ? nodeSpreadOf([demand], cluster?.nodes) : 'one';
    const movable = (wanted: DataPlace) => named.filter(({ place }) => place === wanted && nodes !== 'one');
    const losable = movable('node');
    reportPaths(report, name, movable('disposable').filter(isRelativeBind), nodes);
    if (replicas === undefined) {
      checkGlobal(report, name, losable, nodes);
      continue;
    }
    if (losable.length > 0) reportMove(report, name, losable, nodes);
    else reportUnknownStorage(report, name, movable('unknown'));

    const data = isDatabase(container, view.sources?.images) ? named.find(({ mount }) => holdsFiles(mount)) : undefined;
    // With one task per node, each task has its own local files.
    const isAlone = service.deploy?.placement?.max_replicas_per_node === 1;
    const isApart = !data || (isPerSlot(data.mount) && replicas > 1) || (isAlone && data.place !== 'shared');
    if (!isApart) checkConcurrentWriters(view, report, name, service, replicas, data);
    else if (isWhole && replicas > 1 && unreplicatedDataOf(container, cluster?.volumes, view.sources?.images))
      reportSplit(view, report, name, replicas);
  }
}

/** Reports each local volume whose services may run on different nodes. A global service is meant to have one on each. */
function checkCommonVolumes(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  const uses = [...view.services].flatMap(([service, settings]) => {
    const demand = settings.volumes?.length && !settings.deploy?.mode?.startsWith('global') && knownDemandOf(settings);
    if (!demand) return [];

    const container = programOf(settings);
    const mounts = (settings.volumes ?? []).flatMap(
      (mount) => locateMount(view, service, mount, container, cluster) ?? [],
    );
    return mounts.map((located) => ({ ...located, service, container, demand }));
  });

  for (const [, same] of findCommonVolumes(uses, cluster?.volumes)) {
    const last = same.at(-1);
    const nodes = nodeSpreadOf(
      same.map(({ demand }) => demand),
      cluster?.nodes,
    );
    if (!last || nodes === 'one') continue;

    const message = say(
      'The services {0} mount "{1}", but may run on different nodes, where they don’t see each other’s files. Constrain them to the same node.',
      shortList(same.map(({ service }) => `"${service}"`)),
      last.source,
    );
    report.add(last.view, last.path, nodes === 'perhaps' ? 'note' : 'warning', 'split-volume', message);
  }
}

/** Returns the part of a service's spec that shows which program it runs. */
const programOf = ({ image, entrypoint, command, environment = {}, configs = [] }: ComposeService): ContainerSpec => ({
  Image: image,
  Command: entrypoint,
  Args: command,
  Env: Object.entries(environment).map((pair) => pair.join('=')),
  Configs: configs.map(({ source = '', target = source }) => ({
    ConfigID: '',
    ConfigName: source,
    File: { Name: target, UID: '0', GID: '0', Mode: 0 },
  })),
  Labels: withStackLabel('', {}),
});

const holdsFiles = (mount: Mount): boolean => mayHoldDatabase(mount) && !isPerTask(mount);

/** Returns true for a bind mount relative to the stack file, which exists only on the deploying machine. */
const isRelativeBind = ({ mount, source }: LocatedMount): boolean => mount.Type === 'bind' && !source.startsWith('/');

/** Reports relative bind mounts that risk no data, but make every node that lacks the path reject the task. */
function reportPaths(report: Report, name: string, mounts: readonly LocatedMount[], nodes: NodeSpread): void {
  for (const { view, path, source } of mounts) {
    const message = say(
      'The path "{0}" exists only on the machine that you deploy from. Other nodes reject the tasks of "{1}". Use a config or a volume.',
      source,
      name,
    );
    report.add(view, path, nodes === 'perhaps' ? 'note' : 'warning', 'local-path', message);
  }
}

function checkUnmountedData(view: StackView, report: Report, name: string, container: ContainerSpec): void {
  const folder = unmountedDataFolder(container, view.sources?.images);
  if (folder === undefined) return;

  if (isAppendOnlyRedis(container)) {
    const message = say(
      '"{0}" saves its data with --appendonly, but has no volume, so each new task starts empty. Mount a volume at {1}.',
      name,
      folder,
    );
    report.add(view, ['services', name, 'command'], 'warning', 'no-volume', message, { key: true });
    return;
  }

  // A database without any volume may be meant for tests. A volume at the wrong path shows that the data should last.
  const severity = container.Mounts?.some(mayHoldDatabase) ? 'warning' : 'note';
  const message = say(
    '"{0}" keeps its data in {1}, but has no named volume at that path, so each new task starts empty. Mount one there.',
    name,
    folder,
  );
  report.add(view, ['services', name, 'image'], severity, 'no-volume', message);
}

function reportUnknownStorage(report: Report, name: string, mounts: readonly LocatedMount[]): void {
  const [first] = mounts;
  if (!first) return;

  const message = say(
    'The file doesn’t show whether the nodes share {0}. If they don’t, a task of "{1}" that moves leaves its data behind.',
    mounts.map(({ source }) => `"${source}"`).join(', '),
    name,
  );
  report.add(first.view, first.path, 'note', 'local-data', message, { group: { key: 'unknown' } });
}

function reportSplit(view: StackView, report: Report, name: string, replicas: number): void {
  const message = say(
    'Each of the {0} tasks of "{1}" is a database with its own data, so clients get different answers. Run one replica, or set up replication.',
    replicas,
    name,
  );
  report.add(view, ['services', name, 'deploy', 'replicas'], 'warning', 'split-data', message);
}

/**
 * Reports a global service's relative bind mounts. Per-node folders are intended, but a relative path exists on one
 * machine only.
 */
function checkGlobal(report: Report, name: string, mounts: readonly LocatedMount[], nodes: NodeSpread): void {
  for (const { view, mount, path, source } of mounts) {
    if (mount.Type !== 'bind' || !source.startsWith('.')) continue;
    const message = say(
      '"{0}" runs on every node, but "{1}" exists only on the machine that you deploy from. The other nodes reject its tasks. Use a config.',
      name,
      source,
    );
    report.add(view, path, nodes === 'perhaps' ? 'note' : 'warning', 'local-data', message);
    return;
  }
}

/** The number of nodes that can run the tasks of some services: one, surely several, or perhaps several. */
type NodeSpread = 'one' | 'some' | 'perhaps';

/** Returns undefined for invalid placement settings, which other rules report. */
function knownDemandOf(service: ComposeService): Demand | undefined {
  const demand = demandOf(service);
  return demand?.constraints.some(({ key, value }) => `${key}${value}`.includes(unsetText)) ? undefined : demand;
}

function nodeSpreadOf(demands: readonly Demand[], nodes: readonly Node[] | undefined): NodeSpread {
  if (nodes) {
    const suitable = nodes.filter((node) => demands.some((demand) => capacityFor(demand, [node])[0]?.tasks));
    return suitable.length > 1 ? 'some' : 'one';
  }

  const [first = [], ...others] = demands.map(({ constraints }) => constraints);
  const constraints = first.filter((constraint) =>
    others.every((list) => list.some((other) => sameSpec(other, constraint))),
  );
  const choosing = constraints.filter(({ operator, key }) => operator === '==' && !/^node\.platform\./i.test(key));
  // Assume one node: users usually put such a label only on the node that has the data.
  if (choosing.some(({ key }) => /^node\.(id|hostname|ip)$|^(node|engine)\.labels\./i.test(key))) return 'one';
  return choosing.length > 0 ? 'perhaps' : 'some';
}

interface LocatedMount {
  readonly mount: Mount;
  readonly place: DataPlace;
  readonly view: StackView;
  readonly path: Path;
  /** The source as written in the file. */
  readonly source: string;
}

/** Returns undefined for a mount that is invalid or has an unset variable, which other rules report. */
function locateMount(
  stack: StackView,
  service: string,
  given: ComposeMount,
  program: ContainerSpec,
  cluster: ClusterView | undefined,
): LocatedMount | undefined {
  if (!given.target || `${given.source}${given.target}`.includes(unsetText)) return undefined;

  const { view, path } = stack.itemOf(service, 'volumes', given);
  const raw = view.at(path);
  const source = String(
    typeof raw === 'string' ? splitMount(raw)[0] : (view.at([...path, 'source']) ?? given.source ?? ''),
  );

  // Judge a relative path as it is written, because the stack may be deployed from another folder.
  const written = given.type === 'bind' && source.startsWith('.') ? { ...given, source } : given;
  try {
    const mount = convertMount(written, stack.config.volumes, '');
    return { mount, place: dataPlaceOf(mount, program, cluster?.volumes), view, path, source };
  } catch {
    return undefined;
  }
}

/** Reports all of a service's node-local mounts in one message, at the first mount. */
function reportMove(report: Report, service: string, mounts: readonly LocatedMount[], nodes: NodeSpread): void {
  const sources = [...new Set(mounts.map(({ source }) => source))];
  const [{ view, mount, path }] = mounts as [LocatedMount];
  const group = { key: 'moves' };
  const [source] = sources as [string];
  const severity = nodes === 'perhaps' ? 'note' : 'warning';
  if (sources.length > 1) {
    const all = sources.map((mountSource) => `"${mountSource}"`).join(', ');
    const message =
      nodes === 'perhaps'
        ? say(
            'The data in {0} stays on one node. If the constraints of "{1}" allow several nodes, a task that moves to another node loses access to the data.',
            all,
            service,
          )
        : say(
            'Each node has its own copy of {0}. A task of "{1}" that moves to another node finds different data there, or doesn’t start.',
            all,
            service,
          );
    report.add(view, path, severity, 'local-data', message, { group });
    return;
  }
  const isVolume = mount.Type === 'volume';
  const message =
    nodes === 'perhaps'
      ? say(
          'The data in "{0}" stays on one node. If the constraints of "{1}" allow several nodes, a task that moves to another node loses access to the data.',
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
            'Each node has its own copy of "{0}". A task of "{1}" on another node finds different data there, or doesn’t start.',
            source,
            service,
          );
  report.add(view, path, severity, 'local-data', message, { group });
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
      'If the {0} tasks of "{1}" share a node or its storage, they write to the same files in "{2}". That corrupts a database.',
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
