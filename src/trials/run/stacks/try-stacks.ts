// Deploys stacks to one copy of a swarm, or to a swarm that fits them.

import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { fromBase64, toBase64 } from '../../../simulation/runtime/base64';
import { withFileValues } from '../../../stack/change/file-values';
import { findPortRace } from '../../../stack/change/moved-ports';
import type { DeployedStacks } from '../../../stack/change/moved-services';
import type { ClusterView } from '../../../stack/checks';
import { compareStack } from '../../../stack/compare/compare-stack';
import { scopedName } from '../../../stack/convert/namespace';
import { descriptionsOf } from '../../../stack/deploy/describe';
import { taggedImage } from '../../../stack/deploy/image';
import { beforeDeploy } from '../../../stack/deploy/read';
import { combinedConfig } from '../../../stack/project/together';
import { fitsFingerprint } from '../../../stack/snapshot/fingerprint';
import { missingImages, suggestImages } from '../../complete/fitting/assumed-images';
import type { Assumption } from '../../complete/fitting/assumption';
import { hasMissingInputs, missingText } from '../../complete/fitting/complete-stack';
import { defaultMachineSize, fittingCluster, foldersOf } from '../../complete/fitting/fitting-cluster';
import type { Neighbour } from '../../complete/fitting/neighbours';
import { neighbourAssumption, neighbourService } from '../../complete/fitting/neighbours';
import { withExpandedPaths } from '../../complete/fitting/path-templates';
import { boundProxyFiles, withStandIns } from '../../connections/manager/stand-ins';
import { copyCluster } from '../../copy/copy-cluster';
import { machinesOf } from '../../copy/machines';
import { copyMountedFiles, mountedFiles, shortenMedia } from '../../copy/mounted-files';
import { RolloutRecorder } from '../../copy/rollout';
import { copySettleTimeout, settle } from '../../copy/settled';
import { TrialCluster } from '../../copy/trial-cluster';
import type { ChangeContext } from '../../plan/context';
import { wordsFor } from '../../plan/context';
import { shownRefusal } from '../../plan/credentials';
import type { AwaitServices } from '../../plan/deployment';
import { deploy } from '../../plan/deployment';
import type { Guess } from '../../plan/guesses';
import { neighbourhood, networksNear } from '../../plan/neighbourhood';
import type { Plan, PlanOptions } from '../../plan/plan';
import { emptyFacts } from '../../plan/plan';
import type { RequestedChange, ServicePlan } from '../../plan/services';
import { joinVersionChanges } from '../../plan/version-changes';
import { createObjectsOfCircles } from '../change/circles';
import { EarlierState } from '../change/earlier-state';
import { runToEnd } from '../change/end';
import { addPrecedents } from '../change/precedents';
import type { TriedChange } from '../change/result';
import type { ChangePart } from '../change/try-change';
import { tryChange } from '../change/try-change';
import { unreadInputDoubts, withUsableDescriptions } from '../change/unread-inputs';
import { restoreWrittenChanges } from './written-changes';

export interface TriedStack extends TriedChange {
  readonly options: PlanOptions;
}

/** Runs one trial with the given assumptions, and returns a result for each stack, in their order. */
export async function tryStacks(
  stacks: readonly PlanOptions[],
  neighbours: readonly Neighbour[] = [],
  guesses: readonly Guess[] = [],
): Promise<TriedStack[]> {
  const results = new Map<PlanOptions, TriedStack>();
  for (const options of stacks) {
    const plan = refusedBeforeTrial(options);
    if (plan) results.set(options, untriedStack(options, plan));
  }

  const readable = stacks.filter((options) => !results.has(options));
  const tried = await deployTogether(readable.map(withUsableDescriptions), neighbours, guesses);
  for (const [index, options] of readable.entries()) results.set(options, withUnreadInputs(tried[index]!, options));
  return stacks.flatMap((options) => results.get(options) ?? []);
}

function withUnreadInputs(tried: TriedStack, options: PlanOptions): TriedStack {
  const facts = { ...tried.facts, loaded: options.loaded, givenCluster: options.cluster };
  return { ...tried, options, facts, seen: [...unreadInputDoubts(options), ...tried.seen] };
}

/** Returns the result of a stack that never reached the copy. */
export const untriedStack = (options: PlanOptions, plan: Plan): TriedStack => ({
  options,
  plan,
  facts: { ...options, givenCluster: options.cluster, isTried: false, services: [] },
  seen: [],
  guesses: [],
});

/** Tries another reading of a stack's files without the other stacks, and returns Docker's refusal. */
export async function refusalAlone(options: PlanOptions, loaded: PlanOptions['loaded']): Promise<string | undefined> {
  const [tried] = await tryStacks([{ ...options, loaded, afterTrial: undefined }]);
  return tried?.plan.refusal;
}

function refusedBeforeTrial({ stack, loaded, missing, showValues }: PlanOptions): Plan | undefined {
  const empty = emptyFacts(stack);

  // Report an invalid stack file before reporting missing variables and files.
  const isReadable = ['variable', 'value', undefined].includes(loaded.problems[0]?.kind);
  if (missing && hasMissingInputs(missing) && isReadable) return { ...empty, refusal: missingText(missing), missing };

  const { refusal } = beforeDeploy(loaded);
  return refusal === undefined ? undefined : { ...empty, refusal: showValues ? refusal : shownRefusal(refusal) };
}

async function deployTogether(
  stacks: readonly PlanOptions[],
  neighbours: readonly Neighbour[],
  guesses: readonly Guess[],
): Promise<TriedStack[]> {
  const [shared] = stacks;
  if (!shared) return [];

  const { host, seed, profile, images, state, signal } = shared;
  const earlier = shared.earlier && new EarlierState(shared.earlier, shared, stacks);
  const config = earlier?.config ?? combinedConfig(stacks.map(withExpandedPaths));
  const files =
    earlier?.files ?? new Map([...boundProxyFiles(shared.cluster, stacks), ...mountedFiles(config, shared.disk)]);
  const fitting = shared.cluster ? undefined : fittingCluster(config, files);
  const assumed = [...(fitting?.assumptions ?? []), ...neighbours.map(neighbourAssumption)];

  let cluster = shared.cluster ?? { ...fitting?.view, services: neighbours.map(neighbourService) };
  const inputs = [];
  for (const options of stacks.filter(({ isSkipped }) => !isSkipped)) {
    const { cluster: filled, hidden } = withFileValues(cluster, options);
    cluster = filled;
    inputs.push({ options, hidden, contents: await knownContents(options), ...requestedChanges(cluster, options) });
  }

  cluster = withStandIns(cluster, stacks);

  // A cluster description doesn't list its machines' folders, so assume that the mounted folders exist.
  const folders = foldersOf(config).filter((folder) => !files.has(folder));
  const machine = { folders, ...defaultMachineSize(config), ...(fitting && { plugins: fitting.plugins }) };
  const trial = await TrialCluster.open({ host, seed, profile, images, state, ...machinesOf(cluster, machine) });
  try {
    trial.limitWork();
    await copyMountedFiles(trial, shortenMedia(files));
    const contents = new Map(inputs.flatMap((input) => [...input.contents]));
    const descriptions = new Map(stacks.flatMap(({ loaded, stack }) => [...descriptionsOf(loaded.config, stack)]));
    const uncopied = await copyCluster(trial, nearStacks(cluster, stacks, contents, files), contents, descriptions);

    // A description without tasks stands for a settled swarm, so let the copy settle first.
    if (!cluster.tasks && (await settle(trial, copySettleTimeout, signal)) === undefined) {
      const own = new Set(inputs.flatMap(({ requested }) => [...requested.keys()]));
      await runToEnd(trial, new RolloutRecorder(trial), own, shared);
    }

    if (shared.isBase) await createObjectsOfCircles(trial, stacks);
    const running = await earlier?.start(trial, guesses, shared);
    const changes = running
      ? stacks.map((options) => ({ options: { ...options, cluster: running }, ...requestedChanges(running, options) }))
      : inputs;
    const known = { cluster: running ?? (shared.cluster && cluster), uncopied, guesses, secrets: secretsIn(contents) };
    const deployedStacks = listDeployedStacks(stacks);
    const parts = changes.map(
      ({ options, requested, staying }): ChangePart => ({
        services: new Set(requested.keys()),
        context: { ...options, ...known, deployedStacks },
        isBackground: options.isNeighbour,
        async make() {
          options.onDeploy?.();
          const awaitServices = awaitInTrial(trial, { ...options, ...known });
          const made = { ...(await deploy(trial, options, staying, awaitServices)), requested };
          return earlier?.applyEditedFiles(trial, made) ?? made;
        },
      }),
    );
    const snapshot = shared.cluster && withStandIns(shared.cluster, stacks);
    const results = await tryChange(trial, { ...shared, ...known, snapshot }, parts);
    if (!signal?.aborted)
      await shared.afterTrial?.(
        trial,
        results.map(({ plan }) => plan),
      );

    const tried = inputs.map(({ options, hidden }, index) => {
      const result = results[index]!;
      const plan = { ...result.plan, earlierRefusal: earlier?.refusals.get(options.stack) };
      return withFileFacts({ ...result, plan }, options, hidden, assumed);
    });
    return stacks.map((options) => tried.find((one) => one.options === options) ?? skipStack(options, assumed));
  } finally {
    await trial.close();
  }
}

/** Time passes in the middle of a deployment here, so the tasks that start need their known outcomes already. */
function awaitInTrial(trial: TrialCluster, context: ChangeContext): AwaitServices {
  const started = new Set<string>();
  return (names, sent) => {
    for (const [name, spec] of sent) if (!started.has(name)) addPrecedents(trial, context, name, spec);
    for (const name of sent.keys()) started.add(name);
    return settle(trial, copySettleTimeout, context.signal, (name) => names.includes(name));
  };
}

/** The later form of a stack replaces its earlier one, so only a removed stack stays without files. */
const listDeployedStacks = (stacks: readonly PlanOptions[]): DeployedStacks =>
  new Map([
    ...(stacks[0]?.earlier?.stacks ?? []).map(({ stack }) => [stack, undefined] as const),
    ...stacks.map(({ stack, loaded }) => [stack, loaded.config] as const),
  ]);

function skipStack(options: PlanOptions, assumed: readonly Assumption[]): TriedStack {
  const assumptions = [...(options.assumptions ?? []), ...assumed];
  return untriedStack(options, { ...emptyFacts(options.stack), assumptions });
}

/** Returns the part of a swarm that any of the stacks can affect. */
function nearStacks(
  cluster: ClusterView,
  stacks: readonly PlanOptions[],
  contents: ReadonlyMap<string, string>,
  files: ReturnType<typeof mountedFiles>,
): ClusterView {
  const { services } = neighbourhood(cluster, stacks, contents, files);
  return { ...cluster, services, networks: networksNear(cluster, services ?? [], stacks) };
}

/**
 * Compares a stack's files with the swarm. `requested` has the services in the files' order, and then those that the
 * files lack. `staying` names the services that are known to match their files.
 */
function requestedChanges(cluster: ClusterView, options: PlanOptions) {
  const { stack, loaded, prune, showValues } = options;
  const names = Object.keys(loaded.config.services).map((key) => scopedName(stack, key));
  const requested = new Map<string, RequestedChange>(names.map((name) => [name, { change: 'none', fields: [] }]));

  try {
    const changes = restoreWrittenChanges(compareStack(cluster, loaded.config, stack, showValues), options);
    for (const { service, change, fields } of changes)
      requested.set(scopedName(stack, service), {
        change: change === 'remove' && !prune ? 'leave' : change,
        fields: joinVersionChanges(fields, loaded.config),
      });
    return { requested, staying: new Set(names.filter((name) => requested.get(name)?.change === 'none')) };
  } catch {
    // Ignore the error here: the deployment reports it at the right step.
    return { requested, staying: new Set<string>() };
  }
}

/** Adds what only a deployment from files has: misspelled images, Docker's random order and the assumptions. */
function withFileFacts(
  tried: TriedChange,
  options: PlanOptions,
  hiddenValues: ReadonlyMap<string, string>,
  assumed: readonly Assumption[],
): TriedStack {
  const { refusal, assumedImages = [] } = tried.plan;
  const unseen = [...assumedImages, ...missingImages(options.loaded.config, options.images)].filter(
    (image) => options.registry?.get(taggedImage(image))?.kind !== 'found',
  );
  const meantImages = suggestImages(unseen);

  const markUnknown = (one: ServicePlan) =>
    one.change === 'none' && hiddenValues.has(one.service) ? { ...one, isUnknown: true } : one;

  const assumptions = [...(options.assumptions ?? []), ...assumed];
  const plan = {
    ...tried.plan,
    ...(refusal !== undefined && { refusalNotes: adviseOnRefusal(refusal, options).map(wordsFor(options)) }),
    ...(hiddenValues.size > 0 && { services: tried.plan.services?.map(markUnknown) }),
    assumptions,
    meantImages,
  };
  return { ...tried, options, plan, facts: { ...tried.facts, meantImages, hiddenValues } };
}

function adviseOnRefusal(refusal: string, options: PlanOptions): Message[] {
  const partly = say('Docker stops at this error and undoes nothing, so a part of the stack may already be deployed.');
  const race = findPortRace(refusal, options);
  if (!race) return [partly];

  const advice = say(
    'Docker updates the services in random order. Deploy in two steps: first remove the port from {0}, then publish it on the other service.',
    race.from,
  );
  return [advice, partly];
}

const secretsIn = (contents: ReadonlyMap<string, string>): string[] =>
  [...contents]
    .filter(([key]) => key.startsWith('secrets '))
    .map(([, data]) => new TextDecoder().decode(fromBase64(data)));

/**
 * Base64 placeholder contents for a running config that differs from its file, so that the simulated engine rejects the
 * update.
 */
const otherContents = btoa('other contents');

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
      const isSame = known === undefined || fitsFingerprint(bytes, known);
      data.set(`${kind} ${name}`, isSame ? toBase64(bytes) : otherContents);
    }
  }
  return data;
}
