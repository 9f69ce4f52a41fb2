// Makes a copy run the stacks as they were before a change, so that it stands for the user's swarm.

import { isEqual } from 'es-toolkit/predicate';
import type { LabFiles } from '../../../api';
import { withForceUpdate } from '../../../api/spec-edits';
import { say } from '../../../formats/message';
import { shortList } from '../../../observation/swarm-problem';
import { sameSpec } from '../../../simulation/swarm/orchestrator/spec-equality';
import type { ClusterView } from '../../../stack/checks';
import type { ComposeConfig } from '../../../stack/compose/types';
import { combinedConfig, inDeploymentOrder } from '../../../stack/project/together';
import type { NetworkOwners } from '../../complete/fitting/assumed-networks';
import { findNetworkOwners } from '../../complete/fitting/assumed-networks';
import { withExpandedPaths } from '../../complete/fitting/path-templates';
import type { Guess } from '../../copy/guess';
import type { MountedFiles } from '../../copy/mounted-files';
import { copyMountedFiles, mountedFiles } from '../../copy/mounted-files';
import { RolloutRecorder } from '../../copy/rollout';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { StackContext } from '../../plan/context';
import { deploy } from '../../plan/deployment';
import type { EarlierStacks, StackInput, TrialSettings } from '../../plan/inputs';
import type { MadeChange } from '../../plan/services';
import { createObjectsOfCircles } from './circles';
import { runToEnd } from './end';
import { addPrecedents } from './precedents';
import type { NewStack } from './retries';
import { Retries } from './retries';
import { withUsableDescriptions } from './unread-inputs';

export class EarlierState {
  /** What the swarm must offer for both sides. */
  readonly config: ComposeConfig;
  /** The mounted files before the change, and those that only the change mounts. */
  readonly files: MountedFiles;
  readonly owners: NetworkOwners;
  /** Docker's answer to each earlier stack that the copy has refused. */
  readonly refusals = new Map<string, string>();
  readonly #stacks: readonly StackContext[];
  readonly #editedFiles: MountedFiles;

  constructor(earlier: EarlierStacks, settings: TrialSettings, later: readonly StackInput[]) {
    const unchanged = later.filter(({ stack }) => !earlier.changed.has(stack));
    const others = earlier.stacks.map((stack) => ({ ...withUsableDescriptions(stack), disk: earlier.disk }));
    this.#stacks = inDeploymentOrder([...unchanged, ...others].map((stack) => ({ ...settings, ...stack })));

    const before = this.#stacks.map(withExpandedPaths);
    const after = later.map(withExpandedPaths);
    this.config = joinConfigs(before, after);
    this.owners = findNetworkOwners([...before, ...after], before);

    const filesAfter = mountedFiles(combinedConfig(after), settings.disk);
    this.files = new Map([...filesAfter, ...mountedFiles(combinedConfig(before), earlier.disk)]);
    this.#editedFiles = findEditedFiles(this.files, filesAfter);
  }

  /** Deploys the earlier stacks, and returns the swarm that runs them. */
  async start(
    trial: TrialCluster,
    guesses: readonly Guess[],
    watcher: Pick<TrialSettings, 'signal' | 'onWait'>,
  ): Promise<ClusterView> {
    const recorder = new RolloutRecorder(trial);
    recorder.begin();

    await createObjectsOfCircles(trial, this.#stacks);
    const deployed: NewStack[] = [];
    for (const options of this.#stacks) {
      const context = { ...options, guesses };
      const { sent, refusal } = await deploy(trial, options, new Set());
      if (refusal !== undefined) this.refusals.set(options.stack, refusal);
      for (const [name, spec] of sent ?? []) addPrecedents(trial, context, name, spec);
      deployed.push({ context, sent });
      await trial.yieldToHost();
    }

    // The base is presumed to work, so a service that only our inventions stop must run before the change.
    const retries = new Retries(trial, recorder, deployed);
    const names = new Set(deployed.flatMap(({ sent }) => [...(sent?.keys() ?? [])]));
    await runToEnd(trial, recorder, names, watcher, (failed) => retries.retry(failed));

    const { client } = trial;
    return {
      time: trial.timestamp,
      nodes: await client.nodes.list(),
      services: await client.services.list(),
      tasks: await client.tasks.list(),
      networks: await client.networks.list(),
      secrets: await client.secrets.list(),
      configs: await client.configs.list(),
    };
  }

  /** Gives a stack its edited mounted files. A program reads them when it starts, so its service is restarted too. */
  async applyEditedFiles(trial: TrialCluster, made: MadeChange): Promise<MadeChange> {
    const reasons = new Map(made.reasons);
    const sent = new Map(made.sent);

    for (const [name, { change }] of made.requested ?? []) {
      const mounts = trial.swarm.store.named('service', name)?.Spec.TaskTemplate.ContainerSpec?.Mounts ?? [];
      const edited = [...this.#editedFiles].filter(([path]) => mounts.some(({ Source }) => Source === path));
      await copyMountedFiles(trial, new Map(edited));
      if (edited.length === 0 || change === 'create') continue;

      const names = shortList(edited.flatMap(([mount, files]) => nameEditedFiles(mount, this.files.get(mount), files)));
      if (!reasons.has(name)) reasons.set(name, say('an edit of the mounted {0}', names));

      const { ID, Version, Spec, PreviousSpec = Spec } = await trial.client.services.inspect(name);
      if (!sameSpec(Spec.TaskTemplate, PreviousSpec.TaskTemplate)) continue;

      const restarted = withForceUpdate(Spec);
      await trial.client.services.update(ID, Version.Index, restarted);
      sent.set(name, restarted);
      reasons.set(name, say('an edit of the mounted {0}, for which a restart is assumed', names));
    }
    return { ...made, reasons, sent };
  }
}

type Stacks = Parameters<typeof combinedConfig>[0];

/** Keeps both forms of a changed service, and each object that the earlier stacks need before anything creates it. */
function joinConfigs(before: Stacks, after: Stacks): ComposeConfig {
  const laterWins = combinedConfig([...before, ...after]);
  const former = Object.entries(combinedConfig([...after, ...before]).services)
    .filter(([name, service]) => !isEqual(service, laterWins.services[name]))
    .map(([name, service]) => [`${name}-before`, service] as const);

  const alone = combinedConfig(before);
  const join = <Section extends 'networks' | 'secrets' | 'configs'>(section: Section) => {
    const objects = Object.entries<{ readonly external?: boolean; readonly name?: string }>(alone[section]);
    const needed = objects.filter(([, { external }]) => external).map(([key, object]) => [object.name ?? key, object]);
    return { ...laterWins[section], ...Object.fromEntries(needed) } as ComposeConfig[Section];
  };

  return {
    ...laterWins,
    services: { ...Object.fromEntries(former), ...laterWins.services },
    networks: join('networks'),
    secrets: join('secrets'),
    configs: join('configs'),
  };
}

/** Returns the mounts whose contents differ. A file that is gone is null. */
function findEditedFiles(before: MountedFiles, after: MountedFiles): MountedFiles {
  const edited = [...after].filter(([mount, files]) => !sameSpec(files, before.get(mount)));

  return new Map(
    edited.map(([mount, files]) => {
      const gone = Object.keys(before.get(mount) ?? {}).map((path) => [path, null]);
      return [mount, { ...Object.fromEntries(gone), ...files }];
    }),
  );
}

/** Names the files of a mount that differ, by their paths from the mount's own name on. */
function nameEditedFiles(mount: string, before: LabFiles | undefined, after: LabFiles): string[] {
  const edited = Object.keys(after).filter((path) => !isEqual(after[path], before?.[path]));
  return edited.map((path) => path.slice(mount.lastIndexOf('/') + 1));
}
