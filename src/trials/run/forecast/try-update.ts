import type { ProfileName, ServiceSpec } from '../../../api';
import type { Message } from '../../../formats/message';
import type { Rollout } from '../../../observation/rollout';
import type { HostTimers } from '../../../simulation/engine/lifecycle/pacer';
import type { ClusterView } from '../../../stack/checks';
import { copyCluster } from '../../copy/copy-cluster';
import { machinesOf } from '../../copy/machines';
import { RolloutRecorder } from '../../copy/rollout';
import { settle } from '../../copy/settled';
import { TrialCluster } from '../../copy/trial-cluster';
import { describeBriefOutage, outagesOf } from '../../plan/outages';
import { summarizeRollouts } from '../../plan/rollouts';

export interface UpdateTrialOptions {
  readonly cluster: ClusterView;
  /** A simulated cluster's state from `client.lab.state()`, which makes the copy exact. */
  readonly state?: readonly string[] | undefined;
  readonly service: string;
  readonly spec: ServiceSpec;
  /** True to make new tasks exit with an error one second after they start. */
  readonly newTasksFail?: boolean;
  readonly host: HostTimers;
  readonly profile?: ProfileName;
  readonly seed?: number;
  readonly signal?: AbortSignal;
}

/** The result of a trial update. Times are milliseconds since the request. */
export interface UpdateTrial {
  /** The engine's error if it rejects the update. */
  readonly refusal?: string;
  readonly rollout?: Rollout;
  /** The outage of an update that completes, in the words of a plan. */
  readonly outage?: Message | undefined;
  /** The time of the update's last event. */
  readonly end: number;
  /** True if the update ended, successfully or not. */
  readonly ended: boolean;
  /** Errors for the parts of the cluster that couldn't be copied. */
  readonly doubts: readonly string[];
}

/**
 * The time allowed for the copy to settle before the update, and for the update to progress before it counts as stuck.
 */
const stepTimeout = 10 * 60_000;
/** Milliseconds to keep recording after an update ends, while old tasks stop. */
const timeAfterUpdate = 2_000;

/** Tries an update of one service on a copy of the cluster; nothing in the cluster itself changes. */
export async function tryUpdate(options: UpdateTrialOptions): Promise<UpdateTrial> {
  const { cluster, service: name, spec, host, profile, seed, signal } = options;
  const trial = await TrialCluster.open({ host, seed, profile, state: options.state, ...machinesOf(cluster) });
  try {
    const recorder = new RolloutRecorder(trial);
    const doubts = await copyCluster(trial, cluster);
    await settle(trial, stepTimeout, signal, (service) => service === name);
    const before = await trial.client.services.inspect(name);
    recorder.begin();
    try {
      const wanted = options.newTasksFail ? failing(spec) : spec;
      const own = trial.isExact ? wanted : withTrialIDs(wanted, before.Spec);
      await trial.client.services.update(before.ID, before.Version.Index, own);
    } catch (error) {
      return { refusal: (error as Error).message, end: 0, ended: false, doubts };
    }
    const rollout = () => recorder.rollouts.find(({ service }) => service === name);
    const { Parallelism = 1, Delay = 0 } = spec.UpdateConfig ?? {};
    const slots = rollout()?.capacity[0]?.running ?? 0;
    const steps = Math.ceil(Math.max(1, slots) / (Parallelism || Math.max(1, slots)));
    let ended = await trial.pass(stepTimeout + steps * (Delay / 1e6 + 60_000), async () => {
      if (signal?.aborted) return true;
      const { UpdateStatus } = await trial.client.services.inspect(before.ID);
      return UpdateStatus !== undefined && !/^(updating|rollback_started)$/.test(UpdateStatus.State);
    });
    await trial.pass(timeAfterUpdate);
    const found = rollout();
    if (found && found.updates.length === 0) ended = true; // The update is over if no task needed replacing.

    const completed = summarizeRollouts(trial, recorder, new Set([name])).filter(
      ({ updates }) => updates.at(-1)?.state === 'completed' && !options.newTasksFail,
    );
    const outage = outagesOf({ rollouts: completed, pending: [] }).find(
      ({ milliseconds }) => milliseconds !== undefined,
    );
    return {
      ...(found && { rollout: found }),
      outage: outage && describeBriefOutage(outage),
      end: lastChangeTime(found),
      ended,
      doubts,
    };
  } finally {
    await trial.close();
  }
}

function withTrialIDs(spec: ServiceSpec, there: ServiceSpec): ServiceSpec {
  const { Secrets, Configs } = there.TaskTemplate.ContainerSpec ?? {};
  return {
    ...spec,
    TaskTemplate: {
      ...spec.TaskTemplate,
      ...(there.TaskTemplate.Networks && { Networks: there.TaskTemplate.Networks }),
      ContainerSpec: {
        Image: 'unknown',
        ...spec.TaskTemplate.ContainerSpec,
        ...(Secrets && { Secrets }),
        ...(Configs && { Configs }),
      },
    },
  };
}

function failing(spec: ServiceSpec): ServiceSpec {
  const { ContainerSpec } = spec.TaskTemplate;
  const Command = ['/bin/sh', '-c', 'sleep 1; exit 1'];
  const container = { Image: 'unknown', ...ContainerSpec, Command, Args: [] };
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: container } };
}

function lastChangeTime(rollout: Rollout | undefined): number {
  if (!rollout) return 0;
  const states = rollout.tasks.flatMap((task) => task.states.map(({ at }) => at));
  return Math.max(0, ...states, ...rollout.updates.map(({ at }) => at));
}
