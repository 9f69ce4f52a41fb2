// Deploys stacks to one copy of a swarm, or to a swarm that fits them.

import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { fromBase64, toBase64 } from '../../../simulation/runtime/base64';
import { withFileValues } from '../../../stack/change/file-values';
import { findPortRace } from '../../../stack/change/moved-ports';
import type { DeployedStacks } from '../../../stack/change/moved-services';
import { findValueSources } from '../../../stack/change/value-sources';
import type { ClusterView } from '../../../stack/checks';
import { compareStack } from '../../../stack/compare/compare-stack';
import { scopedName } from '../../../stack/convert/namespace';
import { descriptionsOf } from '../../../stack/deploy/describe';
import { taggedImage } from '../../../stack/deploy/image';
import { beforeDeploy } from '../../../stack/deploy/read';
import { fitsFingerprint } from '../../../stack/snapshot/fingerprint';
import { missingImages, suggestImages } from '../../complete/fitting/assumed-images';
import { hasMissingInputs, missingText } from '../../complete/fitting/complete-stack';
import { boundProxyFiles, withStandIns } from '../../connections/manager/stand-ins';
import type { MountedFiles } from '../../copy/mounted-files';
import { shortenMedia } from '../../copy/mounted-files';
import { RolloutRecorder } from '../../copy/rollout';
import { copySettleTimeout, settle } from '../../copy/settled';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { Copy, CopySource } from '../../copy/with-copy';
import { findNeeds, withCopy } from '../../copy/with-copy';
import type { ChangeContext, StackContext } from '../../plan/context';
import { wordsFor } from '../../plan/context';
import { shownRefusal } from '../../plan/credentials';
import type { AwaitServices } from '../../plan/deployment';
import { deploy } from '../../plan/deployment';
import type { StackInput, TrialSettings } from '../../plan/inputs';
import { neighbourhood, networksNear } from '../../plan/neighbourhood';
import type { Plan } from '../../plan/plan';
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
  readonly input: StackInput;
}

/** Returns a result for each stack, in their order. `review` sees each copy's results, and may ask for another copy. */
export async function tryStacks(
  settings: TrialSettings,
  stacks: readonly StackInput[],
  review?: (results: readonly TriedStack[], copy: Copy) => void,
): Promise<TriedStack[]> {
  const results = new Map<StackInput, TriedStack>();
  for (const input of stacks) {
    const plan = refusedBeforeTrial(input, settings);
    if (plan) results.set(input, untriedStack(settings, input, plan));
  }

  const readable = stacks.filter((input) => !results.has(input));
  const tried = readable.length > 0 ? await deployTogether(settings, readable.map(withUsableDescriptions), review) : [];
  for (const [index, input] of readable.entries()) results.set(input, withUnreadInputs(tried[index]!, settings, input));
  return stacks.flatMap((input) => results.get(input) ?? []);
}

function withUnreadInputs(tried: TriedStack, settings: TrialSettings, input: StackInput): TriedStack {
  const facts = { ...tried.facts, loaded: input.loaded, givenCluster: settings.cluster };
  return { ...tried, input, facts, seen: [...unreadInputDoubts({ ...settings, ...input }), ...tried.seen] };
}

/** Returns the result of a stack that never reached the copy. */
export const untriedStack = (settings: TrialSettings, input: StackInput, plan: Plan): TriedStack => ({
  input,
  plan,
  facts: { ...settings, ...input, givenCluster: settings.cluster, isTried: false, services: [] },
  seen: [],
  guesses: [],
});

/** Tries another reading of a stack's files without the other stacks, and returns Docker's refusal. */
export async function refusalAlone(settings: TrialSettings, input: StackInput, loaded: StackInput['loaded']) {
  const [tried] = await tryStacks({ ...settings, afterTrial: undefined }, [{ ...input, loaded }]);
  return tried?.plan.refusal;
}

function refusedBeforeTrial({ stack, loaded, missing }: StackInput, { showValues }: TrialSettings): Plan | undefined {
  const empty = emptyFacts(stack);

  // Report an invalid stack file before reporting missing variables and files.
  const isReadable = ['variable', 'value', undefined].includes(loaded.problems[0]?.kind);
  if (missing && hasMissingInputs(missing) && isReadable) return { ...empty, refusal: missingText(missing), missing };

  const { refusal } = beforeDeploy(loaded);
  return refusal === undefined ? undefined : { ...empty, refusal: showValues ? refusal : shownRefusal(refusal) };
}

async function deployTogether(
  settings: TrialSettings,
  stacks: readonly StackInput[],
  review: Parameters<typeof tryStacks>[2],
): Promise<TriedStack[]> {
  const earlier = settings.earlier && new EarlierState(settings.earlier, settings, stacks);
  const { config, files: mounted, owners } = earlier ?? findNeeds(stacks, settings.disk);
  const files = new Map([...boundProxyFiles(settings.cluster, stacks), ...mounted]);

  let filled = settings.cluster;
  const hidden = new Map<StackInput, ReadonlyMap<string, string>>();
  const contents = new Map<string, string>();
  const deployed = stacks.filter(({ isSkipped }) => !isSkipped);
  for (const input of deployed) {
    const known = filled && withFileValues(filled, input);
    filled = known?.cluster;
    hidden.set(input, known?.hidden ?? new Map());
    for (const [key, data] of await knownContents(input, settings)) contents.set(key, data);
  }

  const source: CopySource = {
    ...settings,
    cluster: filled && withStandIns(filled, stacks),
    stacks: { config, files: shortenMedia(files), owners },
    focus: (cluster) => nearStacks(cluster, stacks, contents, files),
    contents,
    descriptions: new Map(stacks.flatMap(({ loaded, stack }) => [...descriptionsOf(loaded.config, stack)])),
    limitsWork: true,
  };

  return withCopy(source, async (copy) => {
    const { trial, uncopied, guesses } = copy;
    if (!copy.isStarted) {
      const own = deployed.flatMap((input) => [...requestedChanges(copy.cluster, input).requested.keys()]);
      await runToEnd(trial, new RolloutRecorder(trial), new Set(own), settings);
    }

    if (settings.isBase) await createObjectsOfCircles(trial, stacks);
    const running = await earlier?.start(trial, guesses, settings);
    const context: ChangeContext = {
      ...settings,
      cluster: running ?? source.cluster,
      snapshot: settings.cluster && withStandIns(settings.cluster, stacks),
      deployedStacks: listDeployedStacks(settings, stacks),
      secrets: secretsIn(contents),
      uncopied,
      guesses,
    };
    const parts = deployed.map((input) =>
      deploymentPart(trial, { ...context, ...input }, running ?? copy.cluster, earlier),
    );
    const results = await tryChange(trial, context, parts);
    const plans = results.map(({ plan }) => plan);
    if (!settings.signal?.aborted) await settings.afterTrial?.(trial, plans);

    const tried = stacks.map((input) => {
      const assumptions = [...(input.assumptions ?? []), ...copy.assumptions];
      const result = results[deployed.indexOf(input)];
      if (!result) return untriedStack(settings, input, { ...emptyFacts(input.stack), assumptions });

      const plan = { ...result.plan, assumptions, earlierRefusal: earlier?.refusals.get(input.stack) };
      return withFileFacts({ ...result, input, plan }, { ...settings, ...input }, hidden.get(input)!);
    });
    review?.(tried, copy);
    return tried;
  });
}

/** `swarm` is the state that the files are compared with. */
function deploymentPart(
  trial: TrialCluster,
  context: StackContext,
  swarm: ClusterView,
  earlier: EarlierState | undefined,
): ChangePart {
  const { requested, staying } = requestedChanges(swarm, context);
  return {
    services: new Set(requested.keys()),
    context,
    isBackground: context.isNeighbour,
    async make() {
      context.onDeploy?.(context.stack);
      const made = { ...(await deploy(trial, context, staying, awaitInTrial(trial, context))), requested };
      return earlier?.applyEditedFiles(trial, made) ?? made;
    },
  };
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
const listDeployedStacks = ({ earlier }: TrialSettings, stacks: readonly StackInput[]): DeployedStacks =>
  new Map([
    ...(earlier?.stacks ?? []).map(({ stack }) => [stack, undefined] as const),
    ...stacks.map(({ stack, loaded }) => [stack, loaded.config] as const),
  ]);

/** Returns the part of a swarm that any of the stacks can affect. */
function nearStacks(
  cluster: ClusterView,
  stacks: readonly StackInput[],
  contents: ReadonlyMap<string, string>,
  files: MountedFiles,
): ClusterView {
  const { services } = neighbourhood(cluster, stacks, contents, files);
  return { ...cluster, services, networks: networksNear(cluster, services ?? [], stacks) };
}

/**
 * Compares a stack's files with the swarm. `requested` has the services in the files' order, and then those that the
 * files lack. `staying` names the services that are known to match their files.
 */
function requestedChanges(cluster: ClusterView, options: StackContext) {
  const { stack, loaded, prune, showValues } = options;
  const names = Object.keys(loaded.config.services).map((key) => scopedName(stack, key));
  const requested = new Map<string, RequestedChange>(names.map((name) => [name, { change: 'none', fields: [] }]));

  try {
    const changes = restoreWrittenChanges(compareStack(cluster, loaded.config, stack, showValues), options);
    for (const { service, change, fields } of changes)
      requested.set(scopedName(stack, service), {
        change: change === 'remove' && !prune ? 'leave' : change,
        fields: joinVersionChanges(fields, { stack, config: loaded.config, versions: options.versions }),
      });
    return { requested, staying: new Set(names.filter((name) => requested.get(name)?.change === 'none')) };
  } catch {
    // Ignore the error here: the deployment reports it at the right step.
    return { requested, staying: new Set<string>() };
  }
}

/** Adds what only a deployment from files has: misspelled images, and Docker's random order. */
function withFileFacts(
  tried: TriedStack,
  options: StackContext,
  hiddenValues: ReadonlyMap<string, string>,
): TriedStack {
  const { refusal, assumedImages = [] } = tried.plan;
  const unseen = [...assumedImages, ...missingImages(options.loaded.config, options.images)].filter(
    (image) => options.registry?.get(taggedImage(image))?.kind !== 'found',
  );
  const meantImages = suggestImages(unseen);

  const markUnknown = (one: ServicePlan) =>
    one.change === 'none' && hiddenValues.has(one.service) ? { ...one, isUnknown: true } : one;

  const { cluster, stack, loaded, env, origins } = options;
  const sources = cluster && env && origins && findValueSources(cluster, { stack, loaded, env }, origins);
  const addSources = (one: ServicePlan) =>
    sources?.has(one.service) ? { ...one, sources: sources.get(one.service) } : one;

  const plan = {
    ...tried.plan,
    ...(refusal !== undefined && { refusalNotes: adviseOnRefusal(refusal, options).map(wordsFor(options)) }),
    ...(tried.plan.services && { services: tried.plan.services.map(markUnknown).map(addSources) }),
    meantImages,
  };
  return { ...tried, plan, facts: { ...tried.facts, meantImages, hiddenValues } };
}

function adviseOnRefusal(refusal: string, options: StackContext): Message[] {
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
async function knownContents({ stack, loaded, read }: StackInput, { cluster }: TrialSettings) {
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
