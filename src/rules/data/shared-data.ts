import type { Mount, ServiceSpec } from '../../api';
import { hasFilesPerSlot } from '../../observation/data/mounts';
import { isDatabase } from '../../observation/data/servers';
import { stackOf } from '../../observation/observation';
import { replicasOf } from '../../observation/slots';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { TrialService } from '../../stack/change/changed-service';
import { nodesFor } from '../../stack/change/changed-service';
import { changeTo } from '../../stack/checks/change-to';
import type { Neighbours } from '../../stack/checks/discovery/neighbours';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposeMount, ComposeService } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { convertMount } from '../../stack/convert/mounts';
import { shortName } from '../../stack/convert/namespace';
import { mayHoldDatabase, storedDataOf } from '../../stack/data/stored-data';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, effectOf, startingServices } from '../on-copy';
import type { Writer } from './common-files';
import { findCommonFiles, listServerFiles } from './common-files';
import type { LocatedMount } from './service-data';
import { listServiceData, programOf } from './service-data';

export const sharedData: Cause = {
  code: 'shared-data',
  errorTexts: [/Unable to lock \.\/ibdata1|DBPathInUse: |Can't lock aria control file/],
  level: 'harm',
  mayExplainFailure: true,
  inFiles: checkWriters,
  decidedBy: ['mode', 'placement', 'replicas', 'update_config', 'volume', 'volumes'],
  page: {
    title: 'Two tasks write to the same data',
    what: 'If two database servers open the same files, they corrupt the data, or the second server doesn’t start.',
    rule: 'All tasks of a service on a node use the same volume or folder. With `start-first`, the old task still runs when the new task opens the same files.',
    details: [
      'The two servers may belong to different services or stacks. Without `--prune`, a renamed service goes on running beside its successor, so remove it before you deploy.',
      'Each update of such a database with `start-first` is harm, however long it has had that setting.',
      'A plan also reports a doubt for any other service that writes to a local volume, if it is updated with `start-first` or gets another replica. Setting `max_replicas_per_node` to 1 keeps replicas apart.',
    ],
    fix: 'Run one task with `order: stop-first`. If you need several servers, give each one its own service or volume, and let the database replicate its data.',
    example: 'services:\n  db:\n    volumes: [{type: volume, source: "db-{{.Task.Slot}}", target: /var/lib/mysql}]',
  },
  onCopy: findSecondWriters,
};

/** Reports a database's files that two tasks write at once. */
function checkWriters(facts: FileFacts, report: Report): void {
  for (const { name, service, replicas = 0, commonFiles } of listServiceData(facts))
    if (commonFiles) checkConcurrentWriters(facts.view, report, name, service, replicas, commonFiles);

  checkOtherServices(facts, report);
}

interface WriterInFile extends Writer {
  readonly view: StackView;
  readonly name: string;
  /** The written form of each mount of `container`. */
  readonly written: readonly ComposeMount[];
  /** Where its server's files are. Only services with a common location need a closer look. */
  readonly locations: readonly string[];
}

/** Another rule reports an invalid mount, and one with an unknown source has no declaration. */
function convertIfValid({ name, loaded, config }: StackView, given: ComposeMount): Mount[] {
  try {
    return [convertMount(given, config.volumes, name ?? loaded.sources[0]?.name ?? '')];
  } catch {
    return [];
  }
}

const listWriters = memoizeByObject((view: StackView) =>
  view.services.flatMap(([name, service]): WriterInFile | [] => {
    const { volumes = [], deploy } = service;
    if (volumes.length === 0 || view.replicasOf(service) === 0 || deploy?.mode?.endsWith('-job')) return [];

    const converted = volumes.flatMap((given) => convertIfValid(view, given).map((mount) => ({ given, mount })));
    const container = { ...programOf(service), Mounts: converted.map(({ mount }) => mount) };
    const constraints = deploy?.placement?.constraints ?? [];
    const locations = listServerFiles(container, view.sources?.images).map(({ location }) => location);
    return { view, name, written: converted.map(({ given }) => given), constraints, container, locations };
  }),
);

/** The services of all stacks that are checked together, in their order, by each location of their files. */
const indexWriters = memoizeByObject(({ stacks }: Neighbours) => {
  const writers = stacks.flatMap(listWriters);
  const uses = writers.flatMap((writer, position) =>
    writer.locations.map((location) => ({ writer, position, location })),
  );
  return Map.groupBy(uses, ({ location }) => location);
});

/** Reports the later of two services of a stack, and a service of each of two stacks that are deployed together. */
function checkOtherServices({ view, neighbours, project, cluster }: FileFacts, report: Report): void {
  const known = { nodes: cluster?.nodes, images: view.sources?.images };
  const isBeside = ({ view: other }: WriterInFile) =>
    project !== undefined && other.name !== view.name && neighbours.stacksBeside(view).includes(other);

  for (const writer of listWriters(view)) {
    const uses = writer.locations.flatMap((location) => indexWriters(neighbours).get(location) ?? []);
    const rivals = uses.sort((a, b) => a.position - b.position).map((use) => use.writer);
    const ownEarlier = rivals.slice(0, rivals.indexOf(writer)).filter((other) => other.view === view);

    for (const other of [...ownEarlier, ...rivals.filter(isBeside)]) {
      const { mount } = findCommonFiles(writer, other, known) ?? {};
      const written = mount && writer.written[writer.container.Mounts?.indexOf(mount) ?? -1];
      // A variable may have another value in each stack.
      if (!written || (other.view !== view && hasUnknownPart([mount, writer.constraints]))) continue;

      const message = say(
        'If "{0}" and "{1}" share a node or its storage, both write to the same files in "{2}". That corrupts a database.',
        writer.name,
        other.view === view ? other.name : (other.view.fullName(other.name) ?? other.name),
        written.source ?? '',
      );
      const item = view.itemOf(writer.name, 'volumes', written);
      report.add(item.view, item.path, 'harm', message);
      break;
    }
  }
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
    report.add(file, path, 'harm', message);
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
  report.add(view, order, 'harm', message, { fixes });
}

/** Matches the targets of mounts that hold settings or a single file, which programs rarely lock. */
const unlockedTarget = /^\/etc\/|\.\w+$/;

function* findSecondWriters(facts: ChangeFacts): Generator<Problem> {
  const others = listServicesOutsideFiles(facts);

  for (const service of startingServices(facts)) {
    yield* findSecondWriter(service, facts);
    yield* findRunningWriter(service, others, facts);
  }
}

const lasts = ({ Mode }: ServiceSpec): boolean =>
  !Mode?.ReplicatedJob && !Mode?.GlobalJob && Mode?.Replicated?.Replicas !== 0;

/** Returns the services that run on after a change, although the deployed files don't have them. */
function listServicesOutsideFiles({ cluster, services, written, deployedStacks }: ChangeFacts): ServiceSpec[] {
  const specs = (cluster?.services ?? []).map(({ Spec }) => Spec).filter(lasts);

  return specs.filter((Spec) => {
    const stack = stackOf({ Spec }) ?? '';
    if (!deployedStacks?.has(stack)) return !services.some(({ name }) => name === Spec.Name);

    const isInFiles = Object.hasOwn(deployedStacks.get(stack)?.services ?? {}, shortName(stack, Spec.Name));
    return !isInFiles && written?.has(Spec.Name);
  });
}

const writerOf = ({ TaskTemplate }: ServiceSpec): Writer => ({
  container: TaskTemplate.ContainerSpec ?? {},
  constraints: TaskTemplate.Placement?.Constraints ?? [],
});

/** Reports a server that a change starts on the files of one of the `others`. */
function* findRunningWriter(
  { name, before, wanted }: TrialService,
  others: readonly ServiceSpec[],
  { cluster, images, isPresumedWorking }: ChangeFacts,
): Generator<Problem> {
  const known = {
    nodes: isPresumedWorking ? undefined : cluster?.nodes,
    images: withImageRecords(images, cluster?.images),
  };
  const findShared = (spec: ServiceSpec | undefined, other: ServiceSpec) =>
    spec && lasts(spec) ? findCommonFiles(writerOf(spec), writerOf(other), known) : undefined;

  for (const other of others) {
    const data = findShared(wanted, other);
    if (!data || findShared(before?.Spec, other)) continue;

    const message = say(
      '{0} can open {1} while {2} goes on running and writes to the same files. That corrupts a database.',
      name,
      data.name,
      other.Name,
    );
    const fix = say('Remove the service {0} before you deploy, or give {1} its own volume.', other.Name, name);
    yield effectOf(sharedData, [name], message, fix);
  }
}

/** Reports a change that lets two tasks write to the same files. Only of a database do we know that this does harm. */
function* findSecondWriter(
  { name, before, running, wanted, rollout }: TrialService,
  { cluster, images }: ChangeFacts,
): Generator<Problem> {
  if (!before || !cluster) return;

  const { ContainerSpec: container = {}, Placement } = wanted.TaskTemplate;
  const replicas = wanted.Mode?.Replicated?.Replicas ?? 0;
  const overlaps =
    Boolean(rollout?.updates.length) && running.length > 0 && wanted.UpdateConfig?.Order === 'start-first';
  const grows = replicas > Math.max(1, replicasOf(before));
  if (!overlaps && !grows) return;

  const meetOnNode = Placement?.MaxReplicas !== 1 && (overlaps || replicas > nodesFor(wanted, cluster).length);
  const sharesNode = new Set(running.map(({ NodeID }) => NodeID)).size < running.length;
  const known = withImageRecords(images, cluster.images);
  const isServer = isDatabase(container, known);

  const contested = storedDataOf(container, cluster.volumes, known).filter(({ mount, place }) => {
    // The old and the new task of an update have the same slot. Replicas on one node already share any other volume.
    if (!mount.Source || (hasFilesPerSlot(mount, container) ? !overlaps : sharesNode)) return false;
    if (place !== 'node' && isServer) return mayHoldDatabase(mount);
    if (mount.Type === 'bind' && unlockedTarget.test(mount.Target ?? '')) return false;
    return place !== 'shared' && meetOnNode;
  });
  if (contested.length === 0) return;

  const sources = shortList(contested.map((data) => data.name));
  if (overlaps && isServer && contested.some(({ mount }) => mayHoldDatabase(mount))) {
    const message = say(
      'With start-first, the new task of {0} can open {1} while the old one still writes to it. That corrupts a database.',
      name,
      sources,
    );
    yield effectOf(sharedData, [name], message, say('Set update_config.order to stop-first.'));
    return;
  }

  const message = overlaps
    ? say(
        'With start-first, the old and the new task run at the same time. Swarmscope doesn’t know whether the new task of {0} can use {1} while the old one still does.',
        name,
        sources,
      )
    : say('Swarmscope doesn’t know whether two tasks of {0} can use {1} at the same time.', name, sources);
  yield doubtOf(sharedData, [name], message);
}
