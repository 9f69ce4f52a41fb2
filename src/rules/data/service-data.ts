// Finds out where each service of a stack keeps its data, and whether its tasks may leave that place.
import type { ContainerSpec, Mount, Node } from '../../api';
import type { DataPlace } from '../../observation/data/mounts';
import { dataPlaceOf, hasFilesPerSlot, isPerTask } from '../../observation/data/mounts';
import { isDatabase } from '../../observation/data/servers';
import { memoizeByObject } from '../../simulation/runtime/once';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import type { Demand } from '../../stack/checks/cluster/capacity';
import { capacityFor, demandOf } from '../../stack/checks/cluster/capacity';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { descriptionLabelOf } from '../../stack/checks/effective-service';
import type { StackView } from '../../stack/checks/stack-view';
import { splitMount } from '../../stack/compose/mounts';
import type { ComposeMount, ComposeService } from '../../stack/compose/types';
import { hasUnknownPart, readValue } from '../../stack/compose/unknown';
import { convertMount } from '../../stack/convert/mounts';
import { withStackLabel } from '../../stack/convert/namespace';
import { mayHoldDatabase } from '../../stack/data/stored-data';
import type { Path } from '../../stack/yaml/values';
import type { FileFacts } from '../in-files';

/** The number of nodes that can run the tasks of some services: one, surely several, or perhaps several. */
export type NodeSpread = 'one' | 'some' | 'perhaps';

export interface LocatedMount {
  readonly mount: Mount;
  /** Undefined if an unset variable decides it. */
  readonly place: DataPlace | undefined;
  readonly view: StackView;
  readonly path: Path;
  /** The source as written in the file. */
  readonly source: string;
}

export interface ServiceData {
  readonly name: string;
  readonly service: ComposeService;
  /** Undefined for a global service. */
  readonly replicas: number | undefined;
  readonly container: ContainerSpec;
  /** True if `container` has all of the service's mounts. */
  readonly isWhole: boolean;
  readonly nodes: NodeSpread;
  /** The mounts with a source that a task leaves behind when it moves. */
  readonly leftBehind: readonly LocatedMount[];
  /** The paths of the deploying machine that some of its tasks can't have, whether or not they hold data. */
  readonly missingPaths: readonly LocatedMount[];
  /** True if its constraints allow only workers, and choose none of them. */
  readonly isOnAnyWorker: boolean;
  /** True if an unset variable decides whether the nodes share one of the mounts. */
  readonly hasUnknownPlace: boolean;
  /** The mount with a database's files, unless each of its tasks has its own. */
  readonly commonFiles: LocatedMount | undefined;
}

/** Lists the services whose tasks last. */
export const listServiceData = memoizeByObject(({ view, cluster }: FileFacts) =>
  view.services.flatMap(([name, service]): ServiceData | [] => {
    const replicas = view.replicasOf(service);
    if (replicas === 0 || service.deploy?.mode?.endsWith('-job')) return [];

    const program = programOf(service);
    const mounts = (service.volumes ?? []).flatMap((mount) => locateMount(view, name, mount, program, cluster) ?? []);
    const container = { ...program, Mounts: mounts.map(({ mount }) => mount) };
    const isWhole = mounts.length === (service.volumes?.length ?? 0);

    // Another rule reports anonymous volumes.
    const named = mounts.filter(({ mount }) => mount.Source);
    const demand = named.length > 0 && knownDemandOf(service);
    const nodes = demand ? nodeSpreadOf([demand], cluster?.nodes) : 'one';
    const isOnAnyWorker = demand ? allowsAnyWorker(demand) : false;

    // A replica that a node rejects is tried on another one, so a folder with data is only a risk, unless no node has it.
    const needsEachNode = isOnAnyWorker || (nodes !== 'one' && replicas === undefined);
    const isMissing = (mount: LocatedMount) =>
      (needsEachNode && isOfCheckout(mount)) ||
      (nodes !== 'one' && isRelativeBind(mount) && mount.place === 'disposable');
    const leftBehind = nodes === 'one' ? [] : named.filter((mount) => !isMissing(mount));

    const files = named.find(({ mount }) => holdsFiles(mount));
    const isCommon = files && isDatabase(container, view.sources?.images) && !isApart(service, replicas, files);
    const hasUnknownPlace = named.some(({ mount, place }) => place === undefined && holdsFiles(mount));
    return {
      name,
      service,
      replicas,
      container,
      isWhole,
      nodes,
      leftBehind,
      missingPaths: named.filter(isMissing),
      isOnAnyWorker,
      hasUnknownPlace,
      commonFiles: isCommon ? files : undefined,
    };
  }),
);

/** The deploying machine makes such a path absolute, also one in the home folder. */
const isRelativeBind = ({ mount, source }: LocatedMount): boolean => mount.Type === 'bind' && !source.startsWith('/');

const isOfCheckout = ({ mount, source }: LocatedMount): boolean => mount.Type === 'bind' && source.startsWith('.');

function allowsAnyWorker(demand: Demand): boolean {
  const excludesManagers = demand.constraints.some(
    ({ key, operator, value }) =>
      key.toLowerCase() === 'node.role' && value.toLowerCase() === (operator === '==' ? 'worker' : 'manager'),
  );
  return excludesManagers && nodeSpreadOf([demand], undefined) !== 'one';
}

function isApart(service: ComposeService, replicas: number | undefined, { mount, place }: LocatedMount): boolean {
  if (replicas === undefined || (hasFilesPerSlot(mount, programOf(service)) && replicas > 1)) return true;

  // With one task per node, each task has its own local files.
  return service.deploy?.placement?.max_replicas_per_node === 1 && place !== 'shared';
}

/** Returns the part of a service's spec that shows which program it runs. */
export function programOf(service: ComposeService): ContainerSpec {
  const { image, entrypoint, command, environment = {}, configs = [] } = service;

  return {
    Image: image,
    Command: entrypoint,
    Args: command,
    Env: Object.entries(environment).map((pair) => pair.join('=')),
    Configs: configs.map(({ source = '', target = source }) => ({
      ConfigID: '',
      ConfigName: source,
      File: { Name: target, UID: '0', GID: '0', Mode: 0 },
    })),
    Labels: withStackLabel('', descriptionLabelOf(service) ?? {}),
  };
}

const holdsFiles = (mount: Mount): boolean => mayHoldDatabase(mount) && !isPerTask(mount);

/** Returns undefined for placement settings that are invalid or unknown. */
export function knownDemandOf(service: ComposeService): Demand | undefined {
  const demand = demandOf(service);
  return hasUnknownPart(demand?.constraints) ? undefined : demand;
}

export function nodeSpreadOf(demands: readonly Demand[], nodes: readonly Node[] | undefined): NodeSpread {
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

/** Returns undefined for a mount that is invalid, or whose target is unknown. */
export function locateMount(
  stack: StackView,
  service: string,
  given: ComposeMount,
  program: ContainerSpec,
  cluster: ClusterView | undefined,
): LocatedMount | undefined {
  if (!given.target || hasUnknownPart(given.target)) return undefined;

  const { view, path } = stack.itemOf(service, 'volumes', given);
  const raw = view.at(path);
  const source = String(
    typeof raw === 'string' ? splitMount(raw)[0] : (view.at([...path, 'source']) ?? given.source ?? ''),
  );

  // Judge a relative path as it is written, because the stack may be deployed from another folder.
  const written = given.type === 'bind' && source.startsWith('.') ? { ...given, source } : given;
  // An unknown source has no declaration, and may as well be a path.
  const isUnknownVolume = given.type === 'volume' && hasUnknownPart(given.source);
  try {
    const mount = isUnknownVolume
      ? { Source: source, Target: given.target, ReadOnly: given.read_only }
      : convertMount(written, stack.config.volumes, '');
    return { mount, place: findPlace(mount, program, cluster, stack.sources?.images), view, path, source };
  } catch {
    return undefined;
  }
}

const rootFolder = /^\/[^/]+\//;
const lastName = /\/[^/]/;

function findPlace(
  mount: Mount,
  program: ContainerSpec,
  cluster: ClusterView | undefined,
  images: string | undefined,
): DataPlace | undefined {
  const { isKnown, knownParts } = readValue(mount.Source ?? '');
  if (isKnown || mount.Type === 'volume') return dataPlaceOf(mount, program, cluster?.volumes, images);

  // A path's start says on which disk it lies, and its last name what it holds.
  const isPlaceKnown =
    knownParts[0].startsWith('.') || (rootFolder.test(knownParts[0]) && lastName.test(knownParts.at(-1) ?? ''));
  // The name of a variable says nothing about its value.
  const Source = knownParts.join('x');
  return isPlaceKnown ? dataPlaceOf({ ...mount, Source }, program, undefined, images) : undefined;
}
