// Plans stacks on one copy, and adds the registries' answers and the findings of `check`.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { userLogins } from '../../client/node/user-logins';
import type { LoginLookup } from '../../client/registry-login';
import { groupBy } from '../../formats/collections';
import { decodeTextFile } from '../../formats/text';
import { quoteIfNeeded } from '../../formats/words';
import { beforeDeploy } from '../../stack';
import { checkStacks, english, readContents } from '../../stack/checks';
import type { CheckOptions, StackToCheck } from '../../stack/checks/check';
import { readDotEnv } from '../../stack/compose/dotenv';
import { lookupIn } from '../../stack/compose/template';
import { combinedConfig } from '../../stack/project/together';
import type { Project, ProjectStack } from '../../stack/project/types';
import { assumedHosts, newErrors, withFlaws } from '../../trials/plan/flaws';
import type { Plan, PlanOptions } from '../../trials/plan/plan';
import { planStack, planStacks } from '../../trials/plan/plan';
import { imagesOf, queryRegistries } from '../../trials/plan/registry';
import type { UnreadStack } from '../../trials/project/complete-stacks';
import { completeStacks } from '../../trials/project/complete-stacks';
import { isTraefikSettings, withTraefikSettings, withWorkingTraefik } from '../../trials/project/proxy-examples';
import { engineOf } from '../arguments';
import type { OptionValues } from '../options/read';
import { withSwarm } from '../real-swarm';
import { environment, stackFiles } from '../stack-files';
import type { Surroundings, TrialStack } from '../try-stack';
import { readTrialStack } from '../try-stack';
import type { StackTarget } from './target';
import { targetOf } from './target';

export interface PlanRequest {
  readonly values: OptionValues<'plan'>;
  readonly surroundings: Surroundings;
  readonly project: Project | undefined;
  readonly neighbours: readonly ProjectStack[];
  readonly noteStack: (stack: TrialStack) => void;
}

interface Source extends StackTarget {
  readonly stack: string;
  readonly isNeighbour?: boolean;
  /** The stack, if the caller has read it already. */
  readonly known?: TrialStack;
}

type ReadStack = Source & TrialStack;

/** Returns the plans in the order of deployment, and the stacks whose files can't be read. */
export async function planTogether(
  wanted: readonly Source[],
  request: PlanRequest,
): Promise<{ readonly plans: Plan[]; readonly unread: UnreadStack[] }> {
  const { cluster } = request.surroundings;
  const { stacks, unread } = await readStacks(wanted, request);
  const judged = stacks.filter(({ isNeighbour }) => !isNeighbour);
  for (const stack of judged) request.noteStack(stack);

  const shared = await sharedOptions(stacks, request);
  const tried = await planStacks(stacks.map((stack) => ({ ...shared, ...stack })));
  const findings = await findingsOf(stacks, request);

  const isWanted = ({ stack }: UnreadStack) => wanted.some((source) => source.stack === stack);
  const ofNeighbours = [
    ...stacks.filter(({ isNeighbour }) => isNeighbour).map(neighbourLine),
    ...unread.filter((stack) => !isWanted(stack)).map(({ stack, error }) => `# the stack ${stack} is absent: ${error}`),
  ];

  const plans: Plan[] = [];
  for (const [index, { stack, written, flaws }] of findings.entries()) {
    const first = tried[index]!;
    const isAlone = stacks.length === 1;
    const hosts = isAlone && !cluster ? assumedHosts(written, first) : [];
    const examples = isAlone && first.missing && { ...shared, ...stack, ...(await stack.withExamples()) };
    plans.push({
      ...withFlaws(first, written, flaws, english, newErrors(flaws, stack, cluster)),
      ...(examples && { withExamples: await planStack(examples) }),
      assumed: [...(first.assumed ?? []), ...hosts, ...ofNeighbours],
    });
  }
  return { plans, unread: unread.filter(isWanted) };
}

async function readStacks(wanted: readonly Source[], { values, surroundings, project, neighbours }: PlanRequest) {
  // If the cluster says which services run, those are the neighbours.
  const others = (surroundings.cluster?.services ? [] : neighbours)
    .filter(({ name }) => !wanted.some(({ stack }) => stack === name))
    .map((other): Source => ({ ...targetOf(other), stack: other.name, isNeighbour: true }));

  const fitsProxy = values.assume && !surroundings.cluster && project !== undefined;
  const settings = fitsProxy ? await traefikSettingsIn(project) : undefined;

  // The neighbours come first, so that a clash with one of them shows in a plan.
  return completeStacks([...others, ...wanted], async (source, exampleValues) => {
    const filling = source.isNeighbour ? { fillsGaps: true, fillsAll: true } : { fillsAll: values.assume };
    const known = exampleValues ? undefined : source.known;
    const stack = known ?? (await readTrialStack(source, surroundings, { ...filling, exampleValues }));
    if (!fitsProxy) return stack;

    return withWorkingTraefik(settings === undefined ? stack : withTraefikSettings(stack, settings, existsSync));
  });
}

/** Returns the file with Traefik's settings, if the search has seen exactly one. */
async function traefikSettingsIn({ leftOut }: Project): Promise<string | undefined> {
  const found: string[] = [];
  for (const { path: file } of leftOut.filter(({ kind }) => kind === 'other'))
    if (isTraefikSettings(await stackFiles.read(file).then(decodeTextFile, () => ''))) found.push(file);
  return found.length === 1 ? found[0] : undefined;
}

function neighbourLine({ stack, files, loaded }: ReadStack): string {
  if (beforeDeploy(loaded).refusal !== undefined) return `# the stack ${stack} is absent: Docker refuses its files`;
  return `docker stack deploy ${files.map((file) => `-c ${quoteIfNeeded(file)}`).join(' ')} ${stack}`;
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
    engine: engineOf(values),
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
