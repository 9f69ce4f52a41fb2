import type { Service, Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { Verdict, WatchedService } from '../../diagnosis/wait';
import { DeploymentWatch } from '../../diagnosis/wait';
import { formatMessage } from '../../formats/message';
import { isRolledBack, isUpdating } from '../../observation/observation';
import { hasSpec, isLive } from '../../observation/slots';
import { runsNowhere } from '../../rules/placement/runs-nowhere';
import { updatePaused } from '../../rules/updates/update-paused';
import type { ClusterModel } from './cluster-model';
import { observationOf, quickStateOf } from './health';
import { t } from './l10n';
import { joinDescription } from './rows/rows';

/** The docker command's polling interval (API-110), in wall milliseconds. */
const pollInterval = 200;
/** The wait for services ends if no new task starts running for this many milliseconds of the cluster's clock. */
const stallTimeout = 10 * 60_000;

export interface FollowOptions {
  /** True to stop when all tasks first run, without the verification period. */
  readonly untilRunning?: boolean;
  /**
   * The time for which unhealthy services may recover before the wait fails, in milliseconds of the cluster's clock.
   * One service may just be waiting for another.
   */
  readonly sickTimeout: number;
  readonly signal?: AbortSignal;
  readonly report?: (text: string) => void;
}

export interface FollowResult {
  /**
   * `left` means that the signal aborted. `unknown` means that the services are neither ready nor sick, and make no
   * progress.
   */
  readonly outcome: 'ready' | 'rolled back' | 'failed' | 'unknown' | 'removed' | 'left';
  /** The reason why the services aren't ready. */
  readonly text?: string;
  readonly service?: Service;
}

export interface Followed extends FollowResult {
  /** The services as they were when the outcome was decided. */
  readonly seen: readonly Service[];
}

/** Polls changed services until they are ready or fail. The number of requests doesn't grow with the services. */
export async function followServices(
  client: EngineClient,
  model: ClusterModel,
  ids: readonly string[],
  { untilRunning, sickTimeout, signal, report }: FollowOptions,
): Promise<Followed> {
  if (ids.length === 0) return { outcome: 'ready', seen: [] };
  const watch = new DeploymentWatch({ sickTimeout, followsRollback: true, judge: quickStateOf });
  let best = { done: -1, at: 0 };
  for (; !signal?.aborted; await new Promise((done) => setTimeout(done, pollInterval))) {
    const [services, clock] = await Promise.all([
      client.services.list({ filters: { id: ids } }),
      model.simulated ? client.lab.clock() : undefined,
    ]);
    if (services.length === 0) return { outcome: 'removed', seen: [] };
    const tasks = await client.tasks.list({ service: services.map(({ ID }) => ID) });
    const now = Date.parse(clock?.now ?? model.now());
    const verdict = watch.evaluate(services, tasks, observationOf(model.objects, now));
    if (verdict.outcome === 'failed') return { ...failure(verdict), seen: services };
    const waiting = verdict.services.filter(
      ({ state }) => state.kind !== 'well' && !(untilRunning && state.isVerifying),
    );
    if (waiting.length === 0) return { ...success(verdict.services), seen: services };

    const sum = (key: 'running' | 'completed' | 'wanted') =>
      verdict.services.reduce((total, { state }) => total + state[key], 0);
    const updated = countUpdated(verdict.services, tasks);
    const done = updated ?? sum('running') + sum('completed');
    if (done > best.done) best = { done, at: now };
    const { service, state } =
      waiting.find(({ state }) => state.kind === 'sick') ??
      waiting.find(({ state }) => !state.isVerifying) ??
      waiting[0]!;
    const { Delay = 0, Monitor = 0 } = service.Spec.UpdateConfig ?? {};
    if (now - best.at > stallTimeout + (Delay + Monitor) / 1e6)
      return {
        outcome: 'unknown',
        text: t(
          '{0} isn’t ready, and has made no progress for ten minutes. The Services view shows its state.',
          service.Spec.Name,
        ),
        service,
        seen: services,
      };
    const hasNews = state.isVerifying || state.problems.some(({ level }) => level !== 'note');
    report?.(
      joinDescription(
        updated === undefined ? `${done}/${sum('wanted')}` : t('{0} of {1} updated', done, sum('wanted')),
        hasNews && state.reason && formatMessage(state.reason, t),
        clock?.paused && t('time is paused'),
      ),
    );
  }
  return { outcome: 'left', seen: [] };
}

/** Counts the slots that are done with the present spec. Returns undefined unless an update replaces tasks. */
function countUpdated(watched: readonly WatchedService[], tasks: readonly Task[]): number | undefined {
  const specs = new Map(watched.map(({ service }) => [service.ID, service.Spec.TaskTemplate]));
  const running = tasks.filter((task) => task.Status.State === 'running' && isLive(task));
  const updated = running.filter((task) => hasSpec(task, specs.get(task.ServiceID ?? '') ?? task.Spec));
  if (updated.length === running.length && !watched.some(({ service }) => isUpdating(service))) return undefined;

  const slots = new Set(updated.map(({ ServiceID, Slot, NodeID }) => `${ServiceID} ${Slot || NodeID}`));
  return watched.reduce((total, { state }) => total + state.completed, slots.size);
}

function failure({ services, failures }: Pick<Verdict, 'services' | 'failures'>): FollowResult {
  const { service, problem } = failures[0]!;
  if (problem.code === updatePaused.code) {
    // The first evidence says why the task has failed.
    const sentences = [problem.message, ...problem.evidence.slice(0, 1)].map((one) => formatMessage(one, t));
    return { outcome: 'failed', text: sentences.join(' '), service };
  }
  const others = services
    .filter((other) => other.service !== service && other.state.kind === 'sick')
    .map((other) => other.service.Spec.Name)
    .join(', ');
  const sentences = [
    formatMessage(problem.message, t),
    formatMessage(problem.repair?.title ?? problem.fix, t),
    others && t('These services are failing too: {0}.', others),
  ];
  return { outcome: 'failed', text: sentences.join(' ').trim(), service };
}

/** Returns the result once all services have settled. It isn't `ready` if one was rolled back or runs on no node. */
function success(services: readonly WatchedService[]): FollowResult {
  const failures = services.flatMap((followed) =>
    followed.state.problems
      .filter(({ code, level }) => code === runsNowhere.code && level !== 'note')
      .map((problem) => ({ ...followed, problem })),
  );
  if (failures.length > 0) return failure({ services, failures });
  const service = services.find(({ service }) => isRolledBack(service))?.service;
  if (!service) return { outcome: 'ready' };
  return {
    outcome: 'rolled back',
    text: t('The update of {0} failed, and the swarm rolled it back.', service.Spec.Name),
    service,
  };
}
