// Plans stacks on one copy, and adds the registries' answers and the findings of `check`.

import path from 'node:path';
import { userLogins } from '../../client/node/user-logins';
import type { LoginLookup } from '../../client/registry-login';
import { groupBy } from '../../formats/collections';
import { decodeTextFile } from '../../formats/text';
import { checkStacks, english, readContents } from '../../stack/checks';
import type { CheckOptions, StackToCheck } from '../../stack/checks/check';
import { readDotEnv } from '../../stack/compose/dotenv';
import { lookupIn } from '../../stack/compose/template';
import { combinedConfig } from '../../stack/project/together';
import type { TrialCluster } from '../../trials/copy/trial-cluster';
import { assumedLines } from '../../trials/fitting/assumption';
import { assumedHosts, newErrors, withFlaws } from '../../trials/plan/flaws';
import type { Plan, PlanOptions } from '../../trials/plan/plan';
import { planStack, planStacks } from '../../trials/plan/plan-stacks';
import { imagesOf, queryRegistries } from '../../trials/plan/registry';
import { PlaceFinder } from '../../trials/prepared/places';
import type { UnreadStack } from '../../trials/project/complete-stacks';
import type { Rivalry } from '../../trials/project/rival-stacks';
import { rivalWarning } from '../../trials/project/rival-stacks';
import { engineVersionOf } from '../arguments';
import type { OptionValues } from '../options/read';
import { shownPath } from '../project';
import { withSwarm } from '../real-swarm';
import { environment, stackFiles } from '../stack-files';
import type { TrialStack } from '../try-stack';
import { Progress } from './progress';
import type { ReadStack, StackSelection } from './select-stacks';
import { readStacks } from './select-stacks';

export interface PlanRequest extends StackSelection {
  readonly values: OptionValues<'plan'>;
  readonly noteStack: (stack: TrialStack) => void;
}

export interface PlannedStacks {
  /** In the order of deployment. */
  readonly plans: Plan[];
  /** The stacks whose files can't be read. */
  readonly unread: UnreadStack[];
  /** The nodes of the simulated swarm. */
  readonly nodeCount: number | undefined;
}

export function planTogether(request: PlanRequest): Promise<PlannedStacks> {
  const progress = new Progress(request.wanted.length);
  return progress.during(() => planWithProgress(request, progress));
}

async function planWithProgress(request: PlanRequest, progress: Progress): Promise<PlannedStacks> {
  const { cluster } = request.surroundings;
  const { stacks, unread, ofNeighbours, rivalries } = await readStacks(request, request.values);
  const judged = stacks.filter(({ isNeighbour }) => !isNeighbour);
  for (const stack of judged) request.noteStack(stack);

  const shared = await sharedOptions(stacks, request);
  let nodeCount: number | undefined;
  const afterTrial = async (trial: TrialCluster) => {
    nodeCount = trial.all('node').length;
  };
  const tried = await planStacks(progress.following(stacks).map((stack) => ({ ...shared, ...stack, afterTrial })));

  progress.show('Checking the files…');
  const findings = await findingsOf(stacks, request);
  const finder = new PlaceFinder(stacks, shownPath);

  const plans: Plan[] = [];
  for (const [index, { stack, written, flaws }] of findings.entries()) {
    const first = withRivals(tried[index]!, rivalries);
    const isAlone = stacks.length === 1;
    const hosts = isAlone && !cluster ? assumedHosts(written, first) : [];
    const examples = isAlone && first.missing && { ...shared, ...stack, ...(await stack.withExamples()) };
    plans.push({
      ...(await finder.withPlaces(withFlaws(first, written, flaws, english, newErrors(flaws, stack, cluster)))),
      ...(examples && { withExamples: await planStack(examples) }),
      assumed: [...(first.assumed ?? []), ...hosts, ...assumedLines(ofNeighbours)],
      assumptions: [...(first.assumptions ?? []), ...ofNeighbours],
    });
  }

  progress.show('');
  const read = { stacks, project: request.project, known: cluster };
  return request.surroundings.outside.hiddenIn({ plans, unread, nodeCount }, read);
}

function withRivals(plan: Plan, rivalries: readonly Rivalry[]): Plan {
  const warnings = rivalries.filter(({ stack }) => stack === plan.stack).map(rivalWarning);
  return warnings.length > 0 ? { ...plan, warnings: [...warnings, ...(plan.warnings ?? [])] } : plan;
}

async function sharedOptions(
  stacks: readonly ReadStack[],
  { values, surroundings }: PlanRequest,
): Promise<Omit<PlanOptions, 'stack' | 'loaded' | 'read'>> {
  const { cluster } = surroundings;
  const config = combinedConfig(stacks);
  const logins = userLogins();
  const isLive = cluster && (values.context ?? values.host) !== undefined;

  return {
    ...surroundings,
    prune: values.prune,
    resolveImage: values['resolve-image'],
    withRegistryAuth: values['with-registry-auth'],
    showValues: values['show-values'],
    registry: isLive
      ? await withSwarm(values, (client) => queryRegistries(client, config, cluster, logins))
      : undefined,
    logins: await registriesWithLogin(imagesOf(config), logins),
  };
}

/**
 * Maps each image to its registry, if the user is logged in there. Docker's official images are public and are skipped.
 */
async function registriesWithLogin(images: readonly string[], logins: LoginLookup): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const image of images.filter((name) => name.includes('/'))) {
    const login = await logins(image).catch(() => undefined);
    if (login) found.set(image, login.registry);
  }
  return found;
}

/** Checks the stacks together, and returns the findings of each stack that isn't a neighbour. */
async function findingsOf(stacks: readonly ReadStack[], { values, surroundings, project }: PlanRequest) {
  const { cluster } = surroundings;
  const checked = new Map<ReadStack, StackToCheck>();
  const contents = [];
  for (const stack of stacks) {
    const written = await stack.written();
    checked.set(stack, { stack: written, name: stack.stack, dotEnv: cluster && (await dotEnvIn(written.folder)) });
    contents.push(...(await readContents(written, stack.read)));
  }

  const options: CheckOptions = {
    cluster,
    contents: new Map(contents),
    engine: engineVersionOf(values),
    ignore: project?.ignore,
    isProject: stacks.length > 1,
  };
  const check = (isJudged: (stack: ReadStack) => boolean) => {
    const all = [...checked].map(([stack, input]) => ({ ...input, isNeighbour: !isJudged(stack) }));
    return checkStacks(all, options);
  };

  // A finding names only its file, so a stack that shares a file with another needs a check of its own.
  const uses = groupBy(
    stacks.flatMap(({ files }) => files),
    (file) => file,
  );
  const sharesFile = ({ files }: ReadStack) => files.some((file) => uses.get(file)?.length !== 1);
  const byFile = groupBy(
    check((stack) => !stack.isNeighbour && !sharesFile(stack)),
    ({ file }) => file,
  );
  const flawsOf = (stack: ReadStack) =>
    sharesFile(stack) ? check((other) => other === stack) : stack.files.flatMap((file) => byFile.get(file) ?? []);

  return [...checked]
    .filter(([{ isNeighbour }]) => !isNeighbour)
    .map(([stack, input]) => ({ stack, written: input.stack, flaws: flawsOf(stack) }));
}

async function dotEnvIn(folder: string) {
  const text = await stackFiles.read(path.join(folder, '.env')).then(decodeTextFile, () => undefined);
  return text === undefined ? undefined : readDotEnv(text, lookupIn(environment()));
}
