import type { ProfileName } from '../../api';
import { isJob } from '../../diagnosis/observation';
import type { Message } from '../../formats/message';
import { english, formatMessage, say } from '../../formats/message';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import { fromBase64, toBase64 } from '../../simulation/runtime/base64';
import type { Files } from '../../simulation/unix/files';
import type { ClusterView } from '../../stack/checks';
import type { Severity } from '../../stack/checks/diagnostic';
import type { ServiceChange } from '../../stack/compare/compare-stack';
import { compareStack } from '../../stack/compare/compare-stack';
import type { LoadedStack } from '../../stack/compose/load';
import { scopedName } from '../../stack/convert/namespace';
import type { ResolveImage, StackHost } from '../../stack/deploy/deploy';
import { descriptionsOf } from '../../stack/deploy/describe';
import { taggedImage } from '../../stack/deploy/image';
import { beforeDeploy } from '../../stack/deploy/read';
import { fingerprint } from '../../stack/snapshot/fingerprint';
import { copyCluster } from '../copy/copy-cluster';
import { machinesOf } from '../copy/machines';
import { copyMountedFiles, mountedFiles } from '../copy/mounted-files';
import type { Rollout } from '../copy/rollout';
import { lowestCapacity, RolloutRecorder, timeWithoutTasks } from '../copy/rollout';
import type { ServiceNameFilter } from '../copy/settled';
import { copySettleTimeout, settle } from '../copy/settled';
import { TrialCluster } from '../copy/trial-cluster';
import type { WaitingTask } from '../copy/waiting-tasks';
import { waitingTasks } from '../copy/waiting-tasks';
import { assumedImages, missingImages, suggestImages } from '../fitting/assumed-images';
import type { MissingInputs } from '../fitting/complete-stack';
import { hasMissingInputs, missingText } from '../fitting/complete-stack';
import { defaultMachineSize, fittingCluster, foldersOf } from '../fitting/fitting-cluster';
import type { Neighbour } from '../fitting/neighbours';
import { missedNeighbours, neighbourCommand, neighbourService } from '../fitting/neighbours';
import type { Quorum } from '../forecast/quorum';
import type { ObjectChange } from './changes';
import { changesBetween, objectsOf } from './changes';
import type { PlannedConnections } from './connections';
import { watchConnections } from './connections';
import { shownRefusal, withFileValues, withoutQuotedValues } from './credentials';
import { deploy } from './deployment';
import type { Doubt } from './doubts';
import { doubtsOf, hiddenValueDoubts, spellingDoubts, uncopiedDoubts } from './doubts';
import { provenSettings, trialServices } from './evidence';
import type { Guess } from './guesses';
import { guessFor, isSameGuess } from './guesses';
import type { LeftData } from './left-data';
import { leftData } from './left-data';
import { explainPortRace } from './moved-ports';
import type { LostName } from './names';
import { knownNames, lostNameDoubts, lostNames } from './names';
import { neighbourhood } from './neighbourhood';
import { giveUpLimits, outcomeOf, waitForServices } from './outcome';
import type { RegistryAnswers } from './registry';
import type { ServicePlan } from './services';
import { servicePlans } from './services';
import { defaultedValues, emptiedValues, variablesCausingRefusal } from './unset-variables';
import { defaultedCode, emptiedCode } from './verdict';
import { warningsOf } from './warnings';

/**
 * The predicted effects of `docker stack deploy` on a cluster, as plain data. Times are milliseconds since the
 * deployment began.
 */
export interface Plan extends PlannedConnections {
  readonly stack: string;
  /**
   * The error with which the docker command or the engine would reject the deployment. Earlier steps would still take
   * effect.
   */
  readonly refusal?: string;
  /** Consequences of a refusal in the middle of the deployment, and advice. */
  readonly refusalNotes?: readonly string[];
  readonly leftData?: readonly LeftData<string>[];
  /** The reasons why an accepted deployment would fail, one per service. */
  readonly failures?: readonly PlanFailure[];
  /** Effects that don't fail the deployment, such as edits that Docker ignores. */
  readonly warnings?: readonly { readonly code: string; readonly message: string }[];
  /** The managers' quorum before and after the change, if the change affects it. */
  readonly quorum?: { readonly before: Quorum; readonly after: Quorum };
  /** True if the node that the client is connected to stops being a manager, and so can no longer show the swarm. */
  readonly losesManager?: boolean;
  readonly objects: readonly ObjectChange[];
  /** The plan for each service; absent if the deployment is rejected before the trial. */
  readonly services?: readonly ServicePlan[];
  /** The rollout of each affected service, with all its tasks. */
  readonly rollouts: readonly PlannedRollout[];
  readonly pending: readonly WaitingTask[];
  /** Names that the stack's containers can resolve before the deployment but not after it. */
  readonly lostNames: readonly LostName[];
  /** The time at which all services settled; undefined if the deployment fails. */
  readonly settledAt?: number;
  /**
   * The assumed prerequisites, as commands for a real swarm. Nothing is assumed for a cluster that the caller passed.
   */
  readonly assumed?: readonly string[];
  /** Images without a description, which are assumed to work. */
  readonly assumedImages?: readonly string[];
  /** Suggested popular images for undescribed or missing images that look like typos. */
  readonly meantImages?: Readonly<Record<string, string>>;
  /** Variables and files that the user must supply. If any are missing, no trial runs. */
  readonly missing?: MissingInputs;
  /** The plan that results from using examples for the missing inputs. */
  readonly withExamples?: Plan;
  readonly flaws?: readonly PlanFlaw[];
  /** The unchecked assumptions behind the verdict, and the parts of the cluster that couldn't be copied. */
  readonly doubts: readonly string[];
  /** The unchecked assumptions with their kinds and services. Those specific to this deployment come first. */
  readonly notChecked?: readonly Doubt<string>[];
}

export interface PlanFailure {
  readonly service: string;
  /** The code that `swarmscope doctor` uses for this failure. */
  readonly code: string;
  readonly message: string;
  readonly evidence: readonly string[];
  /** The suggested fix; empty if the evidence is enough. */
  readonly fix: string;
}

/** A problem in a stack file that a trial doesn't reveal, with its location. */
export interface PlanFlaw {
  readonly file: string;
  readonly line: number;
  readonly severity: Severity;
  /** The code that `swarmscope check` uses for this problem. */
  readonly code: string;
  readonly message: string;
  readonly fix?: string;
  /** True if a failure, a broken connection or a left-behind volume already reports this problem. */
  readonly isRepeated?: boolean;
  /** True for an error of `check` that the running stack doesn't have. */
  readonly isNew?: boolean;
}

export interface PlannedRollout extends Rollout {
  /** The number of running tasks before the deployment. `lowestCapacity` is the minimum during the deployment. */
  readonly before: number;
  readonly lowest: number;
  /** The time for which a previously running service had no running task. */
  readonly down?: number;
  readonly isJob?: true;
}

export interface PlanOptions {
  readonly stack: string;
  readonly loaded: LoadedStack;
  /** The variables with which `loaded` was read. If present, the plan reports harmful unset variables. */
  readonly env?: Readonly<Record<string, string>>;
  /** The current cluster. If absent, the plan assumes a cluster that fits the stack. */
  readonly cluster?: ClusterView;
  /** A simulated cluster's state from `client.lab.state()`, which makes the copy exact. */
  readonly state?: readonly string[] | undefined;
  readonly prune?: boolean;
  readonly resolveImage?: ResolveImage;
  readonly withRegistryAuth?: boolean;
  /** The registries' answers; absent if they can't be queried. */
  readonly registry?: RegistryAnswers;
  /** Maps an image to its registry if the user is logged in there. */
  readonly logins?: ReadonlyMap<string, string>;
  readonly showValues?: boolean;
  /** Translations of the plan's texts, keyed by the English text. */
  readonly translations?: Readonly<Record<string, string>>;
  readonly profile?: ProfileName;
  readonly seed?: number;
  readonly host: HostTimers;
  readonly read: StackHost['read'];
  /** The local file system, for files that the services mount. */
  readonly disk?: Files;
  readonly signal?: AbortSignal;
  /** Extra entries for the image catalogue, as YAML. */
  readonly images?: string;
  /** The assumptions made while reading the files. */
  readonly assumed?: readonly string[];
  readonly missing?: MissingInputs;
}

/**
 * Base64 placeholder contents for a running config that differs from its file, so that the simulated engine rejects the
 * update.
 */
const otherContents = btoa('other contents');

const maxNeighbours = 10;

/** Tries a deployment on a copy of the cluster, without contacting or changing the original. */
export async function planStack(options: PlanOptions): Promise<Plan> {
  const { plan } = await planWithNeighbours(options);
  const { stack, loaded, cluster, env } = options;
  if (!env) return plan;
  const words = wordsFor(options);
  const unset = cluster
    ? [
        ...emptiedValues(cluster, loaded, stack, env).map((message) => ({ code: emptiedCode, message })),
        ...defaultedValues(cluster, loaded, stack, env).map(({ message }) => ({ code: defaultedCode, message })),
      ].map(({ code, message }) => ({ code, message: words(message) }))
    : [];
  const refusalOf = async (other: LoadedStack) => (await tryOnce({ ...options, loaded: other }, [])).plan.refusal;
  const cause = plan.refusal && (await variablesCausingRefusal(plan.refusal, loaded, env, refusalOf));
  return {
    ...plan,
    ...(cause && { refusal: `${plan.refusal?.trimEnd()}\n${words(cause)}` }),
    ...(unset.length > 0 && { warnings: [...unset, ...(plan.warnings ?? [])] }),
  };
}

const wordsFor =
  ({ translations }: PlanOptions) =>
  (message: Message) =>
    formatMessage(message, (text, ...values) => english({ text: translations?.[text] ?? text, values }));

/** Runs a trial to find the other stacks' services that this stack needs on external networks. */
export async function neighboursOf(options: PlanOptions): Promise<readonly Neighbour[]> {
  const isJoined = Object.values(options.loaded.config.networks).some(({ external }) => external);
  return isJoined ? (await planWithNeighbours(options)).neighbours : [];
}

async function planWithNeighbours(
  options: PlanOptions,
): Promise<{ readonly plan: Plan; readonly neighbours: readonly Neighbour[] }> {
  const { stack, loaded, cluster, signal } = options;
  const neighbours: Neighbour[] = [];
  const guesses: Guess[] = [];
  for (;;) {
    const { plan, more = [] } = await tryOnce(options, neighbours, guesses);
    if (signal?.aborted) return { plan, neighbours };
    const missed =
      cluster || neighbours.length >= maxNeighbours ? [] : missedNeighbours(plan.pending, loaded.config, stack);
    const added = more.filter((guess) => !guesses.some((known) => isSameGuess(known, guess)));
    if (missed.length > 0) neighbours.push(...missed);
    else if (added.length > 0) guesses.push(...added);
    else return { plan, neighbours };
  }
}

/**
 * Runs one trial deployment. In the result, `more` lists the assumptions with which another trial would get past its
 * failures.
 */
async function tryOnce(
  options: PlanOptions,
  neighbours: readonly Neighbour[],
  guesses: readonly Guess[] = [],
): Promise<{ readonly plan: Plan; readonly more?: readonly Guess[] }> {
  const { stack, loaded, host, profile, seed, images, missing } = options;
  // Report an invalid stack file before reporting missing variables and files.
  const isReadable = ['variable', 'value', undefined].includes(loaded.problems[0]?.kind);
  if (missing && hasMissingInputs(missing) && isReadable)
    return { plan: { ...refused(stack, missingText(missing)), missing } };
  const before = beforeDeploy(loaded);
  if (before.refusal !== undefined)
    return { plan: refused(stack, options.showValues ? before.refusal : shownRefusal(before.refusal)) };
  let descriptions: ReadonlyMap<string, string>;
  try {
    descriptions = descriptionsOf(loaded.config, stack);
  } catch (error) {
    return { plan: refused(stack, (error as Error).message) };
  }
  const files = mountedFiles(loaded.config, options.disk);
  const fitting = options.cluster ? undefined : fittingCluster(loaded.config, files);
  const given = options.cluster && withFileValues(options.cluster, options);
  const cluster: ClusterView = given?.cluster ?? { ...fitting!.view, services: neighbours.map(neighbourService) };
  // A cluster description doesn't list its machines' folders, so assume that the mounted folders exist.
  const folders = foldersOf(loaded.config).filter((folder) => !files.has(folder));
  const machines = machinesOf(cluster, {
    folders,
    ...defaultMachineSize(loaded.config),
    ...(fitting && { plugins: fitting.plugins }),
  });
  let changes: readonly ServiceChange[] = [];
  let staying: ReadonlySet<string> = new Set();
  try {
    changes = compareStack(cluster, loaded.config, stack, options.showValues);
    const moved = new Set(changes.map(({ service }) => service));
    const names = Object.keys(loaded.config.services).filter((name) => !moved.has(name));
    staying = new Set(names.map((name) => scopedName(stack, name)));
  } catch {
    // Ignore the error here: the deployment reports it at the right step.
  }
  const removed = changes.flatMap(({ service, change }) => (change === 'remove' ? [service] : []));
  const own = new Set([...Object.keys(loaded.config.services), ...removed].map((name) => scopedName(stack, name)));
  const trial = await TrialCluster.open({ host, seed, profile, images, state: options.state, ...machines });
  try {
    await copyMountedFiles(trial, files);
    const contents = await knownContents(options);
    const uncopied = await copyCluster(trial, neighbourhood(cluster, loaded.config, stack), contents, descriptions);
    const recorder = new RolloutRecorder(trial);
    // Wait only for this stack, because other services may be permanently broken.
    const isOwn = (service: string) => own.has(service);
    // A description without tasks stands for a settled swarm, so let the copy settle first.
    if (!cluster.tasks && (await settle(trial, copySettleTimeout)) === undefined)
      await waitForServices(trial, recorder, isOwn, options.signal);
    const old = await objectsOf(trial.client);
    const oldTasks = new Set(trial.all('task').map(({ ID }) => ID));
    const names = knownNames(trial, stack);
    const words = wordsFor(options);
    const connectionsAfter = await watchConnections(trial, options, words);
    recorder.begin();
    const { refusal, reasons, sent } = await deploy(trial, options, staying, guesses);
    const restedAt = await waitForServices(trial, recorder, isOwn, options.signal);
    const pending = await waitingTasks(trial, isOwn);
    const rollouts = rolloutsOf(trial, recorder, isOwn);
    const { failures, warnings } = await outcomeOf(trial, isOwn, rollouts, pending);
    const works = failures.length === 0 && !options.signal?.aborted;
    let settledAt = works ? restedAt : undefined;
    // Run-once tasks never reach the replica count, so use the time of their last change.
    if (works && recorder.maxTasksPerSlot(isOwn) <= giveUpLimits.tasks)
      settledAt ??= recorder.began + recorder.lastChangeTime(isOwn);
    const known = { ...options, cluster: given?.cluster };
    const tried = trialServices(trial, known, sent, rollouts, oldTasks);
    const evidence = provenSettings(known.cluster);
    const started = new Set(tried.flatMap(({ image, starts }) => (starts ? image : [])));
    const unknown = assumedImages(loaded.config, images).filter((image) => !given || started.has(image));
    const unseen = [...unknown, ...missingImages(loaded.config, images)].filter(
      (image) => options.registry?.get(taggedImage(image))?.kind !== 'found',
    );
    const specs = trial.all('service').map(({ Spec }) => Spec);
    const objects = changesBetween(old, await objectsOf(trial.client));
    const done = new Set(objects.flatMap(({ kind, name }) => (kind === 'service' ? [name] : [])));
    const services = servicePlans(loaded.config, stack, changes, rollouts, oldTasks, options.prune).map((planned) =>
      planned.change === 'replace' && reasons.has(planned.service)
        ? { ...planned, reason: words(reasons.get(planned.service)!) }
        : planned,
    );
    const meant = suggestImages(unseen);
    const chance = refusal === undefined ? undefined : explainPortRace(refusal, options);
    const lost = await lostNames(trial, names, stack);
    const connections = refusal === undefined && !options.signal?.aborted ? await connectionsAfter() : {};
    const doubts: Doubt[] = [
      ...(chance ? [chance.doubt] : []),
      ...guesses.flatMap(({ doubt }) => doubt ?? []),
      ...uncopiedDoubts(uncopied),
      ...spellingDoubts(tried, meant),
      ...doubtsOf(known, tried, evidence, unknown),
      ...(connections.brokenConnections?.some(({ isNew }) => isNew) ? [] : lostNameDoubts(trial, names, lost)),
      ...hiddenValueDoubts(given?.hidden ?? new Map()),
    ];
    const notChecked = (['specific', 'standing'] as const)
      .flatMap((kind) => doubts.filter((doubt) => doubt.kind === kind))
      .map((doubt) => ({ ...doubt, message: words(doubt.message) }));
    const replaced = new Set(services.flatMap(({ service, change }) => (change === 'replace' ? service : [])));
    const partly = say('Docker stops there and undoes nothing, so a part of the stack may already be deployed.');
    const plan: Plan = {
      stack,
      ...(refusal !== undefined && { refusal, refusalNotes: [...(chance ? [chance.advice] : []), partly].map(words) }),
      leftData: [...leftData(known, tried, replaced)].map((data) => ({ ...data, message: words(data.message) })),
      failures: failures.map(({ service, code, message, evidence, fix }) => ({
        service,
        code,
        message: words(message),
        evidence: evidence.map(words),
        fix: fix ? words(fix) : '',
      })),
      warnings: [
        ...guesses.flatMap(({ warning }) => (warning ? { code: 'guess', message: warning } : [])),
        ...warningsOf(options, tried, specs),
        ...warnings,
      ].map(({ code, message }) => ({ code, message: words(message) })),
      objects,
      // Docker stops at the first error, so later services stay unchanged.
      services: refusal === undefined ? services : services.filter(({ service }) => done.has(service)),
      rollouts,
      pending,
      lostNames: lost,
      ...connections,
      ...(settledAt === undefined ? {} : { settledAt: settledAt - recorder.began }),
      doubts: notChecked.map(({ message }) => message),
      notChecked,
      assumed: [...(options.assumed ?? []), ...(fitting?.assumed ?? []), ...neighbours.map(neighbourCommand)],
      assumedImages: unknown,
      meantImages: meant,
    };
    const secrets = [...contents].flatMap(([key, data]) =>
      key.startsWith('secrets ') ? new TextDecoder().decode(fromBase64(data)) : [],
    );
    // An exact copy needs no assumptions, because its original runs in the same simulation.
    const more = (trial.isExact ? [] : tried).flatMap((service) => {
      const end = failures.find((failure) => failure.service === service.name)?.end;
      return (end && guessFor(service, end, known, evidence)) ?? [];
    });
    return { plan: options.showValues ? plan : withoutQuotedValues(plan, options, secrets), more };
  } finally {
    await trial.close();
  }
}

/** Returns the rollouts of the selected services in which something happened. */
function rolloutsOf(trial: TrialCluster, recorder: RolloutRecorder, isOwn: ServiceNameFilter): PlannedRollout[] {
  const jobs = new Set(trial.all('service').flatMap((service) => (isJob(service) ? service.Spec.Name : [])));
  return recorder.rollouts
    .filter(({ service }) => isOwn(service))
    .filter(({ tasks, updates }) => updates.length > 0 || tasks.some((task) => task.states.length > 1))
    .map(
      (rollout): PlannedRollout => ({
        ...rollout,
        before: rollout.capacity[0]!.running,
        lowest: lowestCapacity(rollout),
        down: timeWithoutTasks(rollout),
        ...(jobs.has(rollout.service) && { isJob: true }),
      }),
    );
}

function refused(stack: string, refusal: string): Plan {
  return { stack, refusal, objects: [], rollouts: [], pending: [], lostNames: [], doubts: [] };
}

/**
 * Infers the contents of the cluster's secrets and configs from the stack's files, by kind and name. Secrets can't be
 * read, and snapshots hold only fingerprints of configs.
 */
async function knownContents({ stack, loaded, read, cluster }: PlanOptions): Promise<ReadonlyMap<string, string>> {
  const data = new Map<string, string>();
  for (const kind of ['secrets', 'configs'] as const) {
    for (const [key, object] of Object.entries(loaded.config[kind])) {
      if (object.external || !object.file) continue;
      const bytes = await read(object.file).catch(() => undefined);
      const name = object.name ?? scopedName(stack, key);
      const known = kind === 'configs' ? cluster?.fingerprints?.[name] : undefined;
      if (!bytes) continue;
      const isSame = known === undefined || known === fingerprint(bytes);
      data.set(`${kind} ${name}`, isSame ? toBase64(bytes) : otherContents);
    }
  }
  return data;
}
