// The preview's trial. It runs in the trials' thread, which also parses the files.

import type { ProfileName } from '../../../api';
import { defaultProfile, isTerminal, profileFor, profiles } from '../../../api';
import { disk, nativePath } from '../../../client/user-files/node/disk';
import { decodeTextFile } from '../../../formats/text';
import type { Files } from '../../../simulation/unix/files';
import { readCluster } from '../../../stack/checks';
import { folderOf } from '../../../stack/compose/paths';
import { scopedName } from '../../../stack/convert/namespace';
import { beforeDeploy } from '../../../stack/deploy/read';
import { OwnImages } from '../../../stack/images/own-images';
import type { ProjectDisk } from '../../../stack/project/disk';
import { inDeploymentOrder } from '../../../stack/project/together';
import type { Project } from '../../../stack/project/types';
import type { TrialCluster } from '../../../trials/copy/trial-cluster';
import type { CompleteStack } from '../../../trials/fitting/complete-stack';
import { completeStack } from '../../../trials/fitting/complete-stack';
import type { ServiceState } from '../../../trials/map/connection-map';
import { shownRefusal } from '../../../trials/plan/credentials';
import type { PlanOptions } from '../../../trials/plan/plan';
import { completeInRepository } from '../../../trials/project/complete-in-repository';
import { declarationOf } from '../../../trials/project/declaration';
import type { Rivalry } from '../../../trials/project/rival-stacks';
import type { StackConnections } from '../../../trials/project/stack-connections';
import { connectionsOfStacks } from '../../../trials/project/stack-connections';
import { withRepairHints } from '../../../trials/repair/hints';
import { misplacedRoutes } from '../../../trials/repair/misplaced-routes';
import { SwarmSpecs } from '../../../trials/repair/swarm-specs';

export interface PreviewSource {
  readonly stack: string;
  readonly files: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

export interface PreviewInputs extends Pick<PlanOptions, 'host' | 'read' | 'signal' | 'profile' | 'afterTrial'> {
  /** The name of the stack whose file is previewed. A preview of the whole project has none. */
  readonly own?: string | undefined;
  readonly sources: readonly PreviewSource[];
  readonly project?: Project | undefined;
  /** True if the trial takes only the version of Docker from the project's description of a swarm. */
  readonly ignoresCluster?: boolean;
  /** The disk on which the trial looks for Dockerfiles. */
  readonly projectDisk?: ProjectDisk | undefined;
  /** The unsaved texts by path. If this is absent, the trial reads no bind mounts from this machine. */
  readonly unsaved?: ReadonlyMap<string, string> | undefined;
}

export interface Preview extends StackConnections {
  readonly own: string | undefined;
  /** The version of Docker that the trial has used. */
  readonly profile: ProfileName;
  readonly engine: string;
  /** The variables that got example values. */
  readonly examples: readonly string[];
  /** The paths of the bind-mounted files that the trial has read. */
  readonly mounted: readonly string[];
  /** The stacks that got other ports, because they may be alternatives. */
  readonly rivalries: readonly Rivalry[];
}

type ReadStack = CompleteStack & { readonly stack: string };

/** A preview, with what a search for repairs needs. Only the preview leaves the trials' thread. */
export interface PreviewTrial {
  readonly preview: Preview;
  readonly stacks: readonly ReadStack[];
  readonly swarm: SwarmSpecs;
}

export const tryPreview = async (inputs: PreviewInputs): Promise<Preview> => (await runPreview(inputs)).preview;

/** Reads the stacks as `swarmscope connections` does. Throws if Docker would refuse the previewed stack. */
export async function runPreview(inputs: PreviewInputs): Promise<PreviewTrial> {
  const { own, sources, project, projectDisk, unsaved, read, host, signal } = inputs;
  const described =
    project?.cluster === undefined ? undefined : readCluster(decodeTextFile(await read(project.cluster)));
  const cluster = inputs.ignoresCluster ? undefined : described;
  const images = project?.images && decodeTextFile(await read(project.images));
  const profile = inputs.profile ?? (described?.engine === undefined ? defaultProfile : profileFor(described.engine));

  const imagesFile = project?.images && images ? { path: project.images, text: images } : undefined;
  const ownImages = projectDisk && new OwnImages({ disk: { ...projectDisk, read }, project, imagesFile });

  const around = { repository: cluster ? undefined : project, read, exists: disk.exists, images };
  const { stacks, unread, rivalries } = await completeInRepository(
    sources,
    around,
    async ({ files, env }, examples) => {
      const from = { folder: folderOf(files[0] ?? ''), env, read };
      const filling = { fillsGaps: !cluster, fillsAll: true, readsDotEnv: false };
      const complete = await completeStack(files, from, { ...filling, ...examples });
      return { ...complete, imageRecords: await ownImages?.recordsOf(complete.loaded) };
    },
  );

  const isOwn = ({ stack }: { readonly stack: string }) => stack === own;
  const previewed = stacks.filter(isOwn);
  if (own !== undefined && previewed.length === 0) throw new Error(unread.find(isOwn)?.error);

  const refusal = previewed[0] && beforeDeploy(previewed[0].loaded).refusal;
  if (refusal !== undefined) throw new Error(shownRefusal(refusal));

  let states = new Map<string, ServiceState>();
  let swarm = new SwarmSpecs([], []);
  const afterTrial: PlanOptions['afterTrial'] = async (trial, plans) => {
    states = serviceStates(trial);
    swarm = specsOf(trial);
    await inputs.afterTrial?.(trial, plans);
  };

  const mounted = new Set<string>();
  const shared = { cluster, images, profile, host, signal, afterTrial, disk: unsaved && editedDisk(unsaved, mounted) };
  // If two stacks clash, as over a port, the previewed one wins.
  const ordered = inDeploymentOrder([...previewed, ...stacks]);
  const found = await connectionsOfStacks(ordered.map((stack) => ({ ...shared, ...stack })));

  const refused = found.refused.find(isOwn);
  if (refused) throw new Error(refused.error);

  const examples = new Set(stacks.flatMap((stack) => stack.examples.variables));
  const preview = {
    ...found,
    connections: withRepairHints(swarm, [...found.connections, ...(await declaredMisplaced(swarm, found, stacks))]),
    own,
    profile,
    engine: cluster?.engine ?? profiles[profile].engineVersion,
    services: found.services.map((service) => ({ ...service, state: states.get(service.name) })),
    refused: [...unread, ...found.refused],
    examples: [...examples],
    mounted: [...mounted],
    rivalries,
  };
  return { preview, stacks, swarm };
}

function specsOf(trial: TrialCluster): SwarmSpecs {
  const networks = trial.all('network').map(({ ID, Spec }) => ({ Id: ID, Name: Spec.Name, Labels: Spec.Labels }));
  return new SwarmSpecs(trial.all('service'), networks);
}

function declaredMisplaced(swarm: SwarmSpecs, { connections }: StackConnections, stacks: readonly ReadStack[]) {
  const routes = misplacedRoutes(swarm, connections).map(async (route) => {
    const owner = stacks.find(({ stack, loaded }) =>
      Object.keys(loaded.config.services).some((key) => scopedName(stack, key) === route.service),
    );
    return { ...route, declaration: owner && (await declarationOf(route, owner)) };
  });
  return Promise.all(routes);
}

/** The desired states of tasks that are meant to run. A job's task is meant to complete. */
const activeStates = new Set(['ready', 'running', 'complete']);

function serviceStates(trial: TrialCluster): Map<string, ServiceState> {
  const states = new Map<string, ServiceState>();

  for (const { ID, Spec } of trial.all('service')) {
    const tasks = trial.tasksOf(ID);
    const wanted = tasks.filter(
      ({ DesiredState, Status }) => activeStates.has(DesiredState) && !isTerminal(Status.State),
    );
    const isCompleted = wanted.length === 0 && tasks.some(({ Status }) => Status.State === 'complete');
    const running = wanted.filter(({ Status }) => Status.State === 'running').length;
    states.set(Spec.Name, { running, desired: Spec.Mode?.Replicated?.Replicas ?? wanted.length, isCompleted });
  }
  return states;
}

function editedDisk(unsaved: ReadonlyMap<string, string>, opened: Set<string>): Files {
  return {
    ...disk,
    read(path) {
      opened.add(nativePath(path));
      return unsaved.get(nativePath(path)) ?? disk.read(path);
    },
  };
}
