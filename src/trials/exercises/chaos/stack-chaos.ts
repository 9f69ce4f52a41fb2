import type { ProfileName } from '../../../api';
import type { HostTimers } from '../../../simulation/engine/lifecycle/pacer';
import type { Files } from '../../../simulation/unix/files';
import type { ClusterView } from '../../../stack/checks';
import type { LoadedStack } from '../../../stack/compose/load';
import type { StackHost } from '../../../stack/deploy/deploy';
import { deployStack } from '../../../stack/deploy/deploy';
import { beforeDeploy } from '../../../stack/deploy/read';
import { assumedImages } from '../../complete/fitting/assumed-images';
import { assumedLines } from '../../complete/fitting/assumption';
import type { MissingInputs } from '../../complete/fitting/complete-stack';
import { hasMissingInputs, missingText } from '../../complete/fitting/complete-stack';
import { fittingCluster, foldersOf } from '../../complete/fitting/fitting-cluster';
import { neighbourCommand, neighbourService } from '../../complete/fitting/neighbours';
import { withExpandedPaths } from '../../complete/fitting/path-templates';
import { copyCluster } from '../../copy/copy-cluster';
import { machinesOf } from '../../copy/machines';
import type { MountedFiles } from '../../copy/mounted-files';
import { copyMountedFiles, mountedFiles } from '../../copy/mounted-files';
import { RolloutRecorder } from '../../copy/rollout';
import { TrialCluster } from '../../copy/trial-cluster';
import { neighboursOf } from '../../run/stacks/plan-stacks';
import type { ChaosOptions, ChaosReport } from './chaos';
import { runChaos } from './chaos';

export interface ChaosTarget {
  /** The cluster to copy. By default, a cluster that fits the stack is created. */
  readonly cluster?: ClusterView;
  /** The result of `client.lab.state()` for a simulated cluster, which makes the copy exact. */
  readonly state?: readonly string[] | undefined;
  /** A stack to deploy before the run. */
  readonly stack?: { readonly name: string; readonly loaded: LoadedStack; readonly read: StackHost['read'] };
  /** Files beside the stack, which its services may mount. */
  readonly disk?: Files;
  readonly host: HostTimers;
  readonly profile?: ProfileName;
  /** Additions to the image catalogue, as text. */
  readonly images?: string;
  /** The assumptions made while the files were read. */
  readonly assumed?: readonly string[];
  readonly missing?: MissingInputs;
}

/** A chaos report, with the engine's errors for objects that couldn't be copied. */
export interface ChaosResult extends ChaosReport {
  readonly doubts: readonly string[];
  /** The run's assumptions, as a plan lists them. */
  readonly assumed?: readonly string[];
  readonly assumedImages?: readonly string[];
}

/**
 * Runs a chaos test on a copy of a cluster, or on a stack alone. Rejects with the engine's error if the stack is
 * refused.
 */
export async function tryChaos(subject: ChaosTarget, options: ChaosOptions): Promise<ChaosResult> {
  const { stack, host, profile, images, missing } = subject;
  if (missing && hasMissingInputs(missing)) throw new Error(missingText(missing));
  const refusal = stack && beforeDeploy(stack.loaded).refusal;
  if (refusal !== undefined) throw new Error(refusal);
  const config = stack && withExpandedPaths({ stack: stack.name, loaded: stack.loaded }).loaded.config;
  const files: MountedFiles = config ? mountedFiles(config, subject.disk) : new Map();
  const fitting = subject.cluster || !config ? undefined : fittingCluster(config, files);
  const neighbours =
    fitting && stack
      ? await neighboursOf({ ...stack, stack: stack.name, host, profile, images, signal: options.signal })
      : [];
  const cluster = subject.cluster ?? { ...fitting?.view, services: neighbours.map(neighbourService) };
  const folders = config ? foldersOf(config).filter((folder) => !files.has(folder)) : [];
  const machines = machinesOf(cluster, { folders, ...(fitting && { plugins: fitting.plugins }) });
  const trial = await TrialCluster.open({
    host,
    seed: options.seed,
    profile,
    images,
    state: subject.state,
    ...machines,
  });
  try {
    const recorder = new RolloutRecorder(trial);
    await copyMountedFiles(trial, files);
    const doubts = await copyCluster(trial, cluster);
    if (stack) {
      const silent = { out: () => {}, err: () => {}, read: stack.read, signal: options.signal };
      await deployStack(trial.client, stack.loaded.config, { stack: stack.name }, silent);
    }
    return {
      ...(await runChaos(trial, recorder, options)),
      doubts,
      assumed: [
        ...(subject.assumed ?? []),
        ...assumedLines(fitting?.assumptions ?? []),
        ...neighbours.map(neighbourCommand),
      ],
      assumedImages: stack ? assumedImages(stack.loaded.config, images) : [],
    };
  } finally {
    await trial.close();
  }
}
