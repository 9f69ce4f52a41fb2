// The result of deploying a stack to a swarm's copy, with the specs that Docker would send to the original.

import type { Service, ServiceSpec } from '../../api';
import { withForceUpdate } from '../../api/spec-edits';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isJob } from '../../observation/observation';
import { imageFacts, onlySoundsMissing } from '../../simulation/daemon/images/facts';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import { specInFiles } from '../../stack/change/file-values';
import { movedPorts } from '../../stack/change/moved-ports';
import { imageOf, queriesRegistry, withoutDigest } from '../../stack/change/specs';
import { keepVariableOrder } from '../../stack/compare/comparable';
import { namesByID } from '../../stack/compare/compare-stack';
import { minimalUpdateSpec } from '../../stack/compare/minimal-update-spec';
import type { ComposeConfig } from '../../stack/compose/types';
import { imageLabel } from '../../stack/convert/namespace';
import { deployStack } from '../../stack/deploy/deploy';
import { pinImage, taggedImage, withDigest, withImageOf, withTag } from '../../stack/deploy/image';
import type { Prerequisites } from '../../stack/releases/order';
import { findPrerequisites, inWritingOrder, withServiceOrder } from '../../stack/releases/order';
import { readState } from '../../stack/releases/state';
import type { TrialCluster } from '../copy/trial-cluster';
import type { StackContext } from './context';
import type { MadeChange } from './services';

/** Waits until the services have settled. `sent` has the specs that were written since the last wait. */
export type AwaitServices = (names: readonly string[], sent: ReadonlyMap<string, ServiceSpec>) => Promise<unknown>;

/** Deploys the stack in the trial. `staying` names the services whose specs already match the files. */
export async function deploy(
  trial: TrialCluster,
  options: StackContext,
  staying: ReadonlySet<string>,
  awaitServices?: AwaitServices,
): Promise<MadeChange> {
  const { stack, prune, read, signal, cluster } = options;
  const { config, prerequisites } = orderServices(options);
  const { client } = trial;
  const reasons = new Map<string, Message>();
  const sent = new Map<string, ServiceSpec>();
  let names: ReadonlyMap<string, string> | undefined;
  const finish = async (wanted: ServiceSpec, service?: Service): Promise<ServiceSpec | undefined> => {
    const { Name } = wanted;
    const needed = prerequisites?.get(Name);
    if (needed) await awaitServices?.(needed, sent);

    const image = taggedImage(imageOf(wanted.TaskTemplate));
    const resolved = await resolve(trial, options, wanted, service);
    if (!service) {
      sent.set(Name, wanted);
      return resolved;
    }
    const stored = service.Spec;
    names ??= namesByID({ networks: await client.networks.list(), configs: await client.configs.list() });
    let spec = withImageOf(
      resolved.TaskTemplate,
      staying.has(Name) ? stored : minimalUpdateSpec(stored, wanted, names),
    );
    const [was, is] = [imageOf(stored.TaskTemplate), imageOf(spec.TaskTemplate)];
    const isOver = (service.UpdateStatus?.State ?? 'completed') === 'completed';
    const ordered = options.isOwnDeployment ? keepVariableOrder(wanted, stored) : wanted;
    const part = cluster?.tasks && !trial.isExact ? rewrittenPart(stored, ordered, names) : undefined;
    if (was !== is && withoutDigest(was) === image && is.includes('@')) {
      reasons.set(Name, say('the image’s tag now has the digest {0}', is.replace(/.*@(.{19}).*/, '$1')));
    } else if (was !== is && withoutDigest(was) === is && queriesRegistry(options, image, stored)) {
      const answer = options.registry?.get(image);
      const isPrivate = answer?.kind === 'unknown' && answer.isDenied;
      reasons.set(
        Name,
        isPrivate
          ? say(
              'without --with-registry-auth, Docker can’t look up this private image’s digest, so it removes the digest from the service',
            )
          : say('Docker can’t look up the image’s digest, so it removes the digest from the service'),
      );
    } else if (part && sameSpec({ ...spec.TaskTemplate, Placement: {} }, { ...stored.TaskTemplate, Placement: {} })) {
      reasons.set(
        Name,
        say(
          'the setting "{0}" is the same, but the swarm has stored it in a different format or order, so Docker treats it as changed',
          part,
        ),
      );
      spec = withForceUpdate(spec);
    } else if (isJob(service)) reasons.set(Name, say('a job runs again with each deployment'));
    else if (staying.has(Name) && was === is) {
      if (isOver && !trial.swarm.store.get('service', service.ID)?.Precedents) return undefined;
      if (!isOver) reasons.set(Name, say('the service’s unfinished update continues'));
    }
    sent.set(Name, wanted);
    return spec;
  };
  const refusal = await deployStack(
    client,
    config,
    { stack, prune, finish, createsFolders: trial.isExact ? false : undefined },
    { read, signal },
  ).then(
    () => undefined,
    (error: Error) => error.message,
  );
  return { refusal, reasons, sent };
}

/**
 * `swarmscope deploy` has an order that works. Docker's is random, so the trial takes the worst: the service that takes
 * over a port goes first, while the port is still in use.
 */
function orderServices(options: StackContext): { config: ComposeConfig; prerequisites?: Prerequisites } {
  const { stack, cluster = {}, isOwnDeployment } = options;
  const { config } = options.loaded;
  if (isOwnDeployment) {
    const wanted = Object.keys(config.services).flatMap((key) => specInFiles(key, options) ?? []);
    const prerequisites = findPrerequisites(config, stack, wanted, cluster);
    const specs = inWritingOrder(wanted, readState(cluster, stack), prerequisites);
    return { config: withServiceOrder(config, stack, specs), prerequisites };
  }

  const [move] = movedPorts(options);
  const taker = Object.entries(config.services).find(([key]) => key === move?.to);
  return { config: taker ? { ...config, services: { [taker[0]]: taker[1], ...config.services } } : config };
}

/**
 * Adds the digest and platforms that the spec would get. Without a registry answer, assumes that the tag hasn't moved.
 */
async function resolve(
  trial: TrialCluster,
  options: StackContext,
  given: ServiceSpec,
  service?: Service,
): Promise<ServiceSpec> {
  const spec = withTag(given);
  const [written, image] = [imageOf(given.TaskTemplate), imageOf(spec.TaskTemplate)];
  const stored = service?.Spec;
  const answer = options.registry?.get(image);
  const isAssumed = !trial.isExact && answer?.kind !== 'missing' && onlySoundsMissing(image, options.images);
  if (answer?.kind === 'found' || answer?.kind === 'local' || isAssumed) trial.provideImage(image);

  const prepared = options.preparedSpecs?.get(given.Name)?.TaskTemplate;
  if (prepared && imageOf(prepared).includes('@')) {
    if (answer?.kind === 'found') trial.provideImage(imageOf(prepared));
    return withImageOf(prepared, spec);
  }

  if (!queriesRegistry(options, written, stored))
    return stored?.Labels?.[imageLabel] === written ? withImageOf(stored.TaskTemplate, spec) : spec;
  if (answer?.kind === 'found') {
    const result = withDigest(spec, answer.found);
    trial.provideImage(imageOf(result.TaskTemplate));
    return result;
  }
  if (answer && (answer.kind !== 'unknown' || answer.isDenied)) return spec;
  const tasks = service ? [...trial.swarm.store.tasksOfService(service.ID).values()] : [];
  const known = [stored?.TaskTemplate, ...tasks.map(({ Spec }) => Spec), service?.PreviousSpec?.TaskTemplate].find(
    (task) => task && [imageOf(task), withoutDigest(imageOf(task))].map(taggedImage).includes(image),
  );
  if (known && !trial.isExact) return withImageOf(known, spec);

  const pinned = (await pinImage(trial.client, spec)).spec;
  const Platforms = findRecordedPlatforms(image, options);
  return Platforms.length > 0 ? withImageOf({ ...pinned.TaskTemplate, Placement: { Platforms } }, pinned) : pinned;
}

const runsArm = /^(?:arm|aarch64)/;

/** Returns the platforms that the images file records. They decide nothing on nodes that are only invented. */
function findRecordedPlatforms(image: string, { images, cluster, isPresumedWorking }: StackContext) {
  if (!cluster || isPresumedWorking) return [];

  const { described, records = [] } = imageFacts(image, images).definition ?? {};
  const current = records.filter(({ isHint }) => !isHint);
  if (described?.platforms || current.some(({ dockerfile }) => dockerfile)) return [];

  // Nodes report 32-bit ARM under other names, so Docker lets any node take such a task. Only one with ARM can pull it.
  const armNode = cluster.nodes
    ?.map(({ Description }) => Description?.Platform?.Architecture ?? '')
    .find((name) => runsArm.test(name));
  return current
    .flatMap(({ platforms = [] }) => platforms)
    .map((platform) => {
      const [OS, architecture] = platform.split('/');
      return { OS, Architecture: architecture === 'arm' ? (armNode ?? architecture) : architecture };
    });
}

/**
 * Returns a field that is equivalent in both specs but that SwarmKit sees as changed, because it distinguishes empty
 * from absent and respects order. `docker service update` leaves such fields behind.
 */
function rewrittenPart(
  stored: ServiceSpec,
  wanted: ServiceSpec,
  names: ReadonlyMap<string, string>,
): string | undefined {
  const formOf = ({ TaskTemplate: task, EndpointSpec }: ServiceSpec): Readonly<Record<string, unknown>> => ({
    resources: [!task.Resources?.Limits, !task.Resources?.Reservations],
    restart_policy: !task.RestartPolicy,
    dns: !task.ContainerSpec?.DNSConfig,
    healthcheck: !task.ContainerSpec?.Healthcheck,
    stop_grace_period: task.ContainerSpec?.StopGracePeriod,
    networks: task.Networks?.map(({ Target = '' }) => names.get(Target) ?? Target).filter(
      (network) => !/^(host|bridge|[a-z0-9]{25})$/.test(network),
    ),
    environment: task.ContainerSpec?.Env?.map((pair) => pair.split('=', 1)[0]),
    secrets: task.ContainerSpec?.Secrets?.map(({ SecretName }) => SecretName),
    configs: task.ContainerSpec?.Configs?.map(({ ConfigName }) => ConfigName),
    ports: EndpointSpec?.Ports?.map(({ PublishedPort = 0 }) => PublishedPort),
  });
  const [storedForm, other] = [formOf(stored), formOf(wanted)];
  const sorted = (part: unknown) => [part].flat().sort();
  // Different ports are a real change, which the files already show.
  if (!sameSpec(sorted(storedForm.ports), sorted(other.ports))) return undefined;
  return Object.keys(storedForm).find((part) => !sameSpec(storedForm[part], other[part]));
}
