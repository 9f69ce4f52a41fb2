// Lists the assumptions behind a plan's verdict, shown under "Not checked".

import type { Node } from '../../api';
import { withoutCredentials } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { hostnameOf, shortList, verbatim } from '../../observation/finding';
import { isJob } from '../../observation/observation';
import { replicasOf } from '../../observation/slots';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import { isFailure } from '../../simulation/swarm/precedent';
import { scopedName } from '../../stack/convert/namespace';
import { taggedImage } from '../../stack/deploy/image';
import { hasUnclearExits, mayComplete } from '../copy/failures';
import { firstStartDoubts, writerDoubts } from './data/doubts';
import { healthCheckMount, imageOf, queriesRegistry } from './deployment';
import type { ChangeContext, ChangedService, Evidence, TrialService } from './evidence';
import { distinctSpecs, nodesFor, openRisks } from './evidence';
import { isRaised, uncertainSettings } from './fields';
import { healthProgramDoubts } from './health-program';
import type { PlanOptions } from './plan';
import { mentions } from './risky-changes';

/**
 * An unverified assumption. A specific doubt concerns this deployment; a standing doubt applies to most deployments and
 * gets one line per code.
 */
export interface Doubt<Text = Message> {
  readonly kind: 'specific' | 'standing';
  readonly code: string;
  readonly services: readonly string[];
  readonly message: Text;
}

export const specificDoubt = (code: string, service: string, message: Message): Doubt => ({
  kind: 'specific',
  code,
  services: [service],
  message,
});

const standing = (code: string, services: readonly Pick<TrialService, 'name'>[], message: Message): Doubt => ({
  kind: 'standing',
  code,
  services: services.map(({ name }) => name),
  message,
});

const maxNames = 12;
const namesOf = (services: readonly TrialService[]) => shortList(services.map(({ name }) => name));
const imagesOf = (services: readonly TrialService[]) =>
  shortList(
    services.map(({ image }) => taggedImage(image)),
    maxNames,
  );
const hostnamesOf = (nodes: readonly Node[]) => shortList(nodes.map(hostnameOf).sort());

/** Yields the plan's unchecked assumptions about the services. `unknown` lists the images without a description. */
export function* doubtsOf(
  options: ChangeContext,
  services: readonly TrialService[],
  evidence: Evidence,
  unknown: readonly string[],
): Generator<Doubt> {
  const { cluster, state } = options;
  const starting = services.filter(({ starts }) => starts);
  for (const service of starting) {
    const { name, after, rollout } = service;
    if (isJob(after) && rollout!.capacity.at(-1)!.running > 0)
      yield specificDoubt('job', name, say('Swarmscope doesn’t know whether the job {0} completes.', name));
    yield* writerDoubts(service, options, rollout!.updates.length > 0);
    yield* firstStartDoubts(service, options);
    if (state) continue;
    yield* settingDoubts(service, options, evidence, unknown.includes(service.image));
    yield* portDoubts(service, options);
    yield* healthProgramDoubts(service, options);
    if (service.isRevert) continue;
    if (unknown.includes(service.image)) yield* targetPortDoubts(service);
    if (after.Precedents?.some(isFailure) && !rollout!.tasks.some(({ error }) => error))
      yield specificDoubt(
        'earlier-failure',
        name,
        say('Swarmscope doesn’t know whether the new tasks of {0} fail in the same way as its earlier tasks.', name),
      );
    if (cluster && hasUnclearExits(name, cluster))
      yield specificDoubt(
        'earlier-failure',
        name,
        say(
          "Swarmscope doesn’t know whether {0} is a periodic job, or a server that is stopped by its image's health check. Set the label swarmscope.one-shot to true for a job, or to false for a server.",
          name,
        ),
      );
  }
  const isReal = cluster && !state;
  // Scaling up a spec that already runs needs no assumption about its program.
  const programs = starting.filter(
    ({ image, before, rollout }) =>
      (isReal || unknown.includes(image)) && (!before || rollout!.updates.length > 0 || rollout!.before === 0),
  );
  if (programs.length > 0)
    yield standing(
      'programs',
      programs,
      say(
        'Swarmscope doesn’t know whether the applications in {0} work, because the simulation only imitates {1}.',
        namesOf(programs),
        imagesOf(programs),
      ),
    );
  if (!isReal) return;
  yield* imageDoubts(options, services);
  yield* contentDoubts(options);
  for (const { name, before, running } of cluster.lacksHistory ? services : []) {
    if (
      before &&
      !isJob(before) &&
      (running.length < replicasOf(before) || /paused|rollback/.test(before.UpdateStatus?.State ?? ''))
    )
      yield specificDoubt(
        'history',
        name,
        say(
          'Swarmscope doesn’t know why tasks of {0} failed or ended, because the snapshot has no ended tasks. Take a new snapshot.',
          name,
        ),
      );
  }
}

/**
 * Yields an unchecked assumption for each setting that depends on a node or a program, unless a running task proves
 * that it works.
 */
export function* settingDoubts(
  { name, image, before, running, wanted, isRevert }: ChangedService & { readonly isRevert?: boolean },
  { cluster, showValues, images }: Pick<PlanOptions, 'cluster' | 'showValues' | 'images'>,
  evidence: Evidence,
  isUnknown: boolean,
): Generator<Doubt> {
  const nodes = nodesFor(wanted, cluster);
  yield* healthMountDoubts({ name, running, wanted }, nodes);
  const settings = uncertainSettings(wanted.TaskTemplate);
  let shown = showValues ? settings : undefined;
  const showSetting = (index: number): string => {
    shown ??= uncertainSettings(withoutCredentials(wanted).TaskTemplate);
    const whole = shown[index]?.text ?? '';
    return whole.length > 100 ? `${whole.slice(0, 100)}…` : whole;
  };
  // A job has no running task to prove its settings, so trust them. If its last run failed, the copy reproduces that
  // failure.
  const hasEnded = before !== undefined && running.length === 0 && mayComplete(before);
  const current = (hasEnded ? [before.Spec.TaskTemplate] : distinctSpecs(running)).flatMap(uncertainSettings);
  const present = new Set(current.map(({ text }) => text));
  const oldNodes = before ? nodesFor(before.Spec, cluster) : [];
  // A revert returns to settings with which the program has already run.
  const risks = isRevert ? [] : openRisks({ before, running, wanted }, withImageRecords(images, cluster?.images));
  const ofProgram = risks.flatMap((risk) => risk.with ?? []);
  const ofNodes: string[] = [];
  const unproven = new Set<Node>();
  for (const [index, setting] of settings.entries()) {
    if (current.some((old) => isRaised(old, setting))) continue;
    const { on, key, text } = setting;
    const proven = evidence.get(key);
    if (on === 'program') {
      if (!isRevert && !proven && !present.has(text) && (cluster || isUnknown)) ofProgram.push(showSetting(index));
      continue;
    }
    const isUnchanged =
      on === 'node' && (hasEnded || running.some(({ NodeID }) => proven?.has(NodeID))) && present.has(text);
    const open = nodes.filter((node) => !proven?.has(node.ID) && !(isUnchanged && oldNodes.includes(node)));
    // Without a real swarm, the plan's list of assumed commands already covers folders and volumes.
    if (cluster?.nodes ? open.length === 0 : on === 'place' && !cluster) continue;
    ofNodes.push(showSetting(index));
    for (const node of open) unproven.add(node);
  }
  if (ofProgram.length > 0)
    yield specificDoubt(
      'program-settings',
      name,
      say('Swarmscope doesn’t know whether {0} (image {1}) works with {2}.', name, image, ofProgram.join('; ')),
    );
  const removed = risks.flatMap((risk) => risk.without ?? []);
  if (removed.length > 0)
    yield specificDoubt(
      'removed-settings',
      name,
      say('Swarmscope doesn’t know whether {0} (image {1}) works without {2}.', name, image, removed.join('; ')),
    );
  if (ofNodes.length === 0) return;
  yield specificDoubt(
    'node-settings',
    name,
    unproven.size > 0
      ? say(
          'Swarmscope doesn’t know whether {0} can start on {1} with {2}.',
          name,
          hostnamesOf([...unproven]),
          ofNodes.join('; '),
        )
      : say('Swarmscope doesn’t know whether the nodes can start {0} with {1}.', name, ofNodes.join('; ')),
  );
}

/**
 * Yields an unchecked assumption about a health check that reads a mount, unless the check passes with that mount on
 * each of the `nodes`.
 */
function* healthMountDoubts(
  { name, running, wanted }: Pick<ChangedService, 'name' | 'running' | 'wanted'>,
  nodes: readonly Node[],
): Generator<Doubt> {
  const container = wanted.TaskTemplate.ContainerSpec;
  const mount = healthCheckMount(container);
  if (!mount) return;
  const passing = running.filter(
    ({ Spec: { ContainerSpec: old } }) =>
      sameSpec(old?.Healthcheck?.Test, container?.Healthcheck?.Test) && healthCheckMount(old)?.Source === mount.Source,
  );
  const proven = new Set(passing.map(({ NodeID }) => NodeID));
  if (nodes.length > 0 && nodes.every(({ ID }) => proven.has(ID))) return;
  yield specificDoubt(
    'health-check',
    name,
    say(
      'Swarmscope doesn’t know whether the health check of {0} passes, because the check reads {1}, which is mounted from {2}.',
      name,
      mount.Target!,
      mount.Source!,
    ),
  );
}

/** Yields unchecked assumptions about host ports, because a manager reports only its own containers' ports. */
export function* portDoubts(
  { name, before, wanted, running }: ChangedService,
  { cluster }: Pick<PlanOptions, 'cluster'>,
): Generator<Doubt> {
  for (const port of wanted.EndpointSpec?.Ports ?? []) {
    if (port.PublishMode !== 'host' || !port.PublishedPort) continue;
    const holders = before?.Spec.EndpointSpec?.Ports?.some((old) => sameSpec(old, port)) ? running : [];
    const known = new Set([cluster?.manager?.ports && cluster.manager.nodeID, ...holders.map(({ NodeID }) => NodeID)]);
    const others = nodesFor(wanted, cluster).filter(({ ID }) => !known.has(ID));
    if (others.length > 0)
      yield specificDoubt(
        'host-port',
        name,
        say(
          'Swarmscope doesn’t know whether the host port {0} of {1} is free on {2}.',
          port.PublishedPort,
          name,
          hostnamesOf(others),
        ),
      );
  }
}

/**
 * Yields an unchecked assumption for each published port whose new target port isn't mentioned in the program's
 * settings.
 */
export function* targetPortDoubts({ name, before, wanted }: ChangedService): Generator<Doubt> {
  const old = before?.Spec.EndpointSpec?.Ports ?? [];
  for (const { PublishedPort, TargetPort } of wanted.EndpointSpec?.Ports ?? []) {
    const isMoved =
      old.some((port) => port.PublishedPort === PublishedPort) && !old.some((port) => port.TargetPort === TargetPort);
    if (isMoved && !mentions(wanted.TaskTemplate.ContainerSpec ?? {}, String(TargetPort)))
      yield specificDoubt(
        'target-port',
        name,
        say('Swarmscope doesn’t know whether {0} listens on the port {1}.', name, TargetPort ?? 0),
      );
  }
}

function* imageDoubts(options: ChangeContext, services: readonly TrialService[]): Generator<Doubt> {
  const [present, added]: TrialService[][] = [[], []];
  let why: string | undefined;
  for (const service of services) {
    const { name, before, starts } = service;
    const image = taggedImage(service.image);
    const answer = options.registry?.get(image);
    const current = before && taggedImage(imageOf(before.Spec.TaskTemplate));
    const isPresent = current?.replace(/@.*/, '') === image.replace(/@.*/, '');
    if (starts && answer?.kind === 'local')
      yield specificDoubt(
        'local-image',
        name,
        say(
          'The registry doesn’t have the image {0} for {1}, and Swarmscope doesn’t know whether each node already has it.',
          image,
          name,
        ),
      );
    if (starts && answer?.kind === 'found' && answer.needsLogin && !options.withRegistryAuth)
      yield specificDoubt(
        'private-image',
        name,
        say('Swarmscope doesn’t know whether the nodes have a login to pull {0} for {1}.', image, name),
      );
    if (answer && answer.kind !== 'unknown') continue;
    if (isPresent && !image.includes('@')) {
      if (!queriesRegistry(options, service.image, before?.Spec) || (answer?.isDenied && !options.withRegistryAuth))
        continue;
      present!.push(service);
      why ??= answer?.why;
    } else if (!starts || current === image) continue;
    else if (answer)
      yield specificDoubt(
        'new-image',
        name,
        say(
          'Swarmscope doesn’t know whether the registry has {0} for {1}. The lookup failed: "{2}".',
          image,
          name,
          answer.why,
        ),
      );
    else added!.push(service);
  }
  if (added!.length > 0)
    yield standing(
      'new-images',
      added!,
      say('Swarmscope doesn’t know whether the registry has {0} for the platforms of the nodes.', imagesOf(added!)),
    );
  if (present!.length === 0) return;
  const moved = say(
    'Swarmscope doesn’t know whether these tags now point to different images in the registry: {0}. If one does, the deployment replaces the tasks that use it.',
    imagesOf(present!),
  );
  yield standing('moved-tags', present!, why ? say('{0} The registry gave no answer: {1}', [moved], why) : moved);
}

function* contentDoubts({ stack, loaded, cluster }: ChangeContext): Generator<Doubt> {
  if (!loaded || stack === undefined) return;
  const unread = (['secrets', 'configs'] as const).flatMap((kind) => {
    const present = new Map(cluster?.[kind]?.map(({ Spec }) => [Spec.Name, Spec]));
    return Object.entries(loaded.config[kind]).flatMap(([key, { external, file, name = scopedName(stack, key) }]) => {
      if (external || !file || !present.has(name)) return [];
      if (kind === 'secrets') return `secret ${name}`;
      return present.get(name)!.Data === undefined && !cluster?.fingerprints?.[name] ? `config ${name}` : [];
    });
  });
  if (unread.length > 0)
    yield standing(
      'contents',
      [],
      say(
        'Swarmscope doesn’t know whether your files still match the contents of the deployed {0}. If they don’t, Docker refuses the deployment.',
        shortList(unread, maxNames),
      ),
    );
}

/** Returns an unchecked assumption about the values that a snapshot hides. `hidden` names those values by service. */
export function hiddenValueDoubts(hidden: ReadonlyMap<string, string>): Doubt[] {
  const values = [...hidden].slice(0, maxNames).map(([service, names]) => verbatim(`${names} (${service})`));
  const services = [...hidden.keys()].map((name) => ({ name }));
  if (hidden.size > maxNames) values.push(say('and {0} more', hidden.size - maxNames));
  const message = say(
    'Swarmscope doesn’t know whether these values change, because the snapshot hides them: {0}.',
    values,
  );
  return hidden.size > 0 ? [standing('hidden-values', services, message)] : [];
}

export const uncopiedDoubts = (errors: readonly string[]): Doubt[] =>
  errors.map((error) => ({ kind: 'specific', code: 'uncopied', services: [], message: verbatim(error) }));

/**
 * Returns unchecked assumptions about images whose names look misspelled. `meant` maps each such name to the suggested
 * image.
 */
export const spellingDoubts = (services: readonly TrialService[], meant: Readonly<Record<string, string>>): Doubt[] =>
  services
    .filter(({ image }) => Object.hasOwn(meant, image))
    .map(({ name, image }) =>
      specificDoubt(
        'image-name',
        name,
        say(
          'Swarmscope doesn’t know whether there is an image {0} for {2}. Did you mean {1}?',
          image,
          meant[image]!,
          name,
        ),
      ),
    );
