import type { Service } from '../../api';
import { countTasks, Stability } from '../../client/convergence';
import type { EngineClient } from '../../client/engine-client';
import { isJob } from '../../diagnosis/observation';
import { groupBy } from '../../formats/collections';
import { inWords } from '../../formats/message';
import type { ClusterModel } from './cluster-model';
import { observationOf, sicknessOf } from './health';
import { t } from './l10n';
import { describe } from './rows';

/** How often the command line looks (API-110), in wall milliseconds. */
const LOOK = 200;
/** The wait ends after so long without a further task that runs; milliseconds of the cluster. */
const stalled = 10 * 60_000;

export interface FollowOptions {
  /** Ends when all tasks run for the first time, without the seconds that verify them. */
  readonly untilRunning?: boolean;
  /** Milliseconds of the cluster for which the remaining services may be sick: one may just wait for another. */
  readonly patience: number;
  readonly signal?: AbortSignal;
  readonly report?: (text: string) => void;
}

export interface Ending {
  /** `left`: the signal aborted. `unknown`: the services are neither ready nor sick, and make no progress. */
  readonly outcome: 'ready' | 'rolled back' | 'failed' | 'unknown' | 'removed' | 'left';
  /** The reason why the services aren't ready. */
  readonly text?: string;
  readonly service?: Service;
}

/** Follows changed services until they are ready or can't get there, with the same few questions however many there are. */
export async function followServices(
  client: EngineClient,
  model: ClusterModel,
  ids: readonly string[],
  { untilRunning, patience, signal, report }: FollowOptions,
): Promise<Ending> {
  if (ids.length === 0) return { outcome: 'ready' };
  const looks = new Map(ids.map((id) => [id, new Stability()]));
  let best = { running: -1, at: 0 };
  let sickSince: number | undefined;
  for (; !signal?.aborted; await new Promise((done) => setTimeout(done, LOOK))) {
    const [services, nodes, clock] = await Promise.all([
      client.services.list({ filters: { id: ids }, status: true }),
      client.nodes.list(),
      model.simulated ? client.lab.clock() : undefined,
    ]);
    if (services.length === 0) return { outcome: 'removed' };
    const tasks = groupBy(
      await client.tasks.list({ service: services.map(({ ID }) => ID), '_up-to-date': ['true'] }),
      (task) => task.ServiceID,
    );
    const now = clock ? Date.parse(clock.now) : Date.now();
    const swarm = observationOf(model.objects, now);
    const active = new Set(nodes.filter(({ Status }) => Status.State !== 'down').map(({ ID }) => ID));
    const states = services.map((service) => {
      const own = tasks.get(service.ID) ?? [];
      const { done: running, wanted: desired } = countTasks(service, own, active);
      const stability = looks.get(service.ID)!;
      const allRun = stability.note(running === desired, now) === 'stable';
      const isThere = allRun && (untilRunning || isJob(service) || stability.left(service, now)! <= 0);
      // A global service that fits no node has all of its 0 tasks.
      const finding = isThere && desired > 0 ? undefined : sicknessOf(service, own, swarm, true);
      return { service, running, desired, finding, isReady: isThere && !finding };
    });
    const paused = services.find(({ UpdateStatus }) => UpdateStatus?.State.endsWith('paused'));
    if (paused) {
      const { State, Message } = paused.UpdateStatus!;
      const text = `${paused.Spec.Name}: service ${State === 'paused' ? 'update' : 'rollback'} paused: ${Message}`;
      return { outcome: 'failed', text, service: paused };
    }
    const waiting = states.filter(({ isReady }) => !isReady);
    if (waiting.length === 0) return readyOrRolledBack(services);
    const sum = (key: 'running' | 'desired') => states.reduce((total, state) => total + state[key], 0);
    const count = `${sum('running')}/${sum('desired')}`;
    if (sum('running') > best.running) best = { running: sum('running'), at: now };
    // The task of a crash loop looks well for a moment after its start.
    const isSick = waiting.every(({ finding }) => finding);
    if (isSick) sickSince ??= now;
    const { finding, service } = waiting.find((state) => state.finding) ?? waiting[0]!;
    if (isSick && finding && now - Math.max(sickSince ?? now, best.at) >= patience) {
      const others = waiting
        .slice(1)
        .map((state) => state.service.Spec.Name)
        .join(', ');
      const text = [
        inWords(finding.message, t),
        inWords(finding.fix, t),
        others && t('These services are sick too: {0}.', others),
      ]
        .join(' ')
        .trim();
      return { outcome: 'failed', text, service };
    }
    const { Delay = 0, Monitor = 0 } = service.Spec.UpdateConfig ?? {};
    if (now - best.at > stalled + (Delay + Monitor) / 1e6)
      return {
        outcome: 'unknown',
        text: t('{0} isn’t ready after ten minutes without progress. Its row shows the state.', service.Spec.Name),
        service,
      };
    report?.(
      describe(
        count,
        finding ? inWords(finding.reason, t) : sum('running') === sum('desired') && t('verifying'),
        clock?.paused && t('time is paused'),
      ),
    );
  }
  return { outcome: 'left' };
}

function readyOrRolledBack(services: readonly Service[]): Ending {
  const service = services.find(({ UpdateStatus }) => UpdateStatus?.State.startsWith('rollback'));
  if (!service) return { outcome: 'ready' };
  return {
    outcome: 'rolled back',
    text: t('The update of {0} failed, and the swarm rolled it back.', service.Spec.Name),
    service,
  };
}
