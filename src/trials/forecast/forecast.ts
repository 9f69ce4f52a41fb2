import type { ProfileName } from '../../api';
import { shortList, verbatim } from '../../diagnosis/finding';
import { byID, isJob } from '../../diagnosis/observation';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import type { ClusterView } from '../../stack/checks';
import { tryBeforeChange } from '../connections/try-all';
import { connectionLine, distinctBrokenConnections, isNewlyBroken } from '../connections/words';
import { copyCluster } from '../copy/copy-cluster';
import { lowestCapacity, RolloutRecorder } from '../copy/rollout';
import { TrialCluster } from '../copy/trial-cluster';
import { waitingTasks } from '../copy/waiting-tasks';
import { outcomeOf, waitForServices } from '../plan/outcome';
import type { PlannedRollout } from '../plan/plan';
import type { Outage } from '../plan/verdict';
import { outagesOf } from '../plan/verdict';
import { forecastScope, uncopiedServices } from './copy';
import { abortWhenStuck } from './decided';
import { compareTasks, movedServices } from './new-tasks';
import type { Quorum } from './quorum';
import { isUnreachable, quorumOf } from './quorum';
import type { WriteRequest } from './requests';
import { isRollback } from './requests';
import { sendToCopy } from './send';

/** The effects of a change, as observed on a copy of the swarm. */
export interface Forecast {
  /** The errors with which the copy refused requests. */
  readonly refusals: readonly string[];
  readonly outages: readonly Outage[];
  /** The reasons why services aren't well afterwards. */
  readonly failures: readonly Message[];
  /** The services whose running tasks change, with the numbers before, at the lowest point and at the end. */
  readonly tasks: readonly TaskCounts[];
  readonly dataLeft: readonly Message[];
  /** The managers' quorum before and after the change, if the change affects it. */
  readonly quorum?: { readonly before: Quorum; readonly after: Quorum };
  /** True if the node that the client is connected to stops being a manager, and so can no longer show the swarm. */
  readonly losesManager?: boolean;
  readonly brokenConnections: readonly Message[];
  readonly notChecked: readonly Message[];
  /** True if the copy can't show what happens to an affected service, so that `outages` may be incomplete. */
  readonly isPartial: boolean;
}

export interface TaskCounts {
  readonly service: string;
  readonly before: number;
  readonly lowest: number;
  readonly after: number;
  readonly started: number;
}

export const rolloutTaskCounts = (rollouts: readonly PlannedRollout[]): TaskCounts[] =>
  rollouts.map(({ service, before, lowest, capacity, tasks }) => ({
    service,
    before,
    lowest,
    after: capacity.at(-1)!.running,
    started: tasks.filter(({ states }) => states.length > 1 && states[0]!.state !== 'running').length,
  }));

export interface ForecastOptions {
  /** The swarm as `readCluster` reads it, with its tasks. */
  readonly cluster: ClusterView;
  readonly requests: readonly WriteRequest[];
  readonly host: HostTimers;
  readonly profile?: ProfileName;
  readonly signal?: AbortSignal;
}

/** The virtual milliseconds in which the managers react to a change, and a new manager joins. */
const reactionTime = 10_000;

/** Sends requests to a copy of the swarm, and reports what happened there. Throws if the copy can't answer. */
export async function forecast({
  cluster: whole,
  requests,
  host,
  profile,
  signal,
}: ForecastOptions): Promise<Forecast> {
  const scope = forecastScope(whole, requests);
  const { cluster } = scope;
  const trial = await TrialCluster.open({ host, profile, ...scope.machines });
  try {
    const uncopied = await copyCluster(trial, cluster);
    signal?.throwIfAborted();
    const { store } = trial.swarm;
    const lost = uncopiedServices(trial, scope);
    const recorder = new RolloutRecorder(trial);
    const old = new Map(trial.all('task').map((task) => [task.ID, task]));
    const versions = new Map(trial.all('service').map(({ Spec, SpecVersion }) => [Spec.Name, SpecVersion?.Index]));
    const connectionsAfter = await tryBeforeChange(trial, ({ Spec }) => scope.names.has(Spec.Name));
    recorder.begin();
    const refusals = await sendToCopy(trial, cluster, requests);
    const affected = new Set(
      [...versions.keys(), ...trial.all('service').map(({ Spec }) => Spec.Name)].filter(
        (name) => store.named('service', name)?.SpecVersion?.Index !== versions.get(name),
      ),
    );
    await trial.pass(reactionTime);
    for (const name of movedServices(trial, old)) affected.add(name);
    const isAffected = (name: string) => affected.has(name);
    await waitForServices(trial, recorder, isAffected, abortWhenStuck(trial, affected, signal));
    signal?.throwIfAborted();

    const pending = await waitingTasks(trial, isAffected);
    const all = recorder.rollouts.filter(({ service }) => isAffected(service));
    // A rollback that the user asked for isn't a failure.
    const judged = requests.some(isRollback) ? all.map((rollout) => ({ ...rollout, updates: [] })) : all;
    const { failures } = await outcomeOf(trial, isAffected, judged, pending);
    // An exit that was seen only in the copy is uncertain, because the program may be imitated incompletely.
    const unsure = failures.filter(({ end }) => end && !end.isProven);
    const isSure = ({ service }: { service: string }) => !unsure.some((failure) => failure.service === service);
    const jobs = new Set(cluster.services?.filter(isJob).map(({ Spec }) => Spec.Name));
    const rollouts = all
      .filter((rollout) => isSure(rollout) && !jobs.has(rollout.service))
      .map((rollout) => ({ ...rollout, before: rollout.capacity[0]!.running, lowest: lowestCapacity(rollout) }));
    const nodes = await trial.client.nodes.list();
    const { dataLeft, doubts } = compareTasks(trial, cluster, { ...cluster, nodes }, affected, old);
    const unreachable = new Set(cluster.nodes?.filter(isUnreachable).map(({ ID }) => ID));
    const [before, after] = [quorumOf(cluster.nodes ?? []), quorumOf(nodes, ({ ID }) => unreachable.has(ID))];
    return {
      refusals,
      outages: outagesOf({ rollouts, pending }),
      failures: failures.filter(isSure).map(({ message }) => message),
      tasks: rolloutTaskCounts(rollouts),
      dataLeft,
      ...(before.managers !== after.managers && { quorum: { before, after } }),
      losesManager: cluster.manager && !byID(nodes, cluster.manager.nodeID)?.ManagerStatus,
      notChecked: [
        ...unsure.map(({ service, end }) =>
          say('whether {0} keeps running: its imitation in the copy fails ({1})', service, end!.message),
        ),
        ...(lost.length > 0 ? [say('what happens to {0}, whose tasks don’t run in the copy', shortList(lost))] : []),
        ...doubts,
        ...uncopied.map(verbatim),
      ],
      isPartial: unsure.length + lost.length > 0,
      // The connections are tried last, because trying them advances the clock.
      brokenConnections: distinctBrokenConnections(await connectionsAfter())
        .filter(isNewlyBroken)
        .map(connectionLine),
    };
  } finally {
    await trial.close();
  }
}
