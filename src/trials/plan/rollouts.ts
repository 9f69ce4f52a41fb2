// Sums up the recorded rollouts of a trial, and adds the delays that the copy's tasks don't show.
import type { Service, ServiceSpec } from '../../api';
import { tryParseDuration } from '../../formats/duration';
import { choosesVirtualIP, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { commandLineOf } from '../../observation/data/servers';
import { isJob } from '../../observation/observation';
import type { PlannedRollout, Rollout, RolloutDelays, RolloutTask } from '../../observation/rollout';
import { healthPlan } from '../../simulation/daemon/containers/health';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { millisecond } from '../../simulation/runtime';
import { hasTraefikRoute } from '../../stack/change/specs';
import { CopyView } from '../connections/copy-view';
import { mayBeTraefik } from '../connections/roles';
import type { RolloutRecorder } from '../copy/rollout';
import { lowestCapacity } from '../copy/rollout';
import type { TrialCluster } from '../copy/trial-cluster';

/** Returns the rollouts of the named services in which something happened. */
export function summarizeRollouts(
  trial: TrialCluster,
  recorder: Pick<RolloutRecorder, 'rollouts'>,
  names: ReadonlySet<string>,
  originals: readonly Service[] = [],
): PlannedRollout[] {
  const jobs = new Set([...originals, ...trial.all('service')].filter(isJob).map(({ Spec }) => Spec.Name));
  const rollouts = recorder.rollouts.filter((rollout) => names.has(rollout.service) && hasEvents(rollout));
  const copy = rollouts.some(stopsRunningTask) ? new CopyView(trial) : undefined;

  return rollouts.map((rollout) => ({
    ...rollout,
    before: rollout.capacity[0]?.running ?? 0,
    lowest: lowestCapacity(rollout),
    ...(jobs.has(rollout.service) && { isJob: true }),
    ...(copy && stopsRunningTask(rollout) && { delays: findDelays(copy, rollout) }),
  }));
}

const hasEvents = ({ tasks, updates, capacity }: Rollout): boolean =>
  updates.length > 0 || capacity.length > 1 || tasks.some(({ states }) => states.length > 1);

const ranBefore = ({ states }: RolloutTask): boolean => states[0]?.state === 'running';

const stopsRunningTask = ({ tasks }: Rollout): boolean =>
  tasks.some((task) => ranBefore(task) && task.stopAt !== undefined);

function findDelays(copy: CopyView, { service: name, tasks, updates }: Rollout): RolloutDelays | undefined {
  const [task] = copy.tasksOf(name);
  if (!task) return undefined;

  const service = copy.service(name);
  const { TaskTemplate, UpdateConfig } = service.Spec;
  const ofImage = imageFacts(task.container.definition).healthCheck?.value;
  const check = healthPlan(TaskTemplate.ContainerSpec?.Healthcheck, ofImage, task.engine.profile.healthStartInterval);
  const interval = check?.startPeriod ? check.startInterval : (check?.interval ?? 0);
  const firstHealthCheck = task.container.health ? 0 : interval / millisecond;

  const { startTime } = task.container.definition;
  const started = tasks.filter((other) => !ranBefore(other)).length;
  const parallelism = updates.length > 0 ? Number(UpdateConfig?.Parallelism ?? 1) : 0;
  const batches = parallelism > 0 ? Math.ceil(started / parallelism) : Math.min(1, started);

  return {
    proxy: findPollingProxy(copy, service),
    firstHealthCheck,
    allHealthChecks: batches * firstHealthCheck,
    lacksHealthCheck: started > 0 && !check,
    startTime: started > 0 && !check && startTime !== undefined ? startTime / millisecond : undefined,
  };
}

function findPollingProxy(copy: CopyView, service: Service): RolloutDelays['proxy'] {
  const usesVirtualIP = readTraefikLabels(service.Spec.Labels).some(choosesVirtualIP);
  if (!hasTraefikRoute(service.Spec) || usesVirtualIP || mayBeTraefik(service)) return undefined;

  const networks = copy.networksOf(service);
  const isNear = (other: Service) => copy.networksOf(other).some((network) => networks.includes(network));
  const proxy = copy.names.services.find((other) => mayBeTraefik(other) && isNear(other));
  if (!proxy) return undefined;

  const refresh = readRefresh(copy, proxy.Spec);
  return outlasts(service, refresh) ? undefined : { service: proxy.Spec.Name, refresh };
}

/** No program ends at this signal. */
const harmlessSignal = /^(?:SIG)?CONT$/i;

/** True if the old tasks go on serving beside the new ones for longer than so many milliseconds. */
function outlasts({ Spec, PreviousSpec = Spec }: Service, milliseconds: number): boolean {
  const { StopSignal = '', StopGracePeriod = 0 } = PreviousSpec.TaskTemplate.ContainerSpec ?? {};
  const lingers = harmlessSignal.test(StopSignal) && Number(StopGracePeriod) / 1e6 > milliseconds;
  return lingers && Spec.UpdateConfig?.Order === 'start-first';
}

/** Captures the period in a flag, a variable, or a line of YAML or TOML. */
const refreshSetting = /^[^#\n]*?refreshseconds["'\s=:]+(\d[\w.]*)/im;
const defaultRefresh = 15_000;

function readRefresh(copy: CopyView, { Name, TaskTemplate: { ContainerSpec = {} } }: ServiceSpec): number {
  const files = copy.filesOf(Name).map(({ text }) => text);
  const settings = [...files, commandLineOf(ContainerSpec), ...(ContainerSpec.Env ?? [])].join('\n');
  const [, period = ''] = refreshSetting.exec(settings) ?? [];

  const nanoseconds = tryParseDuration(period) ?? tryParseDuration(`${period}s`);
  return nanoseconds ? nanoseconds / 1e6 : defaultRefresh;
}
